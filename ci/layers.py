"""Which folders a folder may include from: those whose libraries its own links, as the CMakeLists.txt say. The linker would
not notice what only a header brings along."""

import functools
import pathlib
import re

FOLDER = re.compile(r"chamber_folder\((\w+)([^)]*)\)")
INCLUDE = re.compile(r'^\s*#\s*include\s+"([^"]+)/[^/"]+"')


@functools.cache
def folders() -> dict[pathlib.Path, tuple[str, frozenset[str]]]:
    """Each folder with a library: its name, and what it links, its tests included."""
    found = {}
    for page in pathlib.Path().glob("**/CMakeLists.txt"):
        if page.parts[0] == "build":
            continue
        for name, rest in FOLDER.findall(page.read_text(encoding="utf-8")):
            found[page.parent] = (name, frozenset(re.findall(r"\bchamber_\w+", rest)))
    return found


@functools.cache
def reached_from(library: str) -> frozenset[str]:
    links = dict(folders().values())
    reached = {library}
    open_ends = [library]
    while open_ends:
        for further in links.get(open_ends.pop(), frozenset()) - reached:
            reached.add(further)
            open_ends.append(further)
    return frozenset(reached)


def library_of(folder: pathlib.Path) -> tuple[str, frozenset[str]] | None:
    """A subfolder belongs to the library of the nearest folder above it that has a CMakeLists.txt."""
    nearest = next((above for above in (folder, *folder.parents) if (above / "CMakeLists.txt").exists()), None)
    return folders().get(nearest) if nearest else None


def wrong_include(path: pathlib.Path, line: str) -> str | None:
    """What to say of a line that includes from a folder which is not below its own; None when there is nothing to say."""
    include = INCLUDE.match(line)
    own, other = library_of(path.parent), library_of(pathlib.Path(include[1])) if include else None
    if own is None or other is None or other[0] in reached_from(own[0]):
        return None
    return f"{own[0]} doesn't link {other[0]}: {include[1]} is no layer below this one" if include else None
