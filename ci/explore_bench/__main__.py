"""Runs the benchmark of `chamber explore`, which takes 95 minutes on an idle machine with two cores.

The events and variants were chosen with these defects in mind, so it measures only rediscovery.
"""

import argparse
import concurrent.futures
import dataclasses
import json
import pathlib
import signal
import subprocess
import sys
import time

from . import score

STACKS = pathlib.Path(__file__).parent / "stacks"
LIMIT_S = 100 * 60
REFINE_MINUTES = 7
MOST_REPLAYS = 5


@dataclasses.dataclass(frozen=True)
class Search:
    stack: str
    seed: int
    minutes: int

    @property
    def name(self) -> str:
        return f"{self.stack}-{self.seed}"


# Do not use these seeds while you work on the search.
FIRST_CELL = [Search("patroni", seed, 25) for seed in (90101, 90102, 90103)]
SECOND_CELL = [*(Search("openbao", seed, 8) for seed in (90201, 90202, 90203)),
               *(Search("vault-database", seed, 15) for seed in (90301, 90302)), Search("vault", 90401, 20)]
ALONE = [Search("minio", seed, 5) for seed in (90501, 90502)]
SEARCHES = FIRST_CELL + SECOND_CELL + ALONE


class Benchmark:
    def __init__(self, chamber: list[str], out: pathlib.Path) -> None:
        self.chamber = chamber
        self.out = out
        self.end = time.monotonic() + LIMIT_S

    def call(self, log: str, *words: str) -> int:
        command = [*self.chamber, *words]
        with (self.out / f"{log}.log").open("a") as file, subprocess.Popen(command, stdout=file, stderr=file) as child:
            try:
                return child.wait(max(0, self.end - time.monotonic()))
            except subprocess.TimeoutExpired:
                child.send_signal(signal.SIGINT)
                return child.wait()

    def explore(self, stack: str, name: str, *words: str) -> int:
        return self.call(name, "explore", "--like", str(STACKS / f"{stack}.yaml"), "--vary", "--no-known-defects",
                         "--jobs", "1", "--out", str(self.out / name), "--resume", *words)

    def require_servers(self) -> None:
        """No trial fits into a second, so this only validates the stack and looks for its servers."""
        for stack in sorted({search.stack for search in SEARCHES}):
            if self.explore(stack, f"check/{stack}", "--for", "1s") != 4:
                sys.exit((self.out / f"check/{stack}.log").read_text())

    def search(self, searches: list[Search]) -> None:
        for one in searches:
            code = self.explore(one.stack, one.name, "--seed", str(one.seed), "--for", f"{one.minutes}m")
            print(f"{one.name}: exit code {code}", flush=True)

    def refine_and_replay(self) -> str:
        """Continues the first search that confirmed a defect, or else the first that saw one."""
        scores = [(search, score.of_search(self.out / search.name)) for search in SECOND_CELL + FIRST_CELL + ALONE]
        chosen = [search for search, one in scores if one.confirmed] + [search for search, one in scores if one.seen]
        if not chosen:
            return "No search saw a defect, so nothing was replayed."
        self.search([dataclasses.replace(chosen[0], minutes=REFINE_MINUTES)])
        directory = self.out / chosen[0].name
        for finding in json.loads((directory / "result.json").read_text())["findings"]:
            if finding["status"] == "confirmed" and score.defect_of_finding(directory, finding):
                size = "shrunk" if finding["shrunk"] else "not shrunk"
                return f"{finding['name']} ({size}): {self.replay(directory, finding)}."
        return f"{chosen[0].name} confirmed no defect in {REFINE_MINUTES} more minutes."

    def replay(self, directory: pathlib.Path, finding: score.Json) -> str:
        for attempt in range(1, MOST_REPLAYS + 1):
            run = self.out / f"replay-{attempt}"
            if self.call("replay", "run", str(directory / finding["scenario"]), "--out", str(run)) == 1:
                results = json.loads((run / "verdict.json").read_text())["results"]
                if any(one["check"] == finding["symptom"]["check"] and one["judgement"] == "fail" for one in results):
                    return f"failed again in run {attempt} of `chamber run`"
            if time.monotonic() > self.end:
                return f"the time ended in run {attempt} of `chamber run`"
        return f"did not fail again in {MOST_REPLAYS} runs"


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m ci.explore_bench", description=__doc__)
    parser.add_argument("out", type=pathlib.Path, help="a new directory")
    parser.add_argument("--chamber", default="build/release/bin/chamber")
    parser.add_argument("--server", action="append", default=[], metavar="NAME=PATH")
    parser.add_argument("--check", action="store_true", help="only check that the servers are here")
    arguments = parser.parse_args()
    if arguments.out.exists():
        parser.error(f"{arguments.out} exists; name a new directory")
    (arguments.out / "check").mkdir(parents=True)
    benchmark = Benchmark([arguments.chamber, *(f"--server={server}" for server in arguments.server)], arguments.out)
    benchmark.require_servers()
    if arguments.check:
        return
    with concurrent.futures.ThreadPoolExecutor() as cells:
        list(cells.map(benchmark.search, (FIRST_CELL, SECOND_CELL)))
    benchmark.search(ALONE)
    # Before one search gets more time.
    table = score.table([arguments.out / search.name for search in SEARCHES])
    report = arguments.out / "score.md"
    report.write_text(table)
    report.write_text(f"{table}\n{benchmark.refine_and_replay()}\n")
    print(report.read_text())


if __name__ == "__main__":
    main()
