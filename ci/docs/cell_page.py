"""Writes harness/docs/tables/inside-a-cell.md from a running cell: python3 ci/docs/cell_page.py PROGRAM [--check]."""

import difflib
import json
import pathlib
import re
import subprocess
import sys
import tempfile

PAGE = pathlib.Path(__file__).resolve().parents[2] / "harness/docs/tables/inside-a-cell.md"
# The stand-in has the same files and roles as ZITADEL, and needs no download.
STACK = ("{vault: 3, postgres: {nodes: 2, backups: true}, identity: {nodes: 1, engine: standin}, objectstore: 1, "
         "pooler: 1, redis: 1}")
HEAD = """# Inside a cell

`ci/docs/cell_page.py` generates this page from a running cell. It lists what [your commands](../runbooks.md) find there.
Nodes are named `COMPONENT-0`, `COMPONENT-1` and so on, and each name resolves in every node.
PostgreSQL has an agent and its files only with `backups: true`.

Every node has its own `/node`, which is also `$HOME`. A command with `on` or `ssh` may change its files,
and a server reads them at its next start or reload.
A Vault Agent rewrites the files that it renders into `secrets/`. The data is in `/node/data`.
The active Vault node writes `/node/audit/audit.log`, which a standby may lack.

After `setup`, each PostgreSQL load creates a table of its name in `$PGDATABASE`, such as `postgres_append` for `postgres.append`.
It has the columns `key` and `value`, and for the model `append` also `id`.

## With your files

With an [environment's files](../virtual-machines.md#your-files), a node of a `local` cell has these too:

- The names under `hosts`, in its resolver and its certificate. An address there works only in the files and with `ssh`.
- Your ports, TLS or none, scope and stanza. chamber's clients and variables follow. etcd stays the cell's.
- Your data directories, log files and certificates. `/node/data` and `/node/config` lead to the same files.
- The configuration at `/etc/vault.d/vault.hcl`, `/etc/patroni/patroni.yml`, `/etc/haproxy/haproxy.cfg`,
  `/etc/pgbouncer/pgbouncer.ini` and `/etc/pgbackrest/pgbackrest.conf`. The server reads it there.
- The files under `copy` for its component.

A cell with files or commands has its programs in `/usr/bin` and `/usr/local/bin` too.
Each node may create files in `/etc`, `/opt`, `/srv`, `/var`, `/usr/local` and new top directories. They end with the cell.
"""


class Cell:
    def __init__(self, program: str, runs: str) -> None:
        self.command = [program, "--runs", runs]

    def chamber(self, *arguments: str) -> str:
        return subprocess.run([*self.command, *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout

    def lines(self, command: str, node: str = "operator") -> list[str]:
        return self.chamber("exec", "operator", "ssh", "-n", node, command).splitlines()


def code(words: list[str]) -> str:
    return ", ".join(f"`{word}`" for word in sorted(set(words)))


def table(title: str, head: list[str], rows: list[list[str]]) -> str:
    return f"\n## {title}\n\n" + "".join(f"| {' | '.join(row)} |\n" for row in [head, ["---"] * len(head), *rows])


def node_rows(cell: Cell) -> list[list[str]]:
    names: dict[str, list[str]] = {}
    for line in cell.lines("cat /etc/hosts"):
        names.setdefault(line.split()[0], []).extend(line.split()[1:])
    rows = []
    for own in names.values():
        node = own[0]
        units = cell.lines("systemctl list-units", node) if node.endswith("-0") and not node.startswith("platform") else []
        if not units:
            continue
        sockets = [line.split() for line in cell.lines("cat /proc/net/tcp /proc/net/tcp6", node)]
        ports = [str(int(one[1].split(":")[1], 16)) for one in sockets if one[3] == "0A" and set(one[1].split(":")[0]) == {"0"}]
        # Only the active Vault node is sure to have an audit log.
        files = cell.lines("find * -type f ! -path 'audit/*' ! -path 'data/*' ! -path 'run/*' ! -path 'operator/*'", node)
        names_of_units = [unit.split(".")[0].strip() for unit in units if ".service" in unit]
        rows.append([f"`{node}`", code(names_of_units), code(ports), code(own[1:]), code(files)])
    return sorted(rows)


def secret_rows(cell: Cell, path: str = "secret/") -> list[list[str]]:
    rows = []
    for name in json.loads("".join(cell.lines(f"vault kv list -format=json {path}"))):
        if name.endswith("/"):
            rows += secret_rows(cell, path + name)
        else:
            fields = json.loads("".join(cell.lines(f"vault kv get -format=json {path}{name}")))["data"]["data"]
            rows.append([f"`{path}{name}`", code(list(fields))])
    return rows


def page_of(cell: Cell) -> str:
    mounts = []
    for kind, prefix in (("secrets", ""), ("auth", "auth/")):
        listed = json.loads("".join(cell.lines(f"vault {kind} list -format=json")))
        mounts += [[f"`{prefix}{path}`", mount["type"]] for path, mount in sorted(listed.items())]
    query = ("select rolname, rolsuper, coalesce(string_agg(datname, ' '), '') from pg_roles r "
             "left join pg_database on datdba = r.oid and not datistemplate"
             " where rolname !~ '^(pg_|v-)' group by 1, 2 order by 1")
    roles = [line.split("|") for line in cell.lines(f'psql -Atc "{query}"')]
    places = re.compile(r"(.*_URL|.*_ENDPOINTS|PGHOST|PGPORT|PGDATA|PGDATABASE|PATRONI_SCOPE|STEP_DIR|VAULT_ADDRS)=(.*)")
    variables = [[f"`{found[1]}`", f"`{found[2]}`"] for found in map(places.fullmatch, sorted(cell.lines("env"))) if found]
    return (HEAD + table("Nodes", ["Node", "Units", "Ports", "Other names", "Files in `/node`"], node_rows(cell))
            + "\nThe unit of your own service has its name. `openbao` is another name of the unit `vault`.\n"
            + table("Addresses", ["Variable", "Value"], variables)
            + "\nEvery server has TLS with the cell's CA, and etcd needs no login.\n"
            + table("Vault's mounts", ["Path", "Type"], mounts)
            + table("Vault's secrets", ["Path", "Fields"], secret_rows(cell))
            + table("Database roles", ["Role", "Superuser", "Owns"],
                    [[f"`{name}`", "yes" if is_super == "t" else "no", code(owns.split())] for name, is_super, owns in roles]))


def main() -> int:
    with tempfile.TemporaryDirectory() as runs:
        cell = Cell(sys.argv[1], runs)
        # It ends with this process.
        arguments = ["up", "vault-leader-killed", "--attached", "--operator", "--set", f"stack={STACK}"]
        with subprocess.Popen([*cell.command, *arguments], stdout=subprocess.PIPE, text=True) as up:
            try:
                if up.stdout is None or not up.stdout.readline():
                    return 3
                page = page_of(cell)
            finally:
                up.terminate()
    if "--check" not in sys.argv:
        PAGE.write_text(page)
    print(*difflib.unified_diff(PAGE.read_text().splitlines(), page.splitlines(), lineterm=""), sep="\n")
    return int(PAGE.read_text() != page)


if __name__ == "__main__":
    sys.exit(main())
