"""The landing check must not be green when tests were skipped or are missing."""

import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

PASSED = '<testcase name="a" status="run"/>'
SKIPPED = '<testcase name="b" status="notrun"><skipped message="SKIP_RETURN_CODE=4"/></testcase>'


def count(cases, *minimums, strict=True):
    with tempfile.TemporaryDirectory() as folder:
        (pathlib.Path(folder) / "release-unit.xml").write_text(f"<testsuite>{cases}</testsuite>")
        done = subprocess.run(
            [sys.executable, pathlib.Path(__file__).with_name("count_tests.py"), folder, *minimums],
            env=os.environ | {"CHAMBER_REQUIRE_CAPABILITIES": "1" if strict else ""},
            capture_output=True,
            text=True,
            check=False,
        )
    return done.returncode, done.stdout.splitlines()[-1]


class CountTests(unittest.TestCase):
    def test_enough_passes_are_green(self):
        self.assertEqual(count(PASSED * 2, "release-unit=2"), (0, "2 passed, 0 failed, 0 skipped"))

    def test_too_few_passes_fail(self):
        self.assertEqual(count(PASSED, "release-unit=2"), (1, "1 passed, 1 failed, 0 skipped"))

    def test_a_label_that_never_ran_fails(self):
        self.assertEqual(count(PASSED, "release-kind=1"), (1, "1 passed, 1 failed, 0 skipped"))

    def test_a_skipped_test_fails_in_ci(self):
        self.assertEqual(count(PASSED + SKIPPED, "release-unit=1"), (1, "1 passed, 0 failed, 1 skipped"))

    def test_a_laptop_may_skip(self):
        self.assertEqual(count(PASSED + SKIPPED, "release-kind=1", strict=False), (0, "1 passed, 0 failed, 1 skipped"))
