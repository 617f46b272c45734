"""A small HTTP service for the tests: registers, lists and API keys in memory, with a journal in /node/data."""

import json
import os
import pathlib
import secrets
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

MISTAKE = os.environ.get("MISTAKE", "none")
JOURNAL = pathlib.Path("/node/data/journal")
LOCK = threading.Lock()
DATA: dict[str, Any] = dict(map(json.loads, JOURNAL.read_text().splitlines())) if JOURNAL.exists() else {}


def store(path: str, value: object) -> None:
    DATA[path] = value
    if MISTAKE != "forgets":
        with JOURNAL.open("a") as journal:
            journal.write(json.dumps([path, value]) + "\n")


def change(method: str, path: str, body: dict[str, Any]) -> tuple[int, object]:
    if path == "/keys":
        # Quotes and a command substitution: the key must stay text wherever chamber puts it.
        key = {"id": secrets.token_hex(8), "api_key": f"k'\"$(touch /node/run/hacked)-{secrets.token_hex(8)}"}
        store(f"/keys/{key['id']}", key["api_key"])
        if MISTAKE == "logs_keys":
            print("issued", key["api_key"], flush=True)
        return 201, key
    if method == "DELETE":
        if MISTAKE != "never_revokes":
            store(path, None)
        return 200, {}
    if method == "POST":
        store(path, [*DATA.get(path, []), body])
        return 201, {}
    version = DATA.get(path, {}).get("version", 0)
    if body.get("if_version", version) != version and MISTAKE != "ignores_version":
        return 409, {}
    store(path, {"value": body["value"], "version": version + 1})
    return 200, {}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def respond(self) -> tuple[int, object]:
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        if self.command != "GET":
            return change(self.command, self.path, body)
        if self.path == "/whoami":
            return (200 if self.headers["X-Api-Key"] in DATA.values() else 401), {}
        if self.path == "/health":
            return 200, {"node": os.environ.get("NODE")}
        return (200, DATA[self.path]) if self.path in DATA else (404, {"error": "not found"})

    def serve(self) -> None:
        with LOCK:
            status, answer = self.respond()
        text = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_GET = do_PUT = do_POST = do_DELETE = serve


ThreadingHTTPServer.request_queue_size = 256
ThreadingHTTPServer((os.environ.get("ADDRESS", ""), int(os.environ["PORT"])), Handler).serve_forever()
