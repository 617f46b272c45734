"""Counts the words of the documentation, as `wc -w` does: python3 ci/docs/count_words.py

Generated tables are counted apart from written text, and the pages for users apart from those for contributors."""

import collections
import pathlib
import re
import subprocess

GENERATED = re.compile(r"<!-- begin: .*?<!-- end -->", re.DOTALL)
FOR_USERS = re.compile(r"README\.md|TESTING-FRAMEWORK\.md|scenarios/README\.md|harness/docs/.*")


def main() -> None:
    names = subprocess.run(["git", "ls-files", "*.md", ":!ci/released"], check=True, capture_output=True, text=True).stdout
    words: collections.Counter[str] = collections.Counter()
    pages: collections.Counter[str] = collections.Counter()
    for name in names.splitlines():
        text = pathlib.Path(name).read_text(encoding="utf-8")
        readers = "written for users" if FOR_USERS.fullmatch(name) else "written for contributors"
        generated = sum(len(block.split()) for block in GENERATED.findall(text))
        written = len(text.split()) - generated
        words.update({readers: written, "generated": generated})
        pages["generated" if generated > written else readers] += 1
    for kind, count in sorted(words.items()):
        print(f"{count:7,} words {kind}, in {pages[kind]} pages")


main()
