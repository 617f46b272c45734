"""CloudNativePG from an image in a registry on 127.0.0.1, and on a team's manifests. It needs Docker and the node image."""
import hashlib
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[2] / "fixtures/substrates/kind/images"))
import registry  # noqa: E402
import registry_test  # noqa: E402

CHAMBER = Path(os.environ.get("CHAMBER_BUILD", "build/release")).resolve() / "bin/chamber"


def output_of(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


class WithOperator(unittest.TestCase):
    def setUp(self) -> None:
        os.environ.update(registry.daemon())
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="chamber-operator-")))
        [server] = [one for one in json.loads(output_of(CHAMBER, "servers", "--json")) if one["name"] == "cloudnative-pg"]
        self.version = server["found"]["version"]
        self.program = Path(server["found"]["programs"]["cloudnative-pg"])
        self.manifest = self.program.parents[1] / f"share/releases/cnpg-{self.version}.yaml"


class FromAnImage(WithOperator):
    def setUp(self) -> None:
        super().setUp()
        served = registry_test.Registry(registry_test.registry_program(), self.folder)
        self.addCleanup(served.end)
        self.image = f"{served.host}/operator:1"
        output_of("tar", "-cf", self.folder / "layer.tar", "-C", self.program.parents[1], "bin")
        output_of("docker", "import", self.folder / "layer.tar", self.image)
        self.addCleanup(output_of, "docker", "image", "rm", "--force", self.image)
        output_of("docker", "push", self.image)
        output_of("docker", "image", "rm", self.image)
        (self.folder / ".chamber").mkdir()

    def way(self, digest: str = "", **changes: str) -> dict[str, object]:
        file = {"url": self.manifest.as_uri(), "sha256": digest or hashlib.sha256(self.manifest.read_bytes()).hexdigest()}
        return {"image": {"name": self.image, "program": "/bin/cloudnative-pg", "files": {"all.yaml": file}, **changes}}

    def get(self, *ways: dict[str, object]) -> subprocess.CompletedProcess[str]:
        (self.folder / ".chamber/servers.yaml").write_text(json.dumps({"servers": {"cloudnative-pg": {"ways": ways}}}))
        return subprocess.run([CHAMBER, "servers", "get", "cloudnative-pg"], cwd=self.folder, capture_output=True, text=True,
                              check=False, env={**os.environ, "CHAMBER_CACHE": str(self.folder / "cache")})

    def test_only_a_whole_and_verified_server_reaches_the_cache(self) -> None:
        cached = self.folder / "cache/servers/cloudnative-pg" / self.version
        self.assertIn("has no regular file /other", self.get(self.way(program="/other")).stderr)
        self.assertIn("SHA-256", self.get(self.way(digest="a" * 64), self.way()).stderr)
        self.assertFalse(cached.exists())
        got = self.get(self.way(name=self.image + "-missing"), self.way())
        self.assertEqual(got.returncode, 0, got.stderr)
        self.assertIn(f"official image {self.image}\n", got.stdout)
        output_of("cmp", cached / "bin/cloudnative-pg", self.program)
        output_of("cmp", cached / "share/all.yaml", self.manifest)


class OnATeamsManifests(WithOperator):
    def packed_image(self) -> str:
        """The image of a built-in cell with a Pooler takes the place of the three official ones."""
        cache, pattern = self.program.parents[4], f"images/servers/postgresql/*-{self.version}-*/*.tar"
        if not any(cache.glob(pattern)):
            output_of(CHAMBER, "run", "pooler-follows-switchover", "--on", "kind", "--until", "bootstrap",
                      "--set", "stack.postgres.manager=cloudnative-pg", "--out", self.folder / "built-in")
        image = output_of("docker", "load", "--quiet", "--input", max(cache.glob(pattern))).split()[-1]
        self.addCleanup(output_of, "docker", "image", "rm", image)
        return image

    def test_the_pooler_follows_a_switchover_without_a_hint(self) -> None:
        images = ["ghcr.io/cloudnative-pg/cloudnative-pg", "example.test/postgresql", "example.test/pgbouncer"]
        platform = self.folder / "platform.yaml"
        platform.write_text(json.dumps({
            "source": [{"manifests": str(self.manifest)}, {"manifests": str(HERE / "cloudnative_pg_of_others.yaml")}],
            "images": dict.fromkeys(images, self.packed_image()), "kubernetes": {"nodes": 1}, "offline": True}))
        subprocess.run([CHAMBER, "run", "pooler-follows-switchover", "--on", platform, "--out", self.folder / "run"], check=True)
        self.assertIn("clients go to books-pool.shop.svc", (self.folder / "run/run.json").read_text())


if __name__ == "__main__":
    unittest.main()
