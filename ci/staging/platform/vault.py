"""Three Vault nodes with Raft and TLS, which the key service unseals."""

from pathlib import Path
from typing import Any

from ..commands import eventually, require
from ..pods import Pod
from . import certificates
from .component import TEST_AREA, Component
from .kms import Kms
from .vault_api import VaultApi

SERVICES = ("vault", "vault-active", "vault-standby", "vault-internal", "*.vault-internal")


class Vault(Component):
    namespace = "vault"
    stateful_set = "vault"
    replicas = 3
    ports = (8200, 8201)

    @property
    def ca(self) -> Path:
        return self.directory / "vault.ca"

    @property
    def server_name(self) -> str:
        return f"vault-active.{self.namespace}.svc"

    def api(self, address: str = "") -> VaultApi:
        """Calls the active node, or the one at `address`, with the root token."""
        token = (self.directory / "root-token").read_text()
        return VaultApi(self.cluster, address or self.address_of("vault-active"), token, self.ca, self.server_name)

    def environment(self) -> dict[str, str]:
        api = self.api()
        return {
            "VAULT_ADDR": f"https://{api.address}:8200",
            "VAULT_TOKEN": api.token,
            "VAULT_CACERT": str(self.ca),
            "VAULT_TLS_SERVER_NAME": self.server_name,
        }

    def install(self) -> None:
        domains = ["", *(f".{self.namespace}{rest}" for rest in ("", ".svc", ".svc.cluster.local"))]
        certificates.issue(self.directory, "vault", [service + domain for service in SERVICES for domain in domains])
        self.cluster.kubectl("create", "namespace", self.namespace)
        secret = ("create", "secret", "generic", f"--namespace={self.namespace}")
        self.cluster.kubectl(*secret, "vault-ha-tls", *(f"--from-file={file}" for file in self.directory.glob("vault.*")))
        self.cluster.kubectl(*secret, "vault-unseal", f"--from-literal=token={Kms(self.cluster).unseal_token()}")
        self.make_volumes()
        self.apply("vault.yaml")
        (self.directory / "root-token").write_text(self._initialize())
        autopilot = {"server_stabilization_time": "3s", "last_contact_threshold": "12s", "min_quorum": 3}
        eventually("an active Vault", lambda: self.api().write("sys/storage/raft/autopilot/configuration", **autopilot))
        self._fill()

    def _initialize(self) -> str:
        """Returns the root token."""
        return str(eventually("vault-0", self._node).write("sys/init", recovery_shares=1, recovery_threshold=1)["root_token"])

    def _node(self, name: str = "vault-0") -> VaultApi:
        addresses = [pod.address for pod in self.pods() if pod.name == name and pod.address]
        require(addresses, "it has no address")
        api = VaultApi(self.cluster, addresses[0], "", self.ca, self.server_name)
        api.call("GET", "sys/init")
        return api

    def _fill(self) -> None:
        api = self.api()
        api.write("sys/mounts/secret", type="kv", options={"version": "2"})
        eventually("the mount secret/", lambda: api.write("secret/config", max_versions=20))
        for path, value in (("shop/database", "first"), ("shop/database", "second"), ("shop/keys/payment", "k"), ("mail", "m")):
            api.write(f"secret/data/{path}", data={"password": f"test-only-{value}"})
        api.write("sys/policies/acl/backup", policy='path "secret/data/*" { capabilities = ["read"] }')
        api.write("sys/auth/kubernetes", type="kubernetes")
        api.write("auth/kubernetes/config", kubernetes_host="https://kubernetes.default.svc")
        api.write("auth/kubernetes/role/backup", bound_service_account_names="backup",
                  bound_service_account_namespaces=self.namespace, token_policies="backup", token_ttl="10m")
        token = self.cluster.kubectl("create", "token", "backup", f"--namespace={self.namespace}").strip()
        api.write("auth/kubernetes/login", role="backup", jwt=token)

    def check_servers(self, pods: list[Pod]) -> None:
        active = [pod.name for pod in pods if not self.api(pod.address).call("GET", "sys/health?standbyok=true")["standby"]]
        labelled = [pod.name for pod in pods if pod.labels.get("vault-active") == "true"]
        require(len(active) == 1 and active == labelled, f"the active Vaults are {active}, and by their labels {labelled}")
        state = self.api().call("GET", "sys/storage/raft/autopilot/state")["data"]
        require(state["healthy"] and len(state["voters"]) == self.replicas, f"autopilot reports {state}")

    def snapshot(self) -> dict[str, Any]:
        api = self.api()
        mounts, methods = api.read("sys/mounts"), api.read("sys/auth")
        paths = ["sys/audit", "sys/storage/raft/autopilot/configuration"]
        paths += [f"sys/policies/acl/{name}" for name in api.walk("sys/policies/acl/")]
        for method in methods:
            roles = f"auth/{method}{'roles' if method == 'token/' else 'role'}/"
            paths += [f"auth/{method}config", *(roles + name for name in api.walk(roles))]
        for mount, settings in mounts.items():
            if settings["type"] == "kv":
                paths += self._paths_of_kv(api, mount, (settings["options"] or {}).get("version"))
        return (
            {f"sys/mounts/{mount}": settings for mount, settings in mounts.items()}
            | {f"sys/auth/{method}": settings for method, settings in methods.items()}
            | {"key term": api.read("sys/key-status")["term"]}
            | {path: api.read(path) for path in paths}
        )

    @staticmethod
    def _paths_of_kv(api: VaultApi, mount: str, version: str | None) -> list[str]:
        if version != "2":
            return [] if mount == f"{TEST_AREA}/" else [mount + name for name in api.walk(mount)]
        paths = [f"{mount}config"]
        for name in [] if mount == f"{TEST_AREA}/" else api.walk(f"{mount}metadata/"):
            paths.append(f"{mount}metadata/{name}")
            paths += [f"{mount}data/{name}?version={number}" for number in api.read(f"{mount}metadata/{name}")["versions"]]
        return paths

    def test_data(self) -> list[str]:
        return self.api().walk(f"{TEST_AREA}/metadata/")
