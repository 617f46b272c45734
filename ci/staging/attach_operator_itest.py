"""Attached runs on the real CloudNativePG operator: python3 -m ci.staging.attach_operator_itest"""

import json
import unittest
from collections import Counter
from typing import ClassVar

from .attach_case import ACCOUNT, AttachCase, Staging
from .platform.cloudnative_pg import CloudNativePg
from .writer import Writer


class OperatedStaging(Staging):
    postgres = CloudNativePg
    components = ("postgres",)
    namespaces: ClassVar[dict[str, str]] = {"postgres": "database"}
    operator_rights = True


class Operator(AttachCase):
    staging_type = OperatedStaging

    def primary(self) -> str:
        return str(CloudNativePg(self.cluster).resource()["status"]["currentPrimary"])

    def test_a_killed_primary_loses_none_of_the_owners_rows(self) -> None:
        before = self.primary()
        with Writer(self.owner.postgres) as writer:
            command = self.start_run("postgres-primary-killed")
            command.wait()
            writer.stop()
            lost = sorted(writer.acknowledged.keys() - writer.stored())
        by_server = Counter(writer.acknowledged.values())
        print(f"the owner's rows: {by_server.total()} acknowledged, {len(lost)} lost; by server: {dict(by_server)}", flush=True)
        self.assertEqual(lost, [])
        self.expect(command, 0, r"kill postgres-\d: .*gone")
        self.assertNotEqual(self.primary(), before)
        self.assertGreaterEqual(len(by_server), 2, "the owner must have written before and after the failover")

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
