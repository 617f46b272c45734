"""Gives generated repositories to Flux's real controllers, and checks that chamber renders what they apply.

It needs `ci/images` and `chamber servers get etcd renderer source-controller kustomize-controller`.
"""

import argparse
import json
import os
import pathlib
import subprocess
import sys

from .cluster import Cluster, serve_git
from .repositories import Object, generate

OWNER = "kustomize.toolkit.fluxcd.io/"


def find_programs(chamber: pathlib.Path) -> dict[str, str]:
    programs: dict[str, str] = {}
    for server in json.loads(subprocess.run([chamber, "servers", "--json"], check=True, stdout=subprocess.PIPE).stdout):
        programs |= (server.get("found") or {}).get("programs", {})
    if missing := {"etcd", "chamber-render", "source-controller", "kustomize-controller"} - programs.keys():
        raise SystemExit(f"Missing: {', '.join(sorted(missing))}. See --help.")
    caches = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache")
    cache = pathlib.Path(os.environ.get("CHAMBER_CACHE") or caches / "chamber")
    kubectl = pathlib.Path(json.loads((cache / "images/node.json").read_text())["kubectl"])
    return programs | {"kubectl": str(kubectl), "kube-apiserver": str(kubectl.with_name("kube-apiserver"))}


def commit(directory: pathlib.Path, files: Object) -> None:
    for path, content in files.items():
        (directory / path).parent.mkdir(parents=True, exist_ok=True)
        (directory / path).write_text(content if isinstance(content, str) else json.dumps(content, indent=2))
    for words in ("init -q -b main", "add .", "-c user.name=test -c user.email=test@example.test commit -qm test"):
        subprocess.run(["git", *words.split()], cwd=directory, env={"PATH": os.environ["PATH"]}, check=True)


def outcomes(cluster: Cluster) -> dict[str, Object]:
    """The Ready condition of each Kustomization that is applied or does not build, by namespace."""
    return {one["metadata"]["namespace"]: condition for one in cluster.all("kustomizations")
            for condition in one.get("status", {}).get("conditions", ())
            if condition["type"] == "Ready" and condition["reason"] in ("ReconciliationSucceeded", "BuildFailed")}


def record(cluster: Cluster, repositories: dict[str, Object]) -> dict[str, Object]:
    """What Flux does, in the format of harness/cli/platforms/rules."""
    by_hand = {name: [one for path, one in files.items() if path.startswith("cluster/")] for name, files in repositories.items()}
    cluster.create([{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name + suffix}}
                    for name in repositories for suffix in ("", "-target")])
    cluster.create([one for objects in by_hand.values() for one in objects])
    ready: dict[str, Object] = {}

    def have_all_ended() -> bool:
        ready.update(outcomes(cluster))
        return len(ready) == len(repositories)

    cluster.wait("the Kustomizations", have_all_ended)
    cases: dict[str, Object] = {name: {"files": files} for name, files in repositories.items()}
    for name, case in cases.items():
        if ready[name]["status"] == "True":
            case["objects"] = {f"{one['kind']} settings": one for one in by_hand[name] if one["apiVersion"] == "v1"}
        else:
            case |= {"error": f"Kustomization {name}/apps", "flux": ready[name]["message"]}
    for one in cluster.all("probes"):
        metadata = one["metadata"]
        del metadata["labels"][OWNER + "name"]
        owner = metadata["labels"].pop(OWNER + "namespace")
        one["metadata"] = {key: metadata[key] for key in ("name", "namespace", "labels", "annotations") if metadata.get(key)}
        cases[owner]["objects"][f"Probe {metadata['name']}"] = one
    return cases


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("chamber", type=pathlib.Path, help="the program in a build directory")
    parser.add_argument("--count", type=int, default=100, help="the number of repositories")
    parser.add_argument("--out", type=pathlib.Path, required=True, help="the directory for the logs and cases.json")
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not options.inside:
        # No route leads out, and the kernel removes the processes and their data, also after SIGKILL.
        os.execvp("unshare", ["unshare", "--map-root-user", "--net", "--pid", "--mount-proc", "--kill-child",
                              sys.executable, "-m", __package__, *sys.argv[1:], "--inside"])
    out = options.out.resolve()
    data = out / "data"
    data.mkdir(parents=True, exist_ok=True)
    subprocess.run(["mount", "-t", "tmpfs", "tmpfs", data], check=True)
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    cluster = Cluster(find_programs(options.chamber), data, out)
    repositories = {f"seed-{seed}": generate(seed, f"seed-{seed}") for seed in range(options.count)}
    for name, files in repositories.items():
        commit(data / "git" / name, files)
    serve_git(data / "git")
    cluster.start_api_server()
    cluster.start_flux()
    cases = record(cluster, repositories)
    (out / "cases.json").write_text(json.dumps({"common": {"source": {"flux": "../cluster"}}, "cases": cases}, indent=1))
    applied = sum("objects" in case for case in cases.values())
    print(f"Flux applied {applied} repositories and refused {len(cases) - applied}.", flush=True)
    if applied * 2 < len(cases):
        raise SystemExit("That is too few for a comparison.")
    test = [options.chamber.with_name("chamber_cli_platforms_itests"), "--gtest_filter=RenderingRules.OfKustomizations"]
    ended = subprocess.run(test, env=os.environ | {"FLUX_CASES": str(out / "cases.json")}, stdout=subprocess.PIPE, text=True)
    print(ended.stdout)
    return 0 if "[  PASSED  ] 1 test" in ended.stdout else 1  # a skipped test also exits with 0


if __name__ == "__main__":
    sys.exit(main())
