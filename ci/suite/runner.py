"""Runs parts, and keeps the results of each in a directory of its own."""

import contextlib
import dataclasses
import hashlib
import json
import os
import pathlib
import shutil
import subprocess
import time

from function_coverage import records

from .needs import Need, output
from .parts import LIMIT_MINUTES, Part
from .results import Result, Status, counted, has_failure, is_strict
from .steps import Step

COMMITS_KEPT = 10


def night_folder() -> pathlib.Path:
    """Where the results for this commit are. Uncommitted changes get a directory of their own."""
    name = output("git", "rev-parse", "--short=12", "HEAD")
    changes = subprocess.run(["git", "diff", "--binary", "HEAD"], check=True, stdout=subprocess.PIPE).stdout
    for file in output("git", "ls-files", "-z", "--others", "--exclude-standard").split("\0")[:-1]:
        changes += file.encode() + (pathlib.Path(file).read_bytes() if pathlib.Path(file).is_file() else b"")
    if changes:
        name += "-" + hashlib.sha256(changes).hexdigest()[:8]
    caches = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache")
    return pathlib.Path(os.environ.get("CHAMBER_CACHE") or caches / "chamber").absolute() / "night" / name


def remove_old_results(current: pathlib.Path) -> None:
    others = sorted((folder for folder in current.parent.iterdir() if folder != current), key=lambda one: -one.stat().st_mtime)
    for folder in others[COMMITS_KEPT - 1:]:
        shutil.rmtree(folder)


@dataclasses.dataclass(frozen=True)
class Record:
    """The last run of a part."""
    results: list[Result]  # empty until it has ended or a step has failed
    minutes: float
    strict: bool  # otherwise a command may have skipped tests without failing
    earlier_failures: int  # runs on the same commit that this one replaced

    @property
    def failed(self) -> bool:
        return any(result.status != "passed" for result in self.results)


def record_of(name: str, folder: pathlib.Path) -> Record | None:
    file = folder / f"{name}.json"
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
        """Runs the part unless its record answers what this run asks."""
        record = record_of(part.name, self.folder)
        if not record or not record.results:
            return self.run(part)
        lacks_coverage = self.coverage and not (self.folder / part.name / records.RESULT).exists()
        if not has_failure(record.results) and (lacks_coverage or (is_strict() and not record.strict)):
            return self.run(part)
        self.say(f"Part {part.name} has already run: {counted(record.results)}")
        return record.results

    def save(self, name: str, results: list[Result], minutes: float) -> None:
        """Empty results start a new run of the part."""
        earlier = record_of(name, self.folder)
        failures = earlier.earlier_failures + (earlier.failed and not results) if earlier else 0
        record = Record(results, minutes, is_strict(), failures)
        fresh = self.folder / f"{name}.new"
        fresh.write_text(json.dumps(dataclasses.asdict(record), indent=1))
        fresh.replace(fresh.with_suffix(".json"))

    def checkout_changed(self) -> bool:
        return self.is_night and night_folder() != self.folder

    def run(self, part: Part) -> list[Result]:
        """A part whose needs are not met has not run, so its record stays as it is."""
        for need in part.needs:
            if problem := self.problem_of(need):
                status: Status = "skipped" if need.optional else "failed"
                return [Result(status, f"part {part.name}", remark=problem)]
        self.say(f"Part {part.name}: {part.about}")
        own = self.folder / part.name
        if own.exists():
            shutil.rmtree(own)
        own.mkdir(parents=True)
        for name in (part.name, *part.outdates):
            self.save(name, [], 0)
        start = time.monotonic()
        results: list[Result] = []
        for step in part.steps:
            results += results_of(step, own)
            if has_failure(results) and not self.checkout_changed():  # an interruption must not lose the failure
                unfinished = Result("failed", f"part {part.name}", remark="it did not finish")
                self.save(part.name, [*results, unfinished], (time.monotonic() - start) / 60)
        minutes = (time.monotonic() - start) / 60
        if not results:
            results.append(Result("failed", f"part {part.name}", remark="it has no tests"))
        if self.is_night and minutes > LIMIT_MINUTES:
            results.append(Result("failed", f"part {part.name}",
                                  remark=f"it took {minutes:.0f} minutes; split it into parts of at most {LIMIT_MINUTES}"))
        if self.coverage:
            records.collect(own)
        if self.checkout_changed():
            return [*results, Result("failed", f"part {part.name}", remark="the checkout changed, so its result is not kept")]
        self.save(part.name, results, minutes)
        return results
