"""A seeded choice of scenario runs, across families and substrates, that ends within a time limit."""

import collections
import dataclasses
import itertools
import pathlib
import random
import time
from collections.abc import Iterable

from . import catalogue
from .results import Result
from .scenarios import Scenario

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
