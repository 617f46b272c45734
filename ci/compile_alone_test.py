"""ci/compile_alone.py with the real compiler, in a small repository."""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

# Even these small headers get layers.
PROGRAM = f"import sys; sys.path.insert(0, {str(pathlib.Path(__file__).resolve().parent)!r}); " \
          "import compile_alone; compile_alone.LEAST_SAVED_BYTES = 1; sys.exit(compile_alone.main())"
FILES = {
    ".gitignore": "build\n",
    "CMakePresets.json": json.dumps({"version": 4, "configurePresets": [{"name": "release", "generator": "Ninja"}]}),
    "CMakeLists.txt": "cmake_minimum_required(VERSION 3.24)\nproject(small CXX)\nset(CMAKE_EXPORT_COMPILE_COMMANDS ON)\n"
                      "set(CMAKE_UNITY_BUILD ON)\ninclude_directories(.)\nadd_library(a a/one.cc a/two.cc a/three.cc)\n",
    "a/base.h": "#pragma once\nint base();\n",
    "a/more.h": "#pragma once\n#include <cstdint>\nstd::uint8_t more();\n",
    "a/one.cc": '#include "a/base.h"\n#include "a/more.h"\nint one() { return base() + more(); }\n',
    "a/two.cc": '#include "a/base.h"\n#include "a/more.h"\nint two() { return base() + more(); }\n',
    "a/three.cc": '#include "a/base.h"\nint three() { return base(); }\n',
}


class CompileAlone(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.git("init")
        self.write(FILES)
        self.git("add", ".")
        self.git("commit", "-m", "Add files")
        self.write({"ci/tidy-baseline": self.git("rev-parse", "HEAD")})

    def git(self, *arguments):
        return subprocess.run(["git", "-c", "user.name=t", "-c", "user.email=t@example.test", *arguments], cwd=self.root,
                              check=True, capture_output=True, text=True).stdout

    def write(self, files):
        for name, text in files.items():
            (self.root / name).parent.mkdir(exist_ok=True)
            (self.root / name).write_text(text)

    def expect(self, code, words, *options):
        done = subprocess.run([sys.executable, "-c", PROGRAM, *options], cwd=self.root, text=True, capture_output=True,
                              env={**os.environ, "CHAMBER_CACHE": str(self.root / "build/cache")})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.assertIn(words, done.stdout)

    def test_the_headers_of_other_files_hide_no_missing_include(self):
        self.write({"a/three.cc": '#include "a/base.h"\nint three() { return more(); }\n'})
        self.expect(1, "a/three.cc does not compile by itself")
        self.expect(1, "1 of 1 files do not compile", "--changed")
        self.write({"a/three.cc": '#include "a/base.h"\nstd::uint8_t three() { return 3; }\n'})
        self.expect(1, "a/three.cc does not compile by itself")

    def test_a_header_that_relies_on_an_earlier_one_fails(self):
        self.write({"a/more.h": "#pragma once\ninline int more() { return base(); }\n"})
        self.expect(1, "a/more.h does not compile by itself")

    def test_the_shares_cover_all_files_and_a_changed_header_outdates_its_users(self):
        self.expect(0, "0 of 2 files", "--share", "1/2")
        self.expect(0, "0 of 3 files", "--share", "2/2")
        self.expect(0, "5 were known to be clean")
        self.write({"a/more.h": "#pragma once\n"})
        self.expect(1, "2 of 5 files do not compile by themselves; 2 were known to be clean")
