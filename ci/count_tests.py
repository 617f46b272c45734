"""Counts what ci/test ran: count_tests.py FOLDER [LABEL=MINIMUM…]. Prints the slowest, failed and skipped tests, those that
needed a second try, and last the line "N passed, N failed, N skipped".

With CHAMBER_REQUIRE_CAPABILITIES=1, a skipped test fails the run, and a label with too few passes counts as a failed test."""

import collections.abc
import os
import pathlib
import re
import sys
import xml.etree.ElementTree

# Status, seconds, name.
Result = tuple[str, float, str]

SLOWEST_SHOWN = 10


def status_of(case: xml.etree.ElementTree.Element) -> str:
    status = case.get("status")
    if status in ("run", "fail"):
        return "passed" if status == "run" else "failed"
    # A program that is missing or can't start is "not run" too: that is no skip.
    skipped = case.find("skipped")
    message = "" if skipped is None else skipped.get("message", "")
    return "skipped" if status == "disabled" or message.startswith("SKIP_") else "failed"


def read_junit(file: pathlib.Path) -> collections.abc.Iterator[Result]:
    for case in xml.etree.ElementTree.parse(file).getroot().iter("testcase"):
        yield status_of(case), float(case.get("time", 0)), f"{file.stem}: {case.get('name')}"


def read_steps(file: pathlib.Path) -> collections.abc.Iterator[Result]:
    for line in file.read_text().splitlines():
        status, took, name = line.split("\t")
        yield status, float(took), name


def flakes_in(file: pathlib.Path) -> set[str]:
    """Of what ctest printed: "1/9 Test #7: vault.Restarts ...***Failed  1.2 sec", and later "... Passed"."""
    outcomes = re.findall(r"Test +#\d+: (\S+) \.*(?:\*\*\*| +)(\w+)", file.read_text(errors="replace"))
    passed = {name for name, outcome in outcomes if outcome == "Passed"}
    return {f"{file.stem}: {name}" for name, outcome in outcomes if outcome != "Passed" and name in passed}


def below_minimum(results: list[Result], minimums: list[str]) -> collections.abc.Iterator[str]:
    for label, minimum in (text.split("=") for text in minimums):
        passes = sum(status == "passed" and name.startswith(f"{label}: ") for status, _, name in results)
        if passes < int(minimum):
            yield f"{label}: {passes} passed, but at least {minimum} must"


def main() -> None:
    folder = pathlib.Path(sys.argv[1])
    results = [result for file in sorted(folder.glob("*.xml")) for result in read_junit(file)]
    if (folder / "steps.tsv").exists():
        results += read_steps(folder / "steps.tsv")
    strict = os.environ.get("CHAMBER_REQUIRE_CAPABILITIES") == "1"
    for shortfall in list(below_minimum(results, sys.argv[2:])):
        if strict:
            results.append(("failed", 0, shortfall))
        else:
            print(f"warning: {shortfall} in CI")

    print(f"\nThe {SLOWEST_SHOWN} slowest:")
    for _, took, name in sorted(results, key=lambda result: -result[1])[:SLOWEST_SHOWN]:
        print(f"  {took:7.1f} s  {name}")
    for wanted in ("skipped", "failed"):
        names = [name for status, _, name in results if status == wanted]
        if names:
            print(f"\n{wanted.capitalize()}:")
            print("\n".join(f"  {name}" for name in names))
    counts = {wanted: sum(status == wanted for status, _, _ in results) for wanted in ("passed", "failed", "skipped")}
    flakes = sorted(flake for file in folder.glob("*.txt") for flake in flakes_in(file))
    print(f"\nNeeded their second try: {', '.join(flakes) or 'none'}")
    print(f"{counts['passed']} passed, {counts['failed']} failed, {counts['skipped']} skipped")
    sys.exit(1 if counts["failed"] or not counts["passed"] or (strict and counts["skipped"]) else 0)


main()
