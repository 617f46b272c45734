"""The owner's client programs. They run in the node's network, where Services keep their addresses through a failover."""

import os
import shlex
import shutil
from collections.abc import Mapping
from pathlib import Path

from .cluster import Cluster
from .commands import StagingError, cache, run

INSTALLED_BY = {"vault": "chamber servers get", "psql": "ci/deps --kind", "mc": "ci/deps --kind"}


def command_of(cluster: Cluster, program: str) -> list[str]:
    # The cache comes first, because `mc` on PATH may be Midnight Commander.
    folders = [cache() / "tools/bin", *sorted(cache().glob("servers/vault/*/bin"), reverse=True), os.environ["PATH"]]
    found = shutil.which(program, path=":".join(map(str, folders)))
    if found is None:
        raise StagingError(f"{program} is not installed; run {INSTALLED_BY[program]}")
    return ["nsenter", f"--net=/proc/{cluster.node_pid}/ns/net", found]


def base_environment(cluster: Cluster) -> dict[str, str]:
    return {"PATH": os.environ["PATH"], "HOME": str(cluster.directory), "LC_ALL": "C.UTF-8"}


def run_client(cluster: Cluster, environment: Mapping[str, str], program: str, *words: str) -> str:
    return run(*command_of(cluster, program), *words, env={**base_environment(cluster), **environment})


def write_wrapper(cluster: Cluster, program: str, folder: Path) -> None:
    (folder / program).write_text(f'#!/bin/sh\nexec {shlex.join(command_of(cluster, program))} "$@"\n')
    (folder / program).chmod(0o755)
