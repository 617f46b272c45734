"""One store with its bug. Its answers depend only on its seed and its requests, so its journal of requests is a full record."""

import math
import random
from typing import Any, NamedTuple

from .seeds import Bug, Case

State = dict[int, Any]  # by key, account or credential; the values are immutable
# A store cannot tell trials from the load. It takes this request to come this far into the load.
FIRST_OF_LOAD, FIRST_OF_LOAD_SECONDS = 50, 2
# A correct store may leave an outcome open, answer out of order and be down for a moment. Every other healthy one does.
ROUGH_EVERY, ROUGH_SECONDS, DOWN_SECONDS = 12, (3, 20), (6, 8)


class Request(NamedTuple):
    at: float
    connected: float  # when its connection or its driver began
    op: str
    key: int
    value: Any


class Answer(NamedTuple):
    kind: str  # ok, conflict, unknown, error, refused or hang
    value: Any = None
    delay: float = 0


def transact(state: State, steps: list[Any]) -> Answer:
    done = []
    for step, key, value in steps:
        if step == "append":
            state[key] = (*state.get(key, ()), value)
        done.append([step, key, value if step == "append" else state.get(key, ())])
    return Answer("ok", done)


def perform(model: str, state: State, request: Request) -> Answer:
    """As a correct store does."""
    key, value = request.key, request.value
    match request.op:
        case "open accounts":
            state.update(enumerate(value))
        case "read" if model == "bank":
            return Answer("ok", tuple(state.values()))
        case "read":
            return Answer("ok", state.get(key, None if model == "register" else ()))
        case "write":
            state[key] = value
        case "cas" if state.get(key) == value[0]:
            state[key] = value[1]
        case "add" | "append":
            state[key] = (*state.get(key, ()), value)
        case "issue" | "revoke":
            state[value] = request.op == "issue"
        case "use" if state.get(value):
            pass
        case "transfer" if state[value[0]] >= value[2]:
            state[value[0]] -= value[2]
            state[value[1]] += value[2]
        case "txn":
            return transact(state, value)
        case "cas" | "use" | "transfer":
            return Answer("conflict")
    return Answer("ok")


def key_of(request: Request) -> int:
    match request.op:
        case "txn":
            return int(request.value[0][1])
        case "transfer":
            return int(request.value[0])
        case "issue" | "use" | "revoke":
            return int(request.value)
    return request.key


class Store:
    def __init__(self, case: Case) -> None:
        self.case, self.random = case, random.Random(case.seed)
        self.state: State = {}
        self.past: list[tuple[float, State]] = []
        self.late: list[Request] = []  # changes to apply at their time
        self.deposed: State | None = None  # the copy that old connections keep after a split
        self.requests = self.strikes = 0
        self.load_start = math.inf

    def answer(self, request: Request) -> Answer:
        self.requests += 1
        if self.requests == FIRST_OF_LOAD:
            self.load_start = request.at - FIRST_OF_LOAD_SECONDS
        while self.late and self.late[0].at <= request.at:
            perform(self.case.model, self.state, self.late.pop(0))
        bug, age = self.case.bug, request.at - self.load_start
        answer = None
        if bug and bug.start <= age < bug.start + bug.length:
            hits_connections = bug.kind in ("split", "refuse connections")
            answer = self.by_connection(bug, request) if hits_connections else self.strike(bug, request)
        elif self.case.seed % ROUGH_EVERY == 0 and ROUGH_SECONDS[0] < age < ROUGH_SECONDS[1]:
            answer = Answer("error") if DOWN_SECONDS[0] < age < DOWN_SECONDS[1] else self.roughly(request)
        answer = answer or perform(self.case.model, self.state, request)
        if bug and bug.kind in ("stale", "roll back"):
            self.past.append((request.at, dict(self.state)))
        return answer

    def roughly(self, request: Request) -> Answer:
        luck = self.random.random()
        answer = perform(self.case.model, dict(self.state) if luck < 0.01 else self.state, request)
        return Answer("unknown") if luck < 0.02 else answer._replace(delay=self.random.uniform(0, 0.15))

    def by_connection(self, bug: Bug, request: Request) -> Answer | None:
        is_new = request.op == "connect" or request.connected >= self.load_start + bug.start
        if bug.kind == "refuse connections":
            return Answer("refused") if is_new else None
        if self.deposed is None:
            self.deposed = dict(self.state)
        return None if is_new else perform(self.case.model, self.deposed, request)

    def state_at(self, time: float) -> State:
        return dict(next((state for at, state in reversed(self.past) if at <= time), self.past[0][1]))

    def strike(self, bug: Bug, request: Request) -> Answer | None:
        """None when the request is to be served correctly."""
        if (request.op not in bug.operations or key_of(request) % bug.one_key_in or self.strikes >= bug.times
                or self.random.random() >= bug.chance):
            return None
        changed = dict(self.state)
        right = answer = perform(self.case.model, changed, request)
        if bug.kind in ("hang", "error body"):
            answer = Answer("hang" if bug.kind == "hang" else "error")
        elif bug.kind == "stale":
            answer = perform(self.case.model, self.state_at(request.at - bug.lag), request)
            if answer == right:
                return None
            self.state = changed
        elif changed == self.state:
            return None
        elif bug.kind == "roll back":
            self.state = self.state_at(request.at - bug.lag)
        elif bug.kind != "lose":
            self.late.append(request._replace(at=request.at + bug.lag))
            if bug.kind == "duplicate":
                self.state = changed
        self.strikes += 1
        return answer
