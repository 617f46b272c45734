"""Three PostgreSQL nodes under Patroni, in synchronous mode."""

import json
from typing import Any

from ..clients import run_client
from ..commands import eventually, require
from ..network import request
from ..pods import Pod
from .component import HERE, TEST_AREA, Component

NOT_SYSTEM = "nspname !~ '^pg_' AND nspname <> 'information_schema'"
RELATIONS = f"pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE {NOT_SYSTEM}"
OF_THE_SERVER = {
    "roles": "SELECT * FROM pg_authid",
    "memberships": "SELECT * FROM pg_auth_members",
    "databases": "SELECT oid, datname, datdba, datallowconn, datconnlimit, datacl FROM pg_database",
    "settings of roles": "SELECT * FROM pg_db_role_setting",
    # A failover changes the others.
    "settings": "SELECT name, setting FROM pg_file_settings WHERE name !~ '^(primary_|recovery_|synchronous_standby_names)'",
    "host rules": "SELECT * FROM pg_hba_file_rules",
}
OF_A_DATABASE = {
    "schemas": f"SELECT nspname, nspowner, nspacl FROM pg_namespace WHERE {NOT_SYSTEM}",
    "relations": f"SELECT c.oid, nspname, relname, relkind, relowner, relacl FROM {RELATIONS}",
    "functions": "SELECT proname, proowner, proacl FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace "
                 f"WHERE {NOT_SYSTEM} OR proacl IS NOT NULL",
    "default grants": "SELECT * FROM pg_default_acl",
    "extensions": "SELECT extname, extversion FROM pg_extension",
    "rows": "SELECT nspname, relname, "
            "query_to_xml(format('SELECT * FROM %s t ORDER BY t::text', c.oid::regclass), true, true, '') "
            f"FROM {RELATIONS} AND relkind = 'r'",
}


class Postgres(Component):
    namespace = "database"
    stateful_set = "orders"
    service = "orders"
    replicas = 3
    ports = (5432,)  # Patroni's port has a backlog of 5, which probes would fill

    def environment(self) -> dict[str, str]:
        return {
            "PGHOST": self.address_of(self.service),
            "PGUSER": "postgres",
            "PGPASSWORD": "test-only-superuser",
            "PGDATABASE": "postgres",
            "PGCONNECT_TIMEOUT": "5",
            "PGTARGETSESSIONATTRS": "primary",
            "PSQLRC": str(self.directory / "psqlrc"),
        }

    def install(self) -> None:
        (self.directory / "psqlrc").write_text("\\set ON_ERROR_STOP on\n")
        self.make_volumes()
        self.start()
        eventually("PostgreSQL", self.check_health)
        run_client(self.cluster, self.environment(), "psql", f"--file={HERE / 'postgres-data.sql'}")

    def start(self) -> None:
        self.apply("postgres.yaml")

    def select(self, queries: dict[str, str], database: str = "postgres") -> dict[str, list[dict[str, Any]]]:
        """Returns the sorted rows of each query."""
        columns = ", ".join(f"(SELECT coalesce(json_agg(q ORDER BY q::text), '[]') FROM ({sql}) q)" for sql in queries.values())
        environment = self.environment() | {"PGDATABASE": database}
        output = run_client(self.cluster, environment, "psql", "-qAt", f"--command=SELECT json_build_array({columns})")
        return dict(zip(queries, json.loads(output), strict=True))

    def patroni(self, pod: Pod, method: str, path: str, body: object = None) -> str:
        status, text = request(self.cluster, pod.address, 8008, method, path, body)
        require(status == 200, f"Patroni of {pod} answers {method} {path} with {status}: {text}")
        return text

    def check_servers(self, pods: list[Pod]) -> None:
        roles = sorted(member["role"] for member in json.loads(self.patroni(pods[0], "GET", "/cluster"))["members"])
        require(roles == ["leader", "replica", "sync_standby"], f"Patroni's members are {roles}")
        self.check_standbys(["streaming async", "streaming sync"])

    def check_standbys(self, expected: list[str]) -> None:
        rows = self.select({"standbys": "SELECT state, sync_state FROM pg_stat_replication"})["standbys"]
        standbys = [f"{row['state']} {row['sync_state']}" for row in rows]
        require(standbys == expected, f"the standbys are {standbys}")

    def snapshot(self) -> dict[str, Any]:
        found: dict[str, Any] = self.select(OF_THE_SERVER)
        for name in [row["datname"] for row in found["databases"] if row["datallowconn"] and row["datname"] != TEST_AREA]:
            found |= {f"{what} of {name}": rows for what, rows in self.select(OF_A_DATABASE, name).items()}
        return found | {"the manager's configuration": self.manager_settings()}

    def manager_settings(self) -> Any:
        config = self.cluster.get("endpoints", "orders-config", "--namespace=database")["metadata"]["annotations"]["config"]
        return json.loads(config)

    def test_data(self) -> list[str]:
        if not self.select({"found": f"SELECT FROM pg_database WHERE datname = '{TEST_AREA}'"})["found"]:
            return []
        found = self.select({
            "schema": f"SELECT nspname AS name FROM pg_namespace WHERE {NOT_SYSTEM} AND nspname <> 'public'",
            "relation": f"SELECT nspname || '.' || relname AS name FROM {RELATIONS} AND relkind <> 'i'",
        }, TEST_AREA)
        return [f"{what} {row['name']}" for what, rows in found.items() for row in rows]
