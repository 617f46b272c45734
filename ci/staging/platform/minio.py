"""Four MinIO nodes with one drive each."""

import json
from collections import Counter
from pathlib import Path
from typing import Any

from ..clients import run_client
from ..commands import eventually, require
from ..network import request
from ..pods import Pod
from .component import TEST_AREA, Component

READ_QUORUM = 2
POLICY = {
    "Version": "2012-10-17",
    "Statement": [{"Effect": "Allow", "Action": ["s3:GetObject", "s3:PutObject"], "Resource": ["arn:aws:s3:::invoices/*"]}],
}


def in_order(value: Any) -> Any:
    """MinIO prints the sets in a policy in a random order."""
    if isinstance(value, dict):
        return {key: in_order(value[key]) for key in sorted(value)}
    return sorted(map(in_order, value), key=json.dumps) if isinstance(value, list) else value


class Minio(Component):
    namespace = "storage"
    stateful_set = "files"
    replicas = 4
    ports = (9000,)

    def environment(self) -> dict[str, str]:
        return {
            "MC_HOST_minio": f"http://test-only-root:test-only-password@{self.address_of('files')}:9000",
            "MC_CONFIG_DIR": str(self.directory / "mc"),
        }

    def mc(self, *words: str) -> list[Any]:
        output = run_client(self.cluster, self.environment(), "mc", "--json", *words)
        answers = [json.loads(line) for line in output.splitlines() if line]
        require(all(answer.get("status") != "error" for answer in answers), f"mc {' '.join(words)}: {output}")
        return answers

    def install(self) -> None:
        self.make_volumes()
        self.apply("minio.yaml")
        eventually("MinIO", self.check_health)
        self.mc("mb", "--with-versioning", "minio/invoices")
        file = self.directory / "upload"
        for key, text in (("2026/1.txt", "draft"), ("2026/1.txt", "final"), ("2026/2.txt", "paid"), ("index", "2 invoices")):
            file.write_text(text)
            self.mc("cp", str(file), f"minio/invoices/{key}")
        file.write_text(json.dumps(POLICY))
        self.mc("admin", "policy", "create", "minio", "invoices", str(file))
        self.mc("admin", "user", "add", "minio", "shop", "test-only-shop")
        self.mc("admin", "policy", "attach", "minio", "invoices", "--user=shop")

    def check_servers(self, pods: list[Pod]) -> None:
        for pod in pods:
            # Only a node that sees all four drives says that it may be taken down.
            status, _ = request(self.cluster, pod.address, 9000, "GET", "/minio/health/cluster?maintenance=true")
            require(status == 200, f"{pod} answers its health check with {status}")
        servers = self.mc("admin", "info", "minio")[0]["info"]["servers"]
        states = [(server["state"], *(drive["state"] for drive in server.get("drives", []))) for server in servers]
        require(states == [("online", "ok")] * self.replicas, f"MinIO's nodes and drives are {states}")

    def snapshot(self) -> dict[str, Any]:
        found: dict[str, Any] = {}
        for bucket in self._buckets():
            found[f"versioning of {bucket}"] = self.mc("version", "info", f"minio/{bucket}")
            found[f"anonymous access to {bucket}"] = self.mc("anonymous", "get-json", f"minio/{bucket}")
            for entry in [] if bucket == TEST_AREA else self._versions(bucket):
                found[f"object {bucket}/{entry['key']} {entry.get('versionId')}"] = [entry["etag"], entry["lastModified"]]
        for policy in [entry["policy"] for entry in self.mc("admin", "policy", "list", "minio")]:
            found[f"policy {policy}"] = self.mc("admin", "policy", "info", "minio", policy)[0]["policyInfo"]["Policy"]
        found["users"] = self.mc("admin", "user", "list", "minio")
        found["groups"] = self.mc("admin", "group", "list", "minio")
        return {key: in_order(value) for key, value in found.items()}

    def test_data(self) -> list[str]:
        versions = self._versions(TEST_AREA) if TEST_AREA in self._buckets() else []
        return [f"object {entry['key']} {entry.get('versionId', '')}".strip() for entry in versions] + self._uploads()

    def _buckets(self) -> list[str]:
        return [entry["key"].rstrip("/") for entry in self.mc("ls", "minio")]

    def _versions(self, bucket: str) -> list[Any]:
        return self.mc("ls", "--recursive", "--versions", f"minio/{bucket}")

    def _uploads(self) -> list[str]:
        """Finds unfinished uploads on the drives, where they are named by a hash. The owner has none."""
        root = Path(f"/proc/{self.cluster.node_pid}/root")
        folders = [root / volume.relative_to("/") / ".minio.sys/multipart" for volume in self.volumes()]
        drives = Counter(file.parent.relative_to(folder) for folder in folders for file in folder.glob("*/*/xl.meta"))
        # A node that was down while an upload ended keeps a piece, which no client can see or remove.
        return [f"unfinished upload {upload}" for upload, count in sorted(drives.items()) if count >= READ_QUORUM]
