"""A misspelled name of a rule would get the default row in silence, so no such name is written."""
import ast
import unittest

from support import main

from bytecode import main_tree

OF_ERRORS = {"not-made", "provider-settings"}  # facts about an error, which are no findings of a review
PLACES = {"FindingFacts": 0, "finding_from": 1, "rule_named": 0}


def texts_in(node):
    if isinstance(node, ast.IfExp):
        return texts_in(node.body) | texts_in(node.orelse)
    if isinstance(node, (ast.Tuple, ast.List, ast.Set)):
        return set().union(*map(texts_in, node.elts))
    return {node.value} if isinstance(node, ast.Constant) and node.value else set()


def rule_names_in(tree):
    """Return the texts that some code gives a finding as its rule, or compares a rule with."""
    found = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") in PLACES and node.args:
            found |= texts_in(node.args[PLACES[node.func.id]])
        elif isinstance(node, ast.Compare) and getattr(node.left, "attr", "") == "rule":
            found |= texts_in(node.comparators[0])
        elif isinstance(node, ast.Assign) and getattr(node.targets[0], "id", "").endswith("_RULES"):
            found |= texts_in(node.value)
    return found


class EachNameOfARuleHasItsRow(unittest.TestCase):

    def test_wherever_the_program_writes_one(self):
        names = rule_names_in(main_tree())
        self.assertEqual(OF_ERRORS, names - main.FINDING_RULES.keys() - main.RISK_RULES.keys())
        self.assertEqual(set(), main.FINDING_RULES.keys() - names)

    def test_a_misspelled_one_is_seen(self):
        self.assertEqual({"lop", "renmed"}, rule_names_in(ast.parse('FindingFacts("lop"); a.rule in ("renmed",)')))
