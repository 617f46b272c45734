"""The model, the transport and the bug that a seed stands for."""

import dataclasses
import math
import random

# The reading and the changing operations of each model. Without a model, a driver has the one operation `call`.
OPERATIONS = {
    "register": (("read",), ("write", "cas")),
    "set": (("read",), ("add",)),
    "append": (("read",), ("append",)),
    "handed-out": (("use",), ("issue", "revoke")),
    "list-append": (("txn",), ("txn",)),
    "bank": (("read",), ("transfer",)),
    "none": (("browse", "search"), ("order", "checkout")),
}
DRIVER_ONLY = ("list-append", "bank")  # a service file cannot write their transactions as requests
DATA_BUGS = ("lose", "duplicate", "reorder", "stale", "roll back", "split")
SERVICE_BUGS = ("refuse connections", "hang", "error body")
HEALTHY_EVERY = 6


@dataclasses.dataclass(frozen=True)
class Bug:
    kind: str
    operations: tuple[str, ...]
    one_key_in: int
    start: float  # seconds into the load
    length: float
    chance: float  # for each matching operation
    times: float  # how often it strikes at most
    lag: float  # the age of a stale or restored state, or the wait before a late or repeated change


@dataclasses.dataclass(frozen=True)
class Case:
    seed: int
    model: str
    transport: str
    bug: Bug | None

    @property
    def stays_down(self) -> bool:
        return self.bug is not None and self.bug.kind in SERVICE_BUGS and self.bug.length == math.inf


def data_bug(kind: str, model: str, draw: random.Random) -> Bug:
    reads, changes = OPERATIONS[model]
    chance, times = draw.choice([(1, 1), (1, 1), (0.3, math.inf), (1, math.inf), (1, math.inf)])
    return Bug(kind, reads if kind == "stale" else draw.choice([changes, (draw.choice(changes),)]),
               one_key_in=draw.choice([1, 1, 4]), start=round(draw.uniform(3, 27), 1), length=draw.choice([3, 10, math.inf]),
               chance=chance, times=times, lag=draw.choice([2, 4, 8]))


def service_bug(kind: str, operations: tuple[str, ...], draw: random.Random) -> Bug:
    """Most are long and total, because a short or partial failure breaks no limit of the scenario."""
    start, length = draw.choice([(draw.uniform(3, 5), draw.uniform(20, 24)), (draw.uniform(3, 23), math.inf)])
    extents = [(1, 1, math.inf), (4, 1, math.inf), (1, 0.3, math.inf), (1, 1, 1)]
    [(one_key_in, chance, times)] = draw.choices(extents, weights=[24, 3, 1, 1])
    return Bug(kind, draw.choice([operations, (draw.choice(operations),)]), one_key_in, round(start, 1), round(length, 1),
               chance, times, lag=0)


def case_of(seed: int) -> Case:
    draw = random.Random(seed)
    kind = draw.choice(DATA_BUGS + SERVICE_BUGS) if seed % HEALTHY_EVERY else None
    model = draw.choice([name for name in OPERATIONS if name != "none" or kind not in DATA_BUGS])
    transport = "driver" if model in DRIVER_ONLY else draw.choice(["http", "http", "driver"])
    if kind is None:
        return Case(seed, model, transport, None)
    reads, changes = (("call",), ()) if (model, transport) == ("none", "driver") else OPERATIONS[model]
    bug = data_bug(kind, model, draw) if kind in DATA_BUGS else service_bug(kind, reads + changes, draw)
    return Case(seed, model, transport, bug)
