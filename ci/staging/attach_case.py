"""The base of the tests that attach to the owner's platform. chamber gets only what `chamber attach grants` prints.

CHAMBER_BUILD names the build directory (default: build/release). STAGING_CLUSTER names the state directory of a cluster
to reuse.
"""

import atexit
import datetime
import json
import os
import tempfile
import time
import unittest
from collections.abc import Callable
from contextlib import ExitStack
from functools import cache
from pathlib import Path
from typing import Any, ClassVar

from . import image
from .cluster import Call, Cluster
from .commands import StagingError, eventually, require, run
from .owner import COMPONENTS, HOME, Owner, differences
from .platform.postgres import Postgres
from .running import Command

ROOT = Path(__file__).resolve().parents[2]
NAMESPACES = {"vault": "vault", "postgres": "database", "objectstore": "storage"}
ACCOUNT = f"system:serviceaccount:{HOME}:chamber"
FAULTS_END_WITHIN_S = 15


class Staging:
    """The cluster with the platform, the grants and the consent. All tests of a process share it."""

    postgres: type[Postgres] = Postgres
    components: tuple[str, ...] = COMPONENTS
    namespaces: ClassVar[dict[str, str]] = NAMESPACES
    level = "pod"
    operator_rights = False

    def __init__(self, resources: ExitStack) -> None:
        kept = os.environ.get("STAGING_CLUSTER")
        self.cluster = Cluster(Path(kept)) if kept else resources.enter_context(Cluster.create())
        self.directory = Path(resources.enter_context(tempfile.TemporaryDirectory()))
        run("cmake", "--install", os.environ.get("CHAMBER_BUILD", ROOT / "build/release"), "--prefix", self.directory / "prefix")
        self.chamber = str(self.directory / "prefix/bin/chamber")
        self.owner = Owner(self.cluster, self.postgres)
        self.owner.install(self.components)
        self.cluster.apply(json.dumps({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": HOME}}))
        self.uid: str = self.cluster.get("namespace", HOME)["metadata"]["uid"]
        self.settings = {
            "context": "staging",
            "home": {"namespace": HOME, "uid": self.uid},
            "namespaces": list(self.namespaces.values()),
            "image": image.load(self.cluster, self.directory / "prefix"),
            "faults": self.level,
            "operator_rights": self.operator_rights,
            "limits": {"rate": "400/s"},
        }
        self.admin_context = self.cluster.kubectl("config", "current-context").strip()
        self.grant_all()

    def grants(self, *words: str, **changes: object) -> str:
        """What `chamber attach grants` prints for the owner."""
        file = self.directory / "staging.yaml"
        file.write_text(json.dumps({"attach": self.settings | {"context": self.admin_context} | changes}))
        return run(self.chamber, "attach", "grants", file, *words)

    def apply_grants(self, *options: str, **changes: object) -> None:
        """Applies the Kubernetes objects as their comment says, and waits until the admission policy is in force."""
        for dry_run in ("server", "none"):
            self.cluster.kubectl("apply", "--server-side", "--field-manager=chamber-grants", f"--dry-run={dry_run}", *options,
                                 "--filename=-", stdin=self.grants(**changes))
        if self.level == "pod":
            self.await_admission("c.image" if "image" in changes else "c.command")

    def await_admission(self, answer: str) -> None:
        """Waits for this text in the answer to a dry run of a foreign container. A policy takes a moment to apply."""

        def attempt() -> None:
            namespace = next(iter(self.namespaces.values()))
            pod = self.cluster.get("pods", f"--namespace={namespace}")["items"][0]
            container = {"name": "admitted", "image": self.settings["image"], "command": ["true"]}
            pod["spec"].setdefault("ephemeralContainers", []).append(container)
            path = f"/api/v1/namespaces/{namespace}/pods/{pod['metadata']['name']}/ephemeralcontainers?dryRun=All"
            try:
                said = self.cluster.kubectl(f"--as={ACCOUNT}", "replace", f"--raw={path}", "--filename=-", stdin=json.dumps(pod))
            except StagingError as error:
                said = str(error)
            require(answer in said, said)

        eventually("the admission policies", attempt, 30)

    def grant_all(self) -> None:
        self.apply_grants()
        for component, namespace in self.namespaces.items():
            self.owner.shell(self.grants(component))
            self.consent(namespace, self.level)

    def consent(self, namespace: str, level: str = "pod", days: int = 7, uid: str = "", accept: str = "") -> None:
        last_day = datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(days=days)
        if namespace == self.namespaces.get("postgres"):  # the scripts get no CA for it
            accept = ",".join(filter(None, (accept, "unverified-tls")))
        text = f"chamber/consent={uid or self.uid} {level} until {last_day}" + (f" accept {accept}" if accept else "")
        self.cluster.kubectl("annotate", "--overwrite", "namespace", namespace, text)


@cache
def shared_staging(kind: Callable[[ExitStack], Staging]) -> Staging:
    with ExitStack() as resources:  # a cluster whose set-up failed must not run beside the next test's
        staging = kind(resources)
        atexit.register(resources.pop_all().close)
    return staging


class AttachCase(unittest.TestCase):
    """After each test the owner's platform must be as before, and the API server must have refused no call."""

    staging_type: type[Staging] = Staging

    def setUp(self) -> None:
        make: Callable[[ExitStack], Staging] = self.staging_type
        self.staging = shared_staging(make)
        self.cluster, self.owner = self.staging.cluster, self.staging.owner
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.write_attach_file()
        self.owner.await_healthy()
        self.calls_before = len(self.cluster.audit_log())
        self.addCleanup(self.assert_untouched, self.owner.snapshot())

    def calls(self) -> list[Call]:
        """This test's calls to the API server, without dry runs."""
        return [call for call in self.cluster.audit_log()[self.calls_before:] if "dryRun=All" not in call.uri]

    def assert_untouched(self, before: dict[str, Any]) -> None:
        self.owner.await_healthy()
        self.assertEqual(differences(before, self.owner.snapshot()), [])
        self.assertEqual([call for call in self.calls() if call.code in (401, 403)], [])
        self.assert_clean()

    def recorded(self) -> dict[str, str]:
        return dict(self.cluster.get("configmap", "chamber-data", "--namespace", HOME).get("data", {}))

    def assert_clean(self) -> None:
        self.assertEqual(self.owner.test_data(), [])
        self.assertEqual(self.recorded(), {})
        # A fault container exits 30 s after its last order.
        eventually("the containers to end", lambda: require(not (left := self.owner.leftovers()), str(left)), 75)

    def write_attach_file(self, **changes: object) -> None:
        (self.directory / "staging.yaml").write_text(json.dumps({"attach": self.staging.settings | changes}))

    def write_scenario(self, fault: str = "", seconds: int = 60, component: str = "vault", check: str = "", at: int = 1,
                       nodes: int = 0) -> str:
        """A light load with at most one fault, which starts after `at` seconds."""
        workload = {"vault": "vault.register", "postgres": "postgres.append", "objectstore": "objectstore.put_get"}[component]
        (self.directory / "ours.yaml").write_text(f"""\
name: ours
about: A test.
stack: {{{component}: {nodes or (4 if component == "objectstore" else 3)}}}
load: [{{workload: {workload}, rate: 20/s, timeout: 2s}}]
faults: [{f"{{at: {at}s, {fault}}}" if fault else ""}]
duration: {seconds}s
settle: 1s
checks: [{{no_lost_acks: {workload}}}, {check}]
""")
        return "ours.yaml"

    def start(self, *words: str) -> Command:
        print(f"\n$ chamber {' '.join(words)}", flush=True)
        environment = self.cluster.tester_environment() | {"CHAMBER_RUNS": str(self.directory / "runs")}
        command = Command([self.staging.chamber, *words], self.directory, environment)
        self.addCleanup(command.close)
        return command

    def start_run(self, scenario: str, *words: str) -> Command:
        return self.start("run", scenario, "--on", "staging.yaml", *words)

    def expect(self, command: Command, code: int, pattern: str = "") -> None:
        self.assertEqual(command.wait(), code, command.output)
        self.assertRegex(command.output, pattern or ".")

    def refused(self, code: int, pattern: str, scenario: str = "vault-leader-isolated") -> None:
        command = self.start_run(scenario)
        self.expect(command, code, pattern)
        self.assertNotRegex(command.output, r"load +\S+ for ")

    def doctor_refuses(self, pattern: str, scenario: str = "vault-leader-isolated") -> None:
        command = self.start("doctor", "--on", "staging.yaml")
        command.wait()
        self.assertRegex(command.output, rf"not run: .*{pattern}.* {scenario}[,\n]")

    def lift(self) -> None:
        self.expect(self.start("attach", "stop", "staging.yaml", "--lift"), 0)

    def harness_pod(self) -> dict[str, Any]:
        return dict(self.cluster.get("pods", "--namespace", HOME, "--field-selector=status.phase=Running")["items"][0])

    def seconds_until_faults_end(self, since: float) -> float:
        """Measured from outside, at the end of the first probe that finds no fault."""
        eventually("the faults to end", lambda: require(not (found := self.owner.faults()), str(found)), 40, every=0.1)
        return time.monotonic() - since
