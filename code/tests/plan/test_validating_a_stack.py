"""On a stack of the four types, validate fails where OpenTofu does, and nothing runs. See `words.py` for the notation.

validate finds the same mistakes beside a type that the engine lacks. OpenTofu 1.11.5 refuses each.
"""
import json

from native import block
from support import unwrapped
from words import Words, with_real_tool

from engine import Engine
from tables import Specs, rows

VARIABLES = r'''
    variable "a" << default = upper("x") >>  ->  A default must be a valid value, without references or
    variable "b" << default = [1] >> variable "a" << default = [for x in var.b : x] >>
        ->  A default must be a valid value, without references or
    variable "a" << default = 1 + "x" >>  ->  A default must be a valid value, without references or
    variable "a" << default = null; nullable = false >>  ->  It cannot be null, because the variable has nullable = false
    variable "a" << default = 1; nullable = "maybe" >>  ->  Set "nullable" to true or false
    variable "a" << default = 1; nullable = null >>  ->  Set "nullable" to true or false
    variable "a" << default = 1; sensitive = 1 >>  ->  Set "sensitive" to true or false
    variable "a" << default = 1; ephemeral = "x" >>  ->  Set "ephemeral" to true or false
    variable "a" << default = 1; deprecated = "" >>  ->  "deprecated" has to say what to use instead
    variable "a" << default = 1; description = "x ${var.a}" >>
        ->  "description" must be a text, without references or function
    variable "a" << default = 1; description = null >>  ->  "description" must be a string
    variable "a" << default << x = 1 >> >>  ->  "default" is an argument, not a block
    variable "a" << default = 1; validation = {condition = var.a > 0, error_message = "x"} >>
        ->  "validation" is a block
    variable "b" << default = 1 >> variable "a" << default = 1; validation << condition = var.b > 0; error_message = "x"
        >> >>
        ->  Its condition has to use var.a, since it tests that value
    variable "a" << default = 1; validation << condition = var.a > 0; error_message = upper(1,2) >> >>
        ->  it takes at most 1 argument, and has got 2
    variable "a" << default = 1; validation << condition = [var.a]; error_message = "x" >> >>
        ->  Its condition has to use var.a, since it tests that value
    variable "a" << default = [1]; type = set >>  ->  Write the type of its elements: set(string)
    variable "a" << default = [1]; type = list(list) >>  ->  Write the type of its elements: list(string)
    variable "a" << default = [1]; type = list(string, string) >>  ->  Write the type of its elements: list(string)
    variable "a" << default = [1]; type = list() >>  ->  Write the type of its elements: list(string)
    variable "a" << default = [1]; type = tuple(string) >>
        ->  Write it as tuple([string, number]) or object({ name = string
    variable "a" << default = {}; type = object(string) >>
        ->  Write it as tuple([string, number]) or object({ name = string
    variable "a" << default = {a=1}; type = object({"a" = string}) >>
        ->  Name each attribute of an object once, and without quotes
    variable "a" << default = {a=1}; type = object({a = string, a = number}) >>
        ->  Name each attribute of an object once, and without quotes
    variable "a" << default = {a=1}; type = object({a = "string"}) >>
        ->  Write a type such as string, list(number) or object({ a =
    variable "a" << default = 1; type = optional(string) >>  ->  Only an attribute of an object can be optional(TYPE) or
    variable "a" << default = [1]; type = list(optional(string)) >>
        ->  Only an attribute of an object can be optional(TYPE) or
    variable "a" << default = {}; type = object({a = optional(number, "x")}) >>
        ->  The default in optional(number, "x") does not fit: a number
    variable "a" << default = {}; type = object({a = optional(number, 1, 2)}) >>
        ->  Only an attribute of an object can be optional(TYPE) or
    variable "a" << default = 1; type = "list(string)" >>  ->  Types are written without quotes
    variable "a" << default = 1; type = 5 >>  ->  Write a type such as string, list(number) or object({ a =
    variable "a" << default = [1]; type = [string] >>  ->  Write a type such as string, list(number) or object({ a =
    variable "a" << default = "x"; type = string() >>  ->  Write a type such as string, list(number) or object({ a =
    @x.tf.json {"variable": {"a": {"default": 1, "default": 2}}}  ->  "default" is set twice
    @x.tf.json {"variable": {"a": {"default": {"x": 1, "x": 2} } } }  ->  One of its keys is set twice
    @x.tf.json {"variable": {"a": {"default": 1, "type": "number", "type": "string"}}}  ->  "type" is set twice
'''
OUTPUTS = r'''
    @x.tf.json {"output": {"a": {"value": 1, "value": 2}}}  ->  "value" is set twice
    output "a" << value = 1; deprecated = " " >>  ->  "deprecated" has to say what to use instead
    output "a" << value = 1; description = upper("x") >>
        ->  "description" must be a text, without references or function
    output "a" << value << x = 1 >> >>  ->  "value" is an argument, not a block
    output "a" << value = sensitive(1) >>  ->  Set "sensitive" to true in the output to confirm that this is
    output "a" << value = {a = sensitive(1)} >>  ->  Set "sensitive" to true in the output to confirm that this is
    locals << x = 1 >> output "a" << value = 1; precondition << condition = local.x == 2; error_message = "x" >> >>
        ->  Precondition failed
'''
VALUES = r'''
    @x.tf.json {"locals": {"a": 1, "a": 2}}  ->  "a" is set twice
    locals << x << y = 1 >> >>  ->  "x" is an argument, not a block
    locals << x = upper(1, 2) >>  ->  it takes at most 1 argument, and has got 2
    locals << x = upper([1]) >>  ->  argument 1 is a list, but a string is required
    locals << x = true ? [1] : "a" >>  ->  both results need the same type
    locals << x = true ? {a = 1} : [1] >>  ->  both results need the same type
    locals << x = true ? 1 : false >>  ->  false: both results need the same type
    locals << x = file("nope") >>  ->  the file nope is not there
    locals << x = element([], 0) >>  ->  argument 1, [], is wrong: a list that is not empty is required
    locals << x = cidrsubnet("x", 1, 1) >>  ->  argument 1, "x", is wrong: a CIDR prefix is required
    locals << x = jsondecode("{") >>  ->  line 1 of a text is broken, so jsondecode() fails
    locals << x = cidrhost("10.0.0.0/30", 9) >>  ->  argument 2, 9, is wrong: a number below 4 is required
    locals << x = regex("(", "a") >>  ->  argument 1, "(", is wrong: a pattern that closes each bracket
    locals << x = replace("a", "/(/", "") >>  ->  argument 2, "/(/", is wrong: a pattern that closes each bracket
    locals << x = parseint("1", 99) >>  ->  argument 2, 99, is wrong: a base from 2 to 62 is required
    locals << x = range(1, 2, 0) >>  ->  argument 3, 0, is wrong: a step other than 0 is required
    locals << x = zipmap([null], [1]) >>  ->  argument 1, [null], is wrong: a list without nulls is required
    locals << x = coalescelist("a", [1]) >>  ->  argument 1, "a", is wrong: a list is required
    locals << x = tonumber("x") >>  ->  argument 1 is wrong: a number is required
    locals << x = list(1) >>  ->  this function is gone, so use tolist()
    locals << x = format("%d", "x") >>  ->  argument 2, "x", is wrong: a number is required
    locals << x = timeadd("x", "1h") >>  ->  argument 1, "x", is wrong: a time such as
    locals << x = nonsensitive() >>  ->  exactly one argument is required
    locals << x = caller.a >>  ->  Only an action can use caller
    variable "a" << type = list(string); default = ["a"] >> locals << x = upper(var.a) >>
        ->  argument 1 is a list, but a string is required
    variable "a" << type = list(string); default = ["a"] >> locals << x = var.a.b >>
        ->  a list takes an index such as [0], and a set takes neither an
    variable "a" << type = set(string); default = ["a"] >> locals << x = var.a[0] >>
        ->  a list takes an index such as [0], and a set takes neither an
    variable "a" << type = string; default = "a" >> locals << x = var.a[0] >>  ->  var.a[0] does not exist
    variable "a" << type = string; default = "a" >> locals << x = [for y in var.a : y] >>
        ->  y]: a collection is required
    variable "a" << type = string; default = "a" >> locals << x = join(",", var.a) >>
        ->  argument 2, var.a, is a string, but a list is required
    variable "a" << type = string; default = "a" >> locals << x = upper(var.a, 1) >>
        ->  it takes at most 1 argument, and has got 2
    variable "a" << type = bool; default = true >> locals << x = var.a + 1 >>  ->  + takes a number
    variable "a" << type = bool; default = true >> locals << x = var.a ? [1] : "a" >>
        ->  both results need the same type
    variable "a" << type = object({b = string}); default = {b = "a"} >> locals << x = var.a.c >>
        ->  var.a.c does not exist
    variable "a" << type = list(object({b = string})); default = [] >> locals << x = var.a[*].c >>
        ->  The element does not exist
'''
RESOURCES = r'''
    locals << x = 1 >> T a << lifecycle << precondition << condition = local.x == 1; error_message = local.x.y >> >> >>
        ->  local.x.y does not exist
    T a << lifecycle << postcondition << condition = self.nope == 1; error_message = "x" >> >> >>
        ->  self.nope does not exist
    T a << lifecycle << postcondition << condition = T.a.id != ""; error_message = "x" >> >> >>
        ->  terraform_data.a cannot name itself
    variable "a" << type = string; default = "a" >> T a << for_each = var.a >>  ->  A map or a set is required
    variable "a" << type = set(string); default = ["a"]; sensitive = true >> T a << for_each = var.a >>
        ->  It is sensitive, and the addresses of the instances would
    variable "a" << type = list(string); default = ["a"] >> T a << count = var.a >>  ->  A number is required
    variable "a" << type = bool; default = true >> T a << count = var.a >>  ->  A number is required
    variable "a" << type = list(string); default = ["a"] >> resource "random_pet" "p" << prefix = var.a >>
        ->  Inappropriate value for attribute "prefix": string required
    variable "m" << type = map(string) >> T a << for_each = keys(var.m) >>  ->  It is a list, but has to be a map or a set
    variable "m" << type = map(string) >> T a << for_each = values(var.m) >>  ->  It is a list, but has to be a map or a set
    variable "m" << type = map(string) >> T a << for_each = lookup(var.m, "a") >>  ->  A map or a set is required
    variable "l" << type = list(string) >> T a << for_each = concat(var.l, var.l) >>  ->  It is a list
    variable "l" << type = list(string) >> T a << for_each = var.l[*] >>  ->  It is a list
    T a << for_each = [] >>  ->  It is a list, but has to be a map or a set
    T a << for_each = ["a"] >>  ->  It is a list, but has to be a map or a set
    T a << for_each = toset([1]) >>  ->  A set of strings is required
    T a << for_each = null >>  ->  A value other than null is required
    T a << count = -1 >>  ->  A count that is not negative is required
    T a << count = 1.5 >>  ->  A whole number is required
    T a << count = null >>  ->  A value other than null is required
    T a << count = "x" >>  ->  A number is required
    T a << count = 0; input = upper(1, 2) >>  ->  it takes at most 1 argument, and has got 2
    T a << count = 1; input = count.foo >>  ->  Write count.index
    T a << for_each = {}; input = each.foo >>  ->  Write each.key or each.value
    T a << for_each = {}; input = each >>  ->  Write each.key or each.value
    T a << count = count.index >>  ->  count decides which instances there are, so it cannot use
    T a << for_each = each.value >>  ->  for_each decides which instances there are, so it cannot use
    T a << count = 1; lifecycle << enabled = true >> >>  ->  A block can have only one of the two
    T a << lifecycle = {} >>  ->  "lifecycle" is a block
    T a << lifecycle = { prevent_destroy = true } >>  ->  "lifecycle" is a block
    T a << lifecycle = null >>  ->  "lifecycle" is a block
    T a << lifecycle "x" << >> >>  ->  "x"
    T a << count << >> >>  ->  "count" is an argument, not a block
    T a << depends_on << >> >>  ->  depends_on must be a list of addresses, such as [TYPE.NAME]
    T a << locals << >> >>  ->  An argument named "locals" is not expected here
    T a << enabled = true >>  ->  An argument named "enabled" is not expected here
    T a << id = "x" >>  ->  Remove id: only the provider sets it
    T a << lifecycle << ignore_changes = "all" >> >>  ->  Write all, without quotes
    T a << lifecycle << ignore_changes = [all] >> >>  ->  ignore_changes takes a list of arguments, like [input], or
    resource "random_pet" "p" << lifecycle << ignore_changes = [prefix.x] >> >>
        ->  prefix is a string, so it has no parts
    T a << lifecycle << prevent_destroy = 1 >> >>  ->  Set prevent_destroy to true or false
    T a << lifecycle << precondition = {condition = path.root == "", error_message = "x"} >> >>
        ->  "precondition" is a block
    T b << >> T a << lifecycle << replace_triggered_by = ["x"] >> >>  ->  "x" is not an address
    T b << >> T a << lifecycle << replace_triggered_by = [1] >> >>
        ->  replace_triggered_by must be a list of addresses, such as
    T b << >> T a << lifecycle << replace_triggered_by = ["T.b"] >> >>
        ->  or are count.index or each.key. Write it without quotes.
    T b << >> T a << count = 1; lifecycle << replace_triggered_by = [count.index] >> >>
        ->  replace_triggered_by takes addresses whose keys are written out
    T b << count = 1 >> T a << depends_on = [T.b[0].id] >>  ->  "depends_on" takes whole resources, not attributes
    T b << count = 1 >> T a << input = T.b[0].nope >>  ->  terraform_data.b[0].nope does not exist
    T b << >> T a << input = T.b.id.x >>  ->  terraform_data.b.id.x does not exist
    T b << >> T a << input = try(T.b.nope, 1) >>  ->  terraform_data.b.nope does not exist
    T b << >> T a << input = true ? 1 : T.b.nope >>  ->  terraform_data.b.nope does not exist
    T a << provider = 5 >>  ->  Write a name such as local, or local.other
    T a << provider = terraform.x.y >>  ->  Add a provider block for terraform.x.y
    T a << provider = terraform["x"] >>  ->  Write a name such as local, or local.other
    T a << dynamic "x" << for_each = []; content << >> >> >>  ->  An argument named "dynamic" is not expected here
    resource "local_file" "f" << count = 0; content = "x" >>  ->  The argument "filename" is required
    data "local_file" "f" << filename = "main.tf"; lifecycle << prevent_destroy = true >> >>
        ->  An argument named "prevent_destroy" is not expected here
    data "local_file" "f" << filename = "main.tf"; nope = 1 >>  ->  An argument named "nope" is not expected here
    data "local_file" "f" << >>  ->  The argument "filename" is required
'''
SETTINGS = r'''
    terraform << required_version = "x" >>  ->  Write a text such as ">= 1.6" or "~> 2.5"
    terraform << required_version = "" >>  ->  Write a text such as ">= 1.6" or "~> 2.5"
    terraform << required_version = ">= 1.0.0-beta" >>  ->  It cannot name a pre-release
    terraform << required_version = var.x >>  ->  Write a text such as ">= 1.6" or "~> 2.5"
    terraform << experiments = [] >>  ->  No final version has any
    terraform << experiments = [module_variable_optional_attrs] >>  ->  No final version has any
    terraform << language = TF2030 >>  ->  The only edition is TF2021
    terraform << backend = "local" >>  ->  "backend" is a block
    terraform << backend = { local = { path = "x" } } >>  ->  "backend" is a block
    terraform << backend << path = "x" >> >>  ->  Give it one type, as in backend "local" {
    terraform << backend "local" "x" << >> >>  ->  An argument named "x" is not expected here
    terraform << backend "local" << pth = "x" >> >>  ->  An argument named "pth" is not expected here
    terraform << backend "local" << path = "" >> >>  ->  It has to be a text that is neither empty nor sensitive
    terraform << backend "local" << path = ["x"] >> >>  ->  It has to be a text that is neither empty nor sensitive
    terraform << backend "local" << path = T.a.id >> >> T a << >>
        ->  It is needed before any object, so it can use only variables
    terraform << backend "local" << >> cloud << >> >>  ->  A stack can have a backend or a cloud block, not both
    terraform << required_providers = { local = { source = "hashicorp/local" } } >>  ->  "required_providers" is a block
    terraform << required_providers << local << source = "hashicorp/local" >> >> >>
        ->  "local" is an argument, not a block
    terraform << required_providers << local = { sorce = "hashicorp/local" } >> >>
        ->  An argument named "sorce" is not expected here
    terraform << required_providers << local = { version = 2 } >> >>  ->  Write a text such as ">= 1.6" or "~> 2.5"
    terraform << required_providers << local = { version = "x" } >> >>  ->  Write a text such as ">= 1.6" or "~> 2.5"
    terraform << required_providers << local = "x" >> >>  ->  Write a text such as ">= 1.6" or "~> 2.5"
    terraform << required_providers << local = [] >> >>  ->  Write a text such as ">= 1.6" or "~> 2.5"
    terraform << required_providers << local = { source = "a/b/c/d" } >> >>  ->  Write it as in "hashicorp/local"
    terraform << required_providers << local = { source = var.x } >> >>  ->  Write it as in "hashicorp/local"
    terraform << required_providers << Local = { source = "hashicorp/local" } >> >>
        ->  Use only small letters, digits and single dashes
    terraform << required_providers << local = { configuration_aliases = [random.x] } >> >>
        ->  Write a list such as [local.other]
    provider "Local" << >>  ->  Use only small letters, digits and single dashes
    provider "local" << alias = "a b" >>  ->  Use only letters, digits, _ and -
    provider "local" << alias = var.x >>  ->  "alias" must be a text, without references or function calls
    provider "local" << version = "x" >>  ->  Write a text such as ">= 1.6" or "~> 2.5"
    provider "local" << count = 1 >>  ->  An argument named "count" is not expected here
    provider "local" << nope = 1 >> resource "local_file" "f" << filename = "f"; content = "x" >>
        ->  An argument named "nope" is not expected here
'''
MOVES = r'''
    moved << from = "T.a"; to = T.b >> T b << >>  ->  with keys that are written out. Write it without quotes.
    moved << from = T.a; to = module.b >>  ->  "from" and "to" have to name two modules, or two resources
    moved << from = 1; to = T.b >>  ->  "from" has to name a resource or a module, as in TYPE.NAME
    moved << from = T.a.id; to = T.b >>  ->  "from" has to name a resource or a module, as in TYPE.NAME
    removed << from = T.a[0] >>  ->  "from" has to name a resource or a module, without a key
    removed << from = "T.a" >>  ->  with keys that are written out. Write it without quotes.
    removed << from = T.a; lifecycle << destroy = "x" >> >>  ->  Set destroy to true or false
    removed << from = T.a; lifecycle << prevent_destroy = true >> >>
        ->  An argument named "prevent_destroy" is not expected here
    removed << from = T.a; lifecycle = { destroy = true } >>  ->  "lifecycle" is a block
'''
MODULES = r'''
    module "m" << source = "./m"; version = "1.0" >> @m/main.tf T a << >>
        ->  Only a module from a registry has a version
    module "m" << source = "./m"; lifecycle << prevent_destroy = true >> >> @m/main.tf T a << >>
        ->  An argument named "prevent_destroy" is not expected here
    module "m" << source = "./m"; lifecycle = { enabled = false } >> @m/main.tf T a << >>  ->  "lifecycle" is a block
    module "m" << source = "./m"; locals << >> >> @m/main.tf T a << >>  ->  "locals" is an argument, not a block
    module "m" << source = "./m"; locals = 1 >> @m/main.tf T a << >>  ->  The name "locals" is reserved in a module block
    module "m" << source = "./m"; a << x = 1 >> >> @m/main.tf variable "a" << >>  ->  "a" is an argument, not a block
    module "m" << source = "./m"; a = "x" >> @m/main.tf variable "a" << type = number >>
        ->  The value does not fit the type of the variable: a number is
    module "m" << source = "./m"; a = null >> @m/main.tf variable "a" << nullable = false >>
        ->  It is null, but has nullable = false and no default
    module "m" << source = "./m"; a = 1 >> @m/main.tf variable "a" << validation << condition = var.a > 1; error_message =
        "x" >> >>
        ->  Invalid value for variable
    variable "l" << type = list(string); default = [] >> module "m" << source = "./m"; a = var.l >> @m/main.tf variable
        "a" << type = string >>
        ->  The value does not fit the type of the variable: it has
    module "m" << source = "./m"; count = 0 >> @m/main.tf locals << x = upper(1, 2) >>
        ->  it takes at most 1 argument, and has got 2
    module "m" << source = "./m"; for_each = ["a"] >> @m/main.tf T a << >>
        ->  It is a list, but has to be a map or a set
    module "m" << source = "./m"; count = -1 >> @m/main.tf T a << >>  ->  A count that is not negative is required
    module "m" << source = "./m"; count = 1 >> output "o" << value = module.m.o >> @m/main.tf output "o" << value = 1 >>
        ->  a list takes an index such as [0], and a set takes neither an
    module "m" << source = "./m"; count = 1 >> output "o" << value = module.m[0].p >> @m/main.tf output "o" << value = 1
        >>
        ->  module.m has no output "p"
    module "m" << source = "./m"; providers = 1 >> @m/main.tf T a << >>  ->  Write providers = { local = local.other }
    module "m" << source = "./m"; providers = { random = random.x } >> @m/main.tf resource "random_pet" "p" << >>
        ->  Add a provider block for random.x
    module "m" << source = "./m"; providers = { random = time } >> @m/main.tf resource "random_pet" "p" << >>
        ->  Both names have to stand for the same source
    module "m" << source = "./m"; providers = { random = 1 } >> @m/main.tf resource "random_pet" "p" << >>
        ->  Write a name such as local, or local.other
    module "m" << source = "./m"; count = 1 >> @m/main.tf provider "random" << version = ">= 1" >> resource "random_pet"
        "p" << >>
        ->  Such a module cannot have count, for_each, enabled or
'''
OVERRIDES = r'''
    T a << >> @override.tf T a << lifecycle << nope = 1 >> >>  ->  An argument named "nope" is not expected here
    T a << >> @override.tf T a << lifecycle << precondition << condition = path.root == ""; error_message = "x" >> >> >>
        ->  Move this condition to the original block
    variable "a" << default = 1 >> @override.tf variable "a" << validation << condition = var.a > 0; error_message = "x"
        >> >>
        ->  Move this condition to the original block
    variable "a" << default = "x" >> @override.tf variable "a" << type = number >>
        ->  It does not fit the type of the variable: a number is required
    T a << >> @override.tf moved << from = T.b; to = T.a >>  ->  Move this moved block to an ordinary file
    T a << >> @override.tf removed << from = T.b >>  ->  Move this removed block to an ordinary file
    check "c" << assert << condition = path.root == "."; error_message = "x" >> >> @override.tf check "c" << assert <<
        condition = path.root == "."; error_message = "x" >> >>
        ->  Move this check block to an ordinary file
'''
# OpenTofu's validate passes these. Some of them fail in a plan, which knows the values.
VALID = r'''
    variable "a" << default = [for x in [1] : x] >>
    variable "a" << default = 1; deprecated = "old" >>
    variable "a" << default = 1; deprecated = "old" >> @terraform.tfvars a = 2
    variable "a" << default = 1; validation << condition = var.a > 2; error_message = "x" >> >>
    variable "a" << default = 1; validation << condition = var.a > 0; error_message = ["x"] >> >>
    variable "a" << default = [1]; type = list >>
    variable "a" << default = {b=1}; type = object({a = optional(string)}) >>
    variable "a" << type = number >> @terraform.tfvars a = "x"
    variable "a" << default = 1 >> @terraform.tfvars a = {x = 1, x = 2}
    variable "a" << default = 1 >> @terraform.tfvars a = 1 + "x"
    variable "a" << default = 1 >> @terraform.tfvars.json {"//": "x", "a": 2}
    variable "a" << default = 1 >> @terraform.tfvars.json {"//": "x", "a": 2, "//": "y"}
    variable "a" << type = string; default = null; validation << condition = var.a == null || contains(["x"], var.a);
        error_message = "x" >> >>
    @x.tf.json {"variable": {"a": {"default": "${x}", "description": "${y}"}}}
    resource "local_file" "f" << filename = "f"; sensitive_content = "x" >> output "a" << value =
        local_file.f.sensitive_content >>
    resource "local_file" "f" << filename = "f"; content = "x" >> output "a" << value = local_file.f >>
    locals << x = 1 >> T a << lifecycle << precondition << condition = local.x == 2; error_message = "x" >> >> >>
    locals << x = 1 >> T a << lifecycle << precondition << condition = local.x; error_message = "x" >> >> >>
    locals << x = 1 >> check "c" << assert << condition = local.x == 2; error_message = "x" >> >>
    locals << x = 1 >> check "c" << assert << condition = local.x.y == 2; error_message = "x" >> >>
    locals << x = 1 / 0 >>
    locals << x = terraform.applying >>
    variable "a" << type = list(string); default = ["a"] >> locals << x = "a${var.a}" >>
    variable "a" << type = list(string); default = ["a"] >> locals << x = var.a[3] >>
    variable "a" << type = number; default = 1 >> locals << x = var.a ? 1 : 2 >>
    variable "a" << type = map(object({b = string})); default = {} >> T a << for_each = var.a; input = each.value.c >>
    variable "a" << type = set(number); default = [1] >> T a << for_each = var.a >>
    variable "a" << type = number; default = 1; sensitive = true >> T a << count = var.a >>
    variable "a" << type = number; default = 1 >> T a << lifecycle << enabled = var.a >> >>
    T a << for_each = toset([]) >>
    variable "a" << >> T a << for_each = toset([var.a]) >>
    T a << lifecycle << enabled = null >> >>
    T a << lifecycle << ignore_changes = ["input"] >> >>
    T a << lifecycle << ignore_changes = [id] >> >>
    resource "random_pet" "p" << lifecycle << ignore_changes = [keepers.x] >> >>
    T b << >> T a << lifecycle << replace_triggered_by = [upper(T.b.id)] >> >>
    T b << count = 0 >> T a << lifecycle << replace_triggered_by = [T.b] >> >>
    T b << >> T a << depends_on = ["T.b"] >>
    T b << count = 1 >> T a << input = T.b[*].nope >>
    T b << count = 1 >> T a << input = T.b[3].id >>
    T a << input = true ? 1 : nope(1) >>
    T a << provider = terraform >>
    T a << provider = "terraform" >>
    T a << _ << input = 1 >> >>
    T a << provisioner "local-exec" << command = "true" >> >>
    terraform << language = TF2021 >>
    terraform << backend "local" << path = null >> >>
    terraform << backend "local" << path = "${path.module}/x.tfstate" >> >>
    terraform << backend "local" << workspace_dir = "x" >> >>
    terraform << provider_meta "aws" << a = 1 >> >> T a << >>
    terraform << required_providers << local = ">= 1" >> >>
    terraform << required_providers << random = { source = "HashiCorp/Random" } >> >> resource "random_pet" "p" << >>
    terraform << required_providers << random = { source = "random" } >> >> resource "random_pet" "p" << >>
    provider "local" << version = ">= 1" >>
    moved << from = var.a; to = var.b >>
    moved << from = T.a; to = T.b >> T a << >>
    moved << from = T.a; to = T.b >> moved << from = T.c; to = T.b >>
    removed << from = T.a; lifecycle << destroy = true >> >> T a << >>
    module "m" << source = "./m"; a = 1 >> @m/main.tf variable "a" << deprecated = "x" >>
    module "m" << source = "./m"; a = {c = 1} >> @m/main.tf variable "a" << type = object({b = optional(string)}) >>
    module "m" << source = "./m" >> output "o" << value = module.m.o >> @m/main.tf output "o" << value = 1; sensitive =
        true >>
    module "m" << source = "./m" >> output "o" << value = module.m.o >> @m/main.tf output "o" << value = 1; deprecated =
        "x" >>
    module "m" << source = "./m" >> @m/main.tf output "o" << value = sensitive(1) >>
    module "m" << source = "./m" >> @m/main.tf terraform << backend "local" << path = "x" >> >>
    module "m" << source = "./m" >> @m/x.txt x
    module "m" << source = "./m"; count = 1 >> @m/main.tf provider "random" << >> resource "random_pet" "p" << >>
    T a << >> @override.tf T a << lifecycle << enabled = false >> >>
    T a << count = 1 >> @override.tf T a << for_each = {} >>
'''


class AMistakeIsRefused(Words):

    def check(self, table):
        for stack, sentence in rows(table):
            with self.subTest(stack):
                self.lay_out(stack)
                for command in ("validate", "apply"):
                    told = unwrapped(self.refused(command))
                    self.assertTrue(sentence in told or command == "apply" and "upported" in told, told)
                self.assertNotIn("terraform.tfstate", self.names())

    def test_in_variables(self):
        self.check(VARIABLES)

    def test_in_outputs(self):
        self.check(OUTPUTS)

    def test_in_values(self):
        self.check(VALUES)

    def test_in_resources(self):
        self.check(RESOURCES)

    def test_in_settings(self):
        self.check(SETTINGS)

    def test_in_moves(self):
        self.check(MOVES)

    def test_in_modules(self):
        self.check(MODULES)

    def test_in_overrides(self):
        self.check(OVERRIDES)

    def test_a_destroy_that_evaluates_nothing_still_reads_the_words(self):
        self.lay_out("T a << lifecycle = { prevent_destroy = true } >>")
        self.assertIn('"lifecycle" is a block', self.refused("destroy", "-refresh=false"))

    def test_the_error_points_at_the_word(self):
        self.lay_out('variable "a" << description = "x"; default = upper("x") >>')
        self.assertIn("on main.tf line 3", self.refused("validate"))


class WhatIsValidPasses(Words):

    def test_in_a_stack_of_the_four_types(self):
        for stack, in rows(VALID):
            with self.subTest(stack):
                self.lay_out(stack)
                self.assertIn("Success!", self.done("validate"))

    def test_one_resource_of_another_type_makes_only_the_graphs_lenient(self):
        self.lay_out('variable "a" << description = upper("x") >> T a << for_each = ["a"] >> resource "x_y" "z" << >>')
        self.done("order")
        self.assertRegex(self.refused("validate"), '(?s)"description" must be a text.*Invalid for_each argument')

    def test_a_null_beside_an_object_in_a_map_of_any_gets_its_type(self):
        self.root(block('variable "v"', "type = map(any)", "default = { a = { b = 1 }, c = null }")
                  + block('output "o"', "value = var.v"))
        self.done("apply")
        self.assertEqual({"value": {"a": {"b": 1}, "c": None}, "type": ["map", ["object", {"b": "number"}]]},
                         self.state()["outputs"]["o"])

    def test_a_conditional_map_with_a_sensitive_value_gives_instances(self):
        self.root(block('variable "on"', "default = true") + block(
            "terraform_data.a", 'for_each = var.on ? { k = sensitive("s3cr3t") } : {}', "input = each.value"))
        self.assertNotIn("s3cr3t", self.done("plan"))
        self.assertIn('terraform_data.a["k"]', self.done("apply"))

    def test_what_only_we_cannot_compute_is_a_warning(self):
        self.lay_out("locals << x = 1 / 0 >>")
        ran = self.run_main("validate")
        self.assertEqual((ran.status, ran.err.split("\n")[1]), (0, "Warning: minigraph cannot compute this expression"))

    def test_a_file_outside_of_the_repository_is_not_read(self):
        self.lay_out('locals << x = file("/nowhere/at/all") >>')
        self.assertEqual(self.run_main("validate").err, "")


@with_real_tool
class OpenTofuAgrees(Words):

    def test_it_refuses_each_mistake(self):
        tables = (VARIABLES, OUTPUTS, VALUES, RESOURCES, SETTINGS, MOVES, MODULES, OVERRIDES)
        for stack, _ in (*rows(table) for table in tables):
            with self.subTest(stack):
                self.assertFalse(self.is_valid_for_tofu(stack))

    def test_it_passes_the_others(self):
        for stack, in rows(VALID):
            with self.subTest(stack):
                self.assertTrue(self.is_valid_for_tofu(stack))


class ASlipOfALearnerIsShownWhereItIs(Engine):

    def test_a_misspelled_type_and_not_the_reference_to_it(self):
        for wrong, right in (("time_slep", "time_sleep"), ("randompet", "random_pet"), ("aws_s3_buket", "aws_s3_bucket")):
            self.root(f'output "o" {{ value = {right}.a.id }}\nresource "{wrong}" "a" {{}}\n')
            told = " ".join(self.refused("validate").split())
            self.assertEqual(1, told.count("Error:"), told)
            self.assertRegex(told, f'The type "{wrong}" at main.tf:2 looks misspelled. Change it to "{right}".'
                                   f'|main.tf line 2: .* no type "{wrong}". Did you mean "{right}"')

    def test_plan_suggests_the_type_and_no_other_tool(self):
        self.root('resource "local_fiel" "a" {}')
        told = " ".join(self.refused("plan").split())
        self.assertIn('Did you mean "local_file"?', told)
        self.assertNotIn("plan.out", told)

    def test_the_line_of_json_that_lacks_its_comma(self):
        for lines in ('"a": "x"\n"b": 1', '"a": {}\n\n"b": 1', '"a": [1\n2]'):
            self.files({"main.tf.json": f'{{"locals": {{\n{lines}\n}}}}'})
            self.assertRegex(self.refused("validate"), r'(?s) 2: "a".*Line 2 lacks a comma')


BASE = (block('variable "names"', "type = list(string)") + block('variable "on"', "type = bool")
        + block('variable "settings"', "type = object({ size = number })")
        + block("locals", 'zones = ["a", "b"]') + block("aws_vpc.base"))


def subnet(*lines):
    return block("aws_subnet.a", *lines)


def dynamic(items, value, *more):
    return subnet(block('dynamic "rule"', f"for_each = {items}", *more, block("content", f"port = {value}")))


class BesideAnotherType(Specs):

    def severities(self, text, **modules):
        self.root(BASE + text, **modules)
        return [each["severity"] for each in json.loads(self.run_main("validate", "-json").out)["diagnostics"]]

    def assert_each(self, severities, *texts):
        self.assertEqual([], [text for text in texts if self.severities(text) != severities])


class WhatFailsWithAnyValues(BesideAnotherType):

    def test_is_an_error_in_an_argument(self):
        self.assert_each(["error"], *(subnet(f"a = {code}") for code in (
            "local.zones[2]", "var.settings.sise", 'join(",")', 'lower(["a"])', '"a" + 1', "var.names.first",
            'var.on ? local.zones : "a"', 'cidrsubnet("10.0.0/8", 8, 1)', '"${local.zones}-a"')))

    def test_is_an_error_in_count_and_for_each(self):
        self.assert_each(["error"], *map(subnet, ("for_each = var.names", 'for_each = "a"', "count = -1", 'count = "many"')))

    def test_is_an_error_in_a_nested_or_dynamic_block(self):
        self.assert_each(["error"], subnet(block("rule", "port = local.zones[5]")), dynamic("local.zones", "rule.name"),
                         dynamic("3", "1"), subnet(block('provisioner "local-exec"', "command = upper()")))

    def test_is_an_error_in_any_other_block(self):
        self.assert_each(["error"], block('output "o"', "value = local.zones[2]"), block("locals", "a = length(5)"),
                         block('provider "aws"', "region = local.zones[2]"),
                         block('module "m"', 'source = "acme/m/aws"', "a = local.zones[2]"),
                         block("random_pet.p", "length = local.zones[0]"))

    def test_is_an_error_in_what_a_module_gets(self):
        call = block('module "m"', 'source = "./m"', "size = local.zones")
        self.assertEqual(["error"], self.severities(call, m=block('variable "size"', "type = number")))

    def test_is_an_error_in_each_wrong_argument_of_a_block(self):
        self.assert_each(["error", "error"], subnet("a = upper()\nb = lower()"),
                         subnet(block("rule", "a = upper()", "b = lower()")))

    def test_is_an_error_in_the_connection_of_a_provisioner(self):
        self.assert_each(["error"], subnet(block("connection", "host = upper()") + block('provisioner "file"')))

    def test_leaves_order_and_graph_as_they_were(self):
        self.root(BASE + subnet("a = upper()"))
        self.assertEqual([0, 0], [self.run_main(each).status for each in ("order", "graph")])


class WhatHasNoProof(BesideAnotherType):

    def test_is_valid_if_it_depends_on_a_schema_or_a_missing_module(self):
        self.assert_each([], subnet("a = aws_vpc.base.any[0].thing + 1"), subnet("for_each = aws_vpc.base.tags"),
                         block('module "m"', 'source = "acme/m/aws"') + subnet("a = module.m.b.c[3]"),
                         subnet(block('provisioner "local-exec"', "when = destroy", "command = self.any")))

    def test_is_valid_if_nothing_evaluates_it(self):
        self.assert_each([], dynamic("[]", "local.zones[2]"), subnet('a = var.on ? local.zones[2] : "a"'),
                         subnet("a = try(local.zones[2], 1)"), block('provider "other"', "a = local.zones[2]"),
                         dynamic("var.names", "it.value.any", "iterator = it"))

    def test_is_a_warning_in_a_dynamic_block_that_may_have_no_elements(self):
        self.assert_each(["warning"], dynamic("var.names", "rule.name"), dynamic("var.on ? [1] : []", "local.zones[2]"))

    def test_is_not_even_that_in_a_downloaded_module(self):
        self.files({".terraform/modules/m/main.tf": BASE + dynamic("var.names", "rule.name"),
                    ".terraform/modules/modules.json": json.dumps({"Modules": [
                        {"Key": "m", "Source": "registry.terraform.io/acme/m/aws", "Dir": ".terraform/modules/m"}]})})
        self.assert_each([], block('module "m"', 'source = "acme/m/aws"', "on = true", "names = []", "settings = null"))

    def test_is_valid_in_a_connection_without_a_provisioner(self):
        self.assert_each([], subnet(block("connection", "host = local.zones[2]")))

    def test_is_valid_if_only_a_value_in_a_conditional_map_is_sensitive(self):
        self.assert_each([], subnet('for_each = var.on ? { a = sensitive("a") } : {}'),
                         subnet('for_each = merge({ a = 1 }, var.on ? { b = sensitive(2) } : {})'),
                         subnet('for_each = { for key, each in {} : key => each if sensitive(true) }'))
        self.assert_each(["error"], subnet('for_each = var.on ? sensitive({ a = "a" }) : {}'))

    def test_is_valid_if_it_may_fit_the_type_of_a_variable(self):
        for kind, value in (("map(any)", "{ a = { b = 1 }, c = null }"), ("map(any)", "{ a = [1], c = null }"),
                            ("map(any)", "{ a = { b = [1] }, c = { b = null } }"), ("number", '"inf"'),
                            ("list(list(string))", "toset(var.names)")):
            call = block('module "m"', 'source = "./m"', f"given = {value}")
            self.assertEqual([], self.severities(call, m=block('variable "given"', f"type = {kind}")), value)

    def test_is_valid_if_we_cannot_compute_it(self):
        self.assert_each([], subnet('a = bcrypt("a")'), subnet('a = yamldecode("? a")'))

    def test_a_missing_file_is_a_warning_unless_the_code_expects_that(self):
        self.assert_each(["warning"], subnet('a = file("built.zip")'), subnet('a = jsondecode(file("b.json")).a'))
        self.assert_each([], subnet('a = try(file("b"), "")'), subnet('a = fileexists("b") ? file("b") : ""'))


class WhatALearnerMeets(Specs):

    def test_a_missing_variable_stops_the_plan_before_it_shows_anything(self):
        self.root(block('variable "v"') + block("terraform_data.a") + block("terraform_data.b", "input = var.v"))
        ran = self.run_main("plan")
        self.assertEqual((1, "", True), (ran.status, ran.out, "No value for var.v" in ran.err))

    def test_the_refusal_of_null_resource_names_terraform_data(self):
        self.root(block("null_resource.a"))
        self.assertIn("terraform_data can take the place of null_resource", unwrapped(self.refused("plan")))

    def test_a_plan_in_place_of_an_address_leads_to_the_option(self):
        self.root(block("terraform_data.a"))
        self.done("plan", "-out=tfplan")
        self.assertIn("minigraph order -plan=tfplan", self.refused("order", "tfplan"))
