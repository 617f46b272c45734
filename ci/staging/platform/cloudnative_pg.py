"""Three PostgreSQL nodes under the real CloudNativePG operator, with one synchronous standby required."""

from pathlib import Path
from typing import Any

from .. import image
from ..commands import cache, eventually, require
from ..pods import Pod
from .postgres import Postgres


class CloudNativePg(Postgres):
    service = "orders-rw"

    def volumes(self) -> list[Path]:
        return [Path("/var/lib/staging", self.namespace, f"orders-{i + 1}") for i in range(self.replicas)]

    def start(self) -> None:
        self.install_operator()
        eventually("the operator's webhook", lambda: self.apply("cloudnative_pg.yaml"), 300, every=3)
        self.cluster.kubectl("wait", "--for=jsonpath={.status.readyInstances}=3", "cluster/orders", "--namespace=database",
                             "--timeout=600s", timeout=630)

    def install_operator(self) -> None:
        releases = sorted(cache().glob("servers/cloudnative-pg/*/share/releases/cnpg-*.yaml"))
        require(releases, "the operator is not installed; run chamber servers get cloudnative-pg")
        server = releases[0].parents[2]
        tree = image.Tree()
        for place in ("/manager", f"/operator/manager_{image.architecture()}"):
            tree.copy(server / "bin/cloudnative-pg", Path(place))
        tree.add_libraries()
        changes = {
            f"ghcr.io/cloudnative-pg/cloudnative-pg:{server.name}": image.load_tree(self.cluster, tree, "cloudnative-pg"),
            "imagePullPolicy: Always": "imagePullPolicy: Never",
            "limits:\n            cpu: 100m\n": "limits:\n",  # as in a cell, no server has a CPU limit
        }
        manifests = releases[0].read_text()
        for old, new in changes.items():
            require(old in manifests, f"{releases[0]} has no {old}")
            manifests = manifests.replace(old, new)
        self.cluster.isolate()  # it raises an error unless traffic to the outside is refused
        self.cluster.apply(manifests)

    def resource(self) -> Any:
        return self.cluster.get("cluster", "orders", "--namespace=database")

    def check_servers(self, pods: list[Pod]) -> None:
        phase = self.resource()["status"]["phase"]
        require(phase == "Cluster in healthy state", phase)
        self.check_standbys(["streaming quorum"] * (len(pods) - 1))

    def snapshot(self) -> dict[str, Any]:
        """A new primary salts the operator's passwords anew, and has another checksum of its configuration."""
        found = super().snapshot()
        for role in found["roles"]:
            if role["rolname"] in ("postgres", "orders"):
                del role["rolpassword"]
        found["settings"] = [row for row in found["settings"] if not row["name"].startswith("cnpg.")]
        return found

    def manager_settings(self) -> Any:
        return self.resource()["spec"]
