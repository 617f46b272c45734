"""Turns the records that record.c writes into the source positions of functions."""

import contextlib
import json
import linecache
import os
import pathlib
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator

RECORDS = pathlib.Path("/var/tmp/chamber-coverage")  # as in record.c
CODE_BYTES_PER_MARK = 16
PROGRAMS = pathlib.Path("build/release/bin")
SHIPPED = ("chamber", "chamber-keep")
RESULT = "functions.json"

TEST_CODE = re.compile(r"_(i?test|bench|fuzz)\.cc$|(^|/)(testing|in_cell)/|/on_kind/test_service\.cc$")
# The compiler's own functions and its copies of parts of ours. They never write a record.
GENERATED = re.compile(r"\.|^_GLOBAL__|__static_initialization|^_Z(T|N?K?St|ZN?K?St)|_FUNE|^__tcf_")
# Constructors, destructors and operators that nobody wrote are located at their class, or at `= default`.
IMPLICIT = re.compile(r"^ *(struct|class) [^(]*$|= default;")


@contextlib.contextmanager
def recording() -> Iterator[None]:
    """Builds are instrumented meanwhile."""
    try:
        RECORDS.mkdir()
    except FileExistsError:
        sys.exit(f"{RECORDS} exists. Remove it, unless another `ci/test --coverage` is running.")
    try:
        RECORDS.chmod(0o1777)
        os.environ["CHAMBER_COVERAGE"] = "1"
        yield
    finally:
        shutil.rmtree(RECORDS)


def output(*command: str | pathlib.Path, text: str = "") -> str:
    return subprocess.run(command, input=text, check=True, stdout=subprocess.PIPE, text=True).stdout


def functions_of(program: pathlib.Path, marks: bytes | None) -> dict[str, str]:
    """The names of our functions by their `file:line`: those that are marked as executed, or all of them."""
    symbols = [line.split(maxsplit=2) for line in output("nm", "--defined-only", program).splitlines()]
    # A position-independent program starts at 0.
    start = int(re.findall(r"LOAD +\S+ +(\S+)", output("readelf", "--segments", "--wide", program))[0], 16)
    names = {int(address, 16): name for address, kind, name in symbols if kind in "tTW" and not GENERATED.search(name)}
    if marks is not None:
        marked = {mark.start() for mark in re.finditer(b"\1", marks)}
        names = {at: name for at, name in names.items() if (at - start) // CODE_BYTES_PER_MARK in marked}
    # For each address it prints the address, and then the positions from the innermost inlined call to the function itself.
    # The addr2line of binutils 2.40 takes the first header of a unit for its source file.
    addr2line = shutil.which("llvm-addr2line-14") or "llvm-addr2line"
    said = output(addr2line, "--addresses", "--inlines", "--exe", program, text="".join(f"{at:x}\n" for at in names))
    found = {}
    for name, block in zip(names.values(), re.split(r"^0x\w+\n", said, flags=re.MULTILINE)[1:], strict=True):
        file, _, line = block.splitlines()[-1].split(" (")[0].rpartition(":")
        file = os.path.relpath(file)
        if line in ("0", "?") or file.startswith(("..", "?", "ci/")) or TEST_CODE.search(file):
            continue
        if not IMPLICIT.search(linecache.getline(file, int(line))):
            found[f"{file}:{line}"] = name
    return found


def collect(folder: pathlib.Path) -> None:
    """Saves into the folder which of the shipped functions were executed since the last call."""
    executed: set[str] = set()
    for program in PROGRAMS.glob("*"):
        build_id = re.findall(r"Build ID: (\w+)", output("readelf", "--notes", program))
        if build_id and (record := RECORDS / build_id[0]).exists():
            executed.update(functions_of(program, record.read_bytes()))
            record.unlink()
    every = {place: name for program in SHIPPED if (PROGRAMS / program).exists()
             for place, name in functions_of(PROGRAMS / program, None).items()}
    (folder / RESULT).write_text(json.dumps({"functions": every, "executed": sorted(executed)}))
