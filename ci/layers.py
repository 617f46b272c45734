"""Which folders a folder may include from: those whose libraries its own links, as the CMakeLists.txt say. The linker would
not notice what only a header brings along."""

import dataclasses
import functools
import pathlib
import re

FOLDER = re.compile(r"chamber_folder\((\w+)([^)]*)\)")
INCLUDE = re.compile(r'^\s*#\s*include\s+"([^"]+)/[^/"]+"')
TEST_FILE = re.compile(r"_(i?test|bench|fuzz)\.cc$|/(test|fake)_\w+\.h$|/testing/")
REGISTRY = pathlib.Path("fixtures/components.def")


@dataclasses.dataclass(frozen=True)
class Library:
    name: str
    links: frozenset[str]
    test_links: frozenset[str]
    knows: frozenset[str]  # components that it names without linking them


@functools.cache
def components(add_ons: bool = True) -> tuple[str, ...]:
    rows = re.findall(r"^CHAMBER_COMPONENT\((\w+)\)(.*)", REGISTRY.read_text(encoding="utf-8"), re.MULTILINE)
    return tuple(name for name, remark in rows if add_ons or "add-on" not in remark)


def values_of(keyword: str, arguments: str) -> frozenset[str]:
    found = re.search(rf"\b{keyword}\b(.*?)(\s[A-Z_]+(\s|$)|$)", arguments, re.DOTALL)
    return frozenset(found[1].split() if found else ())


@functools.cache
def folders() -> dict[pathlib.Path, Library]:
    """Each folder that has a library."""
    found = {}
    for page in pathlib.Path().glob("**/CMakeLists.txt"):
        if page.parts[0] == "build":
            continue
        for name, written in FOLDER.findall(page.read_text(encoding="utf-8")):
            arguments = written.replace("${component_libraries}", " ".join(f"chamber_{one}" for one in components()))
            found[page.parent] = Library(name, *(values_of(key, arguments) for key in ("LINKS", "TEST_LINKS", "KNOWS")))
    return found


@functools.cache
def reached_from(library: Library, by_tests: bool = False) -> frozenset[str]:
    links = {other.name: other.links for other in folders().values()}
    reached = {library.name, *(library.test_links if by_tests else ())}
    open_ends = list(reached)
    while open_ends:
        for further in links.get(open_ends.pop(), frozenset()) - reached:
            reached.add(further)
            open_ends.append(further)
    return frozenset(reached)


def library_of(folder: pathlib.Path) -> Library | None:
    """A subfolder belongs to the library of the nearest folder above it that has a CMakeLists.txt."""
    nearest = next((above for above in (folder, *folder.parents) if (above / "CMakeLists.txt").exists()), None)
    return folders().get(nearest) if nearest else None


def wrong_include(path: pathlib.Path, line: str) -> str | None:
    """What to say of a line that includes from a folder which is not below its own; None when there is nothing to say."""
    include = INCLUDE.match(line)
    if include is None:
        return None
    own, other = library_of(path.parent), library_of(pathlib.Path(include[1]))
    if own is None or other is None or other.name in reached_from(own, bool(TEST_FILE.search(str(path)))):
        return None
    return f"{own.name} doesn't link {other.name}: {include[1]} is no layer below this one"
