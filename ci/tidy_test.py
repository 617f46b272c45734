"""ci/tidy.py with the real clang-tidy, in a small repository."""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

# The program under test, without the libraries' headers: precompiling them would take most of the time.
PROGRAM = f"import sys; sys.path.insert(0, {str(pathlib.Path(__file__).resolve().parent)!r}); " \
          "import tidy; tidy.LIBRARY_HEADERS = (); sys.exit(tidy.main())"
FILES = {
    ".gitignore": "build\n",
    ".clang-tidy": "Checks: -*,modernize-use-using,readability-duplicate-include,clang-analyzer-core.*\n"
                   "WarningsAsErrors: '*'\nHeaderFilterRegex: '.*'\n",
    "CMakePresets.json": json.dumps({"version": 4, "configurePresets": [{"name": "release", "generator": "Ninja"}]}),
    "CMakeLists.txt": "cmake_minimum_required(VERSION 3.24)\nproject(small CXX)\nset(CMAKE_EXPORT_COMPILE_COMMANDS ON)\n"
                      "set(CMAKE_UNITY_BUILD ON)\ninclude_directories(.)\nadd_library(a a/one.cc a/two.cc)\n",
    "a/shared.h": "#pragma once\n",
    "a/one.cc": '#include "a/shared.h"\nint one() { return 1; }\n',
    "a/two.cc": '#include "a/shared.h"\nint two() { return 2; }\n',
    "b/other.cc": "int other() { return 3; }\n",
}


class Tidy(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.git("init")
        self.commit(FILES)
        self.commit({"ci/tidy-baseline": self.git("rev-parse", "HEAD")})

    def git(self, *arguments):
        return subprocess.run(["git", "-c", "user.name=t", "-c", "user.email=t@example.test", *arguments], cwd=self.root,
                              check=True, capture_output=True, text=True).stdout

    def commit(self, files):
        for name, text in files.items():
            (self.root / name).parent.mkdir(exist_ok=True)
            (self.root / name).write_text(text)
        self.git("add", ".")
        self.git("commit", "-m", "Change files")

    def expect(self, code, words, *options, minutes="5"):
        done = subprocess.run([sys.executable, "-c", PROGRAM, "--minutes", minutes, *options], cwd=self.root, text=True,
                              capture_output=True, env={**os.environ, "CHAMBER_CACHE": str(self.root / "build/cache")})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertIn(words, done.stdout)

    def test_a_finding_in_a_header_five_commits_back_fails(self):
        self.expect(0, "2 of 2 units checked, 0 findings")
        self.commit({"a/shared.h": "#pragma once\ntypedef int Number;\n"})
        for number in range(5):
            self.commit({"README.md": str(number)})
        self.expect(1, "a/shared.h:2:1: error: use 'using'", "--changed")

    def test_only_changed_units_are_checked_unless_the_baseline_is_unknown(self):
        self.commit({"b/other.cc": "int other() { return 4; }\n"})
        self.expect(0, "1 of 2 units checked", "--changed")
        self.commit({"ci/tidy-baseline": "1" * 40})
        self.expect(0, "2 of 2 units checked", "--changed")

    def test_running_out_of_time_fails(self):
        self.expect(1, "2 units were not checked", minutes="0")

    def test_only_the_night_runs_the_analyzer_and_it_sees_every_file_of_a_unit(self):
        self.commit({"a/two.cc": "int two() {\n  int zero = 0;\n  return 2 / zero;\n}\n"})
        self.expect(0, "0 findings", "--changed")
        self.expect(1, "a/two.cc:3:12: error: Division by zero", "--analyzer", "1/1")

    def test_a_unit_that_passed_with_the_analyzer_is_not_checked_again_without_it(self):
        self.expect(0, "0 findings", "--analyzer", "1/1")
        self.expect(0, "2 of 2 units checked", minutes="0")

    def test_a_header_that_nothing_includes_fails(self):
        self.commit({"a/unused.h": "#pragma once\n"})
        self.expect(1, "a/unused.h: no source file includes it", "--changed")
