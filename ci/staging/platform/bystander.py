"""An idle web server, which also gives stop conditions something to watch."""

import json
from typing import Any

from ..commands import eventually, require
from ..network import request
from ..pods import Pod
from .component import Component


class Bystander(Component):
    namespace = "bystander"
    stateful_set = "web"
    replicas = 1
    ports = (8080,)

    # Inside the cluster.
    health_url = "http://web.bystander/health"
    prometheus_url = "http://web.bystander"

    def install(self) -> None:
        self.apply("bystander.yaml")
        eventually("the bystander", self.check_health)
        self.set_healthy(True)
        self.set_alert(False)

    def set_healthy(self, healthy: bool) -> None:
        """/health answers 200 or 404."""
        self._run("echo ok >/www/health" if healthy else "rm -f /www/health")

    def set_alert(self, firing: bool) -> None:
        """Every GET of /api/v1/query gives one sample, or none."""
        sample = {"metric": {"__name__": "ALERTS", "alertname": "ShopDown", "severity": "page"}, "value": [1700000000, "1"]}
        answer = {"status": "success", "data": {"resultType": "vector", "result": [sample] if firing else []}}
        self._run('echo "$1" >/www/next; mv /www/next /www/api/v1/query', json.dumps(answer))

    def check_servers(self, _pods: list[Pod]) -> None:
        status, _ = request(self.cluster, self.address_of("web"), 80, "GET", "/")
        require(status == 200, f"the bystander answers {status}")

    def snapshot(self) -> dict[str, Any]:
        return {pod.name: {"uid": pod.uid, "restarts": pod.restarts} for pod in self.pods()}

    def _run(self, script: str, *arguments: str) -> None:
        self.cluster.kubectl("exec", "--namespace=bystander", "web-0", "--", "sh", "-ec", script, "sh", *arguments)
