"""How the verdicts of scenarios count, and which scenarios a sample runs."""

import dataclasses
import json
import pathlib
import tempfile
import unittest
from unittest import mock

from . import catalogue, flaky, sample
from .results import Result, is_green
from .scenarios import CPU_CHECK, LACKED_CPU, Matrix, Scenario, result_of
from .steps import Ctest, CtestCase

MISSED = "A known defect was not reproduced in this run on patroni 3.1.0"
OUT = pathlib.Path("no-such-directory")
LATENCY, SAFETY = "latency vault.register p99", "linearizable vault.register"


def case(status, *defects, system="healthy", violations=()):
    attempt = {"why": "", "seconds": 1, "folder": ".", "evidence": [],
               "facts": {"known_defects": defects, "violations": violations}}
    return {"id": "failover/vault-leader-killed", "status": status, "why": "", "values": [system], "attempts": [attempt]}


def judged(status, checks, starved=(), reasons=(), is_clean=True, **of_case):
    results = [{"check": CPU_CHECK, "judgement": "inconclusive" if starved else "pass",
                "evidence": [LACKED_CPU + name for name in starved]},
               *({"check": text.partition(": ")[0], "summary": text.partition(": ")[2],
                  "judgement": "fail" if status == "failed" else status} for text in checks)]
    with tempfile.TemporaryDirectory() as out:
        report = {"reasons": reasons, "verdict": {"results": results}, "run": {"cleanup": {"ok": is_clean}}}
        pathlib.Path(out, "result.json").write_text(json.dumps(report))
        return result_of(case(status, **of_case), pathlib.Path(out))


class MatrixResults(unittest.TestCase):
    def test_only_a_missing_server_excuses_a_case_that_did_not_run(self):
        for why, is_excused in (("the server openbao is missing; `chamber servers get openbao` obtains it", True),
                                ("it can't be run on local as it is written", False)):
            self.assertEqual(result_of({**case("not run"), "why": why, "attempts": []}, OUT).has_started, not is_excused)

    def test_a_defect_that_must_show_fails_when_it_does_not(self):
        cases = [case("known defect", "A check of a known defect failed on patroni 3.1.0"), case("passed", MISSED),
                 case("passed", "The scenario passes on patroni 3.1.1, which is outside the affected versions")]
        results = Matrix("m", defects=1).results_of(cases, OUT, 0)
        self.assertEqual([result.status for result in results], ["passed", "failed", "passed"])

    def test_a_defect_that_no_case_mentions_fails(self):
        results = Matrix("m", defects=2).results_of([case("known defect"), case("passed")], OUT, 0)
        self.assertEqual((results[-1].status, results[-1].remark), ("failed", "1 of 2 known defects showed"))

    def test_another_defect_that_does_not_show_is_a_remark(self):
        [result] = Matrix("m").results_of([case("passed", MISSED)], OUT, 0)
        self.assertEqual((result.status, result.remark), ("passed", MISSED))

    def test_an_exit_code_that_no_case_explains_fails(self):
        for status, code, expected in (("passed", 3, ["passed", "failed"]), ("inconclusive", 4, ["failed"])):
            self.assertEqual([result.status for result in Matrix("m").results_of([case(status)], OUT, code)], expected)


class Excuses(unittest.TestCase):
    def test_only_a_lack_of_cpu_lets_an_inconclusive_run_land(self):
        starved = judged("inconclusive", [LATENCY], [LATENCY])
        self.assertEqual(starved.status, "inconclusive")
        self.assertTrue(is_green([starved]))
        for other in (judged("inconclusive", [LATENCY]), judged("inconclusive", [LATENCY, SAFETY], [LATENCY]),
                      judged("inconclusive", [LATENCY], [LATENCY], ["The run ended early"]),
                      judged("inconclusive", [LATENCY], [LATENCY], system="broken")):
            self.assertEqual(other.status, "failed")

    def test_only_an_inconclusive_run_gets_a_second_try(self):
        passed, unclear = Result("passed", ""), judged("inconclusive", [SAFETY])
        for tries, status in (([unclear, passed], "passed"), ([unclear, unclear, passed], "failed"),
                              ([unclear, Result("not run", "")], "failed"), ([judged("failed", [SAFETY]), passed], "failed")):
            with mock.patch.object(Scenario, "attempt", side_effect=tries):
                self.assertEqual([result.status for result in Scenario("a").run(OUT)], [status])

    def test_a_flaky_scenario_is_excused_only_for_its_symptom(self):
        self.assertEqual(flaky.set_apart(judged("inconclusive", [LATENCY])).status, "flaky")
        for other in (judged("failed", [LATENCY]), judged("inconclusive", [LATENCY, "outage vault.register"]),
                      judged("inconclusive", [LATENCY], reasons=["clean-up"]),
                      judged("inconclusive", [LATENCY], violations=["no_secret_leaked"])):
            self.assertEqual(flaky.set_apart(other).status, "failed")

    def test_locked_objects_excuse_no_object_store_that_stays_down(self):
        restored = "service restored objectstore.put_get: "
        locked = "write operations on 2 of 10 keys never succeeded again"
        for scenario in ("failover/objectstore-node-lost", "failover/rolling-restart"):
            for verdict, summary, expected in (
                    ("failed", locked, "flaky"),
                    ("failed", "read operations on 9 of 10 keys never succeeded again", "failed"),
                    ("failed", "write operations still failed 6 s after the last fault; " + locked, "failed"),
                    ("inconclusive", "read operations still failed when the load ended", "failed")):
                result = judged(verdict, ["outage objectstore.put_get", restored + summary])
                self.assertEqual(flaky.set_apart(dataclasses.replace(result, name=scenario)).status, expected, summary)

    def test_every_flaky_scenario_exists(self):
        self.assertLessEqual({entry.test for entry in flaky.entries() if "/" in entry.test}, catalogue.substrates().keys())


class Samples(unittest.TestCase):
    def setUp(self):
        self.cases = tuple(one for one in catalogue.cases() if one.substrate in sample.CELL_SECONDS)

    def test_the_seed_decides_and_the_first_runs_differ_in_family_or_substrate(self):
        order = sample.ordered(self.cases, 1)
        self.assertEqual(order, sample.ordered(self.cases, 1))
        self.assertNotEqual(order, sample.ordered(self.cases, 2))
        self.assertCountEqual(order, self.cases)
        self.assertNotEqual(order[0].substrate, order[1].substrate)
        self.assertEqual(len({(one.scenario.split("/")[0], one.substrate) for one in order[:16]}), 16)

    def test_it_uses_its_time_and_no_more(self):
        spent = []

        def run(one, *_):
            spent.append(catalogue.load_seconds()[one.scenario] + sample.CELL_SECONDS[one.substrate])
            return [Result("passed", str(one))]

        with mock.patch.object(Scenario, "run", run), mock.patch("time.monotonic", lambda: sum(spent)):
            self.assertFalse(is_green(sample.Sample(self.cases, 0.1, 1).run(OUT)))
            self.assertTrue(is_green(sample.Sample(self.cases, 10, 1).run(OUT)))
        self.assertTrue(540 < sum(spent) <= 600, spent)


class SpotChecks(unittest.TestCase):
    def verdict_of(self, *tries):
        with mock.patch.object(Scenario, "run", side_effect=[[one] for one in tries]) as run:
            result = sample.confirmed(Scenario("failover/vault-leader-killed"), OUT)
        self.assertEqual(run.call_count, len(tries))
        return result.status

    def test_only_a_failure_that_repeats_blocks(self):
        name = "failover/vault-leader-killed on local, healthy"
        failed = Result("failed", name, symptoms=["outage vault.register"])
        self.assertEqual(self.verdict_of(failed, Result("passed", name)), "passed")
        self.assertEqual(self.verdict_of(failed, failed), "failed")
        self.assertEqual(self.verdict_of(Result("failed", name, symptoms=["inconclusive " + LATENCY])), "flaky")

    def test_lost_data_gets_no_second_try(self):
        self.assertEqual(self.verdict_of(judged("failed", [SAFETY], violations=[SAFETY])), "failed")

    def test_an_uncaught_broken_variant_gets_no_second_try(self):
        self.assertEqual(self.verdict_of(judged("failed", [], system="broken")), "failed")

    def test_a_leak_and_a_crash_get_no_second_try(self):
        self.assertEqual(self.verdict_of(judged("failed", [], reasons=["The clean-up failed."], is_clean=False)), "failed")
        crashed = case("error")
        crashed["attempts"][0]["evidence"] = ["signal 11 (Segmentation fault)"]
        self.assertEqual(self.verdict_of(result_of(crashed, OUT)), "failed")
        self.assertEqual(self.verdict_of(judged("failed", ["outage vault.register"]), Result("passed", "")), "passed")

    def test_what_failed_runs_on_later_commits_until_it_passes(self):
        cases = tuple(one for one in catalogue.cases() if one.substrate == "local")
        tests = [CtestCase(number, f"T{number}", "itest") for number in range(3)]
        broken = {str(cases[0]), "release-itest: T1"}

        def outcome(name):
            return Result("failed" if name in broken else "passed", name)

        def names(minimum=3):  # without any time, the commit chooses nothing
            with (tempfile.TemporaryDirectory() as out, mock.patch.object(sample, "results_folder", lambda: pathlib.Path(kept)),
                  mock.patch.object(sample, "ctest_cases", lambda _: tests),
                  mock.patch.object(Scenario, "run", lambda one, _: [outcome(str(one))]),
                  mock.patch.object(Ctest, "run_cases", lambda _, chosen, __: [outcome(f"release-itest: {chosen[0].name}")])):
                return {one.name for one in sample.SpotCheck(Ctest("itest", minimum), cases, 0).run(pathlib.Path(out))}

        with tempfile.TemporaryDirectory() as kept:
            pathlib.Path(kept, "spot-check-failures.txt").write_text("\n".join([*broken, "release-itest: T2"]))
            self.assertEqual(names(), {*broken, "release-itest: T2"})
            self.assertEqual(names(minimum=4), {"release-itest"})
            self.assertEqual(names(), broken)
            broken.clear()
            self.assertEqual(len(names()), 2)
            self.assertEqual(names(), set())

    def test_the_seed_alone_chooses_the_scenarios(self):
        check = sample.SpotCheck(None, tuple(one for one in catalogue.cases() if one.substrate == "local"), 5)
        self.assertEqual(check.scenarios(1), check.scenarios(1))
        self.assertNotEqual(check.scenarios(1), check.scenarios(2))
        planned = sum(catalogue.load_seconds()[one.scenario] + sample.CELL_SECONDS["local"] for one in check.scenarios(1))
        self.assertTrue(100 < planned <= 150, planned)
