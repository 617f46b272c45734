"""A process that removes a cluster when the process that made it ends, even by SIGKILL."""

import shutil
import subprocess
import sys
from pathlib import Path

from .docker import Docker


class Watcher:
    def __init__(self, docker: Docker, name: str, directory: Path) -> None:
        self._process = subprocess.Popen(
            [sys.executable, "-B", "-m", "staging.watcher", docker.host, name, str(directory)],
            cwd=Path(__file__).resolve().parents[1],
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            start_new_session=True,
        )

    def dismiss(self) -> None:
        self._process.communicate(b"dismissed")


def remove(docker: Docker, name: str, directory: Path) -> None:
    docker.remove(name)
    if directory.exists():
        shutil.rmtree(directory)


if __name__ == "__main__" and not sys.stdin.read():
    remove(Docker(sys.argv[1]), sys.argv[2], Path(sys.argv[3]))
