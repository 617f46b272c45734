"""The store's record must accuse no correct store, and must see each kind of bug."""

import math
import random
import unittest

from .record import visible_violation
from .seeds import DATA_BUGS, OPERATIONS, SERVICE_BUGS, Bug, Case
from .store import Request

LIMIT = 12


def journal_of(model):
    draw = random.Random(1)
    journal = [Request(0, 0, "open accounts", 0, [100] * 8)] if model == "bank" else []
    issued, written = [0], {}
    for number in range(1, 600):
        op, key = draw.choice(draw.choice(OPERATIONS[model])), draw.randrange(8)
        values = {"cas": [written.get(key), number], "use": draw.choice(issued), "revoke": draw.choice(issued[-9:]),
                  "txn": [draw.choice([["r", key, None], ["append", key, number]])], "transfer": [key, (key + 1) % 8, 1 + key]}
        journal.append(Request(number / 20, 0, op, key, values.get(op, number)))
        if op == "issue":
            issued.append(number)
        if op in ("write", "cas"):
            written[key] = number
    return journal


class Record(unittest.TestCase):
    def test_a_correct_store_shows_nothing_even_if_it_is_rough(self):
        for model in OPERATIONS:
            for seed in (6, 12, 24):
                self.assertEqual(visible_violation(Case(seed, model, "driver", None), journal_of(model), LIMIT), "")

    def test_each_bug_shows_in_each_model(self):
        for model, (reads, changes) in OPERATIONS.items():
            for kind in SERVICE_BUGS + (DATA_BUGS if model != "none" else ()):
                bug = Bug(kind, reads if kind == "stale" else changes[:1], 1, 4, 18, 1, math.inf, 2)
                with self.subTest(model=model, kind=kind):
                    self.assertTrue(visible_violation(Case(1, model, "driver", bug), journal_of(model), LIMIT))

    def test_one_lost_change_shows_although_nobody_read_it(self):
        case = Case(1, "set", "http", Bug("lose", ("add",), 1, 4, math.inf, 1, 1, 0))
        self.assertIn("lacked", visible_violation(case, [one for one in journal_of("set") if one.op == "add"], LIMIT))

    def test_an_outage_within_the_limit_is_no_violation(self):
        for kind in SERVICE_BUGS:
            case = Case(1, "set", "http", Bug(kind, ("add", "read"), 1, 4, LIMIT - 1, 1, math.inf, 0))
            self.assertEqual(visible_violation(case, journal_of("set"), LIMIT), "")
