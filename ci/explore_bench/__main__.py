"""Runs the real benchmark of `chamber explore`: four searches, one at a time, in 65 minutes. The machine must be idle.

The events and variants were chosen with these defects in mind, so it measures only rediscovery.
"""

import argparse
import pathlib
import secrets
import subprocess
import sys

from . import score

STACKS = pathlib.Path(__file__).parent / "stacks"
MINUTES = {"patroni": 30, "vault-database": 15, "openbao": 10, "minio": 10}


def explore(chamber: list[str], stack: str, out: pathlib.Path, *words: str) -> int:
    """Without --jobs, a search takes as many cells as the CPUs allow."""
    command = [*chamber, "explore", "--like", str(STACKS / f"{stack}.yaml"), "--vary", "--no-known-defects",
               "--out", str(out), *words]
    with out.with_suffix(".log").open("w") as log:
        return subprocess.run(command, stdout=log, stderr=log, check=False).returncode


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
    chamber = [arguments.chamber, *(f"--server={server}" for server in arguments.server)]
    for stack in MINUTES:
        # No trial fits into a second, so this only validates the stack and looks for its servers.
        if explore(chamber, stack, arguments.out / "check" / stack, "--for", "1s") != 4:
            sys.exit((arguments.out / "check" / f"{stack}.log").read_text())
    if arguments.check:
        return
    searches = []
    for stack, minutes in MINUTES.items():
        seed = secrets.randbelow(1_000_000)  # nobody has developed the search on it
        searches.append(arguments.out / f"{stack}-{seed}")
        code = explore(chamber, stack, searches[-1], "--seed", str(seed), "--for", f"{minutes}m")
        print(f"{searches[-1].name}: exit code {code}", flush=True)
        (arguments.out / "score.md").write_text(score.table(searches))
    print(score.table(searches), end="")


if __name__ == "__main__":
    main()
