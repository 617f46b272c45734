"""What ci/tidy.py and ci/compile_alone.py know of the C++ sources: their headers, their flags, and which of them changed."""

import functools
import json
import os
import pathlib
import re
import shlex
import subprocess

BUILD = pathlib.Path("build/tidy")  # configured, not built
# Names the commit since which every change is checked. `ci/lint --mark-clean` moves it.
BASELINE = pathlib.Path("ci/tidy-baseline")
INCLUDE = re.compile(r'^#include (?:"([^"]+)"|<[^>]+>)', re.MULTILINE)


def git(*arguments: str) -> list[str]:
    return subprocess.run(["git", *arguments], check=True, capture_output=True, text=True).stdout.splitlines()


@functools.cache
def text_of(file: str) -> str:
    return pathlib.Path(file).read_text(encoding="utf-8")


def files_of_tree(*patterns: str) -> list[str]:
    names = git("ls-files", "--cached", "--others", "--exclude-standard", *patterns)
    return [name for name in names if pathlib.Path(name).exists()]


@functools.cache
def included_by(file: str) -> list[str]:
    return [name for name in INCLUDE.findall(text_of(file)) if name and pathlib.Path(name).exists()]


def headers_of(*files: str) -> set[str]:
    """Our headers that they include, directly or not."""
    found: set[str] = set()
    todo = list(files)
    while todo:
        new = set(included_by(todo.pop())) - found
        found |= new
        todo += new
    return found


def changed_files() -> set[str] | None:
    """Since the baseline, including uncommitted and new files. None means that everything has to be checked."""
    try:
        return {*git("diff", "--name-only", BASELINE.read_text().strip(), "--"),
                *git("ls-files", "--others", "--exclude-standard")}
    except (FileNotFoundError, subprocess.CalledProcessError):
        print(f"This clone lacks the commit in {BASELINE}, so every file is checked.")
        return None


def configure() -> tuple[list[str], list[str]]:
    """Returns the files that the build compiles, and flags for Clang that suit all of them."""
    subprocess.run(["cmake", "--preset", "release", "-B", BUILD], check=True, stdout=subprocess.DEVNULL)
    # Clang would take the system's standard library, which may be older than GCC's.
    libgcc = subprocess.run(["g++", "-print-libgcc-file-name"], check=True, capture_output=True, text=True).stdout
    flags = {"-std=gnu++23", f"--gcc-install-dir={pathlib.Path(libgcc).parent}"}
    commands = json.loads((BUILD / "compile_commands.json").read_text())
    for command in commands:
        line = command["command"].replace("-isystem ", "-isystem")
        flags.update(word for word in shlex.split(line) if word.startswith(("-D", "-I", "-isystem")))
    return [command["file"] for command in commands], sorted(flags)


def settings_of(program: str, flags: list[str]) -> list[str]:
    """What a result depends on besides the files. It is the same in every clone."""
    version = subprocess.run([program, "--version"], check=True, capture_output=True, text=True).stdout
    return [*re.findall(r"version \S+", version), *(flag.replace(str(pathlib.Path.cwd()), "") for flag in flags)]


def cache_folder(name: str) -> pathlib.Path:
    caches = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache")
    folder = pathlib.Path(os.environ.get("CHAMBER_CACHE") or caches / "chamber") / name
    folder.mkdir(parents=True, exist_ok=True)
    return folder
