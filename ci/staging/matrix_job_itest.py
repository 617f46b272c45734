"""`chamber matrix job` on a real cluster, with only the rights that the manual lists.

    python3 -m ci.staging.matrix_job_itest [TEST…]

CHAMBER_BUILD names the build directory (default: build/release). STAGING_CLUSTER names the state directory of a cluster
to reuse.
"""

import json
import os
import re
import signal
import tempfile
import unittest
from pathlib import Path
from typing import Any

from . import image
from .cluster import Cluster
from .commands import eventually, require, run
from .running import Command

ROOT = Path(__file__).resolve().parents[2]
MANUAL = ROOT / "harness/docs/ci.md"
NAMESPACE = "shards"
LEASE_S = 20

SCENARIO = """\
name: {name}
about: A test.
stack: {{vault: {vault}}}
load: [{{workload: vault.register, rate: 50/s, keys: 1}}]
duration: {seconds}s
checks: [{{linearizable: vault.register}}]
"""
FILES = {
    "matrix/ours.yaml": """\
name: ours
about: A test.
axes: {environment: [as-written], configuration: [minimal], scenario: [ours/*]}
priorities: [{of: {scenario: ours/loses-writes}, priority: 1}]
run: {retries: 1}
""",
    "scenarios/ours/loses-writes.yaml": SCENARIO.format(name="loses-writes", seconds=8,
                                                        vault="{nodes: 1, broken: drops_acknowledged_writes}"),
    "scenarios/ours/first.yaml": SCENARIO.format(name="first", seconds=6, vault=1),
    "scenarios/ours/second.yaml": SCENARIO.format(name="second", seconds=7, vault=1),
    "scenarios/ours/with-service.yaml": """\
name: with-service
about: A test.
stack: {vault: 1, own: 1}
load: [{workload: vault.register, rate: 20/s}]
duration: 5s
checks: [{passes: own.script}]
""",
    "services/own.yaml": "about: A test.\ntests: {script: {run: [.chamber/services/script.sh]}}\n",
    "services/script.sh": "#!/bin/sh\ntest -r .chamber/matrix/ours.yaml\n",
}


def statuses(result: dict[str, Any]) -> list[tuple[str, str]]:
    return [(case["id"], case["status"]) for case in result["cells"]]


class MatrixJobTest(unittest.TestCase):
    cluster: Cluster
    chamber: str
    prefix: Path
    image: str

    @classmethod
    def setUpClass(cls) -> None:
        kept = os.environ.get("STAGING_CLUSTER")
        cls.cluster = Cluster(Path(kept)) if kept else cls.enterClassContext(Cluster.create())
        cls.prefix = Path(cls.enterClassContext(tempfile.TemporaryDirectory()), "prefix")
        cls.prefix.parent.chmod(0o755)
        run("cmake", "--install", os.environ.get("CHAMBER_BUILD", ROOT / "build/release"), "--prefix", cls.prefix)
        cls.chamber = str(cls.prefix / "bin/chamber")
        vault = re.search(r"^vault .* (/\S+) \(", run(cls.chamber, "servers"), re.MULTILINE)
        assert vault, "there is no Vault; `chamber servers get` fetches it"
        with tempfile.TemporaryDirectory() as folder:
            run("cp", "--archive", f"{cls.prefix}/.", folder)
            # The cache has a script that starts the program, which lies beside it.
            program = Path(vault[1]).parents[1] / "root/bin/vault"
            run("cp", program if program.exists() else vault[1], Path(folder, "bin/vault"))
            cls.image = image.load(cls.cluster, Path(folder), programs=["sh"])
        for name, level in ((NAMESPACE, "privileged"), ("guarded", "baseline")):
            cls.make_namespace(name, level)

    @classmethod
    def make_namespace(cls, name: str, level: str) -> None:
        labels = {"pod-security.kubernetes.io/enforce": level}
        cls.cluster.apply(json.dumps({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}))
        grants = re.findall(r"```text\n(apiVersion: rbac.*?)```", MANUAL.read_text(), re.DOTALL)
        cls.cluster.apply(grants[0].replace("namespace: chamber-matrix", f"namespace: {name}"))
        eventually("the service account", lambda: cls.cluster.get("serviceaccount", "default", "--namespace", name))

    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.directory.chmod(0o755)
        for name, text in FILES.items():
            file = self.directory / ".chamber" / name
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
            file.chmod(0o755 if text.startswith("#!") else 0o644)

    def start(self, *words: str) -> Command:
        environment = self.cluster.tester_environment() | {"CHAMBER_RUNS": str(self.directory / "runs")}
        command = Command([self.chamber, *words], self.directory, environment)
        self.addCleanup(command.close)
        return command

    def start_job(self, **changed: str) -> Command:
        options = {"context": "staging", "namespace": NAMESPACE, "image": self.image, "shards": "2", "parallelism": "1",
                   "jobs": "1", "cpu": "100m", "memory": "1Gi", "out": "job"} | changed
        return self.start("matrix", "job", "ours", *(f"--{name.replace('_', '-')}={value}" for name, value in options.items()))

    def result(self, folder: str = "job") -> Any:
        return json.loads((self.directory / folder / "result.json").read_text())

    def case(self, name: str) -> Any:
        return next(case for case in self.result()["cells"] if case["id"].endswith(name))

    def left(self, namespace: str = NAMESPACE) -> list[str]:
        names = self.cluster.kubectl("get", "jobs,pods,services,secrets,configmaps", "--namespace", namespace, "--output=name")
        return [name for name in names.split() if name != "configmap/kube-root-ca.crt"]

    def await_case_after_the_failure(self, job: Command) -> tuple[str, str]:
        """Returns the pod and the case that it has begun."""
        found = job.await_output(r".*runs in the pod (\S+)\n.*?failed +\S*loses-writes.*?begin +(\S+)")
        return found[1], found[2]

    def expect_refusal(self, code: int, pattern: str, **changed: str) -> None:
        job = self.start_job(**changed)
        self.assertEqual(job.wait(), code)
        self.assertRegex(job.output, pattern)
        self.assertEqual(self.left(changed.get("namespace", NAMESPACE)), [])
        self.assertFalse((self.directory / "job").exists())

    def test_an_evicted_shard_keeps_its_failure_and_merges_like_a_plain_run(self) -> None:
        self.assertEqual(self.start("matrix", "run", "ours", "--jobs=1", "--out=plain").wait(), 1)
        earlier_calls = len(self.cluster.audit_log())
        job = self.start_job(abandon_after="40s")  # shorter than the run, so it has to be renewed
        pod, cut_short = self.await_case_after_the_failure(job)
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod, "namespace": NAMESPACE}}
        self.cluster.kubectl("create", f"--raw=/api/v1/namespaces/{NAMESPACE}/pods/{pod}/eviction", "--filename=-",
                             stdin=json.dumps(eviction))
        self.assertEqual(job.wait(), 1)

        merged = self.result()
        self.assertEqual(statuses(merged), statuses(self.result("plain")))
        self.assertEqual(sorted(status for _, status in statuses(merged)), ["failed", "passed", "passed", "passed"])
        self.assertGreater(merged["wall_s"], 40)
        self.assertEqual(merged["host"]["memory_mib"], 1024)  # the pod's limit, not the node's memory
        failed = self.case("loses-writes")
        self.assertEqual((len(failed["attempts"]), failed["interrupted"]), (1, 0))
        self.assertEqual(len(re.findall(r"begin +\S*loses-writes", job.output)), 1)
        self.assertEqual(self.case(cut_short)["interrupted"], 1)
        self.assertRegex(" ".join(merged["notes"]), r"Shard \d needed 2 pods")
        for case in merged["cells"]:
            self.assertTrue((self.directory / "job" / case["attempts"][-1]["folder"] / "report.html").exists(), case["id"])
        # The history has arrived whole: checking it here gives the same verdict.
        self.assertEqual(self.start("check", f"job/{failed['attempts'][0]['folder']}").wait(), 1)
        self.assertEqual(self.left(), [])
        self.assertEqual([call for call in self.cluster.audit_log()[earlier_calls:] if call.code == 403], [])

    def test_ctrl_c_reports_the_verdicts_so_far_and_leaves_nothing(self) -> None:
        job = self.start_job(shards="1")
        self.await_case_after_the_failure(job)
        job.process.send_signal(signal.SIGINT)
        self.assertEqual(job.wait(), 130)
        self.assertEqual(self.case("loses-writes")["status"], "failed")
        self.assertEqual(self.result()["cells"][-1]["status"], "not run")
        self.assertEqual(self.left(), [])

    def test_two_pods_run_at_a_time(self) -> None:
        job = self.start_job(parallelism="2", only="first", times="2")
        self.assertEqual(job.wait(), 0)
        self.assertRegex(job.output, r"(?s)begin .*begin .*passed .*passed ")
        self.assertEqual(sorted(case["attempts"][0]["folder"][:7] for case in self.result()["cells"]), ["shard-1", "shard-2"])
        self.assertEqual(self.left(), [])

    def test_a_lost_connection_is_made_again(self) -> None:
        job = self.start_job(shards="1", only="first")
        job.await_output("begin ")
        children = [child for task in Path(f"/proc/{job.process.pid}/task").iterdir()
                    for child in (task / "children").read_text().split() if task.name != str(job.process.pid)]
        self.assertEqual(len(children), 1)  # the `kubectl exec` of the command that this test started
        os.kill(int(children[0]), signal.SIGKILL)
        self.assertEqual(job.wait(), 0)
        self.assertEqual((len(self.case("first")["attempts"]), self.case("first")["interrupted"]), (1, 0))

    def test_kubernetes_removes_the_job_of_a_killed_command(self) -> None:
        job = self.start_job(abandon_after=f"{LEASE_S}s")
        job.await_output("begin ")
        job.process.kill()
        job.wait()
        self.assertNotEqual(self.left(), [])
        # The deadline, the pod's last try to deliver, and the time to live.
        eventually("the Job to go", lambda: require(not self.left(), str(self.left())), timeout=2 * LEASE_S + 60)

    def test_refuses_an_unknown_context(self) -> None:
        self.expect_refusal(2, "the context 'other' cannot be used", context="other")

    def test_explains_missing_rights(self) -> None:
        self.expect_refusal(2, 'Forbidden: .*"tester" cannot create resource "jobs"', namespace="kube-node-lease")

    def test_explains_pod_security(self) -> None:
        self.expect_refusal(2, "Pod Security in the namespace guarded refuses the pod", namespace="guarded")

    def test_explains_an_image_that_cannot_be_pulled(self) -> None:
        self.expect_refusal(2, "the image 127.0.0.1:1/chamber:1 cannot be pulled", image="127.0.0.1:1/chamber:1")

    def test_explains_an_unschedulable_pod(self) -> None:
        self.expect_refusal(3, "no shard has run for 8s.*cannot be scheduled.*Insufficient cpu", cpu="1000", start_timeout="8s")

    def test_explains_another_version_in_the_image(self) -> None:
        # The real program, which is told that the command has another version.
        with tempfile.TemporaryDirectory() as folder:
            run("cp", "--archive", f"{self.prefix}/.", folder)
            Path(folder, "bin/chamber").rename(Path(folder, "bin/chamber-real"))
            Path(folder, "bin/chamber").write_text('#!/bin/sh\nshift 3\nexec chamber-real matrix-shard run 0.0.1 "$@"\n')
            Path(folder, "bin/chamber").chmod(0o755)
            other = image.load(self.cluster, Path(folder), programs=["sh"])
        self.expect_refusal(2, "does not have chamber .*the image has chamber .* the command is chamber 0.0.1", image=other)


if __name__ == "__main__":
    unittest.main()
