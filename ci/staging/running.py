"""A chamber command that a test watches while it runs."""

import re
import subprocess
import threading
from pathlib import Path


class Command:
    """A running chamber, whose output is read as it comes."""

    def __init__(self, words: list[str], directory: Path, environment: dict[str, str]) -> None:
        self.process = subprocess.Popen(words, cwd=directory, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                        text=True)
        self.output = ""
        self.changed = threading.Condition()
        self.ended = False
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self) -> None:
        for line in self.process.stdout or ():
            print(line, end="", flush=True)
            with self.changed:
                self.output += line
                self.changed.notify_all()
        with self.changed:
            self.ended = True
            self.changed.notify_all()

    def await_output(self, pattern: str) -> re.Match[str]:
        with self.changed:
            self.changed.wait_for(lambda: self.ended or re.search(pattern, self.output, re.DOTALL), timeout=300)
        found = re.search(pattern, self.output, re.DOTALL)
        assert found, f"chamber never printed {pattern!r}"
        return found

    def wait(self) -> int:
        with self.changed:
            assert self.changed.wait_for(lambda: self.ended, timeout=600), "chamber did not end"
        return self.process.wait()

    def close(self) -> None:
        self.process.kill()
        self.wait()
        self.process.__exit__(None, None, None)
