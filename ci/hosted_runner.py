"""Makes this process resemble a job on a hosted CI runner, for ci/matrix-test: an ordinary user with an installed chamber, no
network, and only the servers that the job's steps ask for."""
import ctypes
import json
import os
import shutil
import stat
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

NOBODY = 65534
CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
SYSTEM_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
CACHES = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
OUR_SERVERS = Path(os.environ.get("CHAMBER_CACHE") or CACHES / "chamber") / "servers"

# Building Alertmanager takes minutes. Where these servers are only looked for and never started, a script that prints
# the version takes their place.
PLACEHOLDERS = {
    "prometheus": ("prometheus", "prometheus, version 2.45.3"),
    "alertmanager": ("alertmanager", "alertmanager, version 0.28.1"),
    "blackbox-exporter": ("prometheus-blackbox-exporter", "blackbox_exporter, version 0.24.0"),
}


def write_script(file: Path, command: str) -> None:
    file.write_text(f"#!/bin/sh\n{command}\n")
    file.chmod(0o755)


def servers_here() -> dict[str, Any]:
    listed = subprocess.run(["chamber", "--json", "servers"], check=True, stdout=subprocess.PIPE).stdout
    return {server["name"]: server["found"] for server in json.loads(listed) if server.get("found")}


def link_or_copy(source: str, target: str) -> None:
    if Path(source).stat().st_dev == Path(target).parent.stat().st_dev:
        os.link(source, target)
    else:
        shutil.copy2(source, target)


def make_home(home: Path, names: Sequence[str], placeholders: bool) -> None:
    """A home directory with this machine's copy of each named server, and no other. Gets what this machine lacks."""
    (home / "bin").mkdir(parents=True)
    cache = home / ".cache/chamber/servers"
    cache.mkdir(parents=True)
    here = servers_here()
    for name in names:
        if placeholders and name in PLACEHOLDERS:
            program, version = PLACEHOLDERS[name]
            write_script(home / "bin" / program, f"echo '{version}'")
            continue
        if "@" in name:
            subprocess.run(["chamber", "servers", "get", name], check=True)
            folder = Path(*name.split("@"))
            if (OUR_SERVERS / folder).exists() and not (cache / folder).exists():  # otherwise it is the default one
                shutil.copytree(OUR_SERVERS / folder, cache / folder, symlinks=True, copy_function=link_or_copy)
            continue
        choices = [name, "standin"] if name == "zitadel" else [name]
        if not here.keys() & set(choices):
            subprocess.run(["chamber", "servers", "get", *([] if name == "zitadel" else [name])], check=True)
            here = servers_here()
        server = next(choice for choice in choices if choice in here)
        programs = {program: Path(path) for program, path in here[server]["programs"].items()}
        if here[server]["source"].startswith("cache: "):
            folder = next(iter(programs.values())).parent.parent
            shutil.copytree(folder, cache / server / folder.name, symlinks=True, copy_function=link_or_copy)
        elif not here[server]["source"].startswith("/"):  # chamber finds a package's own directory by itself
            for program, path in programs.items():
                (home / "bin" / program).symlink_to(path)


def environment_of(root: Path, home: str) -> dict[str, str]:
    return {"HOME": str(root / home), "PATH": f"{root}/prefix/bin:{root / home}/bin:{SYSTEM_PATH}", "LANG": "C.UTF-8"}


def mount(*arguments: str | Path) -> None:
    subprocess.run(["mount", *arguments], check=True)


def become_ordinary_user(root: Path) -> Path:
    """Gives up root for good, in private mount and network namespaces. Returns the path of `root` from then on."""
    if os.geteuid() != 0:
        return root
    # Only directories, for the files are hard links into this machine's cache. The installed chamber stays root's.
    for folder, _, _ in os.walk(root):
        if not Path(folder).is_relative_to(root / "prefix"):
            os.chown(folder, NOBODY, NOBODY)
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNS | CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "creating mount and network namespaces")
    mount("--make-rprivate", "/")
    # Runners let everybody open these devices; this machine may not.
    devices = root / "devices"
    devices.mkdir()
    mount("-t", "tmpfs", "-o", "dev,mode=0700", "none", devices)
    for device in (Path("/dev/fuse"), Path("/dev/net/tun")):
        node = devices / device.name
        os.mknod(node, stat.S_IFCHR, device.stat().st_rdev)
        node.chmod(0o666)
        mount("--bind", node, device)
    # The checkout may lie in a directory that only root can enter.
    mount("--bind", root, "/home")
    os.chdir("/home")
    os.setgroups([])
    os.setresgid(NOBODY, NOBODY, NOBODY)
    os.setresuid(NOBODY, NOBODY, NOBODY)
    return Path("/home")
