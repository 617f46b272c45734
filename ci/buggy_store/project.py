"""Writes a team's repository in which each store is a workload of the scenario from `chamber init --service`."""

import json
import pathlib
import shutil
import subprocess
from typing import Any

from .seeds import OPERATIONS, Case

SCENARIO = "store-survives-failover"
PYTHON = ["/usr/bin/python3", "-S"]
QUERIES = {"read": "key=${key}", "cas": "key=${key}&value=${value}&expected=${expected}", "use": "value=${id}",
           "revoke": "value=${id}"}
EXTRAS: dict[str, dict[str, Any]] = {"read": {"value": "/value"}, "issue": {"keep": {"id": "/id"}}, "use": {"refused": [409]},
                                     "browse": {"weight": 10}, "order": {"weight": 6}}


def name_of(case: Case) -> str:
    return f"store.seed{case.seed}"


def workload_of(case: Case) -> dict[str, Any]:
    if case.transport == "driver":
        return {"model": case.model, "driver": [*PYTHON, "buggy_store/hand_over.py", str(case.seed)]}
    reads, changes = OPERATIONS[case.model]
    requests = {op: {"get" if op in reads else "post": f"/{case.seed}/{op}?" + QUERIES.get(op, "key=${key}&value=${value}"),
                     "good": {"lacks": ["/errors"]}, **EXTRAS.get(op, {})} for op in reads + changes}
    return {"operations": requests} if case.model == "none" else {"model": case.model, **requests}


def write_project(chamber: pathlib.Path, root: pathlib.Path, cases: list[Case]) -> None:
    root.chmod(0o755)  # under root, a service runs as another user
    shutil.copytree(pathlib.Path(__file__).parent, root / "buggy_store")
    subprocess.run([chamber, "init", "--service", "store"], cwd=root, check=True, stdout=subprocess.DEVNULL)
    service = {"run": [*PYTHON, "-m", "buggy_store.server"], "port": 8000, "ready": "/health", "needs": ["postgres"],
               "workloads": {name_of(case).removeprefix("store."): workload_of(case) for case in cases}}
    (root / ".chamber/services/store.yaml").write_text(json.dumps(service, indent=1))
    [scenario] = root.glob(f".chamber/scenarios/*/{SCENARIO}.yaml")
    lines = []
    for line in scenario.read_text().replace("store: 1", "store: 2").splitlines(keepends=True):
        lines += [line.replace("store.api", name_of(case)) for case in cases] if "store.api" in line else [line]
    scenario.write_text("".join(lines))
