"""Runs parts, and keeps the last result of each."""

import contextlib
import dataclasses
import json
import os
import pathlib
import shutil
import subprocess
import time

from function_coverage import records

from . import flaky
from .needs import Need, output
from .parts import Part
from .results import Result, counted, counted_apart, has_failure, is_strict, results_folder
from .steps import Step


def head() -> str:
    return output("git", "rev-parse", "--short=12", "HEAD")


def is_edited() -> bool:
    return bool(output("git", "status", "--porcelain"))


@dataclasses.dataclass(frozen=True)
class Record:
    """The last run of a part."""
    results: list[Result]  # empty until it has ended or a step has failed
    minutes: float
    strict: bool  # otherwise a command may have skipped tests without failing
    earlier_failures: int  # runs on the same commit that this one replaced
    commit: str
    edited: bool  # the checkout differed from that commit
    date: str

    def __str__(self) -> str:
        counts = ", ".join(filter(None, [counted(self.results), counted_apart(self.results)]))
        state = f"{counts} in {self.minutes:.1f} min" if self.results else "must run again"
        earlier = f"; earlier runs that failed: {self.earlier_failures}" if self.earlier_failures else ""
        return f"{state}; {self.commit}{' with edits' if self.edited else ''}, {self.date}{earlier}"


def record_of(name: str) -> Record | None:
    file = results_folder() / f"{name}.json"
    if not file.exists():
        return None
    saved = json.loads(file.read_text())
    return Record(**{**saved, "results": [Result(**result) for result in saved["results"]]})


def results_of(step: Step, folder: pathlib.Path) -> list[Result]:
    try:
        return step.run(folder)
    except (subprocess.CalledProcessError, OSError, ValueError, SyntaxError) as error:  # the last two: damaged JSON or XML
        return [Result("failed", str(step), remark=str(error))]


class Runner:
    def __init__(self, folder: pathlib.Path, undo: contextlib.ExitStack, *, is_night: bool, coverage: bool) -> None:
        self.folder, self.undo, self.is_night, self.coverage = folder, undo, is_night, coverage
        self.problems: dict[str, str] = {}  # by the name of each need that was tried; empty when it was met
        self.start = time.monotonic()
        self.commit, self.edited = head(), is_edited()
        results_folder().mkdir(parents=True, exist_ok=True)
        os.environ["RESULTS"] = str(folder)  # for commands that hand files to a later part
        if coverage:
            undo.enter_context(records.recording())

    def say(self, title: str) -> None:
        print(f"\n== {title} ({time.monotonic() - self.start:.0f} s)", flush=True)

    def problem_of(self, need: Need) -> str:
        if need.name not in self.problems:
            self.say(need.name)
            try:
                need.meet(self.undo)
                self.problems[need.name] = ""
            except subprocess.CalledProcessError as error:
                self.problems[need.name] = f"`{' '.join(error.cmd)}` ended with exit code {error.returncode}"
            except OSError as error:
                self.problems[need.name] = str(error)
        return self.problems[need.name]

    def resume(self, part: Part) -> list[Result]:
        """Runs the part unless its record is of this commit and answers what this run asks."""
        record = record_of(part.name)
        if not record or not record.results or record.commit != self.commit:
            return self.run(part)
        lacks_coverage = self.coverage and not (self.folder / part.name / records.RESULT).exists()
        if not has_failure(record.results) and (lacks_coverage or (is_strict() and not record.strict)):
            return self.run(part)
        self.say(f"Part {part.name} has already run: {counted(record.results)}")
        return record.results

    def save(self, name: str, results: list[Result], minutes: float) -> None:
        """Empty results start a new run of the part."""
        failures = 0
        if (earlier := record_of(name)) and earlier.commit == self.commit:
            failures = earlier.earlier_failures + (has_failure(earlier.results) and not results)
        self.edited = self.edited or is_edited() or head() != self.commit
        record = Record(results, minutes, is_strict(), failures, self.commit, self.edited, time.strftime("%Y-%m-%d"))
        fresh = results_folder() / f"{name}.{os.getpid()}"
        fresh.write_text(json.dumps(dataclasses.asdict(record), indent=1))
        fresh.replace(fresh.with_suffix(".json"))

    def run(self, part: Part) -> list[Result]:
        """A part whose needs are not met has not run, so its record stays as it is."""
        for need in part.needs:
            if problem := self.problem_of(need):
                return [Result(need.unmet, f"part {part.name}", remark=problem)]
        is_partial = part.partly_needs is not None and bool(self.problem_of(part.partly_needs))
        self.say(f"Part {part.name}: {part.about}")
        own = self.folder / part.name
        if own.exists():
            shutil.rmtree(own)
        own.mkdir(parents=True)
        (results_folder() / part.name / records.RESULT).unlink(missing_ok=True)  # it belongs to the record that is replaced
        for name in (part.name, *part.outdates):
            self.save(name, [], 0)
        start = time.monotonic()
        results: list[Result] = []
        for step in part.steps:
            for result in results_of(step, own):
                if is_partial and not result.has_started:
                    results.append(dataclasses.replace(result, status="not run"))
                else:
                    results.append(flaky.set_apart(result) if self.is_night else result)
            if has_failure(results):  # an interruption must not lose the failure
                unfinished = Result("failed", f"part {part.name}", remark="it did not finish")
                self.save(part.name, [*results, unfinished], (time.monotonic() - start) / 60)
        minutes = (time.monotonic() - start) / 60
        if not results:
            results.append(Result("failed", f"part {part.name}", remark="it has no tests"))
        if self.is_night and minutes > part.limit_minutes:
            results.append(Result("failed", f"part {part.name}",
                                  remark=f"it took {minutes:.0f} minutes; split it into parts of at most {part.limit_minutes}"))
        if self.coverage:
            records.collect(own)
        self.save(part.name, results, minutes)
        return results
