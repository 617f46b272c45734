"""A plain kind cluster of one node, with an audit log and no way out."""

import json
import os
import secrets
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from string import Template
from typing import Any, Self

from . import isolation, watcher
from .commands import cache, eventually, require, run
from .docker import Docker, find_host

HERE = Path(__file__).resolve().parent
STATE = "cluster.json"


@dataclass(frozen=True)
class Call:
    """An entry of the API server's audit log."""

    user: str
    verb: str
    uri: str
    code: int
    namespace: str
    group: str
    resource: str  # with its subresource, as in a Role: "pods/eviction"
    name: str
    time: str


class Cluster:
    """`Cluster(directory)` reopens a cluster that `Cluster.create` has kept."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory.resolve()
        require((self.directory / STATE).exists(), f"{directory} is not the state directory of a cluster")
        state = json.loads((self.directory / STATE).read_text())
        self.name: str = state["name"]
        self.catalogue: dict[str, Any] = state["catalogue"]  # the node.json of ci/images
        self.docker = Docker(state["docker"])
        self.node = f"{self.name}-control-plane"
        self.bin = self.directory / "bin"  # has kubectl, for PATH
        self.admin_kubeconfig = self.directory / "admin.kubeconfig"
        self.tester_kubeconfig = self.directory / "tester.kubeconfig"

    @classmethod
    @contextmanager
    def create(cls, directory: Path | None = None, keep: bool = False) -> Iterator[Self]:
        """Removes the cluster and its directory at the end. With `keep`, it does so only after a failure."""
        catalogue = cache() / "images/node.json"
        require(catalogue.exists(), f"{catalogue} is missing; ci/images builds the node image")
        state = {"name": f"staging-{secrets.token_hex(4)}", "docker": find_host(), "catalogue": json.loads(catalogue.read_text())}
        directory = directory or Path(tempfile.gettempdir(), state["name"])
        require(not directory.exists(), f"{directory} exists already")
        directory.mkdir(mode=0o700, parents=True)
        (directory / STATE).write_text(json.dumps(state))
        cluster = cls(directory)
        guard = watcher.Watcher(cluster.docker, cluster.name, cluster.directory)
        kept = False
        try:
            cluster._start()
            yield cluster
            kept = keep
        finally:
            if not kept:
                cluster.remove()
            guard.dismiss()

    def remove(self) -> None:
        watcher.remove(self.docker, self.name, self.directory)

    def kubectl(self, *words: str | Path, stdin: str = "", timeout: float = 300) -> str:
        """Runs kubectl as the administrator."""
        options = (f"--kubeconfig={self.admin_kubeconfig}", f"--cache-dir={self.directory / 'kubectl-cache'}")
        return run(self.bin / "kubectl", *options, *words, stdin=stdin, timeout=timeout)

    def get(self, *words: str) -> Any:
        return json.loads(self.kubectl("get", *words, "--output=json"))

    def apply(self, manifests: str) -> None:
        self.kubectl("apply", "--server-side", "--force-conflicts", "--filename=-", stdin=manifests)

    def on_node(self, *words: str, stdin: str = "") -> str:
        return self.docker("exec", "--interactive", self.node, *words, stdin=stdin)

    def tester_environment(self) -> dict[str, str]:
        """This process's environment, in which kubectl is the user `tester`, of the group `chamber-users`."""
        return os.environ | {
            "KUBECONFIG": str(self.tester_kubeconfig),
            "KUBECACHEDIR": str(self.directory / "kubectl-cache"),
            "PATH": f"{self.bin}:{os.environ['PATH']}",
        }

    def audit_log(self) -> list[Call]:
        """The calls so far, oldest first; see audit-policy.yaml. A watch appears once, at its start."""
        calls: dict[str, Call] = {}
        for line in self.on_node("cat", "/var/log/audit/audit.log").split("\n")[:-1]:  # the last may be half written
            event = json.loads(line)
            target = event.get("objectRef", {})
            call = Call(
                user=event["user"].get("username", ""),
                verb=event["verb"],
                uri=event["requestURI"],
                code=event.get("responseStatus", {}).get("code", 0),
                namespace=target.get("namespace", ""),
                group=target.get("apiGroup", ""),
                resource="/".join(target[part] for part in ("resource", "subresource") if part in target),
                name=target.get("name", ""),
                time=event["requestReceivedTimestamp"],
            )
            calls.setdefault(event["auditID"], call)
        return list(calls.values())

    @cached_property
    def node_address(self) -> str:
        return self.docker("inspect", "--format={{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}", self.node).strip()

    @cached_property
    def node_pid(self) -> int:
        return int(self.docker("inspect", "--format={{.State.Pid}}", self.node))

    def _start(self) -> None:
        self.bin.mkdir()
        (self.bin / "kubectl").symlink_to(self.catalogue["kubectl"])
        self.docker.ensure_image(self.catalogue["image"], self.catalogue["archive"])
        self.docker.create_network(self.name)
        self._run_kind()
        self.isolate()
        self.docker("update", "--restart=no", self.node)
        self._add_tester()
        self.kubectl("wait", "--for=condition=Ready", "node", self.node, "--timeout=180s")
        eventually("the first service account", lambda: self.get("serviceaccount", "default"))

    def _run_kind(self) -> None:
        config = self.directory / "kind.yaml"
        values = {
            "POD_SUBNET": isolation.POD_SUBNET,
            "SERVICE_SUBNET": isolation.SERVICE_SUBNET,
            "IMAGE": self.catalogue["image"],
            "AUDIT_POLICY": json.dumps(str(shutil.copy(HERE / "audit-policy.yaml", self.directory))),
        }
        config.write_text(Template((HERE / "kind.yaml").read_text()).safe_substitute(values))
        environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(self.directory),
            "DOCKER_HOST": self.docker.host,
            "KIND_EXPERIMENTAL_DOCKER_NETWORK": self.name,
        }
        # kind must not outlive this process, or it would create what the watcher has just removed.
        command = ["setpriv", "--pdeathsig=KILL", self.catalogue["kind"], "create", "cluster", f"--name={self.name}"]
        command += [f"--config={config}", f"--kubeconfig={self.admin_kubeconfig}"]
        output = ""
        with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as kind:
            try:
                for line in kind.stdout or ():
                    if "Writing configuration" in line and "Writing configuration" not in output:
                        self.isolate()  # the node exists, and Kubernetes has not started yet
                    output += line
            except BaseException:
                kind.kill()
                raise
        require(kind.returncode == 0, f"kind could not create the cluster:\n{output[-4000:]}")

    def isolate(self) -> None:
        # Before it becomes systemd, the node's entry point saves and restores all rules, which would lose some of ours.
        eventually("the node to boot", lambda: self.on_node("grep", "-qx", "systemd", "/proc/1/comm"), every=0.1)
        self.on_node("bash", "-c", isolation.script(self.node_address))

    def _add_tester(self) -> None:
        issued = self.directory / "issued.kubeconfig"
        issued.write_text(self.on_node("kubeadm", "kubeconfig", "user", "--config=/kind/kubeadm.conf", "--client-name=tester",
                                       "--org=chamber-users"))
        view = ("config", "view", "--raw", "--output=json")
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "staging", "cluster": json.loads(self.kubectl(*view))["clusters"][0]["cluster"]}],
            "users": json.loads(self.kubectl(*view, f"--kubeconfig={issued}"))["users"],
            "contexts": [{"name": "staging", "context": {"cluster": "staging", "user": "tester"}}],
            "current-context": "staging",
        }
        self.tester_kubeconfig.write_text(json.dumps(config, indent=2))
        issued.unlink()
