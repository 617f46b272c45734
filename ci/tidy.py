"""Runs clang-tidy. `ci/lint` calls it from the root of the checkout.

Parsing headers takes most of clang-tidy's time, so it reads the sources in the units that the build compiles: all files of a
library together, and tests in small groups. A unit that was clean is skipped until it, one of its headers or the rules change.
"""

import argparse
import concurrent.futures
import dataclasses
import functools
import hashlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import threading
import time

from sources import (
    BASELINE,
    BUILD,
    INCLUDE,
    cache_folder,
    changed_files,
    configure,
    files_of_tree,
    headers_of,
    settings_of,
    text_of,
)

RULES = pathlib.Path(".clang-tidy")
# The libraries that most units include. Precompiling them halves the time.
LIBRARY_HEADERS = ("algorithm", "chrono", "filesystem", "fstream", "functional", "map", "set", "thread", "fmt/format.h",
                   "nlohmann/json.hpp", "spdlog/spdlog.h", "expected")
FINDING = re.compile(r"^(?=\S+:\d+:\d+: (?:error|warning): )", re.MULTILINE)


@dataclasses.dataclass
class Unit:
    sources: list[str]

    @functools.cached_property
    def headers(self) -> set[str]:
        return headers_of(*self.sources)

    def joined(self) -> tuple[str, list[str]]:
        """The sources as one text, and the `file:line` that each of its lines came from. They are not joined by #include, because
        the analyzer and several checks look only at the main file."""
        lines, origins = [], []
        earlier: set[str] = set()
        for source in self.sources:
            own = text_of(source).splitlines()
            for number, line in enumerate(own, 1):
                # A repeated #include is a finding only within one file.
                lines.append("" if line in earlier and own.count(line) == 1 else line)
                origins.append(f"{source}:{number}")
            earlier.update(line for line in own if INCLUDE.match(line))
        return "\n".join(lines) + "\n", origins


def units_of(compiled: list[str]) -> list[Unit]:
    sources = files_of_tree("*.cc")  # without those that the build generates
    units = [Unit([name for name in map(os.path.relpath, INCLUDE.findall(text_of(file))) if name in sources])
             for file in compiled if "/Unity/" in file]
    joined = {source for unit in units for source in unit.sources}
    return units + [Unit([source]) for source in sources if source not in joined]


def units_for(changed: set[str], units: list[Unit]) -> list[Unit]:
    """A header is checked in one unit that includes it, if possible one from its own directory."""
    chosen = [unit for unit in units if changed.intersection(unit.sources)]
    for header in sorted(changed):
        including = [unit for unit in units if header in unit.headers]
        own = [unit for unit in including if any(pathlib.Path(s).parent == pathlib.Path(header).parent for s in unit.sources)]
        if including and not any(unit in chosen for unit in own or including):
            chosen.append((own or including)[0])
    return chosen


class Tidy:
    def __init__(self, flags: list[str], analyzer: bool, deadline: float) -> None:
        program = shutil.which("clang-tidy-22") or shutil.which("clang-tidy")
        if program is None:
            sys.exit("clang-tidy is not installed: run ci/deps --tests")
        self.command = [program, "--quiet", f"--config-file={RULES}"]
        self.analyzer = analyzer
        self.compiler = pathlib.Path(program).resolve().with_name("clang++")
        self.flags, self.deadline = flags, deadline
        self.precompiled: dict[bool, pathlib.Path] = {}
        self.precompiling = threading.Lock()
        self.settings = [settings_of(program, flags), self.command[1:], text_of(str(RULES))]
        self.clean = cache_folder("tidy")

    def precompiled_header(self, for_tests: bool) -> pathlib.Path:
        with self.precompiling:
            if for_tests not in self.precompiled:
                header = BUILD / ("tests.h" if for_tests else "libraries.h")
                names = (*LIBRARY_HEADERS, "gmock/gmock.h") if for_tests else LIBRARY_HEADERS
                header.write_text("".join(f"#include <{name}>\n" for name in names))
                output = header.with_suffix(".pch")
                subprocess.run([self.compiler, *self.flags, "-fpch-instantiate-templates", "-xc++-header", header, "-o", output],
                               check=True)
                self.precompiled[for_tests] = output
            return self.precompiled[for_tests]

    def findings_in(self, unit: Unit) -> list[str] | None:
        """None when the time ran out."""
        inputs = [self.settings, [text_of(file) for file in (*unit.sources, *sorted(unit.headers))]]
        passed_all_checks = self.clean / hashlib.sha256(json.dumps(inputs).encode()).hexdigest()
        mark = passed_all_checks if self.analyzer else passed_all_checks.with_suffix(".no-analyzer")
        if mark.exists() or passed_all_checks.exists():
            return []
        text, origins = unit.joined()
        file = (BUILD / "units" / unit.sources[0]).resolve()
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")
        header = self.precompiled_header(for_tests=unit.sources[0].endswith("test.cc"))
        checks = [] if self.analyzer else ["--checks=-clang-analyzer-*"]
        try:
            done = subprocess.run([*self.command, *checks, file, "--", *self.flags, "-include-pch", header], capture_output=True,
                                  text=True, timeout=self.deadline - time.monotonic())
        except subprocess.TimeoutExpired:
            return None
        if done.returncode == 0:
            mark.touch()
            return []
        said = re.sub(re.escape(str(file)) + r":(\d+)", lambda place: origins[int(place[1]) - 1], done.stdout)
        findings = FINDING.split(said.replace(f"{pathlib.Path.cwd()}/", ""))
        return [finding for finding in findings if finding] or [f"clang-tidy failed on {unit.sources[0]}:\n{done.stderr[-2000:]}"]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=float, required=True, help="the time limit; running out of time is a failure")
    parser.add_argument("--changed", action="store_true", help=f"only what changed since the commit in {BASELINE}")
    parser.add_argument("--analyzer", metavar="I/N", help="also run the static analyzer, on the I-th of N shares of the units")
    options = parser.parse_args()
    deadline = time.monotonic() + 60 * options.minutes

    compiled, flags = configure()
    units = units_of(compiled)
    included = {header for unit in units for header in unit.headers}
    findings: set[str] = set()

    def report(found: list[str]) -> None:
        """Every unit that includes a header repeats its findings."""
        for finding in found:
            if (first_line := finding.partition("\n")[0]) not in findings:
                findings.add(first_line)
                print(finding, end="", flush=True)

    report([f"{header}: no source file includes it\n" for header in files_of_tree("*.h") if header not in included])
    chosen = sorted(units, key=lambda unit: -sum(len(text_of(source)) for source in unit.sources))
    if options.changed and (changed := changed_files()) is not None and str(RULES) not in changed:
        chosen = units_for(changed, chosen)
    if options.analyzer:
        share, shares = map(int, options.analyzer.split("/"))
        chosen = chosen[share - 1::shares]

    tidy = Tidy(flags, options.analyzer is not None, deadline)
    left = 0
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        for outcome in pool.map(tidy.findings_in, chosen):
            left += outcome is None
            report(outcome or [])
    print(f"clang-tidy: {len(chosen) - left} of {len(units)} units checked, {len(findings)} findings")
    if left:
        print(f"clang-tidy: {left} units were not checked within {options.minutes:g} minutes. Run it again to continue.")
    return 1 if findings or left else 0


if __name__ == "__main__":
    sys.exit(main())
