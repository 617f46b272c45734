"""Sets the failures that ci/flaky.toml lists apart from the others."""

import dataclasses
import pathlib
import re
import tomllib

from .results import Result

LIST = pathlib.Path(__file__).resolve().parent.parent / "flaky.toml"


@dataclasses.dataclass(frozen=True)
class Entry:
    test: str
    matches: str
    symptom: str
    cause: str

    def explains(self, result: Result) -> bool:
        return (self.test in result.name.split() and bool(result.symptoms)
                and all(re.search(self.matches, symptom) for symptom in result.symptoms))


def entries() -> list[Entry]:
    return [Entry(test, **fields) for test, fields in tomllib.loads(LIST.read_text()).items()]


def set_apart(result: Result) -> Result:
    if result.status in ("failed", "inconclusive") and any(entry.explains(result) for entry in entries()):
        return dataclasses.replace(result, status="flaky")
    return result
