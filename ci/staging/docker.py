"""The Docker side of a cluster: its network, and the removal of all that has its name."""

import os
import subprocess
from contextlib import suppress
from pathlib import Path

from .commands import StagingError, eventually, require, run

SOCKETS = ("/var/run/docker.sock", "/run/chamber-docker/docker.sock")  # the second is that of ci/docker


def find_host() -> str:
    if host := os.environ.get("DOCKER_HOST"):
        return host
    for socket in SOCKETS:
        if subprocess.run(["docker", "--host", f"unix://{socket}", "version"], capture_output=True).returncode == 0:
            return f"unix://{socket}"
    raise StagingError("no Docker daemon answers; `sudo ci/docker` starts one")


class Docker:
    def __init__(self, host: str) -> None:
        self.host = host
        self.command = ["docker", "--host", host]

    def __call__(self, *words: str | Path, stdin: str = "") -> str:
        return run(*self.command, *words, stdin=stdin)

    def ensure_image(self, image: str, archive: str) -> None:
        if not self("images", "--quiet", image):
            run("sh", "-c", 'zstd -qdc "$1" | docker --host "$2" load', "sh", archive, self.host, timeout=600)

    def create_network(self, name: str) -> None:
        for third in range(250, 0, -1):  # chamber's cells count upwards
            try:
                self("network", "create", "--subnet", f"198.18.{third}.0/24", name)
                return
            except StagingError as error:
                if "overlap" not in str(error):
                    raise
        raise StagingError("no subnet of 198.18.0.0/16 is free")

    def remove(self, name: str) -> None:
        def containers() -> list[str]:
            return self("ps", "--all", "--quiet", "--no-trunc", "--filter", f"label=io.x-k8s.kind.cluster={name}").split()

        def attempt() -> None:
            for container in containers():
                thaw(container)
                run(*self.command, "rm", "--force", "--volumes", container, timeout=20)
            if name in self("network", "ls", "--format", "{{.Name}}").split():
                self("network", "rm", name)
            require(not containers(), "a container appeared during the removal")

        eventually(f"the removal of {name}", attempt)


def thaw(container: str) -> None:
    """With control groups v1, runc freezes a starting container briefly. If runc is killed then, the group can't be killed."""
    for folder, _, files in os.walk("/sys/fs/cgroup/freezer"):
        if container in folder and "freezer.state" in files:
            with suppress(FileNotFoundError, PermissionError):  # groups come and go, and only root may thaw one
                Path(folder, "freezer.state").write_text("THAWED")
