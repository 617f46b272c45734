"""Where C++ source may name a component: in the component's own folder, in tests, and in the folder of another component
that declares the dependency in its CMakeLists.txt (LINKS or KNOWS). Comments and sentences do not count."""

import pathlib
import re

import layers

CODE = re.compile(r'(?:"(?:[^"\\]|\\.)*"|[^"/]|/(?!/))*')


def named_in(line: str) -> set[str]:
    """By an include from its folder, or by a string that is its name or starts like one of its words, nodes or tasks."""
    code = match[0] if (match := CODE.match(line)) else ""
    names = "|".join(layers.components(add_ons=False))
    found = re.findall(rf'"({names})(?:"|\.[\w.-]*"|-\d|: )|#include "fixtures/components/({names})/', code)
    return {string or folder for string, folder in found}


def allowed_in(path: pathlib.Path) -> set[str]:
    library = layers.library_of(path.parent)
    if library is None or library.name.removeprefix("chamber_") not in layers.components():
        return set()
    return {name.removeprefix("chamber_") for name in layers.reached_from(library)} | library.knows


def wrong_name(path: pathlib.Path, line: str) -> str | None:
    named = named_in(line)
    if not named or layers.TEST_FILE.search(str(path)):
        return None
    wrong = sorted(named - allowed_in(path))
    return f"names the component {wrong[0]}; put this into its Definition in fixtures/components/{wrong[0]}/" if wrong else None
