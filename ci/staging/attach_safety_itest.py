"""The refusals and stop conditions that need a cluster: python3 -m ci.staging.attach_safety_itest [CLASS[.TEST]…]

harness/session/attach/attach_fit_test.cc has the refusals that follow from the plan and the manifests alone.
"""

import json
import time
import unittest
from collections.abc import Callable

from .attach_case import ACCOUNT, FAULTS_END_WITHIN_S, AttachCase
from .commands import StagingError, run
from .owner import HOME
from .pods import list_pods

PARTITION = "do: partition, target: vault.standby.one, for: 50s"


class Refusals(AttachCase):
    def test_another_cluster_or_no_consent(self) -> None:
        self.addCleanup(self.staging.consent, "vault")
        self.write_attach_file(context="production")
        self.refused(2, "production")
        self.write_attach_file(home={"namespace": HOME, "uid": "0000"})
        self.refused(2, "may be another cluster")
        self.write_attach_file(home={"namespace": HOME})
        self.expect(self.start("doctor", "--on", "staging.yaml"), 2, self.staging.uid)
        self.write_attach_file()
        self.cluster.kubectl("annotate", "namespace", "vault", "chamber/consent-")
        self.refused(2, "vault does not consent: it has no annotation")
        self.staging.consent("vault", days=-1)
        self.refused(2, "expired")
        self.staging.consent("vault", uid="0000")
        self.refused(2, "copy from another cluster")
        self.staging.consent("vault", level="api")
        self.refused(3, "consents to api")
        self.assertEqual([call for call in self.calls() if call.verb not in ("get", "list")], [])

    def test_doctor_and_plan_only_change_nothing(self) -> None:
        self.expect(self.start("doctor", "--on", "staging.yaml"), 0, "can be run: .*vault-leader-isolated")
        self.expect(self.start_run("vault-leader-killed", "--plan-only"), 0, r"vault-0 is vault/vault-0(.|\n)*kill vault.leader")
        self.expect(self.start("up", "--on", "staging.yaml"), 2, "is an attach file")
        self.assertEqual([call for call in self.calls() if call.verb not in ("get", "list")], [])

    def test_pod_security_forbids_fault_containers(self) -> None:
        self.addCleanup(self.cluster.kubectl, "label", "namespace", "vault", "pod-security.kubernetes.io/enforce-")
        self.cluster.kubectl("label", "namespace", "vault", "pod-security.kubernetes.io/enforce=baseline")
        self.refused(3, "Pod Security Standard `baseline`")

    def test_the_admission_policy_admits_no_other_container(self) -> None:
        debug = (f"--as={ACCOUNT}", "debug", "vault-0", "--namespace=vault", "--profile=general")
        for image, condition in ((self.staging.settings["image"], "c.command"), ("localhost/other", "c.image")):
            with self.assertRaisesRegex(StagingError, f"chamber-fault-containers.*{condition}"):
                self.cluster.kubectl(*debug, f"--image={image}", "--image-pull-policy=Never", "--", "sh")

    def test_a_login_that_is_refused_writes_nothing(self) -> None:
        patch = ("patch", "secret", "chamber-postgres", "--namespace", HOME, "--type=merge", "--patch")
        data = self.cluster.get("secret", "chamber-postgres", "--namespace", HOME)["data"]
        self.addCleanup(self.cluster.kubectl, *patch, json.dumps({"data": data}))
        self.cluster.kubectl(*patch, '{"stringData": {"password": "not-the-password"}}')
        self.refused(3, "not run: .*attach grants FILE postgres", "postgres-switchover")

    def test_a_disruption_budget_without_room(self) -> None:
        (budget,) = self.cluster.get("poddisruptionbudgets", "--namespace=vault")["items"]
        patch = ("patch", "poddisruptionbudget", budget["metadata"]["name"], "--namespace=vault", "--type=merge", "--patch")
        self.addCleanup(self.cluster.kubectl, *patch, json.dumps({"spec": budget["spec"]}))
        self.cluster.kubectl(*patch, '{"spec": {"maxUnavailable": 0}}')
        self.cluster.kubectl("wait", "poddisruptionbudget", "--all", "-nvault", "--for=jsonpath={.status.disruptionsAllowed}=0")
        self.doctor_refuses("PodDisruptionBudget allows no disruption")
        self.refused(3, "not run: .*PodDisruptionBudget allows no disruption")

    def test_asynchronous_replication(self) -> None:
        postgres = self.owner.postgres
        self.addCleanup(postgres.patroni, postgres.pods()[0], "PATCH", "/config", {"synchronous_mode": True})
        postgres.patroni(postgres.pods()[0], "PATCH", "/config", {"synchronous_mode": False})
        self.refused(3, "not run: .*`accept lost-commits`", "postgres-primary-host-lost")

    def test_a_stop_condition_that_is_met_already(self) -> None:
        self.write_attach_file(stop_when=[{"http": self.owner.bystander.health_url + "-nothing"}])
        self.refused(3, "not run: .*status 404")


class Timing(AttachCase):
    def test_overlapping_faults_on_one_node_keep_their_spacing(self) -> None:
        node = next(pod.name for pod in list_pods(self.cluster, "vault") if pod.labels.get("vault-active") != "true")
        faults = f"[{{at: 2s, do: partition, target: {node}, for: 8s}}, {{at: 3300ms, do: kill, target: {node}, for: 10s}}]"
        self.expect(self.start_run(self.write_scenario(seconds=25), "--set", f"faults={faults}", "--out", "run"), 0)
        records = map(json.loads, run(self.staging.chamber, "export", self.directory / "run").splitlines())
        first, second = sorted(record["time_ns"] / 1e9 for record in records if record.get("event") == "fault_start")
        print(f"the faults started {second - first:.3f} s apart", flush=True)
        self.assertAlmostEqual(second - first, 1.3, delta=0.3)


class Stops(AttachCase):
    def stopped_by(self, cause: Callable[[], object], pattern: str, then: Callable[[], object] = lambda: None) -> None:
        command = self.start_run(self.write_scenario(PARTITION))
        command.await_output("now cannot within")
        self.assertNotEqual(self.owner.faults(), [])
        since = time.monotonic()
        cause()
        command.await_output("stopped: ")
        self.assertLess(self.seconds_until_faults_end(since), FAULTS_END_WITHIN_S)
        then()
        self.expect(command, 4, "stopped: .*" + pattern)

    def test_attach_stop_ends_the_run_and_blocks_the_next(self) -> None:
        def stop() -> None:
            self.start("attach", "stop", "staging.yaml", "--reason", "an incident")

        self.addCleanup(self.lift)
        self.stopped_by(stop, "an incident")
        self.expect(self.start_run("vault-step-down"), 3, "not run: .*an incident")

    def test_consent_is_withdrawn(self) -> None:
        self.addCleanup(self.staging.consent, "database")
        self.stopped_by(lambda: self.cluster.kubectl("annotate", "namespace", "database", "chamber/consent-"), "does not consent")

    def test_an_alert_fires(self) -> None:
        self.addCleanup(self.owner.bystander.set_alert, False)
        query = {"prometheus": self.owner.bystander.prometheus_url, "query": 'ALERTS{severity="page"}'}
        self.write_attach_file(stop_when=[query])
        self.stopped_by(lambda: self.owner.bystander.set_alert(True), "has a result")

    def test_a_health_check_fails(self) -> None:
        self.addCleanup(self.owner.bystander.set_healthy, True)
        self.write_attach_file(stop_when=[{"http": self.owner.bystander.health_url, "failing_for": "3s"}])
        self.stopped_by(lambda: self.owner.bystander.set_healthy(False), "status 404")

    def test_the_api_server_is_lost(self) -> None:
        rule: list[str] = []

        def cut() -> None:
            rule.extend(["INPUT", "-s", self.harness_pod()["status"]["podIP"], "-p", "tcp", "--dport", "6443", "-j", "DROP"])
            self.cluster.on_node("iptables", "-w", "-I", *rule)

        self.stopped_by(cut, "API server does not answer", lambda: self.cluster.on_node("iptables", "-w", "-D", *rule))

    def test_the_lease_is_taken(self) -> None:
        patch = ("patch", "lease", "chamber", "--namespace", HOME, "--type=merge", "--patch")
        self.addCleanup(self.cluster.kubectl, *patch, '{"spec": {"holderIdentity": null}}')
        self.stopped_by(lambda: self.cluster.kubectl(*patch, '{"spec": {"holderIdentity": "other"}}'), "no longer has the Lease")

    def test_an_untargeted_node_fails_and_a_second_run_is_refused(self) -> None:
        first = self.start_run(self.write_scenario())
        first.await_output("load ")
        self.expect(self.start_run("vault-step-down"), 3, "not run: .*only one may at a time")
        standby = next(pod for pod in list_pods(self.cluster, "vault") if pod.labels.get("vault-active") != "true")
        self.cluster.kubectl("delete", "pod", standby.name, "--namespace=vault", "--wait=false")
        self.expect(first, 4, "was deleted, and no fault of this run hit it")

    def test_an_untargeted_node_is_not_ready(self) -> None:
        command = self.start_run(self.write_scenario())
        command.await_output("load ")
        standby = next(pod for pod in list_pods(self.cluster, "vault") if pod.labels.get("vault-active") != "true")
        self.addCleanup(self.owner.signal, "vault", standby.name, "vault", "SIGCONT")
        self.owner.signal("vault", standby.name, "vault", "SIGSTOP")
        command.await_output("stopped: ")
        self.owner.signal("vault", standby.name, "vault", "SIGCONT")
        self.expect(command, 4, "is not ready, and no fault of this run hit it")

    def test_a_workload_is_down_for_twice_its_budget(self) -> None:
        check = "{outage: vault.register, at_most: 200ms}"
        scenario = self.write_scenario("do: pause, target: vault.leader, for: 50s", check=check)
        self.expect(self.start_run(scenario), 1, "stopped: .*more than twice its budget")
        self.assertEqual(self.owner.faults(), [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
