"""Decides from a store's own journal whether a client could have seen its model or a limit broken.

It uses neither chamber's history nor its checks. It reports only what is certain, so chamber may rightly find more.
"""

import collections
import itertools
import math
from collections.abc import Iterator

from .seeds import Case
from .store import Answer, Request, Store, perform

Exchange = tuple[Request, Answer]
# Clients may have seen two requests as concurrent unless they arrived this far apart.
APART_SECONDS = 0.25
REVOCATION_SECONDS = 5  # the manual's limit for handed-out credentials
OUTAGE_MARGIN_SECONDS = 2
LOAD_SECONDS = 32
MOST_OPEN_TRANSFERS = 14


def before(first: float, second: float) -> bool:
    return first + APART_SECONDS < second


def acknowledged(record: list[Exchange], *ops: str) -> list[Exchange]:
    return [(request, answer) for request, answer in record if request.op in ops and answer.kind == "ok"]


def register_violations(record: list[Exchange]) -> Iterator[str]:
    written: dict[int, dict[int | None, float]] = collections.defaultdict(lambda: {None: -math.inf})
    for request, answer in acknowledged(record, "read", "write", "cas"):
        times = written[request.key]
        seen = request.value[0] if request.op == "cas" else answer.value
        if request.op != "write" and seen in times and any(before(times[seen], at) and before(at, request.at)
                                                           for at in times.values()):
            yield f"a {request.op} of key {request.key} saw the overwritten value {seen}"
        if request.op != "read":
            times[request.value[1] if request.op == "cas" else request.value] = request.at


def list_violations(record: list[Exchange], is_ordered: bool) -> Iterator[str]:
    added: dict[int, dict[int, float]] = collections.defaultdict(dict)
    for request, answer in acknowledged(record, "read", "add", "append", "txn"):
        single = ("r", request.key, answer.value) if request.op == "read" else ("append", request.key, request.value)
        for step, key, value in answer.value if request.op == "txn" else [single]:
            if step == "append":
                added[key][value] = request.at
                continue
            if missing := [element for element, at in added[key].items() if before(at, request.at) and element not in value]:
                yield f"a read of key {key} lacked {missing[0]}"
            if len(set(value)) < len(value):
                yield f"a read of key {key} had an element twice"
            times = [added[key][element] for element in value if element in added[key]]
            if is_ordered and any(before(second, first) for first, second in itertools.pairwise(times)):
                yield f"a read of key {key} was out of order"


def moved(balances: tuple[int, ...], transfer: Request) -> tuple[int, ...]:
    source, target, amount = transfer.value
    return tuple(balance + amount * ((account == target) - (account == source)) for account, balance in enumerate(balances))


def bank_violations(record: list[Exchange]) -> Iterator[str]:
    certain = tuple(record[0][0].value)
    coming = collections.deque(request for request, _ in acknowledged(record, "transfer"))
    unknown = [request for request, answer in record if request.op == "transfer" and answer.kind in ("unknown", "hang")]
    for read, answer in acknowledged(record, "read"):
        while coming and before(coming[0].at, read.at):
            certain = moved(certain, coming.popleft())
        maybe = [transfer for transfer in (*coming, *unknown) if not before(read.at, transfer.at)]
        if answer.value != certain and len(maybe) <= MOST_OPEN_TRANSFERS:
            possible = {certain}
            for transfer in maybe:
                possible |= {moved(balances, transfer) for balances in possible}
            if answer.value not in possible:
                yield f"the balances {answer.value} do not follow from the transfers"


def credential_violations(record: list[Exchange]) -> Iterator[str]:
    issued = {request.value for request, _ in acknowledged(record, "issue")}
    revoked = {request.value: request.at for request, _ in reversed(acknowledged(record, "revoke"))}
    doubtful = {request.value: request.at for request, _ in reversed(record) if request.op == "revoke"}
    for use, answer in record:
        if use.op != "use" or use.value not in issued:
            continue
        if answer.kind == "conflict" and before(use.at, doubtful.get(use.value, math.inf)):
            yield f"the live credential {use.value} was refused"
        if answer.kind == "ok" and before(revoked.get(use.value, math.inf) + REVOCATION_SECONDS, use.at):
            yield f"the revoked credential {use.value} was accepted"


def outages(case: Case, record: list[Exchange], limit: float) -> Iterator[str]:
    # A new client could have seen this one, whether or not any tried.
    if (bug := case.bug) and bug.kind == "refuse connections" and (
            case.stays_down or min(bug.length, LOAD_SECONDS - bug.start) > limit + OUTAGE_MARGIN_SECONDS):
        yield f"no new client was served for {bug.length} s"
    failed: dict[str, list[float]] = collections.defaultdict(list)  # since the last success
    for request, answer in record:
        for name in (request.op, f"read of key {request.key}") if request.op == "read" else (request.op,):
            failed[name] = [] if answer.kind in ("ok", "conflict") else [*failed[name], request.at]
        if (times := failed[request.op]) and times[-1] - times[0] > limit + OUTAGE_MARGIN_SECONDS:
            yield f"no {request.op} was served for more than {limit:g} s"
    yield from (f"no {name} was ever served again" for name, times in failed.items()
                if len(times) >= 3 and times[-1] - times[0] > OUTAGE_MARGIN_SECONDS and bug and bug.chance == 1)


def last_look(store: Store, record: list[Exchange]) -> list[Exchange]:
    """The answers that a new client would get for all the data of the load, whether or not chamber asked."""
    at = record[-1][0].at + 2 * REVOCATION_SECONDS
    of_load = [request for request, _ in record if request.at > store.load_start + 2]
    asked = {("use", 0, request.value) for request in of_load if request.op == "issue"}
    asked |= {("read", request.key, None) for request in of_load if request.op in ("write", "cas", "add", "append", "transfer")}
    asked |= {("read", key, None) for request in of_load if request.op == "txn" for _, key, _ in request.value}
    requests = [Request(at, at, *question) for question in asked]
    return [(request, perform(store.case.model, store.state, request)) for request in requests]


def visible_violation(case: Case, journal: list[Request], outage_limit: float) -> str:
    """The first one, or an empty text."""
    store = Store(case)
    record = [(request, store.answer(request)) for request in journal]
    # A change that was still due when the run ended leaves the final state open.
    whole = record if store.late else record + last_look(store, record)
    of_model = {"register": register_violations, "bank": bank_violations, "handed-out": credential_violations}
    found = of_model[case.model](whole) if case.model in of_model else list_violations(whole, is_ordered=case.model != "set")
    return next(itertools.chain(found, outages(case, record, outage_limit)), "")
