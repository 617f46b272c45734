"""Sockets in the network of the node or of a pod."""

import ctypes
import http.client
import json
import os
import socket
import ssl
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from .cluster import Cluster
from .commands import StagingError

CLONE_NEWNET = 0x40000000
LIBC = ctypes.CDLL(None, use_errno=True)


def socket_of(pid: int) -> socket.socket:
    """Returns a TCP socket in the network namespace of a process."""

    def make() -> socket.socket:
        with Path(f"/proc/{pid}/ns/net").open("rb") as namespace:
            if LIBC.setns(namespace.fileno(), CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), f"setns: {os.strerror(ctypes.get_errno())}")
        return socket.socket()

    with ThreadPoolExecutor(1) as thread:  # only this thread enters the namespace
        return thread.submit(make).result()


def request(cluster: Cluster, address: str, port: int, method: str, path: str, body: object = None,
            headers: Mapping[str, str] | None = None, tls: tuple[ssl.SSLContext, str] | None = None) -> tuple[int, str]:
    """Sends an HTTP request from the node, with `body` as JSON. `tls` has the server's name. Returns the status and the text."""
    with closing(http.client.HTTPConnection(address, port)) as connection:
        try:
            connection.sock = socket_of(cluster.node_pid)
            connection.sock.settimeout(3)
            connection.sock.connect((address, port))
            if tls:
                connection.sock = tls[0].wrap_socket(connection.sock, server_hostname=tls[1])
            connection.sock.settimeout(60)
            connection.request(method, path, None if body is None else json.dumps(body), headers or {})
            response = connection.getresponse()
            return response.status, response.read().decode()
        except (OSError, http.client.HTTPException) as error:
            raise StagingError(f"{method} {address}:{port}{path}: {error!r}") from error
