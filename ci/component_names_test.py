"""The rules on component names and layers, tried on lines as if they stood in the repository's folders."""

import pathlib
import unittest

import component_names
import layers


def refused(path, line):
    return component_names.wrong_name(pathlib.Path(path), line) is not None


class ComponentNamesTest(unittest.TestCase):
    def test_generic_code_may_not_name_a_component(self):
        for line in ('if (name == "kms") return;', 'resolve("vault.leader");', 'kill("postgres-0");', '{"dcs: quorum"}',
                     '#include "fixtures/components/vault/vault.h"', 'get("https://host/", "identity");'):
            for path in ("harness/session/target.cc", "scenarios/runner/runner.cc", "fixtures/platform/platform.cc"):
                self.assertTrue(refused(path, line), f"{path}: {line}")

    def test_comments_sentences_and_tests_may(self):
        self.assertFalse(refused("harness/cell/node.h", 'std::string component;  // "vault"'))
        self.assertFalse(refused("harness/cell/node.h", 'header("application/json");'))
        self.assertFalse(refused("harness/cell/stack_test.cc", 'stack.nodes("vault");'))

    def test_a_component_may_name_only_those_that_it_declares(self):
        self.assertFalse(refused("fixtures/components/kms/kms.cc", '"kms: ready", "vault"'))
        self.assertFalse(refused("fixtures/components/vault/provision/setup.cc", '"postgres"'))
        self.assertTrue(refused("fixtures/components/vault/provision/setup.cc", '"redis"'))

    def test_the_layer_rule_follows_subfolders_and_tells_tests_from_source(self):
        line = '#include "fixtures/registry/registry.h"'
        self.assertIsNotNone(layers.wrong_include(pathlib.Path("fixtures/kubernetes/discovery/charts.cc"), line))
        self.assertIsNone(layers.wrong_include(pathlib.Path("fixtures/kubernetes/discovery/charts_test.cc"), line))
        self.assertIsNotNone(layers.wrong_include(pathlib.Path("harness/check/safety/staleness.cc"),
                                                  '#include "harness/net/http/http.h"'))
