"""The outcome of each test, and the summary that ends with the line "N passed, N failed, N skipped"."""

import dataclasses
import os
import pathlib
from collections.abc import Iterable
from typing import Literal

Status = Literal["passed", "failed", "skipped", "inconclusive", "flaky", "not run"]
# These have not passed, but are counted apart from the failures.
APART = {"inconclusive": "Inconclusive for lack of CPU", "flaky": "Flaky, as listed in ci/flaky.toml", "not run": "Not run"}

SLOWEST_SHOWN = 10


@dataclasses.dataclass(frozen=True)
class Result:
    status: Status
    name: str
    seconds: float = 0
    remark: str = ""  # the summary lists it, also for a test that passed
    output: str = ""  # the last lines of a failed command; a CI system may keep only the end of a log
    # The checks or assertions that did not pass, for ci/flaky.toml. Empty when the failure must not be excused.
    symptoms: list[str] = dataclasses.field(default_factory=list)
    is_unsafe: bool = False  # a violation, a failed clean-up, a crash or an uncaught breakage: no second try may cancel it
    has_started: bool = True  # False for a case that lacks a server


def results_folder() -> pathlib.Path:
    """Has the last record of each part, and the logs and reports of its last run at night."""
    caches = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache")
    return pathlib.Path(os.environ.get("CHAMBER_CACHE") or caches / "chamber").absolute() / "test-results"


def is_strict() -> bool:
    """Whether every test must have run."""
    return os.environ.get("CHAMBER_REQUIRE_CAPABILITIES") == "1"


def counted(results: list[Result], statuses: Iterable[str] = ("passed", "failed", "skipped")) -> str:
    return ", ".join(f"{sum(result.status == status for result in results)} {status}" for status in statuses)


def counted_apart(results: list[Result]) -> str:
    return counted(results, [status for status in APART if any(result.status == status for result in results)])


def has_failure(results: list[Result]) -> bool:
    return any(result.status == "failed" for result in results)


def is_green(results: list[Result]) -> bool:
    statuses = {result.status for result in results}
    return bool(statuses - {"skipped"}) and "failed" not in statuses and not (is_strict() and "skipped" in statuses)


def summary_entry(result: Result) -> str:
    title = f"  {result.name}" + (f": {result.remark}" if result.remark else "")
    return "\n    | ".join([title, *result.output.splitlines()])


def summary(results: list[Result]) -> str:
    lines = ["", f"The {SLOWEST_SHOWN} slowest:"]
    lines += [f"  {result.seconds:7.1f} s  {result.name}" for result in sorted(results, key=lambda r: -r.seconds)[:SLOWEST_SHOWN]]
    for status, title in (("passed", "Passed with a remark"), *APART.items(), ("skipped", "Skipped"), ("failed", "Failed")):
        listed = [result for result in results if result.status == status and (result.remark or status != "passed")]
        if listed:
            lines += ["", f"{title}:", *map(summary_entry, listed)]
    return "\n".join([*lines, "", *filter(None, [counted_apart(results), counted(results)])])
