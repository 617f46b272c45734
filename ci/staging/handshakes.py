"""Tests links with TCP handshakes. The kernel answers those, so a busy server does not make a link look slow."""

import errno
import os
import selectors
import socket
import struct
import time
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path

from .network import socket_of
from .pods import GONE

PATIENCE = 0.9  # seconds; after 1 s the kernel would repeat a lost packet
SLOW = 0.015  # seconds
ROUNDS = 3
RTT_IN_TCP_INFO = struct.Struct("68xI")  # microseconds
LISTEN = "0A"


@dataclass(frozen=True)
class Link:
    name: str
    source: int  # a process in the client's network
    target: int  # a process in the server's network
    address: str
    port: int
    listening_port: int  # differs from `port` behind a Service


def listens(link: Link) -> bool:
    with suppress(*GONE):
        tables = [Path(f"/proc/{link.target}/net/{name}") for name in ("tcp", "tcp6")]
        rows = [line.split() for table in tables if table.exists() for line in table.read_text().splitlines()]
        return any(row[3] == LISTEN and row[1].endswith(f":{link.listening_port:04X}") for row in rows)
    return False


def shake(links: list[Link]) -> dict[Link, tuple[int, float]]:
    """Returns the error number and the kernel's round-trip time for each link whose client still exists."""
    results: dict[Link, tuple[int, float]] = {}
    with ExitStack() as stack, selectors.DefaultSelector() as waiting:
        for link in links:
            with suppress(*GONE):
                client = stack.enter_context(socket_of(link.source))
                client.setblocking(False)
                error = client.connect_ex((link.address, link.port))
                results[link] = (errno.ETIMEDOUT if error == errno.EINPROGRESS else error, 0)
                if error in (0, errno.EINPROGRESS):
                    waiting.register(client, selectors.EVENT_WRITE, (link, client))
        deadline = time.monotonic() + PATIENCE
        while waiting.get_map() and (events := waiting.select(deadline - time.monotonic())):
            for key, _ in events:
                link, client = key.data
                (rtt,) = RTT_IN_TCP_INFO.unpack(client.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, RTT_IN_TCP_INFO.size))
                results[link] = (client.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR), rtt / 1e6)
                waiting.unregister(client)
    return results


def harmed(links: list[Link]) -> dict[Link, str]:
    """A link is harmed if one of its handshakes fails, or if all are slow."""
    found: dict[Link, str] = {}
    listened = {link for link in links if listens(link)}
    suspects, fastest = links, dict.fromkeys(links, PATIENCE)
    for _ in range(ROUNDS):
        results, suspects = shake(suspects), []
        for link, (error, rtt) in results.items():
            if error == 0:
                fastest[link] = min(fastest[link], rtt)
                suspects.append(link)
            elif error == errno.ETIMEDOUT:
                found[link] = "no answer"
            elif error != errno.ECONNREFUSED:
                found[link] = os.strerror(error)
            elif link in listened and listens(link):
                found[link] = "refused, although the server listens"
    return found | {link: f"slow ({fastest[link] * 1000:.0f} ms)" for link in suspects if fastest[link] > SLOW}
