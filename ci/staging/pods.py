"""Pods, and their processes as this machine sees them."""

import re
from collections import defaultdict
from contextlib import suppress
from pathlib import Path
from typing import Any

from .cluster import Cluster

GONE = (FileNotFoundError, ProcessLookupError)


class Pod:
    def __init__(self, item: dict[str, Any]) -> None:
        metadata, status = item["metadata"], item["status"]
        self.namespace: str = metadata["namespace"]
        self.name: str = metadata["name"]
        self.uid: str = metadata["uid"]
        self.labels: dict[str, str] = metadata.get("labels", {})
        self.address: str = status.get("podIP", "")
        self.terminating = "deletionTimestamp" in metadata
        conditions = {condition["type"]: condition["status"] for condition in status.get("conditions", [])}
        self.ready = conditions.get("Ready") == "True" and not self.terminating
        self.restarts: int = sum(container["restartCount"] for container in status.get("containerStatuses", []))
        self.ephemeral: list[str] = [container["name"] for container in item["spec"].get("ephemeralContainers", [])]
        statuses = status.get("containerStatuses", []) + status.get("ephemeralContainerStatuses", [])
        self.container_ids: dict[str, str] = {one["name"]: one.get("containerID", "").rpartition("/")[2] for one in statuses}

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"


def list_pods(cluster: Cluster, *namespaces: str) -> list[Pod]:
    scope = f"--namespace={namespaces[0]}" if len(namespaces) == 1 else "--all-namespaces"
    return [Pod(item) for item in cluster.get("pods", scope)["items"] if item["metadata"]["namespace"] in namespaces]


class Processes:
    """The processes of all pods at one moment, found by their control groups."""

    def __init__(self) -> None:
        self._found: dict[str, list[tuple[int, str]]] = defaultdict(list)
        for file in Path("/proc").glob("[0-9]*/cgroup"):
            with suppress(*GONE):
                if match := re.search(r"pod([0-9a-f_-]{36})(?:\.slice)?/(?:cri-containerd-)?([0-9a-f]{64})", file.read_text()):
                    self._found[match[1].replace("_", "-")].append((int(file.parent.name), match[2]))

    def of_pod(self, pod: Pod) -> list[int]:
        return [pid for pid, _ in self._found[pod.uid]]

    def of_container(self, pod: Pod, container: str) -> list[int]:
        return [pid for pid, found in self._found[pod.uid] if found == pod.container_ids.get(container)]

    def sandbox(self, pod: Pod) -> int | None:
        """The process that holds the pod's network while its containers restart."""
        for pid in self.of_pod(pod):
            with suppress(*GONE):
                if Path(f"/proc/{pid}/cmdline").read_bytes() == b"/pause\0":
                    return pid
        return None
