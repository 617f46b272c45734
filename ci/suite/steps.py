"""A part consists of steps, which run some tests and return their results. These run commands and ctest."""

import dataclasses
import functools
import json
import os
import pathlib
import re
import shutil
import subprocess
import time
import xml.etree.ElementTree
from collections.abc import Sequence
from typing import IO, Protocol

from .needs import CELL_REMOVAL_SECONDS
from .results import Result, Status

Share = tuple[int, int]  # (2, 5) is the second of five
OUTPUT_SECONDS = 60  # for the rest of the output, after a command has ended
LAST_LINES = 20
LAST_LINE_WIDTH = 300
# UBSan prints no summary by default.
SANITIZER_REPORT = re.compile(r"SUMMARY: \w+Sanitizer: .*|^\S+:\d+:\d+: runtime error: .*", re.MULTILINE)
# As unittest and `go test -v` report them. Both exit with code 0.
SKIPPED_TESTS = re.compile(r"^OK \(skipped=.*|--- SKIP: \S+", re.MULTILINE)
# A process stops at its first race, so that a test which hides the process's output fails too.
TSAN_OPTIONS = f'halt_on_error=1 suppressions="{pathlib.Path(__file__).resolve().with_name("tsan.supp")}"'


class Step(Protocol):
    def run(self, folder: pathlib.Path) -> list[Result]: ...


def share_of[T](items: Sequence[T], share: Share) -> list[T]:
    return list(items[share[0] - 1::share[1]])


def file_name(text: str) -> str:
    return re.sub(r"\W+", "-", text).strip("-")


def last_lines(output: str) -> str:
    return "\n".join(line[:LAST_LINE_WIDTH] for line in output.strip().splitlines()[-LAST_LINES:])


def run_tests(command: Sequence[str | pathlib.Path], env: dict[str, str] | None = None, output: IO[bytes] | None = None) -> int:
    """Returns the exit code. After an interrupt, subprocess.run would leave the command only 0.25 s to clean up."""
    with subprocess.Popen(command, env=env, stdout=output, stderr=output) as process:
        try:
            return process.wait()
        except KeyboardInterrupt:
            try:
                process.wait(CELL_REMOVAL_SECONDS)
            except subprocess.TimeoutExpired:
                print(f"Process {process.pid} is killed, because it has not ended {CELL_REMOVAL_SECONDS} s after the interrupt.")
            raise
        finally:
            process.kill()


def run_logged(command: Sequence[str], log: pathlib.Path, **variables: str) -> int:
    """As run_tests, and copies the output to `log`."""
    # In its own session tee outlives a signal to the process group, so that the command can print while it cleans up.
    with subprocess.Popen(["tee", log], stdin=subprocess.PIPE, start_new_session=True) as tee:
        try:
            code = run_tests(command, {**os.environ, "PYTHONUNBUFFERED": "1", **variables}, tee.stdin)
        finally:
            try:
                tee.communicate(timeout=OUTPUT_SECONDS)
            except subprocess.TimeoutExpired:
                tee.kill()
                print(f"The output is still open after {OUTPUT_SECONDS} s. The command may have left a process running.")
    if tee.returncode and not code:
        raise subprocess.CalledProcessError(tee.returncode, f"tee {log}")
    return code


@dataclasses.dataclass(frozen=True)
class Command:
    """Counts as one test, which passes with exit code 0."""
    line: str
    # Regular expression for the test files that it runs, besides those that `line` names. Their skipped tests are reported.
    files: str = ""

    def run(self, folder: pathlib.Path) -> list[Result]:
        start = time.monotonic()
        log = folder / f"{file_name(self.line)}.txt"
        code = run_logged(["bash", "-c", self.line], log)
        seconds, output = time.monotonic() - start, log.read_text(errors="replace")
        skipped = [Result("skipped", self.line, remark=line) for line in SKIPPED_TESTS.findall(output) if self.files]
        if code:
            return [Result("failed", self.line, seconds, f"exit code {code}", last_lines(output)), *skipped]
        return [Result("passed", self.line, seconds), *skipped]


@dataclasses.dataclass(frozen=True)
class CtestCase:
    number: int
    name: str
    label: str


def ctest(preset: str) -> list[str]:
    # GCC 12's sanitizers cannot run with the address randomisation of kernels from 6.6 on. Listing tests starts the programs too.
    fixed_addresses = preset != "release" and subprocess.run(["setarch", "-R", "true"], check=False).returncode == 0
    return [*(["setarch", "-R"] if fixed_addresses else []), "ctest", "--test-dir", f"build/{preset}"]


@functools.cache
def ctest_cases(preset: str) -> list[CtestCase]:
    listed = subprocess.run([*ctest(preset), "--show-only=json-v1"], check=True, stdout=subprocess.PIPE)
    cases = []
    for number, test in enumerate(json.loads(listed.stdout)["tests"], 1):
        labels = [one["value"][0] for one in test.get("properties", []) if one["name"] == "LABELS"]
        cases.append(CtestCase(number, test["name"], labels[0] if labels else ""))
    return cases


def status_of(case: xml.etree.ElementTree.Element) -> Status:
    status = case.get("status")
    if status in ("run", "fail"):
        return "passed" if status == "run" else "failed"
    # A program that is missing or can't start is "not run" too: that is no skip.
    skipped = case.find("skipped")
    message = "" if skipped is None else skipped.get("message", "")
    return "skipped" if status == "disabled" or message.startswith("SKIP_") else "failed"


def failed_assertions(output: str) -> list[str]:
    """The first line of each message of a GoogleTest test. None if it crashed or timed out."""
    return re.findall(r": Failure\n(.*)", output) if "1 FAILED TEST" in output else []


def sanitizer_reports(preset: str, folder: pathlib.Path, title: str) -> list[Result]:
    """A report need not fail its test, because nobody may read the exit code of that process. A cell ends with SIGKILL."""
    # Only this file has the whole output of the tests that passed.
    log = folder / f"{title}-output.txt"
    shutil.copy(f"build/{preset}/Testing/Temporary/LastTest.log", log)
    reports = dict.fromkeys(SANITIZER_REPORT.findall(log.read_text(errors="replace")))
    return [Result("failed", f"{title}: {report}", remark=f"see {log}") for report in reports]


@dataclasses.dataclass(frozen=True)
class Ctest:
    """The tests with one ctest label whose names match `only` and not `without`."""
    label: str
    # The least number of tests that must be found. It catches tests that are no longer built.
    minimum: int
    only: str = ""
    without: str = "^$"
    share: Share = (1, 1)
    preset: str = "release"

    def chosen(self, cases: list[CtestCase]) -> list[CtestCase]:
        return share_of([case for case in cases if case.label == self.label and re.search(self.only, case.name)
                         and not re.search(self.without, case.name)], self.share)

    def command(self, chosen: list[CtestCase], junit: pathlib.Path) -> list[str]:
        command = [*ctest(self.preset), "--output-on-failure", "--output-junit", str(junit.resolve()),
                   "-I", ",".join(["0,0,0", *(str(case.number) for case in chosen)])]
        if self.label == "unit":
            command += ["-j", str(os.cpu_count())]
        elif self.preset == "release":
            # A busy machine can starve a server, so each has a second try. A sanitizer's finding gets none.
            command += ["--repeat", "until-pass:2"]
        return command

    def title(self) -> str:
        return f"{self.preset}-{self.label}"

    def too_few(self, chosen: list[CtestCase]) -> list[Result]:
        if len(chosen) >= self.minimum:
            return []
        return [Result("failed", self.title(), remark=f"{len(chosen)} tests were found, but there are at least {self.minimum}")]

    def run(self, folder: pathlib.Path) -> list[Result]:
        chosen = self.chosen(ctest_cases(self.preset))
        return self.too_few(chosen) or self.run_cases(chosen, folder)

    def run_cases(self, chosen: list[CtestCase], folder: pathlib.Path) -> list[Result]:
        title = self.title()
        junit, log = folder / f"{title}.xml", folder / f"{title}.txt"
        junit.unlink(missing_ok=True)
        run_logged(self.command(chosen, junit), log, TSAN_OPTIONS=f"{TSAN_OPTIONS} {os.environ.get('TSAN_OPTIONS', '')}")
        # Only ctest's output shows a second try: "1/9 Test #7: vault.Restarts ...***Failed  1.2 sec".
        failed_once = set(re.findall(r"Test +#\d+: (.+?) \.*\*\*\*", log.read_text(errors="replace")))
        results = []
        for case in xml.etree.ElementTree.parse(junit).iter("testcase") if junit.exists() else ():
            name, status = case.get("name", ""), status_of(case)
            remark = "needed its second try" if status == "passed" and name in failed_once else ""
            said = case.findtext("system-out", "") if status == "failed" else ""
            results.append(Result(status, f"{title}: {name}", float(case.get("time", 0)), remark, last_lines(said),
                                  failed_assertions(said)))
        if len(results) != len(chosen):
            results.append(Result("failed", title, remark=f"ctest reported {len(results)} of {len(chosen)} tests"))
        if self.preset != "release":
            results += sanitizer_reports(self.preset, folder, title)
        return results
