"""The shortest attached runs: python3 -m ci.staging.attach_landing_itest [CLASS[.TEST]…]"""

import unittest

from .attach_case import AttachCase

LOAD_ON_ALL = """\
name: all
about: A test.
stack: {vault: 3, postgres: 3, objectstore: 4}
load:
  - {workload: vault.register, rate: 20/s}
  - {workload: postgres.append, rate: 20/s}
  - {workload: objectstore.put_get, rate: 10/s}
duration: 6s
checks: [{no_lost_acks: vault.register}, {no_lost_acks: postgres.append}, {no_lost_acks: objectstore.put_get}]
"""


class Landing(AttachCase):
    def test_a_load_on_every_component_leaves_nothing(self) -> None:
        (self.directory / "all.yaml").write_text(LOAD_ON_ALL)
        self.write_attach_file(faults="none")
        command = self.start_run("all.yaml")
        self.expect(command, 0)
        for service in ("vault-active.vault", "orders.database", "files.storage"):
            self.assertRegex(command.output, rf"removed [1-9]\d* items of the run r\w+ from {service}")

    def test_a_partition_is_proven_and_removed(self) -> None:
        self.expect(self.start_run(self.write_scenario("do: partition, target: vault.standby.one, for: 4s", 10)), 0,
                    "now cannot within")
        self.assertEqual(self.owner.faults(), [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
