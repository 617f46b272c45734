"""Recognises the benchmark's five defects in finished searches. It shares no code or data with the search.

python3 -m ci.explore_bench.score DIRECTORY...
"""

import dataclasses
import json
import pathlib
import sys
from typing import Any

Json = dict[str, Any]

DEFECTS = ("interrupted rewind", "stale primary", "stale standby", "step-down without database", "abandoned overwrite")


def is_logged(run: pathlib.Path, *texts: str) -> bool:
    """Whether one line has all of them."""
    lines = (line for log in run.glob("logs/*") if log.is_file() for line in log.read_text(errors="replace").splitlines())
    return any(all(text in line for text in texts) for line in lines)


def follows_unknown_write(run: pathlib.Path) -> bool:
    results = [one for file in run.glob("verdict.json") for one in json.loads(file.read_text())["results"]]
    return any(violation.get("after_unknown_write") for one in results for violation in one.get("violations", []))


def defect_of(plan: Json, symptom: Json, run: pathlib.Path) -> str | None:
    faults = [step["fault"] for step in plan["faults"]]
    match symptom["kind"], symptom["subject"]:
        case "unhealthy", "postgres" if is_logged(run, "pg_rewind", "could not open file", "pg_wal"):
            return "interrupted rewind"
        case "data", "postgres.append" if symptom["class"] == "lost" and len(faults) > 1:
            return "stale primary" if any(fault.startswith("pause postgres") for fault in faults[:-1]) else None
        case "replicas", "vault" if "stack.vault.standby_reads=true" in plan["settings"]:
            return "stale standby" if is_logged(run, "Installed remote snapshot") else None
        case "downtime", "vault.register" if "vault.step-down" in faults:
            lacks_database = any("loadbalancer" in fault or "postgres" in fault for fault in faults)
            return "step-down without database" if lacks_database else None
        case "data", "objectstore.put_get" if not any(fault.startswith("lose_power") for fault in faults):
            return "abandoned overwrite" if follows_unknown_write(run) else None
    return None


def defect_of_finding(directory: pathlib.Path, finding: Json) -> str | None:
    return defect_of(finding["plan"], finding["symptom"], directory / f"runs/{finding['shown_by']}")


@dataclasses.dataclass
class Score:
    trials: int = 0
    inconclusive: int = 0
    runs_an_hour: float = 0
    seen: dict[str, int] = dataclasses.field(default_factory=dict)  # with the first trial
    found: set[str] = dataclasses.field(default_factory=set)  # confirmed, or proven by a history
    others: list[str] = dataclasses.field(default_factory=list)  # findings that are either false or new


def of_search(directory: pathlib.Path) -> Score:
    if not (directory / "result.json").exists():
        return Score()
    result = json.loads((directory / "result.json").read_text())
    score = Score(result["searched"], result["inconclusive"], 3600 * len(result["trials"]) / max(result["seconds"], 1))
    for trial in result["trials"]:
        for symptom in trial["result"]["symptoms"]:
            if defect := defect_of(trial["plan"], symptom, directory / f"runs/{trial['number']}"):
                score.seen.setdefault(defect, trial["number"])
    for finding in result["findings"]:
        if finding["status"] != "confirmed" and not finding.get("proven"):
            continue
        if defect := defect_of_finding(directory, finding):
            score.found.add(defect)
        else:
            score.others.append(finding["name"])
    return score


def table(directories: list[pathlib.Path]) -> str:
    scores = {directory.name: of_search(directory) for directory in directories}
    lines = ["| Search | Trials | Inconclusive | Episodes an hour | Seen (in run) | Found | Other findings |",
             "|---|--:|--:|--:|---|---|---|"]
    for name, one in scores.items():
        lists = ([f"{defect} ({number})" for defect, number in one.seen.items()], sorted(one.found), one.others)
        cells = " | ".join(", ".join(items) or "none" for items in lists)
        lines.append(f"| {name} | {one.trials} | {one.inconclusive} | {one.runs_an_hour:.0f} | {cells} |")
    seen = {defect for one in scores.values() for defect in one.seen}
    found = {defect for one in scores.values() for defect in one.found}
    missed = ", ".join(defect for defect in DEFECTS if defect not in found) or "none"
    inconclusive = sum(one.inconclusive for one in scores.values())
    others = sum(len(one.others) for one in scores.values())
    lines += ["", f"Of {len(DEFECTS)} defects, {len(seen)} were seen and {len(found)} found. Missed: {missed}.",
              f"Inconclusive trials: {inconclusive} of {sum(one.trials for one in scores.values())}.",
              f"Other findings, which count as false until they are explained: {others}."]
    return "\n".join(lines) + "\n"


if __name__ == "__main__":
    print(table([pathlib.Path(argument) for argument in sys.argv[1:]]), end="")
