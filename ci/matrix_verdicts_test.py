"""ci/matrix-test must not accept a job that crashed or a gate that gave the wrong answer."""

import contextlib
import io
import pathlib
import runpy
import types
import unittest
from unittest import mock

HERE = pathlib.Path(__file__).parent
script = types.SimpleNamespace(**runpy.run_path(str(HERE / "matrix-test")))
IDENTITY = "a/case: identity was not the real server"


def verdict(outcome, *offenders):
    return {"rules": [{"rule": "real_engines", "verdict": outcome, "offenders": offenders}]}


class Verdicts(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.servers = self.enterContext(mock.patch.object(script.hosted_runner, "servers_here", return_value=[]))

    def test_a_step_killed_by_a_signal_fails(self):
        with self.assertRaisesRegex(script.Wrong, "exit code -9"):
            script.expect(script.shell("kill -KILL $$", HERE, {}), "the job", script.GATE_SAID_NO)

    def test_the_exit_code_of_the_gate_must_match_its_verdict(self):
        for outcome, right, wrong in (("pass", 0, 1), ("fail", 1, 0)):
            script.expect_exit_code_matches(verdict(outcome), right)
            self.assertRaises(script.Wrong, script.expect_exit_code_matches, verdict(outcome), wrong)

    def test_only_a_missing_zitadel_excuses_a_stand_in(self):
        script.expect_release(verdict("fail", IDENTITY))
        for offenders in ((), (IDENTITY, "a/case: vault was not the real server")):
            self.assertRaises(script.Wrong, script.expect_release, verdict("fail", *offenders))
        self.servers.return_value = ["zitadel"]
        self.assertRaises(script.Wrong, script.expect_release, verdict("fail", IDENTITY))
