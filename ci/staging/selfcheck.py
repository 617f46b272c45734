"""Shows that the owner notices damage, and takes no failover for damage: python3 -m unittest ci.staging.selfcheck

It makes a cluster of its own, because it changes the owner's data.
"""

import json
import subprocess
import sys
import unittest
from collections.abc import Iterator
from contextlib import contextmanager

from .cluster import Cluster
from .commands import StagingError, eventually, require, run
from .network import request
from .owner import Owner, differences
from .platform.component import Component
from .pods import Pod, Processes, list_pods

PTRACE_SEIZE = 0x4206
TRACER = f"import ctypes, sys; print(ctypes.CDLL(None).ptrace({PTRACE_SEIZE}, int(sys.argv[1]), 0, 0)); sys.stdin.read()"


class SelfCheck(unittest.TestCase):
    cluster: Cluster
    owner: Owner

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = cls.enterClassContext(Cluster.create())
        cls.owner = Owner(cls.cluster)
        cls.owner.install()

    def setUp(self) -> None:
        self.owner.await_healthy()

    def in_network(self, pod: Pod, *words: str) -> None:
        run("nsenter", f"--mount=/proc/{self.cluster.node_pid}/ns/mnt", f"--net=/proc/{Processes().sandbox(pod)}/ns/net", *words)

    @contextmanager
    def rule(self, pod: Pod, *words: str) -> Iterator[None]:
        self.in_network(pod, "iptables", "-A", "INPUT", *words)
        try:
            yield
        finally:
            self.in_network(pod, "nft", "delete", "table", "ip", "filter")

    def test_a_stopped_process_is_a_fault(self) -> None:
        self.assertEqual(self.owner.faults(), [])
        self.owner.signal("storage", "files-1", "minio", "SIGSTOP")
        found = self.owner.faults()
        self.owner.signal("storage", "files-1", "minio", "SIGCONT")
        self.assertRegex("\n".join(found), r"^storage/files-1: minio \(\d+\) is stopped$")
        self.assertEqual(self.owner.faults(), [])

    def test_a_traced_process_is_a_fault(self) -> None:
        pid = min(Processes().of_container(self.owner.bystander.pods()[0], "web"))
        with subprocess.Popen([sys.executable, "-uc", TRACER, str(pid)], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as tracer:
            self.assertEqual(tracer.stdout and tracer.stdout.readline(), b"0\n")
            self.assertRegex("\n".join(self.owner.faults()), r"bystander/web-0: httpd \(\d+\) is .*traced")
        self.assertEqual(self.owner.faults(), [])

    def test_dropped_and_refused_packets_are_faults(self) -> None:
        first, second, *_ = self.owner.minio.pods()
        with self.rule(first, "-s", second.address, "-j", "DROP"):
            cut = [f"{first} -> {second}:9000: no answer", f"{second} -> {first}:9000: no answer"]
            self.assertEqual(self.owner.faults(), cut)
            self.assertEqual(self.owner.leftovers(), [f"{first}: nftables table ip filter"])
        with self.rule(first, "-s", second.address, "-p", "tcp", "--syn", "-j", "REJECT", "--reject-with", "tcp-reset"):
            self.assertEqual(self.owner.faults(), [f"{second} -> {first}:9000: refused, although the server listens"])
        with self.rule(first, "-p", "tcp", "--sport", "443", "-j", "DROP"):
            self.assertEqual(self.owner.faults(), [f"{first} -> API server: no answer"])
        self.assertEqual(self.owner.faults() + self.owner.leftovers(), [])

    def test_a_slow_link_is_a_fault(self) -> None:
        (pod,) = list_pods(self.cluster, "kms")
        self.in_network(pod, "tc", "qdisc", "add", "dev", "eth0", "root", "tbf", "rate", "12kbit", "burst", "90", "limit", "9000")
        found = self.owner.faults()
        self.in_network(pod, "tc", "qdisc", "del", "dev", "eth0", "root")
        self.assertRegex("\n".join(found), r"kms/kms-0.*: slow \(\d+ ms\)")

    def test_failovers_and_new_pods_change_nothing(self) -> None:
        def leaders() -> set[str]:
            pods = self.owner.vault.pods() + self.owner.postgres.pods()
            return {pod.name for pod in pods if pod.labels.get("vault-active") == "true" or pod.labels.get("role") == "master"}

        before, old = self.owner.snapshot(), leaders()
        pods = self.owner.postgres.pods()
        members = json.loads(self.owner.postgres.patroni(pods[0], "GET", "/cluster"))["members"]
        names = {member["role"]: member["name"] for member in members}
        switch = {"leader": names["leader"], "candidate": names["sync_standby"]}
        self.owner.postgres.patroni(pods[0], "POST", "/switchover", switch)
        self.owner.shell("vault operator step-down")
        eventually("new leaders", lambda: require(len(leaders() - old) == 2, "an old one leads"))
        self.owner.await_healthy()
        self.assertEqual(differences(before, self.owner.snapshot()), [])

        for part, container in zip(self.servers(), ("vault", "patroni", "minio"), strict=True):
            self.owner.signal(part.namespace, f"{part.stateful_set}-0", container, "SIGKILL")
        eventually("restarts", lambda: require(all(part.pods()[0].restarts for part in self.servers()), "one is missing"))
        self.owner.await_healthy()
        for part in self.servers():
            self.assertEqual(self.owner.renew_pods(part.namespace), [f"{part.stateful_set}-0"])
        self.assertEqual(differences(before, self.owner.snapshot()), [])

    def servers(self) -> list[Component]:
        return [self.owner.vault, self.owner.postgres, self.owner.minio]

    def test_changes_show_in_the_snapshot(self) -> None:
        changes = {
            "vault: secret/data/mail?version=2": "vault kv put secret/mail password=other",
            "vault: sys/storage/raft/autopilot/configuration": "vault operator raft autopilot set-config -max-trailing-logs=999",
            "vault: auth/kubernetes/config": "vault write auth/kubernetes/config kubernetes_host=https://kubernetes.default",
            "database: rows of app": "psql -d app -c 'UPDATE postgres_bank SET balance = 0 WHERE id = 1'",
            "database: relations of app": "psql -d app -c 'GRANT DELETE ON gate TO shop'",
            "storage: users": "mc admin user disable minio shop",
            "storage: object invoices/new": "echo x | mc pipe minio/invoices/new",
            "database: Pod orders-1": "kubectl label pod orders-1 --namespace=database touched=yes",
        }
        before = self.owner.snapshot()
        self.owner.shell("\n".join(changes.values()))
        found = differences(before, self.owner.snapshot())
        self.owner.shell("kubectl label pod orders-1 --namespace=database touched-")
        self.assertEqual([key for key in changes if not any(line.startswith(key) for line in found)], [])

    def test_test_data_is_listed_and_not_in_the_snapshot(self) -> None:
        self.owner.shell("vault secrets enable -path=chamber kv-v2; psql -c 'CREATE DATABASE chamber'; mc mb minio/chamber")
        before = self.owner.snapshot()
        self.assertEqual(self.owner.test_data(), [])
        self.owner.shell("""vault kv put chamber/run/key a=b; vault kv delete chamber/run/key
            psql -d chamber -c 'CREATE SCHEMA run; CREATE TABLE run.t (id int PRIMARY KEY)'
            echo x | mc pipe minio/chamber/run/object
            mc anonymous set upload minio/chamber""")
        status, _ = request(self.cluster, self.owner.minio.address_of("files"), 9000, "POST", "/chamber/run/big?uploads")
        self.assertEqual(status, 200)
        self.owner.shell("mc anonymous set none minio/chamber")
        self.assertRegex("\n".join(self.owner.test_data()), "^vault: run/key\ndatabase: schema run\ndatabase: relation run.t\n"
                         "storage: object run/object.*\nstorage: unfinished upload .*$")
        self.assertEqual(differences(before, self.owner.snapshot()), [])

    def test_an_ephemeral_container_is_a_leftover(self) -> None:
        image = self.cluster.catalogue["servers"]["minio"]["image"]
        self.cluster.kubectl("debug", "files-2", "--namespace=storage", f"--image={image}", "--container=x", "--", "sleep", "600")
        left = ["storage/files-2: ephemeral container x runs"]
        eventually("the container", lambda: require(self.owner.leftovers() == left, "it does not run"))
        self.owner.signal("storage", "files-2", "x", "SIGKILL")
        eventually("its end", lambda: require(self.owner.leftovers() == [], "it runs"))
        self.assertEqual(self.owner.renew_pods("storage"), ["files-2"])

    def test_the_bystander_fails_and_alerts_on_demand(self) -> None:
        bystander = self.owner.bystander
        for trouble in (True, False):
            bystander.set_healthy(not trouble)
            bystander.set_alert(trouble)
            status, _ = request(self.cluster, bystander.address_of("web"), 80, "GET", "/health")
            _, text = request(self.cluster, bystander.address_of("web"), 80, "GET", "/api/v1/query?query=ALERTS")
            self.assertEqual((status, len(json.loads(text)["data"]["result"])), (404, 1) if trouble else (200, 0))

    def test_a_failed_statement_fails_the_script(self) -> None:
        with self.assertRaisesRegex(StagingError, "division by zero"):
            self.owner.shell("echo 'SELECT 1 / 0;' | psql\necho reached")
