"""An installed copy has every data file that the program can read. It installs build/release, which must be built.

A build tree links to the checkout, so no other test notices a file that `chamber_data` does not name.
"""

import pathlib
import re
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parent.parent
# Every other file of the repository counts as data, so a new one is installed or is listed here.
NEVER_READ = re.compile("|".join((
    r"\.(cc|h|cmake|def|md)$|CMakeLists\.txt$|_i?test\.(go|py)$",  # sources, and pages; the manual has its own test below
    r"^\.|^CMakePresets\.json$",
    r"^ci/(?!init/|gates/|gate\.yaml$)",
    r"^reports/assets/",  # compiled in
    r"^fixtures/substrates/kind/images/(?!patches/|manifests/default-storage|timer-slack)",  # for ci/images
    r"^harness/(check/peer|cli/on_kind|cli/platforms|cli/services)/|^fixtures/service/drivers/",  # for tests
    r"^matrix/side-by-side\.yaml$",  # for ci/matrix-bench
)))
# As in `home_folder() / "fixtures/long_runs.yaml"`.
NAMED_PATH = re.compile(r'home_folder\(\) / "([^"]+)"')
LOCAL_LINK = re.compile(r"\]\((?!\w+:)([^)#\s]+)")
OF_TESTS = re.compile(r"_(i?test|bench|fuzz)\.cc$|/test_\w+\.(h|cc)$")


class InstalledData(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        prefix = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        subprocess.run(["cmake", "--install", ROOT / "build/release", "--prefix", prefix], check=True, stdout=subprocess.DEVNULL)
        cls.share = prefix / "share/chamber"
        listed = subprocess.run(["git", "ls-files"], cwd=ROOT, check=True, capture_output=True, text=True).stdout
        cls.files = [name for name in listed.splitlines() if (ROOT / name).exists()]

    def expect_installed(self, paths, least):
        self.assertGreaterEqual(len(paths), least)
        self.assertEqual([path for path in paths if not (self.share / path).exists()], [], "add them to a chamber_data()")

    def test_every_data_file_is_installed(self):
        self.expect_installed([name for name in self.files if not NEVER_READ.search(name)], 200)

    def test_the_manual_is_installed(self):
        self.expect_installed([name for name in self.files if name.startswith("harness/docs/")], 20)

    def test_the_installed_manual_has_no_dead_link(self):
        links = [(page, link) for page in self.share.rglob("*.md") for link in LOCAL_LINK.findall(page.read_text())]
        self.assertGreater(len(links), 100)
        self.assertEqual([f"{page}: {link}" for page, link in links if not (page.parent / link).exists()], [])

    def test_every_path_that_the_program_names_is_installed(self):
        sources = [name for name in self.files if name.endswith((".cc", ".h")) and not OF_TESTS.search(name)]
        self.expect_installed(sorted({path for name in sources for path in NAMED_PATH.findall((ROOT / name).read_text())}), 10)

    def test_no_source_or_test_is_installed(self):
        self.assertEqual([path for pattern in ("*.cc", "*.h", "*_test.go") for path in self.share.rglob(pattern)], [])
