"""Every part, and the tests in it. The night set has all parts; the other sets have the first few."""

import dataclasses
import math
import pathlib
import re
import subprocess
from collections.abc import Iterator

from . import catalogue, needs
from .needs import BUILD, CHAMBER, CLUSTER, PACKAGES, SERVERS, Need
from .sample import Sample, SpotCheck
from .scenarios import Matrix, Scenario
from .steps import Command, Ctest, Share, Step, share_of

# A part that takes longer at night fails, and has to be split. Only meeting its needs does not count.
LIMIT_MINUTES = 30

QUICK = ("unit", "checks")
DEFAULT = (*QUICK, "smoke")  # these need neither root nor Docker
LANDING = (*DEFAULT, "alone-changed", "tidy-changed", "buggy-store-short", "spot-check", "kind-landing")

NEED_ROOT = "|".join(pathlib.Path(__file__).with_name("root-tests.txt").read_text().split())
ASSERT_SPEED = (r"^Forms\.TakeTimeAsTheTextIsLong|^DeliveryCostTest\.|^OpenLoopTest\.AddsThreadsUntilTheRateIsMet"
                r"|^QueueModel\.ALongQueueIsJudgedInTime|^KvModel\.ManyClientsAreJudgedAtOnce")
# The beginnings of test names. None of these tests asserts a speed.
SMOKE_TESTS = (
    "VaultAnswersTest.OneNodeRefuses", "PostgresAnswersTest.ItRefuses", "IdentityAnswersTest.", "PoolerTest.",
    "PlatformTest.MinimalStackComesUp",  # with MinIO and the load balancer
    "Needs.EachAccountWorks",  # with Redis
    "DriverTest.EveryModelFailsWhenChangesAreLost", "LocalSubstrateTest.ACutLinkIsOneWayAndHeals",
    "ChamberTest.LeavesNothingRunningWhenItIsKilled", "HiddenHome.FromAnOrdinaryUsersCell",
)
SMOKE = "|".join(f"^{re.escape(name)}" for name in SMOKE_TESTS)

MUTANTS = r"^selftest\.mutants$"

# Integration tests that need MONITORING_SERVERS.
NEED_MONITORING = r"^RunbookTest\.ACommandStartsWhileVaultIsSealedAndAChangedFileIsRefused$"

# Scenarios that no part can run, and why.
WITHOUT_PART = {
    "delivery/injector-away": "it needs a platform with the Vault Agent injector, which `chamber servers get` lacks",
}

# Families of scenarios, and the number of parts that they are split into on `local` and on `kind`.
FAMILIES = {
    "failover": (("failover",), 3, 4),
    "seal": (("seal",), 1, 1),
    "rotation": (("rotation",), 1, 1),
    "recovery": (("recovery",), 2, 1),
    "runbooks": (("runbooks",), 1, 1),
    "deployment": (("deployment",), 1, 2),
    "latency": (("latency", "observability"), 1, 1),
    "security": (("security", "single-node", "phases"), 1, 1),
    "defects": (("defects", "track-record"), 1, 1),
    "delivery": (("delivery",), 0, 1),
    "assess": (("assess",), 1, 1),
}

# These need releases that no package registry has. They have their own parts, which run what they can.
NEED_DOWNLOADS = ("deployment/identity-upgraded", "deployment/objectstore-upgraded", "defects/database-clock-set-back",
                  "defects/identity-removed-key-after-clock-step", "defects/identity-standby-clock-behind",
                  "defects/identity-spins-without-database", "defects/identity-refresh-answer-lost",
                  "defects/identity-stays-on-demoted-primary",
                  "failover/logins-survive-postgres-failover", "rotation/identity-signing-key-rotated",
                  "rotation/identity-database-password-rotated", "deployment/identity-setup-killed",
                  "defects/openbao-standby-stale-after-snapshot", "defects/openbao-standby-misses-key-rotation")

# Our platform, a team's platform, a team's image, a platform that already runs, and the messages that need no cluster.
KIND_BASICS = r"\.(AScenarioRunsUnchanged|ATeamsOwnVault|AnImageSurvives|Says)|^Attach\.LeavesNothing|^StepsOnKind\."
CONTROLLERS = needs.servers("external-secrets source-controller kustomize-controller sops age traefik")
OPERATOR = needs.servers("cloudnative-pg pgbouncer")
# Servers that may have to be compiled, by substrate and family. As needs, they do not count toward the time limit.
DEPLOYMENT_SERVERS = needs.servers("vault@1.21.0 vault@1.21.1 opentofu")
MONITORING_SERVERS = needs.servers("mailpit prometheus alertmanager blackbox-exporter")
KMS = needs.servers("local-kms")
TRACK_RECORD_SERVERS = needs.servers(
    "patroni@3.0.3 patroni@3.0.4 patroni@3.1.0 patroni@3.1.1 vault@2.0.1 minio@RELEASE.2025-01-20T14-49-07Z")
# The beginnings of the names of local scenarios that need those.
NEED_MORE_SERVERS = ("seal/kms-", "observability/", "deployment/")
COMPILED_SERVERS = {
    "local-seal": (KMS,),
    "kind-failover": (OPERATOR,),
    "kind-defects": (OPERATOR,),
    "kind-seal": (KMS,),
    "local-latency": (MONITORING_SERVERS,),
    "kind-latency": (MONITORING_SERVERS,),
    "local-deployment": (DEPLOYMENT_SERVERS,),
    "kind-deployment": (DEPLOYMENT_SERVERS, CONTROLLERS),
    "kind-delivery": (CONTROLLERS, needs.servers("cert-manager")),
}


@dataclasses.dataclass(frozen=True)
class Part:
    name: str
    about: str
    needs: tuple[Need, ...]
    steps: tuple[Step, ...]
    outdates: tuple[str, ...] = ()  # later parts that read its files, and must run again after it
    limit_minutes: float = LIMIT_MINUTES
    partly_needs: Need | None = None  # without it, a case that cannot start is listed as not run, and the others run


WITH_BUILD = (PACKAGES, BUILD)
WITH_SERVERS = (*WITH_BUILD, SERVERS)
WITH_CLUSTER = (*WITH_SERVERS, CLUSTER)
WITH_OPERATOR = (*WITH_SERVERS, OPERATOR, CLUSTER)
FOR_SAMPLE = (PACKAGES, needs.PROGRAM, SERVERS)  # it runs no test program


def shares(name: str, count: int) -> Iterator[tuple[str, Share]]:
    for number in range(1, count + 1):
        yield name if count == 1 else f"{name}-{number}", (number, count)


def landing_parts() -> Iterator[Part]:
    yield Part("unit", "unit tests", WITH_BUILD, (Ctest("unit", 1700, without=f"{NEED_ROOT}|{ASSERT_SPEED}"),))
    yield Part("checks", "the manual's examples, mutants, the CI scripts, and fast lint", WITH_BUILD, (
        Command(f"ci/docs-test {CHAMBER}"),
        Ctest("scenario", 1, only=MUTANTS),
        Command("python3 -m unittest discover -s ci -p '*_test.py'", files=r"^ci/(?!staging/).*_test\.py$"),
        Command("ci/debian/test"),
        Command("ci/lint --quick"),
        Command("python3 -m ci.suite.membership")))
    yield Part("smoke", "released promises, the quickest tests with servers, and a scenario when installed", WITH_SERVERS, (
        Command(f"ci/released/check {CHAMBER}"),  # a search resumes only where its servers are
        Ctest("itest", len(SMOKE_TESTS), only=SMOKE),
        Scenario("failover/vault-leader-killed", is_installed=True),
        Scenario("failover/vault-leader-killed", system="broken", is_installed=True)))
    yield Part("alone-changed", "the source files that changed since ci/tidy-baseline compile by themselves", (PACKAGES,),
               (Command("python3 ci/compile_alone.py --changed"),))
    yield Part("tidy-changed", "clang-tidy of the files that changed since ci/tidy-baseline", (PACKAGES,),
               (Command("python3 ci/tidy.py --minutes 30 --changed"),))
    yield Part("buggy-store-short", "one run of stores with seeded bugs", WITH_SERVERS,
               (Command(f'python3 -m ci.buggy_store {CHAMBER} 1-30 --short --out "$RESULTS/buggy-store-short"'),))
    scenarios = tuple(case for case in catalogue.cases()
                      if case.substrate == "local" and not case.scenario.startswith((*NEED_DOWNLOADS, *NEED_MORE_SERVERS)))
    yield Part("spot-check", "five minutes of integration tests and local scenarios, chosen by the commit", WITH_SERVERS,
               (SpotCheck(Ctest("itest", 300, without=f"{SMOKE}|{NEED_MONITORING}"), scenarios, minutes=5),))
    # It has no latency limit, which two cores could miss beside a control plane.
    yield Part("kind-landing", "one scenario on Kubernetes", WITH_CLUSTER, (Scenario("failover/vault-leader-isolated", "kind"),))


def integration_parts() -> Iterator[Part]:
    yield Part("unit-root", "unit tests that need root", (needs.ROOT, *WITH_BUILD), (Ctest("unit", 6, only=NEED_ROOT),))
    yield Part("unit-speed", "unit tests that assert a speed", WITH_BUILD, (Ctest("unit", 5, only=ASSERT_SPEED),))
    yield Part("integration", "tests with real servers or namespaces", (*WITH_SERVERS, MONITORING_SERVERS),
               (Ctest("itest", 300, without=SMOKE),))
    yield Part("end-to-end", "the short self-test, a team's CI, an installed copy and the Go programs", WITH_SERVERS, (
        Ctest("scenario", 1, without=MUTANTS),
        Command("ci/matrix-test"),
        Command("ci/installed-test"),
        Command(f"python3 ci/docs/cell_page.py {CHAMBER} --check"),
        Command("ci/go-tests", files=r"^fixtures/(components/identity/standin|kubernetes/sources/upstream)/\w+_test\.go$")))


def scenario_parts(substrate: str) -> Iterator[Part]:
    cluster = (CLUSTER,) if substrate == "kind" else ()
    cases = [case for case in catalogue.cases() if case.substrate == substrate]
    for group, (families, on_local, on_kind) in FAMILIES.items():
        names = sorted({case.scenario for case in cases if case.scenario.split("/")[0] in families}.difference(NEED_DOWNLOADS))
        for name, share in shares(f"{substrate}-{group}", on_kind if substrate == "kind" else on_local):
            chosen = tuple(case for case in cases if case.scenario in share_of(names, share))
            yield Part(name, f"{len(chosen)} runs of the scenarios in {', '.join(families)}",
                       (*WITH_SERVERS, *COMPILED_SERVERS.get(f"{substrate}-{group}", ()), *cluster), chosen)
    yield Part(f"{substrate}-downloads", "scenarios with releases of ZITADEL, MinIO and OpenBao, which need internet access",
               (*WITH_SERVERS, *cluster), tuple(case for case in cases if case.scenario in NEED_DOWNLOADS),
               partly_needs=needs.INTERNET)


def sample_part(minutes: float, seed: int, substrates: tuple[str, ...]) -> Part:
    cases = tuple(case for case in catalogue.cases() if case.substrate in substrates and case.scenario not in NEED_DOWNLOADS)
    return Part("sample", f"scenarios on {' and '.join(substrates)} for {minutes:g} minutes, with --seed {seed}", FOR_SAMPLE,
                (Sample(cases, minutes, seed),), limit_minutes=math.inf)


def server_parts() -> Iterator[Part]:
    yield Part("integration-long", "the long tests with real servers",
               (*WITH_SERVERS, needs.servers("opentofu"), MONITORING_SERVERS),
               (Ctest("night", 14),))
    yield Part("selftest", "every deliberately broken system", WITH_SERVERS, (Command(f"{CHAMBER} selftest --jobs 1"),))
    yield Part("buggy-store", "300 stores with seeded bugs", WITH_SERVERS,
               (Command(f'python3 -m ci.buggy_store {CHAMBER} 1-300 --out "$RESULTS/buggy-store"'),))
    yield Part("track-record", "upstream bugs on affected and unaffected releases", (*WITH_SERVERS, TRACK_RECORD_SERVERS),
               (Matrix("track-record", defects=sum(name.startswith("track-record/") for name in catalogue.substrates())),))
    count = 5
    for name, (number, _) in shares("release-matrix", count):
        yield Part(name, "a shard of the release matrix of `chamber init`, as an ordinary user", WITH_SERVERS,
                   (Command(f'ci/matrix-test --release {number}/{count} "$RESULTS/release-jobs"'),), ("release-gate",))
    yield Part("release-gate", "the gate on those shards", WITH_SERVERS,
               (Command(f'ci/matrix-test --release gate/{count} "$RESULTS/release-jobs"'),))


def kubernetes_parts() -> Iterator[Part]:
    def tests(only: str, minimum: int, share: Share = (1, 1)) -> Ctest:
        return Ctest("kind", minimum, only=only, without=KIND_BASICS, share=share)

    yield Part("kind-basics", "the image builder and the first tests on Kubernetes", WITH_CLUSTER, (
        Command("ci/images test",
                files=r"^fixtures/substrates/kind/images/(\w+_test\.py|(runtime-filter|kubernetes/node-agent)/\w+_test\.go)$"),
        Ctest("kind", 9, only=KIND_BASICS)))
    yield Part("kind-cells", "cells on Kubernetes: faults, isolation and clean-up", WITH_CLUSTER, (tests(r"^KindCells\.", 12),))
    yield Part("kind-platforms", "a team's own components and services", WITH_CLUSTER,
               (tests(r"^(TestClusterChanges|TeamComponents|OwnServices|PodFaults)\.", 15),))
    yield Part("kind-controllers", "External Secrets, Flux and the ingress", (*WITH_SERVERS, CONTROLLERS, CLUSTER),
               (tests(r"^(SecretDelivery|FluxAtNight|IngressAtNight)\.", 4),))
    yield Part("kind-operator", "faults on CloudNativePG", WITH_OPERATOR, (tests(r"^OperatorFaults\.", 2),))
    yield Part("kind-cloudnative-pg", "the built-in CloudNativePG", WITH_OPERATOR, (Matrix("cloudnative-pg"),))
    yield Part("kind-cloudnative-pg-own", "CloudNativePG from an image, and on a team's manifests", WITH_OPERATOR,
               (tests("^OwnCloudNativePg$", 1),))
    yield Part("flux-comparison", "rendering, against Flux's controllers and the published schemas",
               (*WITH_SERVERS, needs.servers("source-controller kustomize-controller"), CLUSTER), (
                   Command(f'python3 -m ci.flux_comparison {CHAMBER} --out "$RESULTS/flux-comparison"'),
                   Command('PATH="$(ci/go-folder):$PATH" /usr/bin/python3 -m ci.flux_comparison.schemas')))
    yield Part("kind-rollouts", "changes that are rolled out under load", WITH_CLUSTER, (tests(r"Rollout\w*AtNight\.", 4),))
    yield Part("kind-one-cluster", "an assessment in one cluster", WITH_CLUSTER, (tests(r"^OneClusterAtNight\.", 2),))
    yield Part("kind-package", "kind from an installed copy", WITH_CLUSTER, (Command("ci/kind-package-test"),))
    yield Part("matrix-job", "a matrix as a Kubernetes Job, and the test cluster's own test", WITH_CLUSTER,
               (tests("^MatrixJob$", 1), Command("python3 -m unittest ci.staging.selfcheck", files=r"/selfcheck\.py$")))
    yield Part("attach-scenarios", "scenarios on a running platform", WITH_CLUSTER, (tests(r"^Attach\.Scenarios$", 1),))
    yield Part("attach-safety", "refusals and stop conditions", WITH_CLUSTER, (tests(r"^Attach\.RefusalsAndStops$", 1),))
    yield Part("attach-damage", "attached runs on unprotected platforms", WITH_CLUSTER, (tests(r"^Attach\.Damage$", 1),))
    yield Part("attach-grants", "the limits of the grants, and their removal", WITH_CLUSTER, (tests(r"^Attach\.Grants$", 1),))
    yield Part("attach-operator", "an attached run on CloudNativePG", WITH_OPERATOR, (tests(r"^Attach\.Operator$", 1),))
    yield Part("attach-kills", "attached runs that are killed", WITH_CLUSTER, (tests(r"^Attach\.Kills$", 1),))


def fuzzers() -> list[str]:
    return subprocess.run(["git", "ls-files", "*_fuzz.cc"], check=True, capture_output=True, text=True).stdout.split()


def code_parts() -> Iterator[Part]:
    for preset, about in (("asan", "ASan and UBSan"), ("tsan", "TSan")):
        yield Part(preset, f"all unit tests and one scenario with {about}", (*WITH_SERVERS, needs.build(preset)), (
            # These tests cap the address space far below what a sanitizer reserves. The part `unit` runs them.
            Ctest("unit", 1700, without=r"^LoadAnyDeathTest\.", preset=preset),
            Ctest("scenario", 1, only=r"^scenario\.vault-leader-killed$", preset=preset)))
    for name, share in shares("fuzz", 2):
        chosen = share_of(fuzzers(), share)
        yield Part(name, f"{len(chosen)} fuzzers, a minute each", (PACKAGES, needs.FUZZERS),
                   tuple(Command(f"ci/fuzz {fuzzer}") for fuzzer in chosen))
    for name, (number, count) in shares("analyzer", 8):
        yield Part(name, "clang-tidy with the static analyzer, on a share of all files", (PACKAGES,),
                   (Command(f"python3 ci/tidy.py --minutes {LIMIT_MINUTES} --analyzer {number}/{count}"),))
    for name, (number, count) in shares("alone", 3):
        yield Part(name, "a share of all source files compile by themselves", (PACKAGES,),
                   (Command(f"python3 ci/compile_alone.py --share {number}/{count}"),))
    yield Part("benchmarks", "the benchmarks compile", WITH_BUILD, (Command("ci/build benchmarks"),))
    for toolchain in ("debian13", "unstable", "clang"):
        yield Part(f"toolchain-{toolchain}", f"the build and the unit tests with the toolchain {toolchain}",
                   (needs.toolchain(toolchain),), (Command(f"ci/toolchains {toolchain}"),))


def all_parts() -> list[Part]:
    return [*landing_parts(), *integration_parts(), *scenario_parts("local"), *server_parts(), *code_parts(),
            *kubernetes_parts(), *scenario_parts("kind")]
