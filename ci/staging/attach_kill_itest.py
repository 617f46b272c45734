"""Kills or freezes a part of chamber at random moments: python3 -m ci.staging.attach_kill_itest

CHAMBER_TEST_SEED repeats the moments, and CHAMBER_ATTACH_KILLS changes their number (default: 20).
"""

import os
import random
import signal
import time
import unittest

from .attach_case import FAULTS_END_WITHIN_S, NAMESPACES, AttachCase
from .owner import HOME
from .pods import Processes, list_pods
from .running import Command

# Each fault is one that Owner.faults() sees, and would last for 50 s.
FAULTS = (
    ("vault", "do: partition, target: vault.leader"),
    ("postgres", "do: pause, target: postgres.sync"),
    ("objectstore", "do: delay, target: objectstore.one, add: 40ms"),
    ("vault", "do: pause, target: vault.standby.one"),
    ("objectstore", "do: kill, target: objectstore.one"),
)
VICTIMS = ("command", "harness pod", "fault containers")


class Kills(AttachCase):
    def hit(self, victim: str, how: signal.Signals, command: Command, namespace: str) -> list[int]:
        """Returns the processes that got the signal."""
        pids = [command.process.pid]
        if victim != "command":
            processes = Processes()
            pods = list_pods(self.cluster, HOME if victim == "harness pod" else namespace)
            pids = [pid for pod in pods for name in pod.ephemeral or ["chamber"] for pid in processes.of_container(pod, name)]
        self.assertTrue(pids, f"the {victim} has no process")
        send(pids, how)
        return pids

    def test_faults_end_and_reap_leaves_no_data(self) -> None:
        seed = int(os.environ.get("CHAMBER_TEST_SEED") or random.randrange(1 << 32))
        print(f"CHAMBER_TEST_SEED={seed}")
        draw = random.Random(seed)
        for turn in range(int(os.environ.get("CHAMBER_ATTACH_KILLS", "20"))):
            (component, fault), victim = FAULTS[turn % len(FAULTS)], VICTIMS[turn % len(VICTIMS)]
            how = signal.SIGSTOP if turn % 4 == 3 else signal.SIGKILL
            namespace = NAMESPACES[component]
            if any(len(pod.ephemeral) > 16 or pod.restarts > 1 for pod in list_pods(self.cluster, namespace)):
                self.owner.renew_pods(namespace)
            self.owner.await_healthy()
            command = self.start_run(self.write_scenario(fault + ", for: 50s", component=component))
            # Fault containers exist from the start of the load. The others can be hit as soon as data is written.
            command.await_output("load +ours" if victim == "fault containers" or draw.random() < 0.7 else "connect ")
            moment = draw.uniform(0, 5)
            time.sleep(moment)  # the random moment
            was_injected = "fault " in command.output
            since = time.monotonic()
            pids = self.hit(victim, how, command, namespace)
            took = self.await_end_of_faults(since)
            print(f"KILL {turn}: {how.name} of the {victim}, '{fault}', injected: {was_injected}, ended: {took:.1f} s")
            self.assertLess(took, FAULTS_END_WITHIN_S)
            send(pids if how == signal.SIGSTOP else [], signal.SIGKILL)
            self.assertNotEqual(command.wait(), 0)
            self.expect(self.start("reap"), 0)
            self.assertEqual(self.owner.test_data(), [])
            self.assertEqual(self.owner.faults(), [])

    def await_end_of_faults(self, since: float) -> float:
        """The time of the first probe after which no fault was seen again."""
        took = self.seconds_until_faults_end(since)
        # A harness that lives on may still inject its fault, and the rules of a kill show only while the server listens.
        while time.monotonic() - since < FAULTS_END_WITHIN_S + 2:
            if self.owner.faults():
                took = self.seconds_until_faults_end(since)
        return took


def send(pids: list[int], how: signal.Signals) -> None:
    for pid in pids:
        try:
            os.kill(pid, how)
        except ProcessLookupError:
            print(f"process {pid} has ended already")


if __name__ == "__main__":
    unittest.main(verbosity=2)
