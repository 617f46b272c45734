"""Makes a container image of an installed chamber and this machine's libraries, and loads it into a cluster."""

import hashlib
import io
import json
import os
import platform
import re
import shutil
import subprocess
import tarfile
import tempfile
from collections.abc import Iterable
from pathlib import Path

from .cluster import Cluster
from .commands import StagingError, require

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
TEXTS = {
    "/etc/passwd": "root:x:0:0::/root:/bin/sh\nnonroot:x:65532:65532::/tmp:/bin/sh\nnobody:x:65534:65534::/tmp:/bin/sh\n",
    "/etc/group": "root:x:0:\nnonroot:x:65532:\nnogroup:x:65534:\n",
    "/etc/nsswitch.conf": "passwd: files\ngroup: files\nhosts: files dns\n",
}
SYSTEM = ("/usr/lib/ssl/openssl.cnf", "/etc/ssl/openssl.cnf")


class Tree:
    """The files of an image. Each is a path on this machine, a text, or None for a directory."""

    def __init__(self) -> None:
        self.entries: dict[Path, Path | str | None] = {Path("/tmp"): None, Path("/root"): None}
        self.entries |= {Path(place): text for place, text in TEXTS.items()}
        self.entries |= {link: link for link in map(Path, ("/bin", "/sbin", "/lib", "/lib64")) if link.is_symlink()}

    def copy(self, source: Path, place: Path) -> None:
        for path in [source, *(source.rglob("*") if source.is_dir() else ())]:
            self.entries[place / path.relative_to(source)] = path

    def mirror(self, path: Path) -> None:
        """Copies `path` to the same place, with every symbolic link on the way to it."""
        for step in [*reversed(path.parents), path]:
            if step.is_symlink():
                link = step.parent.resolve() / step.name
                self.entries[link] = link
                self.mirror(link.parent / link.readlink() / path.relative_to(step))
                return
        require(path.exists(), f"{path} is not on this machine")
        self.copy(path.resolve(), path.resolve())

    def add_libraries(self) -> None:
        binaries = [str(path) for path in self.entries.values() if isinstance(path, Path) and is_binary(path)]
        # ldd fails for a static program, and still lists the libraries of the others.
        listed = subprocess.run(["ldd", *binaries], capture_output=True, text=True).stdout
        for library in set(re.findall(r"(/\S+) \(0x", listed)):
            self.mirror(Path(library))

    def write(self, file: Path) -> None:
        parents: dict[Path, Path | str | None] = {parent: None for place in self.entries for parent in place.parents[:-1]}
        with tarfile.open(file, "w") as layer:
            for place, source in sorted((parents | self.entries).items()):
                entry = tarfile.TarInfo(str(place.relative_to("/")))
                if isinstance(source, str):
                    add_text(layer, entry.name, source)
                elif source is not None and source.is_symlink():
                    entry.type, entry.linkname = tarfile.SYMTYPE, str(source.readlink())
                    layer.addfile(entry)
                elif source is None or source.is_dir():
                    entry.type, entry.mode = tarfile.DIRTYPE, 0o1777 if entry.name == "tmp" else 0o755
                    layer.addfile(entry)
                else:
                    entry.size, entry.mode = source.stat().st_size, 0o755 if os.access(source, os.X_OK) else 0o644
                    with source.open("rb") as content:
                        layer.addfile(entry, content)


def architecture() -> str:
    return {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]


def is_binary(path: Path) -> bool:
    if path.is_symlink() or not path.is_file() or not (os.access(path, os.X_OK) or ".so" in path.suffixes):
        return False
    with path.open("rb") as file:
        return file.read(4) == b"\x7fELF"


def add_text(archive: tarfile.TarFile, name: str, text: str) -> None:
    entry = tarfile.TarInfo(name)
    entry.size = len(text.encode())
    archive.addfile(entry, io.BytesIO(text.encode()))


def load(cluster: Cluster, prefix: Path, paths: Iterable[str | Path] = (), programs: Iterable[str] = ()) -> str:
    """Returns the name of an image that has `prefix` as /usr, with no entry point and root as its user.

    `paths` (files or directories) and `programs` (found on PATH) keep their places. Every binary brings its libraries.
    """
    require((prefix / "bin/chamber").exists(), f"{prefix} has no bin/chamber; `cmake --install BUILD --prefix DIR` makes one")
    tree = Tree()
    tree.copy(prefix.resolve(), Path("/usr"))
    for path in (*SYSTEM, *paths):
        tree.mirror(Path(path).absolute())
    for program in programs:
        found = shutil.which(program, path=PATH)
        if found is None:
            raise StagingError(f"{program} is not in {PATH}")
        tree.mirror(Path(found))
    tree.add_libraries()
    return load_tree(cluster, tree, "chamber")


def load_tree(cluster: Cluster, tree: Tree, repository: str) -> str:
    with tempfile.TemporaryDirectory(dir=cluster.directory) as folder:
        layer, archive = Path(folder, "layer.tar"), Path(folder, "image.tar")
        tree.write(layer)
        with layer.open("rb") as file:
            digest = hashlib.file_digest(file, "sha256").hexdigest()
        name = f"localhost/{repository}:{digest[:16]}"
        ctr = ("ctr", "--namespace=k8s.io", "images")
        if name in cluster.on_node(*ctr, "list", "--quiet").split():
            return name
        config = {
            "architecture": architecture(),
            "os": "linux",
            "config": {"Env": [f"PATH={PATH}"]},
            "rootfs": {"type": "layers", "diff_ids": [f"sha256:{digest}"]},
        }
        with tarfile.open(archive, "w") as image:
            add_text(image, "manifest.json", json.dumps([{"Config": "config.json", "RepoTags": [name], "Layers": [layer.name]}]))
            add_text(image, "config.json", json.dumps(config))
            image.add(layer, layer.name)
        with archive.open("rb") as file:
            command = [*cluster.docker.command, "exec", "--interactive", cluster.node, *ctr, "import", "-"]
            done = subprocess.run(command, stdin=file, capture_output=True, text=True, timeout=600)
        require(done.returncode == 0, f"the node did not take the image: {done.stderr}")
    return name
