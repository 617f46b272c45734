"""Calls to Vault's HTTP API."""

import json
import ssl
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..cluster import Cluster
from ..commands import require
from ..network import request


@dataclass(frozen=True)
class VaultApi:
    cluster: Cluster
    address: str
    token: str = ""
    ca: Path | None = None
    server_name: str = ""

    def call(self, method: str, path: str, body: object = None, also: tuple[int, ...] = ()) -> Any:
        """`also` lists the statuses besides 200 and 204 that are no failure."""
        tls = (ssl.create_default_context(cafile=self.ca), self.server_name) if self.ca else None
        status, text = request(self.cluster, self.address, 8200, method, f"/v1/{path}", body, {"X-Vault-Token": self.token}, tls)
        require(status in (200, 204, *also), f"Vault answers {method} {path} with {status}: {text}")
        return json.loads(text or "{}")

    def write(self, path: str, /, **body: object) -> Any:
        return self.call("POST", path, body)

    def read(self, path: str) -> Any:
        """Returns None if there is nothing at `path`."""
        return self.call("GET", path, also=(404,)).get("data")

    def walk(self, path: str, below: str = "") -> list[str]:
        """Lists `path` recursively. The names are relative to it."""
        names: list[str] = []
        for key in self.call("LIST", path + below, also=(404,)).get("data", {}).get("keys", []):
            names += self.walk(path, below + key) if key.endswith("/") else [below + key]
        return names
