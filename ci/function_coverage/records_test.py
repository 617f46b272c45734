"""A record from a real program that is killed."""

import contextlib
import json
import pathlib
import subprocess
import tempfile
import unittest
from unittest import mock

from . import records

PROGRAM = """#include <csignal>
#include <unistd.h>
int unused() { return 1; }
static int in_child() { return std::raise(SIGKILL); }
struct Implicit { Implicit* self = this; };
int main() { return Implicit().self && fork() == 0 ? in_child() : 0; }
"""


class Records(unittest.TestCase):
    def test_a_killed_child_counts_also_in_a_static_program(self):
        source = pathlib.Path(records.__file__).with_name("record.c").read_text()
        self.assertIn(f'"{records.RECORDS}/"', source)
        for linking in ("-pie", "-static"):
            with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
                here = pathlib.Path.cwd()
                (here / "records").mkdir()
                records.PROGRAMS.mkdir(parents=True)
                (here / "record.c").write_text(source.replace(str(records.RECORDS), str(here / "records")))
                (here / "main.cc").write_text(PROGRAM)
                subprocess.run(["cc", "-c", "record.c"], check=True)
                subprocess.run(["c++", "-Og", "-g1", "-finstrument-functions", linking, "-Wl,--build-id", "main.cc", "record.o",
                                "-o", records.PROGRAMS / "chamber"], check=True)
                subprocess.run([records.PROGRAMS / "chamber"], check=True, stdout=subprocess.PIPE)  # ends with the child
                with mock.patch.object(records, "RECORDS", here / "records"):
                    records.collect(here)
                saved = json.loads((here / records.RESULT).read_text())
                self.assertEqual(sorted(saved["functions"]), ["main.cc:3", "main.cc:4", "main.cc:6"], linking)
                self.assertEqual(saved["executed"], ["main.cc:4", "main.cc:6"], linking)
