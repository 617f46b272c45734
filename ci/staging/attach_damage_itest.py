"""Attached runs that could damage a platform: python3 -m ci.staging.attach_damage_itest [CLASS[.TEST]…]"""

import json
import re
import signal
import unittest
from typing import Any

from .attach_case import AttachCase
from .attach_kill_itest import send
from .commands import eventually, require
from .owner import HOME
from .platform.component import Component
from .platform.unprotected import MinioWithoutVolume, SecondVault, ShamirVault, VaultWithAuditVolumeOnly
from .pods import Pod, Processes

THREE_LOADS = """\
name: three-loads
about: A light load on all three servers, with one partition.
stack: {vault: 3, postgres: 3, objectstore: 4}
load:
  - {workload: vault.register, rate: 60/s, keys: 200, timeout: 2s}
  - {workload: postgres.append, rate: 20/s, timeout: 2s}
  - {workload: objectstore.put_get, rate: 60/s, keys: 200, timeout: 2s}
faults: [{at: 1s, do: partition, target: vault.standby.one, for: 4s}]
duration: 7s
settle: 1s
checks: [{no_lost_acks: postgres.append}]
"""


def state_of(part: Component) -> tuple[Any, ...]:
    return part.snapshot(), [(pod.uid, pod.restarts, pod.ephemeral) for pod in part.pods()]


class MissingProtections(AttachCase):
    def attach_to(self, part: Component, component: str) -> None:
        """Installs the part with all grants, so that only chamber's own refusal protects it."""
        secret = ("secret", f"chamber-{component}", "--namespace", HOME)
        self.addCleanup(self.cluster.kubectl, "patch", *secret, "--patch",
                        json.dumps({"data": self.cluster.get(*secret)["data"]}))
        part.directory.mkdir()
        self.addCleanup(part.uninstall)
        part.install()
        eventually("its health", part.check_health)
        self.staging.apply_grants(namespaces=[part.namespace])
        self.owner.shell(self.staging.grants(component), on=part)
        self.staging.consent(part.namespace)
        self.write_attach_file(namespaces=[part.namespace])

    def not_run(self, part: Component, scenario: str, reason: str) -> None:
        before = state_of(part)
        self.refused(3, f"not run: .*{reason}", scenario)
        self.assertEqual(state_of(part), before)

    def set_maintenance(self, pause: bool) -> None:
        postgres = self.owner.postgres

        def require_applied() -> None:
            for pod in postgres.pods():
                require(json.loads(postgres.patroni(pod, "GET", "/patroni")).get("pause", False) == pause, f"{pod} has not")

        postgres.patroni(postgres.pods()[0], "PATCH", "/config", {"pause": pause or None})
        eventually("Patroni to apply it", require_applied)

    def test_no_volume(self) -> None:
        minio = MinioWithoutVolume(self.cluster)
        self.attach_to(minio, "objectstore")
        for fault in ("kill, for: 2s", "delete_pod"):
            scenario = self.write_scenario(f"do: {fault}, target: objectstore.one", 8, "objectstore", nodes=1)
            self.not_run(minio, scenario, "/tmp/data .* no volume .risk `data-loss`")

    def test_an_audit_volume_only(self) -> None:
        vault = VaultWithAuditVolumeOnly(self.cluster)
        self.attach_to(vault, "vault")
        self.not_run(vault, self.write_scenario("do: delete_pod, target: vault.leader", 8), "/vault/data .*risk `data-loss`")

    def test_a_config_map_that_is_newer_than_its_pods(self) -> None:
        vault = SecondVault(self.cluster)
        self.attach_to(vault, "vault")
        self.cluster.kubectl("patch", "configmap", "vault-config", "--namespace", vault.namespace, "--patch",
                             '{"data": {"new.hcl": "ui = true"}}')
        self.not_run(vault, "vault-leader-killed", "vault-config was changed after .*risk `pending-update`")

    def test_shamir_keys_with_a_liveness_probe(self) -> None:
        vault = ShamirVault(self.cluster)
        self.attach_to(vault, "vault")
        cut_off = self.write_scenario("do: partition, target: vault.standby.one, for: 35s", 40)
        self.not_run(vault, cut_off, "liveness probe.*risk `sealed`")

        # The owner accepts the risk, and the standby stays sealed.
        self.addCleanup(self.lift)
        self.staging.consent(vault.namespace, accept="sealed")
        command = self.start_run(cut_off)
        self.expect(command, 1)
        (sealed,) = [pod for pod in vault.pods() if not pod.ready]
        needs_person = rf"\(pod {sealed}\) needs a person: .*unseal"
        self.assertRegex(re.findall(r"(?m)^\S.*", command.output)[0], needs_person)  # progress lines are indented

        vault.unseal()
        eventually("its health", vault.check_health)
        self.assertEqual(eventually("its test data", vault.test_data, 60), [])
        load = self.write_scenario(seconds=3)
        self.refused(3, f"not run: .*{needs_person}.*--lift", load)
        self.lift()
        self.expect(self.start_run(load), 0)

    def test_maintenance_mode(self) -> None:
        self.addCleanup(self.set_maintenance, False)
        self.set_maintenance(True)
        self.not_run(self.owner.postgres, "postgres-primary-host-lost", "maintenance mode")
        self.doctor_refuses("maintenance mode", "postgres-primary-host-lost")

    def test_maintenance_mode_stops_a_run(self) -> None:
        self.addCleanup(self.set_maintenance, False)
        restarts = [pod.restarts for pod in self.owner.postgres.pods()]
        command = self.start_run(self.write_scenario("do: kill, target: postgres.primary, for: 5s", 60, "postgres", at=40))
        command.await_output("load +ours")
        self.set_maintenance(True)
        self.expect(command, 4, "stopped: .*maintenance mode")
        self.assertEqual([pod.restarts for pod in self.owner.postgres.pods()], restarts)

    def test_a_standby_that_is_broken_already(self) -> None:
        postgres = self.owner.postgres
        members = json.loads(postgres.patroni(postgres.pods()[0], "GET", "/cluster"))["members"]
        (standby,) = [member["name"] for member in members if member["role"] == "replica"]
        self.addCleanup(self.owner.signal, "database", standby, "patroni", "SIGCONT")
        self.owner.signal("database", standby, "patroni", "SIGSTOP")
        self.cluster.kubectl("wait", "pod", standby, "--namespace=database", "--for=condition=Ready=false", "--timeout=60s")
        self.not_run(postgres, "postgres-primary-host-lost", f"{standby} is not ready")
        self.doctor_refuses(f"{standby} is not ready", "postgres-primary-host-lost")


class Sigkill(AttachCase):
    def kill_at(self, line: str) -> None:
        """First the command alone, whose pod then cleans up. Then both, which leaves the data to `reap`."""
        (self.directory / "three-loads.yaml").write_text(THREE_LOADS)
        for with_pod in (False, True):
            self.owner.await_healthy()
            command = self.start_run("three-loads.yaml")
            harness = eventually("the harness pod", self.harness_processes, every=0.1)
            command.await_output(line)
            send([*(harness if with_pod else []), command.process.pid], signal.SIGKILL)
            self.assertEqual(command.wait(), -signal.SIGKILL)
            if with_pod:
                self.assertNotEqual(self.recorded(), {}, "the kill came too late")
            else:
                eventually("the pod to clean up", lambda: require(not self.recorded(), "data is recorded"))
            self.expect(self.start("reap"), 0)
            self.assertEqual(self.owner.faults(), [])
            self.assert_clean()

    def harness_processes(self) -> list[int]:
        pods = map(Pod, self.cluster.get("pods", "--namespace", HOME)["items"])
        pids = [pid for pod in pods for pid in Processes().of_container(pod, "chamber")]
        require(pids, "it does not run")
        return pids

    def test_during_set_up(self) -> None:
        self.kill_at(r"connect +\S+, as the run")

    def test_during_clean_up(self) -> None:
        self.kill_at("clean-up +removed")


if __name__ == "__main__":
    unittest.main(verbosity=2)
