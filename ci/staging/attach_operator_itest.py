"""An attached run on the real CloudNativePG operator: python3 -m ci.staging.attach_operator_itest"""

import json
import unittest
from typing import ClassVar

from .attach_case import ACCOUNT, AttachCase, Staging
from .platform.cloudnative_pg import CloudNativePg


class OperatedStaging(Staging):
    postgres = CloudNativePg
    components = ("postgres",)
    namespaces: ClassVar[dict[str, str]] = {"postgres": "database"}
    level = "api"
    operator_rights = True


class Operator(AttachCase):
    staging_type = OperatedStaging

    def primary(self) -> str:
        return str(CloudNativePg(self.cluster).resource()["status"]["currentPrimary"])

    def test_a_switchover_needs_no_hint_and_writes_only_the_status(self) -> None:
        before = self.primary()
        self.expect(self.start_run("postgres-switchover", "--out", "run"), 0)
        self.assertNotEqual(self.primary(), before)
        writes = {(call.user, call.verb, call.resource) for call in self.calls()
                  if call.namespace == "database" and call.verb not in ("get", "list")}
        self.assertEqual(writes, {(ACCOUNT, "patch", "clusters/status")})
        budgets = json.loads((self.directory / "run/budgets.json").read_text())
        self.assertRegex(budgets["postgres.switchover_budget"]["source"], "wal_retrieve_retry_interval 5 s$")


if __name__ == "__main__":
    unittest.main()
