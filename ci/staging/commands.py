"""Running programs, and waiting for conditions."""

import os
import shlex
import subprocess
import time
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path


class StagingError(Exception):
    """A step of the rig failed. It says nothing about chamber."""


def cache() -> Path:
    default = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "chamber"
    return Path(os.environ.get("CHAMBER_CACHE") or default)


def run(*words: str | Path, stdin: str = "", env: Mapping[str, str] | None = None, timeout: float = 120) -> str:
    """Returns the standard output. `env` replaces the environment."""
    command = [str(word) for word in words]
    try:
        done = subprocess.run(command, input=stdin, env=env, timeout=timeout, capture_output=True, text=True)
    except subprocess.TimeoutExpired as error:
        raise StagingError(f"{shlex.join(command)[:2000]} did not end in {timeout} s") from error
    if done.returncode != 0:
        raise StagingError(f"{shlex.join(command)[:2000]}: exit code {done.returncode}\n{done.stdout[-2000:]}{done.stderr}")
    return done.stdout


def require(condition: object, otherwise: str) -> None:
    if not condition:
        raise StagingError(otherwise)


def eventually[T](what: str, attempt: Callable[[], T], timeout: float = 180, every: float = 1) -> T:
    """Repeats `attempt` until it raises neither StagingError nor OSError."""
    deadline = time.monotonic() + timeout
    while True:
        try:
            return attempt()
        except (StagingError, OSError) as error:
            if time.monotonic() > deadline:
                raise StagingError(f"waited {timeout} s for {what}: {error}") from error
        time.sleep(every)


def side_by_side[T](jobs: Iterable[Callable[[], T]]) -> list[T]:
    with ThreadPoolExecutor(max_workers=64) as pool:
        return [future.result() for future in [pool.submit(job) for job in jobs]]
