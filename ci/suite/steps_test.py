"""How a command and the cases in a matrix's result.json count."""

import pathlib
import subprocess
import tempfile
import unittest
import unittest.mock

from .results import summary
from .steps import Command, Matrix

MISSED = "A known defect was not reproduced in this run on patroni 3.1.0"


def case(status, *defects):
    return {"id": "a", "status": status, "why": "", "attempts": [{"why": "", "seconds": 1, "facts": {"known_defects": defects}}]}


class CommandResults(unittest.TestCase):
    def summary_of(self, line):
        with tempfile.TemporaryDirectory() as folder:
            return summary(Command(line).run(pathlib.Path(folder)))

    def test_the_summary_repeats_the_last_lines_of_a_failure(self):
        said = self.summary_of("seq 21; echo cause >&2; exit 3")
        self.assertIn(": exit code 3\n    | 3\n", said)
        self.assertTrue(said.endswith("    | cause\n\n0 passed, 1 failed, 0 skipped"), said)

    def test_the_output_of_python_keeps_its_order(self):
        self.assertIn("| 1\n    | 2\n", self.summary_of("python3 -c 'import sys; print(1); print(2, file=sys.stderr); exit(1)'"))

    @unittest.mock.patch(f"{Command.__module__}.OUTPUT_SECONDS", 0.1)
    def test_a_process_that_is_left_running_fails_the_command(self):
        leftover = "for _ in $(seq 100); do echo -n .; sleep 0.1; done &"
        self.assertIn(": exit code 3", self.summary_of(f"{leftover} exit 3"))
        with self.assertRaises(subprocess.CalledProcessError):
            self.summary_of(leftover)

    def test_the_summary_has_no_output_of_a_pass(self):
        self.assertNotIn("|", self.summary_of("echo fine"))


class MatrixResults(unittest.TestCase):
    def test_a_defect_that_must_show_fails_when_it_does_not(self):
        cases = [case("known defect", "A check of a known defect failed on patroni 3.1.0"), case("passed", MISSED),
                 case("passed", "The scenario passes on patroni 3.1.1, which is outside the affected versions")]
        results = Matrix("m", defects=1).results_of(cases, 0)
        self.assertEqual([result.status for result in results], ["passed", "failed", "passed"])

    def test_a_defect_that_no_case_mentions_fails(self):
        results = Matrix("m", defects=2).results_of([case("known defect"), case("passed")], 0)
        self.assertEqual((results[-1].status, results[-1].remark), ("failed", "1 of 2 known defects showed"))

    def test_another_defect_that_does_not_show_is_a_remark(self):
        [result] = Matrix("m").results_of([case("passed", MISSED)], 0)
        self.assertEqual((result.status, result.remark), ("passed", MISSED))

    def test_an_exit_code_that_no_case_explains_fails(self):
        self.assertEqual([result.status for result in Matrix("m").results_of([case("passed")], 3)], ["passed", "failed"])
        self.assertEqual([result.status for result in Matrix("m").results_of([case("inconclusive")], 4)], ["failed"])
