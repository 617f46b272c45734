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

from .needs import Need, output
from .parts import Part
from .results import Result, Status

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
    """Of a part that ran to its end."""
    results: list[Result]
    minutes: float
    earlier_failures: int  # runs on the same commit that this one replaced

    @property
    def passed(self) -> bool:
        return bool(self.results) and all(result.status == "passed" for result in self.results)


def record_of(part: Part, folder: pathlib.Path) -> Record | None:
    file = folder / f"{part.name}.json"
    if not file.exists():
        return None
    saved = json.loads(file.read_text())
    return Record([Result(**result) for result in saved["results"]], saved["minutes"], saved["earlier_failures"])


class Runner:
    def __init__(self, folder: pathlib.Path, undo: contextlib.ExitStack, limit_minutes: float | None) -> None:
        self.folder, self.undo, self.limit_minutes = folder, undo, limit_minutes
        self.problems: dict[str, str] = {}  # by the name of each need that was tried; empty when it was met
        self.start = time.monotonic()
        os.environ["RESULTS"] = str(folder)  # for commands that hand files to a later part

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
        return self.problems[need.name]

    def run(self, part: Part) -> list[Result]:
        """A part whose needs are not met has not run. It gets no record, so the next `--night` tries it again."""
        for need in part.needs:
            if problem := self.problem_of(need):
                status: Status = "skipped" if need.optional else "failed"
                return [Result(status, f"part {part.name}", remark=problem)]
        self.say(f"Part {part.name}: {part.about}")
        own = self.folder / part.name
        if own.exists():
            shutil.rmtree(own)
        own.mkdir(parents=True)
        start = time.monotonic()
        results = [result for step in part.steps for result in step.run(own)]
        minutes = (time.monotonic() - start) / 60
        if not results:
            results.append(Result("failed", f"part {part.name}", remark="it has no tests"))
        if self.limit_minutes is not None and minutes > self.limit_minutes:
            results.append(Result("failed", f"part {part.name}",
                                  remark=f"it took {minutes:.0f} minutes; split it into parts of at most {self.limit_minutes:g}"))
        earlier = record_of(part, self.folder)
        record = Record(results, minutes, earlier.earlier_failures + (not earlier.passed) if earlier else 0)
        fresh = self.folder / f"{part.name}.new"
        fresh.write_text(json.dumps(dataclasses.asdict(record), indent=1))
        fresh.replace(fresh.with_suffix(".json"))
        return results
