"""A run must not be green when tests were skipped or are missing."""

import os
import unittest
from unittest import mock

from .results import Result, is_green, summary

PASSED, FAILED, SKIPPED = Result("passed", "a"), Result("failed", "b", remark="exit code 3"), Result("skipped", "c")


class Results(unittest.TestCase):
    def test_the_last_line_has_the_counts(self):
        lines = summary([PASSED, PASSED, FAILED, SKIPPED]).splitlines()
        self.assertEqual(lines[-1], "2 passed, 1 failed, 1 skipped")
        self.assertIn("  b: exit code 3", lines)

    def test_a_failure_or_no_test_is_not_green(self):
        self.assertTrue(is_green([PASSED]))
        self.assertFalse(is_green([PASSED, FAILED]))
        self.assertFalse(is_green([]))

    def test_only_a_laptop_may_skip(self):
        for required, green in (("", True), ("1", False)):
            with mock.patch.dict(os.environ, CHAMBER_REQUIRE_CAPABILITIES=required):
                self.assertEqual(is_green([PASSED, SKIPPED]), green)
