"""An API server, Flux's controllers and a Git server. They end with the PID namespace of the comparison."""

import http.server
import json
import pathlib
import secrets
import subprocess
import threading
import time
from collections.abc import Callable

from .repositories import GIT_PORT, Object

PROBE_CRD = {
    "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "probes.example.test"},
    "spec": {"group": "example.test", "scope": "Namespaced", "names": {"kind": "Probe", "plural": "probes"}, "versions": [
        {"name": "v1", "served": True, "storage": True,
         "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}}]}}


def serve_git(root: pathlib.Path) -> None:
    class Handler(http.server.BaseHTTPRequestHandler):
        def answer(self, content: str, prefix: bytes, *options: str) -> None:
            request = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            command = ["git", "upload-pack", "--stateless-rpc", *options, str(root / self.path.split("/")[1])]
            body = subprocess.run(command, input=request, stdout=subprocess.PIPE, check=True).stdout
            self.send_response_only(200)
            self.send_header("Content-Type", f"application/x-git-upload-pack-{content}")
            self.end_headers()
            self.wfile.write(prefix + body)

        def do_GET(self) -> None:
            self.answer("advertisement", b"001e# service=git-upload-pack\n0000", "--advertise-refs")

        def do_POST(self) -> None:
            self.answer("result", b"")

    threading.Thread(target=http.server.ThreadingHTTPServer(("127.0.0.1", GIT_PORT), Handler).serve_forever, daemon=True).start()


class Cluster:
    def __init__(self, programs: dict[str, str], data: pathlib.Path, logs: pathlib.Path) -> None:
        self.programs, self.data, self.logs = programs, data, logs
        self.environment = {"HOME": str(data), "TMPDIR": str(data), "KUBECONFIG": str(data / "kubeconfig")}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}

    def start(self, name: str, *arguments: str) -> None:
        with (self.logs / f"{name}.log").open("w") as log:
            self.processes[name] = subprocess.Popen([self.programs[name], *arguments], env=self.environment, cwd=self.data,
                                                    stdout=log, stderr=log)

    def kubectl(self, *arguments: str, text: str = "", check: bool = True) -> str:
        ended = subprocess.run([self.programs["kubectl"], *arguments], env=self.environment, input=text, text=True,
                               capture_output=True, timeout=600)
        if check and ended.returncode != 0:
            raise SystemExit(f"kubectl {' '.join(arguments)}: {ended.stderr}")
        return ended.stdout

    def create(self, objects: list[Object]) -> None:
        self.kubectl("create", "-f", "-", text="\n".join(map(json.dumps, objects)))

    def all(self, plural: str) -> list[Object]:
        return list(json.loads(self.kubectl("get", plural, "--all-namespaces", "--output=json"))["items"])

    def wait(self, what: str, is_done: Callable[[], bool]) -> None:
        deadline = time.monotonic() + 600
        while not is_done():
            ended = [name for name, process in self.processes.items() if process.poll() is not None]
            if ended or time.monotonic() > deadline:
                raise SystemExit(f"Gave up waiting for {what}. Programs that ended: {ended}. The logs are in {self.logs}.")
            time.sleep(2)

    def start_api_server(self) -> None:
        token = secrets.token_hex()
        (self.data / "tokens").write_text(f"{token},admin,admin,system:masters\n")
        (self.data / "kubeconfig").write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "c", "users": [{"name": "c", "user": {"token": token}}],
            "clusters": [{"name": "c", "cluster": {"server": "https://127.0.0.1:6443", "insecure-skip-tls-verify": True}}],
            "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}]}))
        subprocess.run(["openssl", "genrsa", "-out", self.data / "key"], check=True)
        self.start("etcd")
        self.start("kube-apiserver", "--etcd-servers=http://127.0.0.1:2379", "--cert-dir=.", "--token-auth-file=tokens",
                   "--bind-address=127.0.0.1", "--advertise-address=198.18.0.1", "--service-cluster-ip-range=198.18.1.0/24",
                   "--service-account-key-file=key", "--service-account-signing-key-file=key", "--service-account-issuer=test")
        self.wait("the API server", lambda: self.kubectl("get", "--raw=/readyz", check=False) == "ok")

    def start_flux(self) -> None:
        self.create([PROBE_CRD])
        for name in ("source-controller", "kustomize-controller"):
            self.kubectl("create", "-f", str(pathlib.Path(self.programs[name]).parents[1] / "share/config/crd/bases"))
        self.kubectl("wait", "--for=condition=Established", "--timeout=5m", "crd", "--all")
        quiet = ("--metrics-addr=0", "--health-addr=0")
        (self.data / "artifacts").mkdir()
        self.start("source-controller", *quiet, f"--storage-path={self.data}/artifacts", "--storage-addr=127.0.0.1:9090",
                   "--storage-adv-addr=127.0.0.1:9090")
        self.start("kustomize-controller", *quiet, "--no-remote-bases", "--requeue-dependency=1s")
