"""Decides from the plan of a matrix whether its cases can satisfy a gate, for ci/matrix-test. Nothing is run."""
import fnmatch
import re
from collections.abc import Iterator, Mapping
from typing import Any

Plans = Mapping[str, Any]  # by the id of each case, the plan that `chamber --json describe` prints

SECONDS_OF = {"h": 3600.0, "m": 60.0, "s": 1.0, "ms": 0.001}
# Any run in which every case passes at the first attempt satisfies these, given a plan with a case.
MET_BY_PASSING = ("required_cells", "nothing_inconclusive", "flakes", "age", "bring_up")


def seconds(text: str) -> float:
    return sum(float(number) * SECONDS_OF[unit] for number, unit in re.findall(r"([\d.]+)(ms|h|m|s)", text))


def percent(text: str) -> float:
    return float(text.rstrip("%"))


def implies(check: Any, rule: Any) -> bool:
    """Whether a scenario's check is at least as strict as an availability or latency rule."""
    if check["check"] != rule["rule"]:
        return False
    said = {name: next(iter(value.values())) for name, value in check["parameters"].items()}
    if said["what"] != "all" or said["when"] == "fault":
        return False
    if rule["rule"] == "availability":
        return percent(said["at_least"]) >= percent(rule["at_least"])
    return "p99" in said and seconds(said["p99"]) <= seconds(rule["p99"])


def unpromised(rule: Any, plans: Plans) -> Iterator[str]:
    """A case can pass and still break a limit that its scenario does not check."""
    measured = [(case, load["workload"]) for case, plan in plans.items() for load in plan["load"]
                if fnmatch.fnmatchcase(load["workload"], rule.get("workload", "*"))]
    if not measured:
        yield "no case has such a workload"
    for case, workload in measured:
        if not any(check.get("of") == workload and implies(check, rule) for check in plans[case]["checks"]):
            yield f"{case} does not check that limit for {workload}"


def stand_ins(plans: Plans) -> Iterator[str]:
    for case, plan in plans.items():
        for part in plan["stack"]["components"]:
            broken = part["settings"].get("broken", {"text": "no"})["text"] != "no"
            if broken or part["engine"] == "standin" or part["component"] == "kms":
                yield f"{case} has no real {part['component']}"


def obstacles_to(rule: Any, plans: Plans) -> Iterator[str]:
    kind = rule["rule"]
    if not plans:
        yield "it matches no case"
    elif kind in ("availability", "latency"):
        yield from unpromised(rule, plans)
    elif kind == "chaos":
        planned = sum(seconds(plan["duration"]) for plan in plans.values() if plan["faults"])
        if planned < seconds(rule["at_least"]):
            yield f"the cases with faults last only {planned:.0f} s"
    elif kind == "outages":
        if not any(check["check"] == "outage" for plan in plans.values() for check in plan["checks"]):
            yield "no case has an outage budget"
    elif kind == "real_engines":
        yield from stand_ins(plans)
    elif kind == "known_defects":
        yield from (f"{case} lists a known defect" for case, plan in plans.items() if plan.get("known_defects"))
    elif kind not in MET_BY_PASSING:
        yield "ci/gate_reach.py does not know this rule; add it to obstacles_to()"


def obstacles(gate: Any, plans: Plans) -> Iterator[str]:
    """Each reason why the gate could say no although no case fails a check of its own, or must say no."""
    for rule in [*gate["rules"], {"rule": "known_defects"}]:
        chosen = {case: plan for case, plan in plans.items() if fnmatch.fnmatchcase(case, rule.get("cells", "*"))}
        yield from (f"{rule['rule']}: {why}" for why in obstacles_to(rule, chosen))
