"""Serves many stores over HTTP and the driver protocol, and prints their journals.

All data lives in one process, that of the first node. The other nodes and the drivers hand it their descriptors (hand_over.py).
"""

import asyncio
import contextlib
import functools
import json
import os
import pathlib
import socket
import time
import urllib.parse
from typing import Any

from .hand_over import SOCKET, hand_over
from .seeds import case_of
from .store import Answer, Request, Store

STATUSES = {"ok": 200, "error": 200, "conflict": 409, "unknown": 500}
DRIVER_ERRORS = {"conflict": "conflict", "error": "server error", "refused": "no connection", "unknown": "connection lost"}


@functools.cache
def store_of(seed: int) -> Store:
    return Store(case_of(seed))


def ask(seed: int, connected: float, op: str, key: int, value: Any) -> Answer:
    request = Request(round(time.monotonic(), 4), round(connected, 4), op, key, value)
    print("journal", json.dumps([seed, *request]), flush=True)
    return store_of(seed).answer(request)


def send(transport: asyncio.WriteTransport, text: str, delay: float = 0) -> None:
    if delay:
        asyncio.get_running_loop().call_later(delay, send, transport, text)
    elif not transport.is_closing():
        transport.write(text.encode())


async def serve_http(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Requests have no body: /SEED/OPERATION?key=1&value=2&expected=3."""
    connected = time.monotonic()
    with contextlib.closing(writer), contextlib.suppress(asyncio.IncompleteReadError, ConnectionError):
        while True:
            path, _, query = (await reader.readuntil(b"\r\n\r\n")).split()[1].decode().partition("?")
            given = {name: json.loads(text) for name, text in urllib.parse.parse_qsl(query)}
            answer, value = Answer("ok"), given.get("value")
            if path != "/health":
                _, seed, op = path.split("/")
                argument = [given.get("expected"), value] if op == "cas" else value
                answer = ask(int(seed), connected, op, given.get("key", 0), argument)
            if answer.kind == "refused":  # the stores share a port, so only the first request shows which one is meant
                return
            if answer.kind != "hang":
                body = json.dumps({"value": answer.value, "id": value} if answer.kind == "ok" else {"errors": [answer.kind]})
                send(writer.transport, f"HTTP/1.1 {STATUSES[answer.kind]} -\r\nContent-Length: {len(body)}\r\n\r\n{body}",
                     answer.delay)


async def serve_driver(seed: int, requests: int, answers: int) -> None:
    loop, reader, connected = asyncio.get_running_loop(), asyncio.StreamReader(), time.monotonic()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), os.fdopen(requests, "rb"))
    output, _ = await loop.connect_write_pipe(asyncio.Protocol, os.fdopen(answers, "wb"))
    greeting = json.loads(await reader.readline())
    if "accounts" in greeting and not greeting.get("reopen"):
        ask(seed, connected, "open accounts", 0, [greeting["balance"]] * greeting["accounts"])
    send(output, json.dumps({"ready": True, "cas": True, "reopen": True, "connect": True}) + "\n")
    async for line in reader:
        asked = json.loads(line)
        answer = ask(seed, connected, asked["op"], asked.get("key", 0), asked.get("value"))
        if answer.kind == "hang":
            continue
        reply = {"id": asked["id"], "kind": answer.kind if answer.kind in ("ok", "unknown") else "fail"}
        if answer.kind != "ok":
            reply["error"] = DRIVER_ERRORS[answer.kind]
        elif asked["op"] == "issue":
            reply["keep"] = {"id": asked["value"]}
        else:
            reply["value"] = answer.value
        send(output, json.dumps(reply) + "\n", answer.delay)
    output.close()


async def serve_port(port: socket.socket) -> None:
    await (await asyncio.start_server(serve_http, sock=port, backlog=1024)).serve_forever()


async def take_over(peer: socket.socket) -> None:
    with peer:
        peer.setblocking(True)
        seed, descriptors, _, _ = await asyncio.to_thread(socket.recv_fds, peer, 32, 2)
        await (serve_port(socket.socket(fileno=descriptors[0])) if seed == b"http" else serve_driver(int(seed), *descriptors))


async def serve(port: socket.socket, peers: socket.socket) -> None:
    peers.setblocking(False)
    async with asyncio.TaskGroup() as tasks:
        tasks.create_task(serve_port(port))
        while True:
            peer, _ = await asyncio.get_running_loop().sock_accept(peers)
            tasks.create_task(take_over(peer))


def main() -> None:
    port = socket.create_server(("0.0.0.0", int(os.environ["PORT"])))
    # The shared name appears only once its socket listens.
    own = f"{SOCKET}.{socket.gethostname()}"
    peers = socket.create_server(own, family=socket.AF_UNIX)
    try:
        pathlib.Path(SOCKET).symlink_to(own)
    except FileExistsError:
        hand_over("http", port.fileno())
    else:
        asyncio.run(serve(port, peers))


if __name__ == "__main__":
    main()
