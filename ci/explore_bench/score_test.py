import json
import pathlib
import tempfile
import unittest

from . import score


class ScoreTest(unittest.TestCase):
    def score_of(self, status: str, log: str, proven: bool = False) -> score.Score:
        plan = {"settings": [], "faults": [{"fault": "kill postgres.primary"}]}
        symptom = {"kind": "unhealthy", "subject": "postgres"}
        with tempfile.TemporaryDirectory() as name:
            directory = pathlib.Path(name)
            (directory / "runs/4/logs").mkdir(parents=True)
            (directory / "runs/4/logs/postgres-0.patroni.log").write_text(log)
            (directory / "result.json").write_text(json.dumps({
                "searched": 1, "inconclusive": 0, "seconds": 60,
                "trials": [{"number": 4, "plan": plan, "result": {"symptoms": [symptom]}}],
                "findings": [{"name": "x", "status": status, "proven": proven, "plan": plan, "symptom": symptom,
                              "shown_by": 4}]}))
            return score.of_search(directory)

    def test_a_defect_that_was_only_seen_is_not_found(self) -> None:
        log = 'pg_rewind: error: could not open file "/data/pg_wal/0001"'
        self.assertEqual(self.score_of("open", log), score.Score(1, 0, 60, {"interrupted rewind": 4}))
        self.assertEqual(self.score_of("confirmed", log).found, {"interrupted rewind"})
        self.assertEqual(self.score_of("open", log, proven=True).found, {"interrupted rewind"})

    def test_the_same_check_with_another_cause_is_another_finding(self) -> None:
        self.assertEqual(self.score_of("confirmed", "out of memory"), score.Score(1, 0, 60, others=["x"]))

    def test_a_search_without_a_result_keeps_its_row(self) -> None:
        self.assertIn("| missing | 0 |", score.table([pathlib.Path("missing")]))
