"""Tests ci/deps and ci/docker on simulated machines: PATH holds fake package tools and nothing that changes this machine."""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

CI = Path(__file__).resolve().parent
NOBODY = 65534
REAL_TOOLS = ("bash", "env", "awk", "grep", "sed", "tr", "cat", "dirname", "id")
FAKE_TOOLS = {
    "dpkg-query": 'cat "$MACHINE/status"',
    # As in a container, the package lists are empty until they are updated.
    "apt-cache": 'if grep -qsxF "$2" "$MACHINE/lists"; then echo "  Candidate: 1.0"; else echo "  Candidate: (none)"; fi',
    "apt-get": 'echo "$*" >>"$MACHINE/apt-calls"\n'
               'case "$*" in *update) cat "$MACHINE/archive" >"$MACHINE/lists" ;; *) exit "${APT_EXIT:-0}" ;; esac',
}
UBUNTU_24_04 = ("clang-format-14",)
DEBIAN_12 = (*UBUNTU_24_04, "clang-22", "clang-tidy-22", "libclang-rt-22-dev", "lld-22", "llvm-22")
DEBIAN_13 = ("docker-cli",)
DOCKER_PACKAGES = {"docker.io", "docker-cli"}


class Machine(unittest.TestCase):
    def machine(self, archive=DEBIAN_12, installed=(), programs=(), sudo=True):
        """`archive` lists the packages that only some distributions have."""
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.folder.chmod(0o777)
        for name in ("bin", "ci"):
            (self.folder / name).mkdir()
        for script in ("deps", "docker"):
            shutil.copy(CI / script, self.folder / "ci")
        for tool in REAL_TOOLS:
            (self.folder / "bin" / tool).symlink_to(shutil.which(tool))
        fakes = {**FAKE_TOOLS, **dict.fromkeys(programs, "exit 1"), **({"sudo": '"$@"'} if sudo else {})}
        for name, text in fakes.items():
            (self.folder / "bin" / name).write_text(f"#!/bin/sh\n{text}\n")
            (self.folder / "bin" / name).chmod(0o755)
        (self.folder / "archive").write_text("".join(f"{name}\n" for name in archive))
        (self.folder / "status").write_text("config-files docker-ce,\n" + "".join(f"installed {p},\n" for p in installed))

    def call(self, script, *arguments, **env):
        """As an ordinary user."""
        env |= {"PATH": str(self.folder / "bin"), "MACHINE": str(self.folder), "HOME": str(self.folder)}
        return subprocess.run([self.folder / "ci" / script, *arguments], capture_output=True, text=True, check=False, env=env,
                              user=NOBODY if os.geteuid() == 0 else None, timeout=60)

    def installs(self, *arguments):
        done = self.call("deps", *arguments)
        self.assertEqual(done.returncode, 0, done.stderr)
        options, packages = (self.folder / "apt-calls").read_text().splitlines()[-1].split(" install ")
        self.assertIn("--no-remove", options.split())
        return set(packages.split())


class Docker(Machine):
    def test_a_machine_without_docker_gets_daemon_and_client(self):
        for archive, expected in ((DEBIAN_12, {"docker.io"}), (DEBIAN_13, DOCKER_PACKAGES)):
            self.machine(archive)
            self.assertEqual(self.installs("--kind") & DOCKER_PACKAGES, expected)

    def test_debian_13_with_only_the_daemon_gets_the_client(self):
        self.machine(DEBIAN_13, ["docker.io"], ["dockerd"])
        self.assertEqual(self.installs("--kind") & DOCKER_PACKAGES, {"docker-cli"})

    def test_another_docker_is_kept(self):
        for installed, programs in ((["docker-desktop", "docker-ce-cli"], ["docker"]), (["docker-ce-cli"], []),
                                    (["podman-docker"], ["docker"]), (["moby-cli"], ["docker"]), ([], ["docker"]),
                                    ([], ["dockerd"])):
            with self.subTest(installed=installed, programs=programs):
                self.machine(DEBIAN_13, installed, programs)
                packages = self.installs("--kind")
                self.assertFalse(packages & DOCKER_PACKAGES)
                self.assertLessEqual({"containerd", "debootstrap", "debian-archive-keyring"}, packages)

    def test_in_ci_a_bare_client_gets_a_daemon(self):
        self.machine(DEBIAN_13, programs=["docker"])
        self.assertEqual(self.call("deps", "--kind", CI="true").returncode, 0)
        self.assertEqual(set((self.folder / "apt-calls").read_text().split()) & DOCKER_PACKAGES, {"docker.io"})

    def test_the_containerd_of_docker_ce_is_kept(self):
        self.machine(installed=["docker-ce", "containerd.io,containerd, runc (= 1.1)"])
        self.assertFalse(self.installs("--kind") & {"containerd", "runc", *DOCKER_PACKAGES})

    def test_ci_docker_explains_a_client_without_a_daemon(self):
        self.machine(installed=["podman-docker"], programs=["docker"])
        done = self.call("docker")
        self.assertEqual(done.returncode, 3)
        self.assertIn("there is no dockerd", done.stderr)
        self.assertIn("DOCKER_HOST", done.stderr)
        self.assertNotIn("docker.io", (self.folder / "apt-calls").read_text())


class Distributions(Machine):
    def test_the_pinned_clang_tools_are_taken_where_they_exist(self):
        unversioned = {"clang", "clang-format", "clang-tidy", "libclang-rt-dev", "lld", "llvm"}
        for archive, expected in ((DEBIAN_12, set(DEBIAN_12)), (DEBIAN_13, unversioned),
                                  (UBUNTU_24_04, {*UBUNTU_24_04, *unversioned} - {"clang-format"})):
            self.machine(archive)
            self.assertEqual({p for p in self.installs("--tests") if "clang" in p or p.startswith(("lld", "llvm"))}, expected)

    def test_toolchains_adds_debootstrap_and_its_keys(self):
        self.machine()
        self.assertEqual(self.installs("--toolchains") - self.installs(), {"debootstrap", "debian-archive-keyring"})

    def test_with_everything_installed_neither_sudo_nor_apt_get_is_needed(self):
        for archive in (DEBIAN_12, DEBIAN_13):
            for arguments in ([], ["--tests"], ["--kind"]):
                with self.subTest(archive=archive, arguments=arguments):
                    self.machine(archive)
                    self.machine(archive, self.installs(*arguments), sudo=False)
                    self.assertEqual(self.call("deps", *arguments).returncode, 0)
                    self.assertFalse((self.folder / "apt-calls").exists())


class Failures(Machine):
    def test_without_sudo_it_says_what_root_must_run(self):
        self.machine(sudo=False)
        done = self.call("deps", "--tests")
        self.assertEqual(done.returncode, 3)
        self.assertIn("Run as root: ci/deps --tests", done.stderr)

    def test_when_apt_refuses_it_says_how_to_see_the_conflict(self):
        self.machine()
        done = self.call("deps", APT_EXIT="100")
        self.assertEqual(done.returncode, 3)
        self.assertIn("apt-get --simulate", done.stderr)


if __name__ == "__main__":
    unittest.main()
