"""The outcome of each test, and the summary that ends with the line "N passed, N failed, N skipped"."""

import dataclasses
import os
from typing import Literal

Status = Literal["passed", "failed", "skipped"]

SLOWEST_SHOWN = 10


@dataclasses.dataclass(frozen=True)
class Result:
    status: Status
    name: str
    seconds: float = 0
    remark: str = ""  # the summary lists it, also for a test that passed
    output: str = ""  # the last lines of a failed command; a CI system may keep only the end of a log


def is_strict() -> bool:
    """Whether every test must have run."""
    return os.environ.get("CHAMBER_REQUIRE_CAPABILITIES") == "1"


def counted(results: list[Result]) -> str:
    statuses = [result.status for result in results]
    return f"{statuses.count('passed')} passed, {statuses.count('failed')} failed, {statuses.count('skipped')} skipped"


def has_failure(results: list[Result]) -> bool:
    return any(result.status == "failed" for result in results)


def is_green(results: list[Result]) -> bool:
    statuses = {result.status for result in results}
    return "passed" in statuses and "failed" not in statuses and not (is_strict() and "skipped" in statuses)


def summary_entry(result: Result) -> str:
    title = f"  {result.name}" + (f": {result.remark}" if result.remark else "")
    return "\n    | ".join([title, *result.output.splitlines()])


def summary(results: list[Result]) -> str:
    lines = ["", f"The {SLOWEST_SHOWN} slowest:"]
    lines += [f"  {result.seconds:7.1f} s  {result.name}" for result in sorted(results, key=lambda r: -r.seconds)[:SLOWEST_SHOWN]]
    for status, title in (("passed", "Passed with a remark"), ("skipped", "Skipped"), ("failed", "Failed")):
        listed = [result for result in results if result.status == status and (result.remark or status != "passed")]
        if listed:
            lines += ["", f"{title}:", *map(summary_entry, listed)]
    return "\n".join([*lines, "", counted(results)])
