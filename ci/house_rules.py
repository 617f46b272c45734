"""The rules of the house that no compiler and no formatter checks. A line that must break one ends with a comment
"house: why"; a file that must be long says so in one of its first 30 lines."""

import collections.abc
import functools
import pathlib
import re
import subprocess
import sys

import component_names
import layers
import own_words
import word_tables
from suite import membership, parts

LONGEST_FILE = 500
MANUAL = pathlib.Path("harness/docs")
# They list the pages and the generated tables.
INDEXES = (pathlib.Path("README.md"), MANUAL / "reference.md")
CODE = (".cc", ".h", ".go")

# Pattern, the files it is for, and what to say. Each was a mistake somewhere before.
LINE_RULES = [
    (r"\b(TODO|FIXME|XXX|HACK)\b", "", "say it in an issue, or do it"),
    (r"\bsleep_for\b|\busleep\s*\(|\bnanosleep\s*\(|(?<!_)\bsleep\s*\(", ".cc .h",
     "wait for a condition: harness/base/eventually.h"),
    (r"\bpkill\b|\bkillall\b|\bpgrep\b", "", "kill by process id what you started, never by name"),
    (r"\busing namespace std\b", ".cc .h", "name what you use"),
    (r"\bstd::(cout|cerr)\b|(?<![\w.:>])printf\(", ".cc .h",
     "print in harness/cli and harness/session only; elsewhere log or return"),
    (r'^\s*#\s*include\s+"(?!harness/|fixtures/|chaos/|scenarios/|matrix/|reports/|ci/cmake/)', ".cc .h",
     "include from the repository's root"),
    # clang-tidy has no check for these two.
    (r"ranges::count\((?:[^()]|\([^()]*\))*\) (?:>|[=!]=) 0\b", ".cc .h", "use std::ranges::contains"),
    (r"([\w.]+)\.insert\(\1\.end\(\), ([\w.]+)\.begin\(\), \2\.end\(\)\)", ".cc .h", "use append_range"),
    (r"\t", ".cc .h .py .yaml", "no tabs"),
    (r"[ \t]+$", "", "no blanks at the end of a line"),
]
PRINTING_ALLOWED = re.compile(r"^harness/(cli|session)/|_bench\.cc$|_test\.cc$|_itest\.cc$|in_cell")
# Pattern, the files that may have it besides tests, and what to say. Mailpit and Prometheus have such paths too.
KUBERNETES_RULES = [
    (r'"/apis?/', r"fixtures/(kubernetes/api/|components/(mail|metrics)/|substrates/attach/stop_query\.cc)",
     "name the object, and leave its path to harness/cell/parts/objects.h"),
    (r'status/conditions|"conditions"', r"fixtures/kubernetes/api/fields\.cc", "read a condition with fields::condition()"),
]
# Splitting the name of a check or a fault, or comparing a part of it. Only the files that define those names may.
SPLIT_NAME = re.compile(r"(?:(?:\.|->)check|\b(?:check|fault)(?:\.|->)(?:name|what)|\bbudget\.name)"
                        r"(?:\.text)?(?:\.(?:substr|starts_with|find)\(| \+ \" \"\)\.)|\.at\(\"check\"\)")
DEFINES_NAMES = re.compile(r"harness/check/kinds\.cc|harness/history/earlier_events\.cc")
# In pages: [text](target); a path from the root, wherever it stands; a file of ours by its name alone, in backticks.
LINK = re.compile(r"\]\(([^()\s]+)\)")
CITED_PATH = re.compile(r"(?<![\w./~-])(?:\.ci|chaos|ci|fixtures|harness|matrix|reports|scenarios)/[\w.*/-]*[\w*/]")
CITED_FILE = re.compile(r"`([\w-]+\.(?:cc|h))`")
TITLE_AND_INTRODUCTION = re.compile(r"# .+\n\n(?!```)[\w`\[]")
# In code a comment may name a file, too; an address is none.
COMMENT = re.compile(r"(?<!:)//(.*)")
# As released versions left it.
KEPT = re.compile(r"^ci/released/\d")
VAGUE_NAMES = re.compile(r"(^|[/_])(util|utils|helper|helpers|common|misc)([/_.]|$)")


def is_text(path: pathlib.Path) -> bool:
    return path.suffix in (*CODE, ".py", ".sh", ".cmake", ".yaml", ".md", ".txt") or path.parent.name == "ci"


def bypassed_kubernetes_layer(path: pathlib.Path, line: str) -> str | None:
    for pattern, allowed, advice in KUBERNETES_RULES:
        if re.search(pattern, line) and not re.match(allowed, str(path)) and not layers.TEST_FILE.search(str(path)):
            return advice
    return None


def split_name(path: pathlib.Path, line: str) -> str | None:
    if SPLIT_NAME.search(line) and not DEFINES_NAMES.match(str(path)) and not layers.TEST_FILE.search(str(path)):
        return "do not split the name of a check or a fault; use CheckName, or the kind and nodes of the fault"
    return None


CPP_RULES = (layers.wrong_include, component_names.wrong_name, bypassed_kubernetes_layer, split_name, own_words.searched_sentence)


def mistakes_in(path: pathlib.Path) -> collections.abc.Iterator[str]:
    if VAGUE_NAMES.search(str(path)):
        yield f"{path}: a name that says what it is for, not that it helps"
    lines = path.read_text(encoding="utf-8").splitlines()
    if path.suffix in CODE and len(lines) > LONGEST_FILE and not any("house:" in line for line in lines[:30]):
        yield f"{path}: {len(lines)} lines; at most {LONGEST_FILE}"
    if path.suffix == ".h" and "#pragma once" not in lines:
        yield f"{path}: no #pragma once"
    for number, line in enumerate(lines, 1):
        if "house:" in line:
            continue
        for rule in CPP_RULES if path.suffix in (".cc", ".h") else ():
            if mistake := rule(path, line):
                yield f"{path}:{number}: {mistake}"
        for cited in missing_files(comment[1]) if path.suffix in CODE and (comment := COMMENT.search(line)) else ():
            yield f"{path}:{number}: there is no {cited}"
        for pattern, suffixes, advice in LINE_RULES:
            if suffixes and path.suffix not in suffixes.split():
                continue
            if "print" in advice and PRINTING_ALLOWED.search(str(path)):
                continue
            if re.search(pattern, line):
                yield f"{path}:{number}: {advice}"


def missing_files(text: str) -> list[str]:
    return [path for path in CITED_PATH.findall(text) if not any(pathlib.Path().glob(path.rstrip("/")))]


def without_code(text: str) -> str:
    return re.sub(r"^```.*?^```$", "", text, flags=re.DOTALL | re.MULTILINE)


@functools.cache
def anchors_of(page: pathlib.Path) -> frozenset[str]:
    """What a link can lead to in it: its headings as GitHub names them."""
    headings = re.findall(r"^#+ +(.+)$", without_code(page.read_text(encoding="utf-8")), re.MULTILINE)
    return frozenset(re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings)


def bad_link(page: pathlib.Path, target: str) -> str | None:
    if re.match(r"[a-z]+:", target):
        return None
    path, _, heading = target.partition("#")
    file = page.parent / path if path else page
    if not file.exists():
        return f"there is no {target}"
    if heading and heading not in anchors_of(file):
        return f"{file} has no heading #{heading}"
    return None


def mistakes_in_page(page: pathlib.Path, tables: dict[str, str]) -> collections.abc.Iterator[str]:
    text = page.read_text(encoding="utf-8")
    for number, line in enumerate(text.splitlines(), 1):
        for target in LINK.findall(line):
            if mistake := bad_link(page, target):
                yield f"{page}:{number}: {mistake}"
        missing = missing_files(line)
        missing += [name for name in CITED_FILE.findall(line) if not (page.parent / name).exists()]
        for path in missing:
            yield f"{page}:{number}: there is no {path}"
    try:
        if word_tables.with_tables(text, tables) != text:
            yield f"{page}: its tables are not what the language has; run python3 ci/word_tables.py"
    except KeyError as unknown:
        yield f"{page}: ci/word_tables.py has no table {unknown}"


def mistakes_in_topics(pages: list[pathlib.Path], tables: dict[str, str]) -> collections.abc.Iterator[str]:
    """Each page has one topic and each topic has one page, as far as titles, the index and generated tables show it."""
    texts = {page: page.read_text(encoding="utf-8") for page in pages}
    indexed = {(index.parent / link.partition("#")[0]).resolve() for index in INDEXES for link in LINK.findall(texts[index])}
    page_of_title: dict[str, pathlib.Path] = {}
    for page, text in texts.items():
        titles = re.findall(r"^# (.+)$", without_code(text), re.MULTILINE)
        if len(titles) != 1:
            yield f"{page}: has {len(titles)} titles; give each topic its own page with one title"
        elif (other := page_of_title.setdefault(titles[0], page)) != page:
            yield f"{page}: has the same title as {other}; merge the pages or rename one"
        if not TITLE_AND_INTRODUCTION.match(text):
            yield f"{page}: has no introduction; start with the title and a paragraph that names the topic"
        if MANUAL in page.parents and page.resolve() not in indexed:
            yield f"{page}: is not in the manual's index; link it from {INDEXES[0]}"
    places = collections.Counter(found[2] for text in texts.values() for found in word_tables.MARKED.finditer(text))
    for name in tables:
        if places[name] != 1:
            yield f"ci/word_tables.py: the table {name} appears {places[name]} times; put it on exactly one page"


def main() -> None:
    names = subprocess.run(["git", "ls-files"], check=True, capture_output=True, text=True).stdout.split("\n")
    paths = [pathlib.Path(name) for name in names if name and not KEPT.match(name) and pathlib.Path(name).is_file()]
    found = [mistake for path in paths if is_text(path) and path.name != "house_rules.py" for mistake in mistakes_in(path)]
    found += own_words.quoted_own_words({path: path.read_text(encoding="utf-8") for path in paths if own_words.is_product(path)})
    found += membership.files_without_part(map(str, paths), parts.all_parts())
    tables = word_tables.known_tables()
    pages = [path for path in paths if path.suffix == ".md"]
    found += [mistake for page in pages for mistake in mistakes_in_page(page, tables)]
    found += mistakes_in_topics(pages, tables)
    print("\n".join(found) if found else f"House rules: {len(paths)} files, nothing to say")
    sys.exit(1 if found else 0)


main()
