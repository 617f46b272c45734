"""Finds what harms the owner's pods, and what a run has left in them, without asking chamber."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from ipaddress import ip_network
from pathlib import Path

from .cluster import Cluster
from .commands import StagingError, run
from .handshakes import Link, harmed
from .isolation import SERVICE_SUBNET
from .pods import GONE, Pod, Processes

API_SERVICE = str(ip_network(SERVICE_SUBNET)[1])


def exists(pid: int) -> bool:
    return Path(f"/proc/{pid}/ns/net").exists()


def stopped_processes(pod: Pod, processes: Processes) -> Iterator[str]:
    helpers = {pid for container in pod.ephemeral for pid in processes.of_container(pod, container)}
    for pid in sorted(set(processes.of_pod(pod)) - helpers):
        harms = set()
        with suppress(*GONE):
            for thread in Path(f"/proc/{pid}/task").iterdir():
                with suppress(*GONE):
                    status = dict(line.split(":", 1) for line in (thread / "status").read_text().splitlines())
                    if status["State"].split()[0] in ("t", "T"):
                        harms.add("stopped")
                    if int(status["TracerPid"]):
                        harms.add("traced")
            if harms:
                yield f"{pod}: {Path(f'/proc/{pid}/comm').read_text().strip()} ({pid}) is {' and '.join(sorted(harms))}"


def broken_links(cluster: Cluster, pods: list[Pod], ports: Mapping[str, tuple[int, ...]], processes: Processes) -> list[str]:
    """Probes each pod from its peers, from the node and from the bystander, and the API server from each pod."""
    sandboxes = {pod: pid for pod in pods if pod.address and not pod.terminating and (pid := processes.sandbox(pod))}
    links = []
    for pod, pid in sandboxes.items():
        links.append(Link(f"{pod} -> API server", pid, cluster.node_pid, API_SERVICE, 443, 6443))
        clients = {str(other): source for other, source in sandboxes.items()
                   if other is not pod and other.namespace in (pod.namespace, "bystander")}
        for client, source in (clients | {"node": cluster.node_pid}).items():
            links += [Link(f"{client} -> {pod}:{port}", source, pid, pod.address, port, port) for port in ports[pod.namespace]]
    return sorted(f"{link.name}: {harm}" for link, harm in harmed(links).items() if exists(link.source) and exists(link.target))


def left_in(cluster: Cluster, pod: Pod, processes: Processes) -> list[str]:
    left = [f"{pod}: ephemeral container {name} runs" for name in pod.ephemeral if processes.of_container(pod, name)]
    if pid := processes.sandbox(pod):
        try:
            tables = run("nsenter", f"--mount=/proc/{cluster.node_pid}/ns/mnt", f"--net=/proc/{pid}/ns/net",
                         "/usr/sbin/nft", "list", "tables")
            left += [f"{pod}: nftables {table}" for table in tables.splitlines()]
        except StagingError:
            if exists(pid):
                raise
    return left
