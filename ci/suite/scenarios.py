"""The steps that run built-in scenarios, and how their verdicts count."""

import dataclasses
import json
import pathlib
import subprocess
import time
from typing import Any

from .needs import CHAMBER
from .results import Result, Status
from .steps import file_name, run_tests

CPU_CHECK = "harness in time"
LACKED_CPU = "inconclusive because of it: "
LACKED_SERVER = "`chamber servers get "
TIMED_OUT = 124  # the exit code of timeout(1)
# With the default settings these fail, as they should.
HEALTHY_WITH = {"assess/vault-loses-power": {"stack.vault.seal": ["transit"]}}


def checks_not_passed(report: dict[str, Any]) -> list[dict[str, Any]]:
    return [check for check in report["verdict"]["results"] if check["judgement"] != "pass" and check["check"] != CPU_CHECK]


def symptom_of(check: dict[str, Any]) -> str:
    """For ci/flaky.toml: "fail latency vault.register p99: SUMMARY (1.3 x limit)"."""
    budget = check.get("budget") or {}
    excess = f" ({budget['observed'] / budget['limit']:.1f} x limit)" if budget.get("limit") else ""
    return f"{check['judgement']} {check['check']}: {check['summary']}{excess}"


def checks_that_lacked_cpu(report: dict[str, Any]) -> list[str]:
    """The checks that an overloaded machine made inconclusive. chamber never says that of a safety check."""
    lines = [line for check in report["verdict"]["results"] if check["check"] == CPU_CHECK for line in check["evidence"]]
    return [line.removeprefix(LACKED_CPU) for line in lines if line.startswith(LACKED_CPU)]


def is_unsafe(attempt: dict[str, Any], report: dict[str, Any] | None) -> bool:
    """A violation, a failed clean-up or a crash of chamber. A broken variant's facts have no violations."""
    if not report:
        return any(line.startswith("signal ") for line in attempt["evidence"]) or bool(attempt["facts"]["violations"])
    return bool(attempt["facts"]["violations"]) or not (report["run"].get("cleanup") or {}).get("ok")


def result_of(case: dict[str, Any], out: pathlib.Path) -> Result:
    """For one case of the matrix whose output is in `out`."""
    attempts = case["attempts"]
    # A known defect is a fault of the server that the scenario declares, and chamber was right to find it.
    status: Status = "passed" if case["status"] in ("passed", "known defect") else "failed"
    remark = f"{case['status']}: {case['why'] or '; '.join(attempt['why'] for attempt in attempts)}"
    symptoms = []
    file = out / attempts[-1]["folder"] / "result.json" if attempts else None
    report = json.loads(file.read_text()) if file and file.exists() else None
    if case["status"] == "passed":
        defects = attempts[-1]["facts"].get("known_defects", [])
        remark = " ".join(line for line in defects if "outside the affected versions" not in line)
    elif (case["status"] in ("failed", "inconclusive") and "broken" not in case["values"]
          and not attempts[-1]["facts"]["violations"] and report):
        checks = [] if report["reasons"] else checks_not_passed(report)
        symptoms = [symptom_of(check) for check in checks]
        if checks and [check["check"] for check in checks] == checks_that_lacked_cpu(report):
            status = "inconclusive"
    is_uncaught = "broken" in case["values"] and case["status"] == "failed"
    return Result(status, case["id"], sum(attempt["seconds"] for attempt in attempts), remark, symptoms=symptoms,
                  has_started=not (case["status"] == "not run" and LACKED_SERVER in case["why"]),
                  is_unsafe=is_uncaught or (bool(attempts) and is_unsafe(attempts[-1], report)))


@dataclasses.dataclass(frozen=True)
class Matrix:
    """A built-in matrix, or a matrix file. Each case is a test."""
    matrix: str
    # How many cases must show a known defect. With 0, one that does not show is a remark: some show only in most runs.
    defects: int = 0
    is_installed: bool = False  # it runs from an installed copy, with the checkout hidden

    def run(self, folder: pathlib.Path, deadline: float | None = None) -> list[Result]:
        """With a deadline, by time.monotonic(), it gets no missing server, because that may mean compiling it."""
        out = folder / file_name(pathlib.Path(self.matrix).stem)
        program = ["ci/installed", "--keep", str(folder), "chamber"] if self.is_installed else [CHAMBER]
        command = [*program, "matrix", "run", self.matrix, "--jobs", "1", "--retries", "0", "--out", str(out)]
        if deadline is None:
            # A case whose servers are missing is reported as not run, with the reason.
            subprocess.run([CHAMBER, "servers", "get", "--for", self.matrix], check=False)
        else:
            command = ["timeout", "--foreground", "--signal=INT", f"{max(1, deadline - time.monotonic()):.0f}", *command]
        code = run_tests(command)
        if not (out / "result.json").exists() and code != TIMED_OUT:
            return [Result("failed", f"matrix {self.matrix}", remark=f"exit code {code} without a result")]
        cases = json.loads((out / "result.json").read_text())["cells"] if (out / "result.json").exists() else []
        if deadline is not None and (cases or code == TIMED_OUT) and all(case["status"] == "not run" for case in cases):
            why = "the time ran out" if code == TIMED_OUT else cases[0]["why"]
            return [Result("not run", f"matrix {self.matrix}", remark=why)]
        return self.results_of(cases, out, 0 if code == TIMED_OUT else code)

    def results_of(self, cases: list[dict[str, Any]], out: pathlib.Path, code: int) -> list[Result]:
        results = []
        for case in cases:
            result = result_of(case, out)
            missed_defect = self.defects and case["status"] == "passed" and result.remark
            results.append(dataclasses.replace(result, status="failed") if missed_defect else result)
        found = sum(case["status"] == "known defect" for case in cases)
        if found < self.defects:
            results.append(Result("failed", f"matrix {self.matrix}", remark=f"{found} of {self.defects} known defects showed"))
        # A matrix leaves out the combinations that it finds senseless.
        if not cases:
            results.append(Result("failed", f"matrix {self.matrix}", remark="it has no cases"))
        if code and all(result.status == "passed" for result in results):
            results.append(Result("failed", f"matrix {self.matrix}", remark=f"exit code {code}, although no case failed"))
        return results


@dataclasses.dataclass(frozen=True)
class Scenario:
    """A built-in scenario as it is written, in a new cell. An inconclusive run gets one more try."""
    scenario: str  # with its family
    substrate: str = "local"
    system: str = "healthy"  # or "broken"
    is_installed: bool = False  # as of a Matrix

    def __str__(self) -> str:
        return f"{self.scenario} on {self.substrate}, {self.system}{', installed' if self.is_installed else ''}"

    def attempt(self, number: int, folder: pathlib.Path, deadline: float | None) -> Result:
        axes: dict[str, Any] = {"environment": ["as-written"], "configuration": ["minimal"], "substrate": [self.substrate],
                "system": [self.system], "scenario": [self.scenario]}
        if self.system == "healthy" and self.scenario in HEALTHY_WITH:
            axes["vary"] = HEALTHY_WITH[self.scenario]
        file = folder / f"{file_name(str(self))}-{number}.yaml"
        file.write_text(json.dumps({"name": "one-scenario", "about": "A built-in scenario as it is written.", "axes": axes,
                                    "accept_defects": [self.scenario]}))
        matrix = Matrix(str(file), is_installed=self.is_installed)
        # A result that follows that of the only case overrules it.
        return dataclasses.replace(matrix.run(folder, deadline)[-1], name=str(self))

    def run(self, folder: pathlib.Path, deadline: float | None = None) -> list[Result]:
        first = self.attempt(1, folder, deadline)
        if not first.remark.startswith("inconclusive: ") or (second := self.attempt(2, folder, deadline)).status == "not run":
            return [first]
        remark = "; ".join(filter(None, [second.remark, f"its first try was {first.remark}"]))
        return [dataclasses.replace(second, seconds=first.seconds + second.seconds, remark=remark)]
