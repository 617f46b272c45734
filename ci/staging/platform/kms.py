"""A small Vault whose transit engine unseals the owner's Vault."""

from typing import Any

from ..commands import eventually
from ..pods import Pod
from .component import Component
from .vault_api import VaultApi

POLICY = 'path "transit/+/unseal" { capabilities = ["update"] }'


class Kms(Component):
    namespace = "kms"
    stateful_set = "kms"
    replicas = 1
    ports = (8200,)

    def api(self) -> VaultApi:
        return VaultApi(self.cluster, self.address_of("kms"), "test-only-kms")

    def install(self) -> None:
        self.apply("kms.yaml")
        eventually("the key service", lambda: self.api().call("GET", "sys/mounts"))
        self.api().write("sys/mounts/transit", type="transit")
        self.api().write("transit/keys/unseal")
        self.api().write("sys/policies/acl/unseal", policy=POLICY)

    def unseal_token(self) -> str:
        return str(self.api().write("auth/token/create-orphan", policies=["unseal"], period="768h")["auth"]["client_token"])

    def check_servers(self, _pods: list[Pod]) -> None:
        self.snapshot()

    def snapshot(self) -> dict[str, Any]:
        return {"key": self.api().call("GET", "transit/keys/unseal")["data"]}
