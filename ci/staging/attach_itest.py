"""Runs on a platform that chamber attaches to: python3 -m ci.staging.attach_itest [CLASS[.TEST]…]"""

import json
import re
import unittest

from .attach_case import AttachCase
from .commands import eventually, require, run
from .owner import HOME

SHIPPED = (
    "vault-step-down", "vault-leader-isolated", "vault-leader-isolated-inbound", "vault-leader-isolated-outbound",
    "lossy-link", "slow-raft-link", "vault-leader-killed", "postgres-switchover",
    "postgres-primary-host-lost", "objectstore-node-lost", "thin-link-to-objectstore",
)
MATRIX = """\
name: ours
about: A test.
axes: {environment: [as-written], configuration: [minimal], substrate: [staging.yaml], scenario: [failover/vault-step-down]}
"""


class Scenarios(AttachCase):
    def test_shipped_scenarios_pass_unchanged(self) -> None:
        for name in SHIPPED:
            with self.subTest(name):
                self.owner.await_healthy()
                self.expect(self.start_run(name), 0)

    def test_a_paused_leader_is_replaced_but_its_service_may_keep_it_too_long(self) -> None:
        """It keeps the label `vault-active`, so new connections can reach it until its probe has failed twice, after 6 to 9 s."""
        command = self.start_run("vault-leader-paused")
        code = command.wait()
        self.assertIn((code, re.findall(r"✗ fail +(\S+)", command.output)), ((0, []), (1, ["outage"])), command.output)
        self.assertRegex(command.output, r"✓ pass +roles_changed")
        if code == 1:
            self.assertRegex(command.output, r"probes on a new connection: \d+ failed")

    def test_asynchronous_replication_needs_consent_and_fails(self) -> None:
        def set_synchronous(mode: bool) -> None:
            self.owner.postgres.patroni(self.owner.postgres.pods()[0], "PATCH", "/config", {"synchronous_mode": mode})

        def require_no_synchronous_standby() -> None:
            names = self.owner.shell("psql -qAt -c 'SHOW synchronous_standby_names'").strip()
            require(not names, names)

        self.addCleanup(set_synchronous, True)
        set_synchronous(False)
        eventually("Patroni to apply it", require_no_synchronous_standby)
        self.refused(3, "not run: .*`accept lost-commits`", "postgres-primary-host-lost")
        self.addCleanup(self.staging.consent, "database")
        self.staging.consent("database", accept="lost-commits")
        self.expect(self.start_run("postgres-primary-host-lost"), 1, r"(?i)fail.*no_lost_acks")

    def test_only_a_partition_without_to_cuts_off_the_api_server(self) -> None:
        self.write_attach_file(namespaces=["database"])  # the replicas are then all the other nodes
        fault = "do: partition, target: postgres.primary, for: 18s"
        for to, check in ((", to: postgres.replica", "roles_kept"), ("", "roles_changed")):
            self.owner.await_healthy()
            self.expect(self.start_run(self.write_scenario(fault + to, 35, "postgres", f"{{{check}: postgres.primary}}")), 0)

    def test_pods_are_evicted_and_deleted_without_fault_containers(self) -> None:
        self.write_attach_file(faults="api")
        for fault in ("evict_pod", "delete_pod"):
            self.expect(self.start_run(self.write_scenario(f"do: {fault}, target: vault.standby.one", 8)), 0, "replaced by")

    def test_a_server_crashes_under_its_supervisor(self) -> None:
        scenario = self.write_scenario("do: crash, target: postgres.sync, program: postgres", 12, "postgres")
        self.expect(self.start_run(scenario), 0, r"crash postgres-\d: .*postgres.* gone")

    def test_a_matrix_runs_one_case_at_a_time(self) -> None:
        self.write_attach_file(namespaces=["vault"])
        (self.directory / "ours.yaml").write_text(MATRIX)
        self.expect(self.start("matrix", "run", "./ours.yaml", "--times", "2", "--jobs", "2"), 0, "2 of 2 cases passed")


class Schedule(AttachCase):
    def start_job(self, name: str) -> str:
        """Starts a Job of the CronJob and returns its log."""
        self.cluster.kubectl("create", "job", name, "--from=cronjob/chamber-scheduled", "--namespace", HOME)
        # The CronJob keeps only the last Job that failed.
        self.addCleanup(self.cluster.kubectl, "delete", "job", name, "-n", HOME, "--cascade=foreground", "--ignore-not-found")

        def require_end() -> None:
            status = self.cluster.get("job", name, "--namespace", HOME)["status"]
            require(status.get("succeeded") or status.get("failed"), "it runs")

        eventually("the scheduled run", require_end, 400)
        log = self.cluster.kubectl("logs", f"job/{name}", "--namespace", HOME)
        print(log, flush=True)
        return log

    def schedule(self, *command: str) -> None:
        manifests = run(self.staging.chamber, "attach", "schedule", self.directory / "staging.yaml", "0 10 29 2 *",
                        "--claim", "results", "--", *command)
        self.cluster.apply(manifests)

    def test_chaos_runs_and_a_failed_run_blocks_the_next(self) -> None:
        self.cluster.on_node("install", "-d", "-m", "777", "/var/chamber-results")
        storage = {"accessModes": ["ReadWriteOnce"], "storageClassName": "results"}
        volume = storage | {"capacity": {"storage": "1Gi"}, "hostPath": {"path": "/var/chamber-results"}}
        claim = storage | {"resources": {"requests": {"storage": "1Gi"}}}
        self.cluster.apply(json.dumps({"apiVersion": "v1", "kind": "List", "items": [
            {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "results"}, "spec": volume},
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "results", "namespace": HOME},
             "spec": claim}]}))
        self.addCleanup(self.cluster.kubectl, "delete", "cronjob,configmap", "chamber-scheduled", "--namespace", HOME)
        self.addCleanup(self.lift)
        self.write_attach_file(namespaces=["vault"])
        self.schedule("run", "vault-step-down", "--set", "stack.vault.broken=drops_acknowledged_writes", "--set", "duration=10s")
        self.assertRegex(self.start_job("fails"), r"(?i)fail.*linearizable")
        self.schedule("chaos", "--for", "1m", "--profile", "calm", "--seed", "1")
        self.assertIn("not run: the scheduled run vault-step-down-", self.start_job("blocked"))
        self.lift()
        self.assertIn("report: /results/runs/chaos-calm-", self.start_job("chaos"))
        self.assertEqual(self.cluster.get("job", "chaos", "--namespace", HOME)["status"].get("succeeded"), 1)
        self.assertEqual(self.cluster.get("configmap", "chamber-stop", "--namespace", HOME)["data"]["scheduled"], "")
        self.assertIn("report.html", self.cluster.on_node("find", "/var/chamber-results/runs"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
