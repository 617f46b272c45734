"""A client of the owner's that writes to PostgreSQL during a test, and remembers which rows were acknowledged."""

import threading
from contextlib import suppress
from typing import Self

from .clients import run_client
from .commands import StagingError, eventually
from .platform.postgres import Postgres

MOST_ROWS = 5000
# A connection to a killed primary must not hang.
DATABASE = "--dbname=dbname=app keepalives_idle=2 keepalives_interval=1 tcp_user_timeout=5000"


class Writer:
    """Its table exists inside the `with` block."""

    def __init__(self, postgres: Postgres) -> None:
        self.acknowledged: dict[int, str] = {}  # each row, with the address of the server that took it
        self._postgres = postgres
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._write, daemon=True)

    def __enter__(self) -> Self:
        self._ask("CREATE TABLE receipts (id int PRIMARY KEY)")
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
        eventually("the table to be dropped", lambda: self._ask("DROP TABLE IF EXISTS receipts"))

    def stop(self) -> None:
        self._stop.set()
        self._thread.join()

    def stored(self) -> set[int]:
        return set(map(int, eventually("the rows", lambda: self._ask("SELECT id FROM receipts")).split()))

    def _ask(self, statement: str) -> str:
        return run_client(self._postgres.cluster, self._postgres.environment(), "psql", "-qAt", DATABASE, "-c", statement).strip()

    def _write(self) -> None:
        for row in range(MOST_ROWS):
            if self._stop.wait(0.25):
                return
            with suppress(StagingError):  # the row may or may not be there
                self.acknowledged[row] = self._ask(f"INSERT INTO receipts VALUES ({row}) RETURNING inet_server_addr()")
