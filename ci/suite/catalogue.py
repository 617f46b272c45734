"""The runs that the built-in scenarios need. They are read from the checkout, so that listing the parts needs no build."""

import pathlib
import re

from .scenarios import Scenario

# A row of the table that `chamber list --markdown` writes; a unit test keeps it current.
ROW = re.compile(r"^\| `([\w/-]+)` \|.*\| ([^|]+) \| ([^|]+) \|$", re.MULTILINE)
# Its faults must overlap, and injecting one takes longer on kind.
BROKEN_EVERYWHERE = ("failover/loadbalancer-cut-off",)


def rows() -> list[tuple[str, str, str]]:
    return ROW.findall(pathlib.Path("scenarios/README.md").read_text())


def load_seconds() -> dict[str, float]:
    units = {"ms": 0.001, "s": 1, "m": 60, "h": 3600}
    return {name: sum(float(number) * units[unit] for number, unit in re.findall(r"([\d.]+)(ms|s|m|h)", length))
            for name, _, length in rows()}


def substrates() -> dict[str, list[str]]:
    """Where each scenario can run as it is written."""
    return {name: where.split(", ") for name, where, _ in rows()}


def cases() -> list[Scenario]:
    """Each scenario runs healthy on every substrate that it can use, and broken on at least the first of them."""
    found = []
    for name, where in substrates().items():
        found += [Scenario(name, substrate, "healthy") for substrate in where]
        if re.search(r"^fails_when:", pathlib.Path(f"scenarios/{name}.yaml").read_text(), re.MULTILINE):
            found += [Scenario(name, on, "broken") for on in (where if name in BROKEN_EVERYWHERE else where[:1])]
    return found
