"""Runs chamber against stores with seeded bugs. The exit code is 1 after a false pass or a false fail."""

import argparse
import collections
import dataclasses
import json
import pathlib
import subprocess
import sys
import tempfile

from .project import SCENARIO, name_of, write_project
from .record import visible_violation
from .seeds import Case, case_of
from .store import FIRST_OF_LOAD, Request

STORES_IN_A_RUN = 44


@dataclasses.dataclass(frozen=True)
class Finding:
    case: Case
    violation: str  # by the store's own record
    verdict: str  # of the checks of its workload
    why: str

    @property
    def mistake(self) -> str:
        if self.case.bug is None:
            return "wrong record" if self.violation else "false fail" if self.verdict == "fail" else ""
        return "false pass" if self.violation and self.verdict == "pass" else ""


def findings_of(run: pathlib.Path, cases: list[Case]) -> list[Finding]:
    journals = collections.defaultdict(list)
    for log in run.glob("logs/store-*.log"):
        for line in log.read_text().splitlines():
            if line.startswith("journal "):
                seed, *request = json.loads(line.removeprefix("journal "))
                journals[seed].append(Request(*request))
    report = json.loads((run / "result.json").read_text())
    checks = report["verdict"]["results"]
    shared = [check["check"] for check in checks if "store.seed" not in check["check"] and check["judgement"] == "fail"]
    if shared or report["reasons"]:
        sys.exit(f"The run in {run} failed apart from its stores: {'; '.join(shared + report['reasons'])}")
    limit = next(check["budget"]["limit"] for check in checks if check["check"].startswith("outage ") and check.get("budget"))
    findings = []
    for case in cases:
        if len(journals[case.seed]) < FIRST_OF_LOAD:
            sys.exit(f"The logs in {run} lack the journal of seed {case.seed}.")
        worst = max((check for check in checks if name_of(case) in check["check"].split()),
                    key=lambda check: ("pass", "inconclusive", "fail").index(check["judgement"]))
        findings.append(Finding(case, visible_violation(case, journals[case.seed], limit), worst["judgement"],
                                f"{worst['check']}: {worst['summary']} ({run})"))
    return findings


def run_all(chamber: pathlib.Path, cases: list[Case], out: pathlib.Path) -> list[Finding]:
    # A store that stays down prolongs the load and the final reads, so such stores share their runs.
    cases = sorted(cases, key=lambda case: not case.stays_down)
    findings = []
    for first in range(0, len(cases), STORES_IN_A_RUN):
        batch = cases[first:first + STORES_IN_A_RUN]
        print(f"Running seeds {' '.join(str(case.seed) for case in batch)}", flush=True)
        runs = pathlib.Path(tempfile.mkdtemp(prefix="stores-", dir=out))
        with tempfile.TemporaryDirectory() as root:
            write_project(chamber, pathlib.Path(root), batch)
            done = subprocess.run([chamber, "--runs", runs, "run", SCENARIO], cwd=root, capture_output=True, text=True)
        if done.returncode not in (0, 1, 4) or not (result := next(runs.glob("*/result.json"), None)):
            sys.exit(f"chamber gave no verdict (exit code {done.returncode}):\n{done.stderr[-3000:]}")
        findings += findings_of(result.parent, batch)
    return findings


def print_summary(findings: list[Finding]) -> None:
    rows: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    for finding in findings:
        for row in (finding.case.bug.kind if finding.case.bug else "no bug", "total"):
            rows[row].update(["seeds", finding.verdict, *(["visible"] if finding.violation else [])])
    columns = ("seeds", "visible", "fail", "inconclusive", "pass")
    print(" " * 20 + "".join(f"{column:>14}" for column in columns))
    for row, counts in sorted(rows.items()):
        print(f"{row:20}" + "".join(f"{counts[column]:14}" for column in columns))
    for finding in findings:
        if finding.mistake or finding.verdict == "inconclusive":
            print(f"{finding.mistake or 'inconclusive twice'}: {finding.case}\n"
                  f"  the store: {finding.violation or 'no visible violation'}\n  chamber: {finding.why}")


def seed_range(text: str) -> range:
    first, _, last = text.partition("-")
    return range(int(first), int(last or first) + 1)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python3 -m ci.buggy_store", description=__doc__)
    parser.add_argument("chamber", type=pathlib.Path, help="the program")
    parser.add_argument("seeds", type=seed_range, nargs="+", help="such as 17 or 1-300")
    parser.add_argument("--short", action="store_true", help="leave out the stores that stay down, which triple a run's time")
    parser.add_argument("--out", type=pathlib.Path, default="build/buggy-store", help="where the runs are kept")
    options = parser.parse_args()
    cases = [case for case in map(case_of, sorted(set().union(*options.seeds))) if not (options.short and case.stays_down)]
    chamber, out = options.chamber.absolute(), options.out.absolute()
    out.mkdir(parents=True, exist_ok=True)
    first = run_all(chamber, cases, out)
    second = run_all(chamber, [finding.case for finding in first if finding.verdict == "inconclusive"], out)
    findings = [finding for finding in first if finding.verdict != "inconclusive"] + second
    print_summary(findings)
    if all(finding.verdict == "inconclusive" for finding in findings):
        sys.exit("No seed got a verdict.")
    return 1 if any(finding.mistake for finding in findings) else 0


if __name__ == "__main__":
    sys.exit(main())
