"""What the owner's components have in common."""

import re
import shutil
from abc import ABC, abstractmethod
from pathlib import Path
from string import Template
from typing import Any, ClassVar

from ..cluster import Cluster
from ..commands import require
from ..pods import Pod, list_pods

HERE = Path(__file__).resolve().parent
# The name of the KV mount, the database and the bucket that hold test data.
TEST_AREA = "chamber"


class Component(ABC):
    namespace: ClassVar[str]
    stateful_set: ClassVar[str]
    replicas: ClassVar[int]
    ports: ClassVar[tuple[int, ...]]  # those that faults.py probes
    edits: ClassVar[dict[str, str]] = {}  # regular expressions in its manifests, with their replacements

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.directory = cluster.directory / "owner" / self.namespace
        self._addresses: dict[str, str] = {}

    @abstractmethod
    def install(self) -> None:
        """Starts the servers and writes the owner's data."""

    @abstractmethod
    def check_servers(self, pods: list[Pod]) -> None:
        """Raises StagingError unless the servers themselves report full health."""

    @abstractmethod
    def snapshot(self) -> dict[str, Any]:
        """The owner's settings and data."""

    def test_data(self) -> list[str]:
        return []

    def environment(self) -> dict[str, str]:
        """The variables with which the component's client is its administrator."""
        return {}

    def pods(self) -> list[Pod]:
        return list_pods(self.cluster, self.namespace)

    def logs(self) -> str:
        """The last lines of each pod, for a failure's message."""
        return "".join(self.cluster.kubectl("logs", pod.name, f"--namespace={self.namespace}", "--all-containers", "--prefix",
                                            "--ignore-errors", "--tail=40") for pod in self.pods())

    def check_health(self) -> None:
        pods = self.pods()
        ready = [pod.name for pod in pods if pod.ready]
        require(len(ready) == len(pods) == self.replicas, f"of {self.replicas} pods in {self.namespace}, {ready} are ready")
        self.check_servers(pods)

    def address_of(self, service: str) -> str:
        if service not in self._addresses:
            self._addresses[service] = self.cluster.get("service", service, f"--namespace={self.namespace}")["spec"]["clusterIP"]
        return self._addresses[service]

    def apply(self, file: str) -> None:
        servers = self.cluster.catalogue["servers"]
        values = {
            "VAULT_IMAGE": servers["vault"]["image"],
            "MINIO_IMAGE": servers["minio"]["image"],
            "POSTGRES_IMAGE": servers["postgresql"]["image"],
            "POSTGRES_BIN": Path(servers["postgresql"]["programs"]["postgres"]).parent,
        }
        text = (HERE / file).read_text()
        for pattern, replacement in self.edits.items():
            text, count = re.subn(pattern, replacement, text)
            require(count, f"{file} has no {pattern}")
        self.cluster.apply(Template(text).safe_substitute(values))

    def uninstall(self) -> None:
        self.cluster.kubectl("delete", "namespace", self.namespace, "--ignore-not-found")
        self.cluster.kubectl("delete", "pv", *(f"{self.namespace}-{folder.name}" for folder in self.volumes()),
                             "--ignore-not-found")
        self.cluster.on_node("rm", "-rf", *map(str, self.volumes()))
        shutil.rmtree(self.directory)

    def volumes(self) -> list[Path]:
        """The pods' data directories on the node. Each has the name of its claim."""
        return [Path("/var/lib/staging", self.namespace, f"data-{self.stateful_set}-{i}") for i in range(self.replicas)]

    def make_volumes(self) -> None:
        self.cluster.on_node("mkdir", "-p", *map(str, self.volumes()))
        template = Template((HERE / "volume.yaml").read_text())
        manifests = [template.substitute(NAMESPACE=self.namespace, CLAIM=folder.name, FOLDER=folder) for folder in self.volumes()]
        self.cluster.apply("---\n".join(manifests))
