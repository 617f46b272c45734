"""The rule that every test, scenario and fuzzer belongs to a part."""

import contextlib
import pathlib
import unittest

from . import membership, parts
from .steps import CtestCase


class Membership(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(pathlib.Path(__file__).resolve().parents[2]))
        self.parts = parts.all_parts()

    def test_new_files_that_nothing_runs_are_found(self):
        for file in ("fixtures/components/kms/emulator/key_test.go", "fixtures/components/redis/tool_test.py",
                     "ci/new-test", "harness/new_fuzz.cc",
                     "scenarios/family/new.yaml", "scenarios/seal/vault-1.21.yaml", "scenarios/seal/sub/x.yml", "ci/rust-tests",
                     "fixtures/substrates/kind/images/etcd/x_test.go", "fixtures/substrates/kind/images/sub/x_test.py"):
            self.assertEqual(len(list(membership.files_without_part([file], self.parts))), 1, file)

    def test_a_scenario_needs_its_healthy_and_broken_run_and_one_on_kind(self):
        file = "scenarios/seal/vault-active-sealed.yaml"
        self.assertEqual(list(membership.files_without_part([file], self.parts)), [])
        rest = [part for part in self.parts if not part.name.endswith("-seal")]
        found = "\n".join(membership.files_without_part([file], rest))
        for run in ("healthy run on local", "broken run on local", "healthy run on kind"):
            self.assertIn(run, found)

    def test_a_new_suite_on_kind_and_a_test_without_a_label_are_found(self):
        cases = [CtestCase(1, "Any.Test", "unit"), CtestCase(2, "New.Test", "kind"), CtestCase(3, "tests_NOT_BUILT", "")]
        found = membership.tests_without_part(cases, self.parts)
        self.assertEqual([line.split()[2] for line in found], ["New.Test", "tests_NOT_BUILT"])

    def test_names_are_unique_and_the_landing_check_has_its_parts(self):
        names = [part.name for part in self.parts]
        self.assertEqual(len(names), len(set(names)))
        self.assertLessEqual(set(parts.LANDING), set(names))
