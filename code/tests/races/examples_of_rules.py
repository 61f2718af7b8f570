"""An example for each row of the table HIDDEN, in the order of that table.

In each, the block "then" has to wait for the block "first", and does not. "${role.arn}" refers to the block named
"role", whatever its type is. A dictionary is an inner block.
"""


def example(needed, needed_body, waiter, waiter_body, *others):
    """Return the bodies of some blocks by their addresses."""
    around = {address: body for each in others for address, body in each.items()}
    return {**around, f"{needed}.first": needed_body, f"{waiter}.then": waiter_body}


def with_role(waiter, body, *others):
    return example("aws_iam_role_policy_attachment", {"role": "${role.name}"}, waiter, body, {"aws_iam_role.role": {}}, *others)


def with_account(role, waiter, body):
    grant = {"role": role, "member": "serviceAccount:${account.email}"}
    return example("google_project_iam_member", grant, waiter, body, {"google_service_account.account": {}})


def with_identity(waiter, body):
    return example("azurerm_role_assignment", {"principal_id": "${identity.principal_id}"},
                   waiter, {"identity": {"identity_ids": ["${identity.id}"]}, **body},
                   {"azurerm_user_assigned_identity.identity": {}})


BUCKET = {"aws_s3_bucket.bucket": {}}
OF_BUCKET = {"bucket": "${bucket.id}"}
NETWORK = {"aws_vpc.vpc": {}, "aws_subnet.subnet": {"vpc_id": "${vpc.id}"}}
API = {"aws_api_gateway_rest_api.api": {}}
OF_API = {"rest_api_id": "${api.id}"}
CLUSTER = {"aws_eks_cluster.cluster": {}}
VAULT = {"azurerm_key_vault.vault": {}}
INTERFACE = {"network_interface_ids": ["${card.id}"]}

EXAMPLES = [
    with_role("aws_instance", {"iam_instance_profile": "${profile.name}", "user_data": "aws s3 ls"},
              {"aws_iam_instance_profile.profile": {"role": "${role.name}"}}),
    with_account("roles/storage.objectViewer", "google_compute_instance",
                 {"metadata_startup_script": "gsutil ls", "service_account": {"email": "${account.email}"}}),
    with_account("roles/container.defaultNodeServiceAccount", "google_container_node_pool",
                 {"node_config": {"service_account": "${account.email}"}}),
    with_role("aws_eks_cluster", {"role_arn": "${role.arn}"}),
    with_role("aws_batch_compute_environment", {"service_role": "${role.arn}"}),
    with_role("aws_pipes_pipe", {"role_arn": "${role.arn}"}),
    with_role("aws_sfn_state_machine", {"role_arn": "${role.arn}"}),
    example("aws_s3_bucket_ownership_controls", OF_BUCKET, "aws_s3_bucket_acl", OF_BUCKET, BUCKET),
    example("aws_s3_bucket_public_access_block", {**OF_BUCKET, "block_public_acls": False},
            "aws_s3_bucket_acl", {**OF_BUCKET, "acl": "public-read"}, BUCKET),
    example("aws_s3_bucket_versioning", OF_BUCKET, "aws_s3_bucket_replication_configuration", OF_BUCKET, BUCKET),
    example("aws_s3_bucket_policy", OF_BUCKET, "aws_cloudtrail", {"s3_bucket_name": "${bucket.id}"}, BUCKET),
    example("aws_sqs_queue_policy", {"queue_url": "${queue.id}"},
            "aws_s3_bucket_notification", {"queue": {"queue_arn": "${queue.arn}"}}, {"aws_sqs_queue.queue": {}}),
    example("aws_lambda_permission", {"function_name": "${function.function_name}"},
            "aws_lb_target_group_attachment", {"target_id": "${function.arn}"}, {"aws_lambda_function.function": {}}),
    example("aws_secretsmanager_secret_version", {"secret_id": "${secret.id}"},
            "data.aws_secretsmanager_secret_version", {"secret_id": "${secret.id}"}, {"aws_secretsmanager_secret.secret": {}}),
    example("aws_internet_gateway", {"vpc_id": "${vpc.id}"}, "aws_nat_gateway", {"subnet_id": "${subnet.id}"}, NETWORK),
    example("aws_internet_gateway", {"vpc_id": "${vpc.id}"}, "aws_eip", {"network_interface": "${card.id}"},
            NETWORK, {"aws_network_interface.card": {"subnet_id": "${subnet.id}"}}),
    example("aws_api_gateway_integration", OF_API, "aws_api_gateway_deployment", OF_API, API),
    example("aws_api_gateway_integration", {"http_method": "${method.http_method}"},
            "aws_api_gateway_integration_response", {"http_method": "${method.http_method}"},
            {"aws_api_gateway_method.method": {}}),
    example("aws_api_gateway_account", {}, "aws_api_gateway_method_settings", {"settings": {"logging_level": "INFO"}}),
    example("aws_cloudwatch_log_group", {"name": "API-Gateway-Execution-Logs_${api.id}/live"},
            "aws_api_gateway_stage", OF_API, API),
    example("aws_securityhub_account", {}, "aws_securityhub_standards_subscription", {}),
    example("aws_organizations_organization", {}, "aws_organizations_account", {}),
    example("aws_config_configuration_recorder", {}, "aws_config_config_rule", {}),
    example("aws_config_delivery_channel", {}, "aws_config_configuration_recorder_status", {}),
    example("aws_eks_node_group", {"cluster_name": "${cluster.name}"},
            "aws_eks_addon", {"cluster_name": "${cluster.name}", "addon_name": "coredns"}, CLUSTER),
    example("aws_eks_access_entry", {"cluster_name": "shop"}, "aws_eks_access_policy_association", {"cluster_name": "shop"}),
    example("aws_ecs_cluster", {"name": "shop"}, "aws_instance", {"user_data": "echo ECS_CLUSTER=shop"}),
    example("aws_lb_listener", {"default_action": {"target_group_arn": "${group.arn}"}},
            "aws_ecs_service", {"load_balancer": {"target_group_arn": "${group.arn}"}}, {"aws_lb_target_group.group": {}}),
    example("aws_acm_certificate_validation", {"certificate_arn": "${certificate.arn}"},
            "aws_lb_listener", {"certificate_arn": "${certificate.arn}"}, {"aws_acm_certificate.certificate": {}}),
    example("aws_route53_record", {"records": ["${domain.verification_token}"]},
            "aws_ses_domain_identity_verification", {"domain": "${domain.id}"}, {"aws_ses_domain_identity.domain": {}}),
    example("aws_appautoscaling_target", {"resource_id": "table/orders"},
            "aws_appautoscaling_policy", {"resource_id": "table/orders"}),
    example("aws_iam_service_linked_role", {"aws_service_name": "opensearchservice.amazonaws.com"},
            "aws_opensearch_domain", {"vpc_options": {"subnet_ids": ["subnet-1"]}}),
    example("aws_opensearchserverless_security_policy", {"type": "encryption"}, "aws_opensearchserverless_collection", {}),
    example("aws_cloudwatch_log_resource_policy", {}, "aws_route53_query_log", {"cloudwatch_log_group_arn": "${logs.arn}"},
            {"aws_cloudwatch_log_group.logs": {}}),
    example("aws_ec2_transit_gateway_vpc_attachment", {"transit_gateway_id": "${hub.id}", "vpc_id": "${vpc.id}"},
            "aws_route", {"transit_gateway_id": "${hub.id}", "route_table_id": "${table.id}"},
            {"aws_ec2_transit_gateway.hub": {}, "aws_vpc.vpc": {}, "aws_route_table.table": {"vpc_id": "${vpc.id}"}}),
    example("google_service_networking_connection", {"network": "${network.id}"},
            "google_sql_database_instance", {"settings": {"ip_configuration": {"private_network": "${network.id}"}}},
            {"google_compute_network.network": {}}),
    example("google_storage_bucket_iam_member", {"bucket": "${bucket.name}"},
            "google_pubsub_subscription", {"cloud_storage_config": {"bucket": "${bucket.name}"}},
            {"google_storage_bucket.bucket": {}}),
    example("google_pubsub_topic_iam_member", {"topic": "${topic.id}"},
            "google_storage_notification", {"topic": "${topic.id}"}, {"google_pubsub_topic.topic": {}}),
    example("google_kms_crypto_key_iam_member", {"crypto_key_id": "${key.id}"},
            "google_storage_bucket", {"encryption": {"default_kms_key_name": "${key.id}"}}, {"google_kms_crypto_key.key": {}}),
    example("google_secret_manager_secret_version", {"secret": "${secret.id}"},
            "google_cloud_run_v2_service", {"template": {"volumes": {"secret": {"secret": "${secret.id}"}}}},
            {"google_secret_manager_secret.secret": {}}),
    example("helm_release", {"chart": "aws-load-balancer-controller"}, "helm_release", {"chart": "grafana"}),
    example("aws_eks_node_group", {"cluster_name": "${cluster.name}"},
            "helm_release", {"chart": "grafana", "set": {"value": "${cluster.name}"}}, CLUSTER),
    example("azurerm_role_assignment", {"scope": "${vault.id}", "principal_id": "${caller.object_id}"},
            "azurerm_key_vault_secret", {"key_vault_id": "${vault.id}"}, VAULT, {"data.azurerm_client_config.caller": {}}),
    example("azurerm_key_vault_access_policy", {"key_vault_id": "${vault.id}"},
            "azurerm_storage_account_customer_managed_key", {"key_vault_id": "${vault.id}"}, VAULT),
    with_identity("azurerm_kubernetes_cluster", {}),
    with_identity("azurerm_container_app", {"registry": {"server": "registry.example"}}),
    example("azurerm_role_assignment", {"scope": "${hub.id}"},
            "azurerm_eventgrid_event_subscription", {"eventhub_endpoint_id": "${hub.id}"}, {"azurerm_eventhub.hub": {}}),
    example("azurerm_dns_cname_record", {"name": "www", "record": "${app.default_hostname}"},
            "azurerm_app_service_custom_hostname_binding", {"hostname": "www.shop.example", "app_service_name": "${app.name}"},
            {"azurerm_linux_web_app.app": {}}),
    example("azurerm_private_endpoint", {"private_service_connection": {"private_connection_resource_id": "${store.id}"}},
            "azurerm_storage_container", {"storage_account_name": "${store.name}"},
            {"azurerm_storage_account.store": {"public_network_access_enabled": False}}),
    example("azurerm_network_security_rule", {"network_security_group_name": "${group.name}"},
            "azurerm_subnet_network_security_group_association", {"network_security_group_id": "${group.id}"},
            {"azurerm_network_security_group.group": {}}),
    example("azurerm_network_interface_security_group_association", {"network_interface_id": "${card.id}"},
            "azurerm_linux_virtual_machine", INTERFACE, {"azurerm_network_interface.card": {}}),
    example("azurerm_subnet_nat_gateway_association", {"subnet_id": "${subnet.id}"},
            "azurerm_linux_virtual_machine", {**INTERFACE, "custom_data": "apt-get install nginx"},
            {"azurerm_subnet.subnet": {}, "azurerm_network_interface.card": {"ip_configuration": {"subnet_id": "${subnet.id}"}}}),
    example("azurerm_private_dns_zone_virtual_network_link", {"private_dns_zone_name": "${zone.name}"},
            "azurerm_postgresql_flexible_server", {"private_dns_zone_id": "${zone.id}"}, {"azurerm_private_dns_zone.zone": {}}),
    example("azurerm_data_factory_dataset_json", {"name": "orders", "data_factory_id": "${factory.id}"},
            "azurerm_data_factory_pipeline", {"activities_json": "copy orders", "data_factory_id": "${factory.id}"},
            {"azurerm_data_factory.factory": {}}),
    example("openstack_networking_router_interface_v2", {"subnet_id": "${subnet.id}"},
            "openstack_networking_floatingip_v2", {"port_id": "${port.id}"},
            {"openstack_networking_subnet_v2.subnet": {},
             "openstack_networking_port_v2.port": {"fixed_ip": {"subnet_id": "${subnet.id}"}}}),
    example("google_sql_user", {"instance": "${server.name}"}, "google_sql_database", {"instance": "${server.name}"},
            {"google_sql_database_instance.server": {"database_version": "POSTGRES_16"}}),
    example("google_logging_metric", {"name": "errors"}, "google_monitoring_alert_policy",
            {"conditions": {"condition_threshold": {"filter": "logging.googleapis.com/user/errors"}}})]
