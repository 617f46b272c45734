"""Seeded choices of scenario runs and tests that end within a time limit."""

import collections
import dataclasses
import itertools
import pathlib
import random
import time
from collections.abc import Iterable

from . import catalogue, flaky
from .needs import output
from .results import Result, results_folder
from .scenarios import Scenario
from .steps import Ctest, ctest_cases

# Allowances for a cell's bring-up, checks and removal, and for the removal of a run that the limit interrupts.
CELL_SECONDS = {"local": 25, "kind": 110}
STOP_SECONDS = 10


def in_turns(groups: Iterable[list[Scenario]]) -> list[Scenario]:
    return [case for turn in itertools.zip_longest(*groups) for case in turn if case]


def ordered(cases: Iterable[Scenario], seed: int) -> list[Scenario]:
    """Substrates take turns, and so do the families on each, so that the first few runs differ in both."""
    shuffled = list(cases)
    random.Random(seed).shuffle(shuffled)
    groups: dict[str, dict[str, list[Scenario]]] = collections.defaultdict(dict)
    for case in shuffled:
        groups[case.substrate].setdefault(case.scenario.split("/")[0], []).append(case)
    return in_turns(in_turns(families.values()) for families in groups.values())


@dataclasses.dataclass(frozen=True)
class Sample:
    cases: tuple[Scenario, ...] = dataclasses.field(repr=False)
    minutes: float
    seed: int

    def run(self, folder: pathlib.Path) -> list[Result]:
        deadline = time.monotonic() + 60 * self.minutes - STOP_SECONDS
        load_seconds = catalogue.load_seconds()
        results = []
        for case in ordered(self.cases, self.seed):
            if time.monotonic() + load_seconds[case.scenario] + CELL_SECONDS[case.substrate] <= deadline:
                results += case.run(folder, deadline)
        if all(result.status == "not run" for result in results):
            results.append(Result("failed", "sample", remark=f"no scenario could run within {self.minutes:g} minutes"))
        return results


def confirmed(case: Scenario, folder: pathlib.Path) -> Result:
    """A failure counts when it repeats. Lost or wrong data, a leak, a crash and an uncaught breakage count at once."""
    first = flaky.set_apart(case.run(folder / "first")[-1])
    if first.status != "failed" or first.is_unsafe:
        return first
    second = flaky.set_apart(case.run(folder / "second")[-1])
    return dataclasses.replace(second, seconds=first.seconds + second.seconds,
                               remark="; ".join(filter(None, [second.remark, f"its first try {first.remark}"])))


@dataclasses.dataclass(frozen=True)
class SpotCheck:
    """Scenarios for half of the time, then tests. The commit's tree is the seed.

    What failed runs again until it passes, because the next commit would choose others.
    """
    tests: Ctest
    cases: tuple[Scenario, ...] = dataclasses.field(repr=False)
    minutes: float

    def scenarios(self, seed: int) -> list[Scenario]:
        """By their planned time, so that every machine runs the same ones."""
        left, load_seconds, chosen = 30 * self.minutes, catalogue.load_seconds(), []
        for case in ordered(self.cases, seed):
            if (seconds := load_seconds[case.scenario] + CELL_SECONDS[case.substrate]) <= left:
                left -= seconds
                chosen.append(case)
        return chosen

    def run(self, folder: pathlib.Path) -> list[Result]:
        seed = int(output("git", "rev-parse", "HEAD^{tree}"), 16)
        for attempt in ("first", "second"):
            (folder / attempt).mkdir()
        tests = self.tests.chosen(ctest_cases(self.tests.preset))
        if too_few := self.tests.too_few(tests):
            return too_few
        file = results_folder() / "spot-check-failures.txt"
        failed = file.read_text().splitlines() if file.exists() else []
        cases = dict.fromkeys([*(case for case in self.cases if str(case) in failed), *self.scenarios(seed)])
        results = [confirmed(case, folder) for case in cases]
        random.Random(seed).shuffle(tests)
        again = [test for test in tests if f"{self.tests.title()}: {test.name}" in failed]
        deadline = time.monotonic() + 30 * self.minutes
        others = itertools.takewhile(lambda _: time.monotonic() < deadline, (test for test in tests if test not in again))
        for test in itertools.chain(again, others):
            (own := folder / f"test-{test.number}").mkdir()
            results += map(flaky.set_apart, self.tests.run_cases([test], own))  # ctest gives each its second try
        file.write_text("".join(f"{result.name}\n" for result in results if result.status == "failed"))
        return results
