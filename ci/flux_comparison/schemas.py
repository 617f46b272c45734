"""Checks that known_fields.yaml lists every field of the published CRDs. Arguments are further CRD files."""

import json
import pathlib
import subprocess
import sys
from collections.abc import Iterator

import yaml

from .repositories import Object

TABLE = pathlib.Path("fixtures/kubernetes/sources/gitops/known_fields.yaml")
MODULES = {"github.com/fluxcd/source-controller@v1.9.6": "config/crd/bases/*.yaml",
           "github.com/fluxcd/kustomize-controller@v1.9.6": "config/crd/bases/*.yaml",
           "github.com/fluxcd/helm-controller@v1.6.3": "config/crd/bases/*.yaml",
           "github.com/argoproj/argo-cd/v3@v3.5.0": "manifests/crds/application*.yaml"}


def published() -> Iterator[pathlib.Path]:
    for module, pattern in MODULES.items():
        answer = subprocess.run(["go", "mod", "download", "-json", module], check=True, stdout=subprocess.PIPE).stdout
        files = sorted(pathlib.Path(json.loads(answer)["Dir"]).glob(pattern))
        if not files:
            raise SystemExit(f"{module} has no {pattern}")
        yield from files


def unlisted(schema: Object, name: str, types: Object) -> Iterator[str]:
    for field, inner in schema.get("items", schema).get("properties", {}).items():
        count = sum(field in names for names in types[name].values())
        if count != 1:
            yield f"{name}.{field} is on {count} lists"
        elif part := types[name].get("parts", {}).get(field):
            yield from unlisted(inner, part, types)


def main() -> int:
    types = yaml.safe_load(TABLE.read_text())
    crds = [yaml.safe_load(file.read_text())["spec"] for file in (*published(), *map(pathlib.Path, sys.argv[1:]))]
    problems = {problem for crd in crds for version in crd["versions"]
                for problem in unlisted(version["schema"]["openAPIV3Schema"]["properties"]["spec"], crd["names"]["kind"], types)}
    print("\n".join(sorted(problems)) or f"Every field of {len(crds)} CRDs is listed.")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
