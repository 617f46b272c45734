"""How a command counts."""

import pathlib
import subprocess
import tempfile
import unittest
import unittest.mock

from .results import summary
from .steps import Command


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
