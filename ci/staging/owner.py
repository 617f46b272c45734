"""The team that owns the staging cluster: it installs the platform, applies grants, and looks for damage."""

import os
import tempfile
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from signal import Signals
from typing import Any, TypeVar

from . import clients, faults, objects
from .cluster import Cluster
from .commands import StagingError, eventually, require, run, side_by_side
from .platform.bystander import Bystander
from .platform.component import Component
from .platform.kms import Kms
from .platform.minio import Minio
from .platform.postgres import Postgres
from .platform.vault import Vault
from .pods import Pod, Processes, list_pods

T = TypeVar("T")
HOME = "chamber"  # the namespace in which the harness runs
COMPONENTS = ("vault", "postgres", "minio", "bystander")


def differences(before: Mapping[str, Any], after: Mapping[str, Any]) -> list[str]:
    """Compares two snapshots."""
    pairs = {key: (before.get(key, "absent"), after.get(key, "absent")) for key in sorted({*before, *after})}
    return [f"{key}: was {old}, is {new}" for key, (old, new) in pairs.items() if old != new]


class Owner:
    def __init__(self, cluster: Cluster, postgres: type[Postgres] = Postgres) -> None:
        require(os.geteuid() == 0, "the owner enters the namespaces of the node and its pods, which needs root")
        self.cluster = cluster
        self.vault, self.postgres = Vault(cluster), postgres(cluster)
        self.minio, self.bystander = Minio(cluster), Bystander(cluster)
        self._parts: dict[str, list[Component]] = {
            "vault": [Kms(cluster), self.vault],
            "postgres": [self.postgres],
            "minio": [self.minio],
            "bystander": [self.bystander],
        }

    def install(self, names: Iterable[str] = COMPONENTS) -> None:
        """Installs those of `names` that are missing, side by side, and waits until all is healthy."""

        def install_parts(parts: list[Component]) -> None:
            for part in parts:
                if not part.directory.exists():
                    part.directory.mkdir(parents=True)
                    try:
                        part.install()
                    except StagingError as error:
                        raise StagingError(f"{error}\n{part.logs()}") from error

        # Vault exits if it can't resolve the key service, and would then wait for its back-off.
        self.cluster.kubectl("wait", "--for=condition=Available", "deployment/coredns", "-nkube-system", "--timeout=180s")
        side_by_side([partial(install_parts, self._parts[name]) for name in names])
        self.await_healthy()

    def shell(self, script: str, timeout: float = 300, on: Component | None = None) -> str:
        """Runs `script` with `sh -e` as the administrator of everything, and returns its standard output.

        The client of `on` reaches that component instead of the usual one.
        """
        environment = clients.base_environment(self.cluster) | {"KUBECONFIG": str(self.cluster.admin_kubeconfig)}
        with tempfile.TemporaryDirectory(dir=self.cluster.directory) as folder:
            programs = Path(folder, "bin")
            programs.mkdir()
            for program, part in (("vault", self.vault), ("psql", self.postgres), ("mc", self.minio)):
                if part in self._installed():
                    clients.write_wrapper(self.cluster, program, programs)
                    environment |= part.environment()
            environment["PATH"] = f"{programs}:{self.cluster.bin}:{environment['PATH']}"
            Path(folder, "script").write_text(script)
            return run("sh", "-e", Path(folder, "script"), env=environment | (on.environment() if on else {}), timeout=timeout)

    def await_healthy(self, timeout: float = 240) -> None:
        self._ask_each("health", lambda part: part.check_health(), timeout)

    def snapshot(self) -> dict[str, Any]:
        """Everything that is the owner's. It has the mount, database and bucket `chamber`, but not their contents."""
        answers = self._ask_each("snapshot", lambda part: part.snapshot())
        found = {f"{namespace}: {key}": value for namespace, answer in answers.items() for key, value in answer.items()}
        return found | objects.snapshot(self.cluster, answers.keys())

    def test_data(self) -> list[str]:
        """The contents of the mount, database and bucket `chamber`."""
        answers = self._ask_each("test data", lambda part: part.test_data())
        return [f"{namespace}: {item}" for namespace, items in answers.items() for item in items]

    def faults(self) -> list[str]:
        """The stopped or traced processes and the cut or slow links of the owner's pods."""
        pods, processes = self._pods(), Processes()
        stopped = [fault for pod in pods for fault in faults.stopped_processes(pod, processes)]
        ports = {part.namespace: part.ports for part in self._installed()}
        return stopped + faults.broken_links(self.cluster, pods, ports, processes)

    def leftovers(self) -> list[str]:
        """The nftables tables and running ephemeral containers of the owner's pods, and the Jobs and pods in `chamber`."""
        pods, processes = self._pods(), Processes()
        at_home = self.cluster.kubectl("get", "jobs,pods", f"--namespace={HOME}", "--output=name").split()
        return [left for pod in pods for left in faults.left_in(self.cluster, pod, processes)] + [f"{HOME}: {x}" for x in at_home]

    def renew_pods(self, namespace: str) -> list[str]:
        """Replaces the pods that have ephemeral containers or restarts, one at a time. Returns their names."""
        (part,) = [part for part in self._installed() if part.namespace == namespace]
        used = [pod.name for pod in part.pods() if pod.ephemeral or pod.restarts]
        for name in used:
            self.cluster.kubectl("delete", "pod", name, f"--namespace={namespace}")
            eventually(f"the health of {namespace} with a new {name}", part.check_health, 240)
        return used

    def signal(self, namespace: str, pod: str, container: str, signal: Signals | str) -> None:
        """Sends a signal from outside to every process of a container. It raises StagingError if there is none."""
        found = Pod(self.cluster.get("pod", pod, f"--namespace={namespace}"))
        pids = Processes().of_container(found, container)
        require(pids, f"the container {container} of {found} has no process")
        for pid in pids:
            with suppress(ProcessLookupError):
                os.kill(pid, Signals[signal] if isinstance(signal, str) else signal)

    def _installed(self) -> list[Component]:
        return [part for parts in self._parts.values() for part in parts if part.directory.exists()]

    def _pods(self) -> list[Pod]:
        return list_pods(self.cluster, *(part.namespace for part in self._installed()))

    def _ask_each(self, what: str, question: Callable[[Component], T], timeout: float = 60) -> dict[str, T]:
        """Asks again while a component fails over."""
        parts = self._installed()
        jobs = [partial(eventually, f"the {what} of {part.namespace}", partial(question, part), timeout) for part in parts]
        return dict(zip([part.namespace for part in parts], side_by_side(jobs), strict=True))
