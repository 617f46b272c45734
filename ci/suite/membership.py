"""The house rule that every test, scenario and fuzzer belongs to a part.

ci/house_rules.py checks the files of the checkout. `python3 -m ci.suite.membership` checks the tests that the release build has.
"""

import json
import pathlib
import re
import sys
from collections.abc import Iterable, Iterator

from . import catalogue
from .parts import WITHOUT_PART, Part, all_parts
from .scenarios import Scenario
from .steps import Command, Ctest, CtestCase, ctest_cases

ADVICE = "belongs to no part; add it in ci/suite/parts.py"
# Tests that a command must run. The build finds the others, and ctest runs them.
OF_COMMANDS = re.compile(r"_test\.(py|go)$|_fuzz\.cc$|^ci/.+[/-]tests?$")
OF_CTEST = re.compile(r"_i?test\.cc$|_itest\.py$")
# `parts` holds fragments that other scenarios extend.
SCENARIO = re.compile(r"scenarios/(?!parts/)(.+)\.ya?ml")


def files_without_part(files: Iterable[str], parts: list[Part]) -> Iterator[str]:
    steps = [step for part in parts for step in part.steps]
    commands = [step for step in steps if isinstance(step, Command)]
    placed = {step for step in steps if isinstance(step, Scenario)}
    listed, cases = catalogue.substrates(), catalogue.cases()
    for file in files:
        if OF_COMMANDS.search(file):
            if not any(file in one.line.split() or (one.files and re.search(one.files, file)) for one in commands):
                yield f"{file}: {ADVICE}"
        elif (scenario := SCENARIO.fullmatch(file)) and scenario[1] not in WITHOUT_PART:
            if scenario[1] not in listed:
                yield f"{file}: belongs to no part, because the table in scenarios/README.md lacks it"
            for case in cases:
                if case.scenario == scenario[1] and case not in placed:
                    yield f"{file}: its {case.system} run on {case.substrate} {ADVICE}"


def tests_without_part(cases: list[CtestCase], parts: list[Part]) -> list[str]:
    steps = [step for part in parts for step in part.steps if isinstance(step, Ctest) and step.preset == "release"]
    placed = {case for step in steps for case in step.chosen(cases)}
    return [f"The test {case.name} {ADVICE}" for case in cases if case not in placed]


def files_outside_build(build: pathlib.Path) -> list[str]:
    """A CMakeLists.txt that lists its files by hand may lack one."""
    compiled = [command["file"] for command in json.loads((build / "compile_commands.json").read_text())]
    known = "\n".join([*compiled, *(pathlib.Path(file).read_text() for file in compiled if "/Unity/" in file),
                       *(file.read_text() for file in build.rglob("CTestTestfile.cmake"))])
    files = [file for top in pathlib.Path().iterdir() if top.name != "build" for file in top.rglob("*test.*")]
    return [f"{file}: no test of the build has it, so it belongs to no part" for file in files if OF_CTEST.search(file.name)
            and (str(file) if file.suffix == ".cc" else ".".join(file.with_suffix("").parts)) not in known]


if __name__ == "__main__":
    found = tests_without_part(ctest_cases("release"), all_parts()) + files_outside_build(pathlib.Path("build/release"))
    print("\n".join(found) or "Every test of the build belongs to a part.")
    sys.exit(1 if found else 0)
