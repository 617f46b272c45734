"""A service for the tests of `chamber explore`. It keeps sets in Redis, and queues writes on its disk while Redis is away.

No single fault shows either of its mistakes:
  clears_outbox   It empties the outbox when it starts. That needs a restart while Redis is away.
  sets_up_once    Only its first start turns the outbox on. That needs a restart, and later an outage of Redis.
"""

import contextlib
import json
import os
import pathlib
import queue
import socket
import ssl
import threading
import time
import urllib.parse
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

MISTAKE = os.environ["MISTAKE"]
REDIS = urllib.parse.urlparse(os.environ["REDIS_URL"])
TLS = ssl.create_default_context()
OUTBOX = pathlib.Path("/node/data/outbox")
HAS_OUTBOX = MISTAKE != "sets_up_once" or not OUTBOX.exists()
LOCK = threading.Lock()


class Connection:
    def __init__(self) -> None:
        plain = socket.create_connection((REDIS.hostname, REDIS.port or 6379), timeout=1)
        self.stream = TLS.wrap_socket(plain, server_hostname=REDIS.hostname).makefile("rwb")
        self.call(f"AUTH {REDIS.username} {REDIS.password}")
        self.call(f"SELECT {REDIS.path[1:]}")

    def line(self) -> bytes:
        line = self.stream.readline()
        if not line.endswith(b"\n") or line.startswith(b"-"):
            raise ConnectionError(line)
        return line

    def call(self, command: str) -> list[int]:
        self.stream.write(f"{command}\r\n".encode())
        self.stream.flush()
        first = self.line()
        lines = [self.line() for _ in range(2 * int(first[1:]))] if first.startswith(b"*") else []
        return [int(line) for line in lines[1::2]]


IDLE: queue.LifoQueue[Connection] = queue.LifoQueue()


def redis(command: str) -> list[int]:
    try:
        connection = IDLE.get_nowait()
    except queue.Empty:
        connection = Connection()
    answer = connection.call(command)
    IDLE.put(connection)
    return answer


def sync(path: pathlib.Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def add(key: int, value: int) -> None:
    with contextlib.suppress(OSError):
        redis(f"SADD {key} {value}")
        return
    if HAS_OUTBOX:
        with LOCK:
            entry = OUTBOX / f"{key} {value}"
            entry.touch()
            sync(entry)
            sync(OUTBOX)


def read(key: int) -> list[int]:
    with LOCK:
        queued = [int(entry.name.split()[1]) for entry in OUTBOX.glob(f"{key} *")]
        if queued:
            sync(OUTBOX)  # a write whose own sync failed must not be shown and then vanish
    return sorted({*queued, *redis(f"SMEMBERS {key}")})


def deliver() -> None:
    while True:
        with contextlib.suppress(OSError):
            for entry in OUTBOX.iterdir():
                redis(f"SADD {entry.name}")
                with LOCK:
                    entry.unlink()
        time.sleep(0.1)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def respond(self) -> None:
        numbers = [int(part) for part in self.path.split("/")[2:]]
        status, values = 200, []
        try:
            if self.command == "POST":
                add(*numbers)
            elif numbers:
                values = read(*numbers)
        except OSError:
            status = 503
        body = json.dumps(values).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = respond


if __name__ == "__main__":
    OUTBOX.mkdir(exist_ok=True)
    if MISTAKE == "clears_outbox":
        for left in OUTBOX.iterdir():
            left.unlink()
    threading.Thread(target=deliver, daemon=True).start()
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("0.0.0.0", int(os.environ["PORT"])), Handler).serve_forever()
