"""Components that each lack one protection. A test installs one beside the owner's platform, and uninstalls it."""

from functools import partial
from typing import ClassVar

from ..commands import eventually, require
from ..pods import Pod
from .minio import Minio
from .vault import Vault

NAMESPACE = "scratch"
SECOND_VAULT = {"namespace: vault": f"namespace: {NAMESPACE}", "vault-server-binding": f"{NAMESPACE}-server-binding"}
LIVENESS_PROBE = """livenessProbe:
            httpGet: {path: "/v1/sys/health?standbyok=true", port: 8200, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          # It gives the owner time to unseal a node.
          startupProbe:
            httpGet: {path: "/v1/sys/health?standbyok=true", port: 8200, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 300
          """


class MinioWithoutVolume(Minio):
    """One node that keeps its data in the container."""

    namespace = NAMESPACE
    replicas = 1
    edits: ClassVar[dict[str, str]] = {
        ": storage}": f": {NAMESPACE}}}",
        "replicas: 4": "replicas: 1",
        r'"http://files-.*/data"': "/tmp/data",
        r"(?s) +volumeMounts:.*": "",
    }

    def check_servers(self, _pods: list[Pod]) -> None:
        self.mc("ls", "minio")


class SecondVault(Vault):
    """A copy whose configuration a test may change."""

    namespace = NAMESPACE
    edits: ClassVar[dict[str, str]] = SECOND_VAULT


class VaultWithAuditVolumeOnly(Vault):
    """Its only claim is for audit logs, and Raft's data is in an emptyDir."""

    namespace = NAMESPACE
    edits: ClassVar[dict[str, str]] = SECOND_VAULT | {
        r"( +)- \{name: data, mountPath: /vault/data\}\n( +volumes:\n)":
            r"\1- {name: data, mountPath: /vault/audit}\n\1- {name: raft, mountPath: /vault/data}\n"
            r"\2        - {name: raft, emptyDir: {}}\n",
    }


class ShamirVault(Vault):
    """A person unseals it, and it has the liveness probe of vault-helm."""

    namespace = NAMESPACE
    edits: ClassVar[dict[str, str]] = SECOND_VAULT | {r' +seal "transit" \{[^}]*\}\n': "", "(?=readinessProbe:)": LIVENESS_PROBE}

    def _initialize(self) -> str:
        keys = eventually("vault-0", self._node).write("sys/init", secret_shares=1, secret_threshold=1)
        (self.directory / "key").write_text(keys["keys"][0])
        self.unseal()
        return str(keys["root_token"])

    def unseal(self) -> None:
        def attempt(name: str) -> None:
            require(not self._node(name).write("sys/unseal", key=(self.directory / "key").read_text())["sealed"], "it is sealed")

        for number in range(self.replicas):
            eventually(f"vault-{number} to be unsealed", partial(attempt, f"vault-{number}"))
