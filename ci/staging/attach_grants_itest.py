"""What `chamber attach grants` prints, on real servers: python3 -m ci.staging.attach_grants_itest [CLASS[.TEST]…]"""

import base64
import json
import re
import unittest
from typing import Any

from .attach_case import NAMESPACES, AttachCase
from .attach_landing_itest import LOAD_ON_ALL
from .commands import StagingError, eventually, require, run
from .owner import HOME, differences

ENFORCE = "pod-security.kubernetes.io/enforce"
PARTITION = "do: partition, target: vault.standby.one, for: 4s"
NO_DEBUGGING = """\
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: no-debugging}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods/ephemeralcontainers]}]
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: no-debugging}
spec: {policyName: no-debugging, validationActions: [Deny]}
"""
MINIO_POLICY = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]}]}
# The component, how the owner creates and removes an object with chamber's name, and whether ADOPT=yes is refused too.
FOREIGN = (
    ("vault", "vault secrets enable -path=chamber kv; vault kv put chamber/old a=b", "vault secrets disable chamber", True),
    ("vault", "vault policy read backup | vault policy write chamber -", "vault policy delete chamber", False),
    ("vault", "vault write auth/kubernetes/role/chamber bound_service_account_names=a bound_service_account_namespaces=b",
     "vault delete auth/kubernetes/role/chamber", False),
    ("postgres", "psql -c \"CREATE ROLE chamber LOGIN CREATEROLE PASSWORD 'test-only'\"", "psql -c 'DROP ROLE chamber'", True),
    ("postgres", "psql -c 'CREATE DATABASE chamber'", "psql -c 'DROP DATABASE chamber'", True),
    ("postgres", "kubectl -n chamber create secret generic chamber-postgres", "kubectl -n chamber delete secret chamber-postgres",
     False),
    ("objectstore", "mc mb minio/chamber; mc cp minio/invoices/index minio/chamber/a/b", "mc rb --force minio/chamber", True),
    ("objectstore", "mc admin user add minio chamber test-only-own", "mc admin user remove minio chamber", False),
    ("objectstore", f"echo '{json.dumps(MINIO_POLICY)}' | mc admin policy create minio chamber /dev/stdin",
     "mc admin policy remove minio chamber", False),
)


class Limits(AttachCase):
    def test_a_tester_gets_no_privileged_pod(self) -> None:
        # Only admission is tested: no node has this label, so the pod could never start.
        container = {"name": "check", "image": self.staging.settings["image"], "command": ["chamber", "--version"],
                     "securityContext": {"privileged": True}}
        pod = {"restartPolicy": "Never", "nodeSelector": {"no-such-node": "true"}, "hostPID": True, "containers": [container]}
        job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "privileged"}, "spec": {"template": {"spec": pod}}}
        self.addCleanup(self.cluster.kubectl, "delete", "job", "privileged", "--namespace", HOME)
        uid = run("kubectl", "create", "--namespace", HOME, "--filename=-", "--output=jsonpath={.metadata.uid}",
                  stdin=json.dumps(job), env=self.cluster.tester_environment())
        events = ("get", "events", "--namespace", HOME, f"--field-selector=involvedObject.uid={uid}")
        eventually("the refusal", lambda: require("violates PodSecurity" in self.cluster.kubectl(*events), "no such event"), 30)
        self.assertEqual(self.cluster.get("pods", "--namespace", HOME)["items"], [])

    def test_a_home_that_is_not_restricted_is_refused(self) -> None:
        self.addCleanup(self.staging.apply_grants, "--force-conflicts")
        for label in (f"{ENFORCE}-", f"{ENFORCE}=baseline"):
            self.cluster.kubectl("label", "namespace", HOME, label)
            self.refused(3, "not run: .*does not enforce Pod Security `restricted`")
        self.doctor_refuses("does not enforce Pod Security")

    def test_a_missing_admission_policy_is_refused(self) -> None:
        self.addCleanup(self.staging.apply_grants)
        self.cluster.kubectl("delete", "validatingadmissionpolicybinding", "chamber-fault-containers")
        self.staging.await_admission('"admitted"')
        self.refused(3, "not run: .*chamber-fault-containers is not in force")
        self.doctor_refuses("is not in force")

    def test_doctor_sees_another_admission_controller(self) -> None:
        def await_plan(code: int) -> None:
            plan = ("vault-leader-isolated", "--plan-only")
            eventually("the policy", lambda: require(self.start_run(*plan).wait() == code, "the plan is as before"), 30)

        self.addCleanup(await_plan, 0)
        self.addCleanup(self.cluster.kubectl, "delete", "--filename=-", stdin=NO_DEBUGGING)
        self.cluster.apply(NO_DEBUGGING)
        await_plan(3)
        self.doctor_refuses("refuses fault containers.*no-debugging")
        self.expect(self.start_run("vault-step-down", "--plan-only"), 0)

    def test_an_image_that_cannot_be_pulled_is_found_before_the_first_fault(self) -> None:
        def containers() -> int:
            return sum(len(pod.ephemeral) for pod in self.owner.vault.pods())

        # The node loses the image while the harness pod waits for the Lease. Nothing listens on the node's localhost.
        image, images = "localhost/chamber:vanishing", ("ctr", "--namespace=k8s.io", "images")
        self.cluster.on_node(*images, "tag", "--force", str(self.staging.settings["image"]), image)
        self.addCleanup(self.owner.renew_pods, "vault")
        self.addCleanup(self.staging.apply_grants)
        self.staging.apply_grants(image=image)
        self.write_attach_file(image=image)
        self.cluster.kubectl("patch", "lease", "chamber", "-n", HOME, "--patch", '{"spec": {"holderIdentity": "dead"}}')
        scenario, before = self.write_scenario("do: vault.step-down}, {at: 20s, " + PARTITION), containers()
        command = self.start_run(scenario)
        running = ("pods", "--namespace", HOME, "--field-selector=status.phase=Running")
        eventually("the harness pod", lambda: require(self.cluster.get(*running)["items"], "it does not run"), 60)
        self.cluster.on_node(*images, "remove", image)
        self.expect(command, 3, "not run: .*cannot pull the image")
        self.assertNotRegex(command.output, r"load +\S+ for ")
        self.refused(3, "not run: .*cannot pull the image", scenario)
        self.doctor_refuses("cannot pull the image")
        self.assertEqual(containers(), before + 1)

    def test_the_network_policy_selects_only_the_servers(self) -> None:
        def printed() -> list[str]:
            command = self.start("doctor", "--on", "staging.yaml")
            self.expect(command, 0)
            return re.findall(r'\{"apiVersion".*\}', command.output)

        self.addCleanup(self.cluster.kubectl, "delete", "networkpolicies", "--all", "--namespace=vault")
        self.cluster.apply(json.dumps({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
                                       "metadata": {"name": "own", "namespace": "vault"}, "spec": {"ingress": [{}]}}))
        (policy,) = printed()
        (rule,) = json.loads(policy)["spec"]["podSelector"]["matchExpressions"]
        self.assertEqual(rule["values"], [pod.labels[rule["key"]] for pod in self.owner.vault.pods()])
        self.cluster.apply(policy)
        self.assertEqual(printed(), [])


class Scripts(AttachCase):
    def assert_untouched(self, before: dict[str, Any]) -> None:
        """These tests create chamber's objects anew, so only the rest is compared."""
        self.staging.grant_all()
        self.assertEqual(differences(without_chamber(before), without_chamber(self.owner.snapshot())), [])
        self.assert_clean()

    def remove_accounts(self) -> None:
        for component in NAMESPACES:
            self.owner.shell(self.staging.grants(component, "--remove"))

    def remove_all(self) -> None:
        self.remove_accounts()
        self.owner.shell(self.staging.grants("--remove"))

    def stops(self, script: str, pattern: str = "") -> None:
        with self.assertRaisesRegex(StagingError, f"(?s){pattern}.*Nothing was changed"):
            self.owner.shell(script)

    def run_on_all(self) -> str:
        (self.directory / "all.yaml").write_text(LOAD_ON_ALL + f"faults: [{{at: 1s, {PARTITION}}}]\n")
        self.owner.await_healthy()
        command = self.start_run("all.yaml")
        self.expect(command, 0, "now cannot within")
        return command.output

    def test_they_stop_at_objects_that_they_did_not_create(self) -> None:
        self.remove_accounts()
        parts = {"vault": self.owner.vault, "postgres": self.owner.postgres, "objectstore": self.owner.minio}
        for component, create, remove, is_never_adopted in FOREIGN:
            with self.subTest(create):
                self.owner.shell(create)
                try:
                    before = parts[component].snapshot()
                    for script in (self.staging.grants(component), self.staging.grants(component, "--remove")):
                        self.stops(script, "chamber/? exists")
                        if is_never_adopted:
                            self.stops("ADOPT=yes\n" + script, "(is not empty|has rights|belongs to)")
                    self.assertEqual(differences(before, parts[component].snapshot()), [])
                finally:
                    self.owner.shell(remove)

    def test_the_password_stays_out_of_the_log(self) -> None:
        self.owner.shell("export PGOPTIONS='-c log_statement=all'\n" + self.staging.grants("postgres"))
        password = base64.b64decode(self.cluster.get("secret", "chamber-postgres", "-n", HOME)["data"]["password"]).decode()
        log = "".join(self.cluster.kubectl("logs", pod.name, "--namespace=database") for pod in self.owner.postgres.pods())
        self.assertIn("ALTER ROLE chamber", log)
        self.assertNotIn(password, log)
        self.assertEqual(self.owner.shell(f"PGPASSWORD={password} psql -qAtU chamber -c 'SELECT user'"), "chamber\n")

    def test_remove_takes_everything_back(self) -> None:
        self.cluster.apply(run(self.staging.chamber, "attach", "schedule", self.directory / "staging.yaml", "0 10 29 2 *",
                               "--claim", "results", "--", "chaos"))
        self.owner.shell("psql -d chamber -c 'CREATE TABLE kept ()'")
        self.stops(self.staging.grants("postgres", "--remove"), "is not empty")
        self.owner.shell("psql -d chamber -c 'DROP TABLE kept'")
        self.remove_all()
        self.remove_all()  # nothing to remove is no error
        after = self.owner.snapshot()
        self.assertEqual(differences(after, without_chamber(after)), [])
        kinds = "sa,cm,secrets,leases,roles,rolebindings,cronjobs,validatingadmissionpolicies,validatingadmissionpolicybindings"
        self.assertNotIn("chamber", self.cluster.kubectl("get", kinds, "--namespace", HOME, "--output=name"))
        self.refused(2, "Forbidden")


def without_chamber(value: Any) -> Any:
    """A snapshot without the entries and rows that have chamber's name."""
    if isinstance(value, dict):
        return {key: without_chamber(item) for key, item in value.items() if "chamber" not in key}
    if isinstance(value, list):
        return [item for item in value if '"chamber"' not in json.dumps(item)]
    return value


if __name__ == "__main__":
    unittest.main(verbosity=2)
