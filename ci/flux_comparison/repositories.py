"""Seeded repositories that combine the fields of a Kustomization."""

import json
import random
from typing import Any

Object = dict[str, Any]

GIT_PORT = 8000  # in a network namespace of its own
EXPRESSIONS = (
    "${HOST}", "${HOST%%.*}", "${HOST%.*}", "${HOST##*.}", "${HOST#*.}", "${HOST//./-}", "${HOST/#blue/red}", "${HOST/%org/net}",
    "${HOST^}", "${HOST^^}", "${HOST:2:4}", "${#HOST}", "${COUNT}", "x${COUNT}", "${COUNT}0", "${FLAG}", "${LIST}", "${QUOTED}",
    "${NONE:=1Gi}", "${NONE:-${COUNT}}", "$${HOST}", "$HOST", "a$$b", "one\n${COUNT}\n", "key: ${FLAG}", "${LINES}")
VALUES = {"HOST": ("blue.example.org", "a.b.example.org"), "COUNT": ("3", "010", "1.5"), "FLAG": ("yes", "false", "none"),
          "LIST": ("[1, 2]", "{a: b}"), "QUOTED": ('"5"', '"a b"'), "LINES": ("a\nb\n", "c")}


def resource(api_version: str, kind: str, name: str, namespace: str, **rest: Any) -> Object:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": namespace}, **rest}


def some(chance: random.Random, choices: Object, share: float = 0.4) -> Object:
    return {key: value for key, value in choices.items() if chance.random() < share}


def probe(chance: random.Random, name: str, namespace: str) -> Object:
    """A custom resource, to which the API server adds no defaults."""
    texts = chance.sample(EXPRESSIONS, 6) + list(some(chance, {"${MISSPELT}": None, "${.broken}": None}, 0.02))
    made = resource("example.test/v1", "Probe", name, namespace, spec={"texts": texts, "containers": [{"image": "web:1"}]})
    for key, value in some(chance, {"substitute": "disabled", "ssa": "Ignore", "reconcile": "disabled"}, 0.06).items():
        made["metadata"].setdefault(chance.choice(("labels", "annotations")), {})[f"kustomize.toolkit.fluxcd.io/{key}"] = value
    return made


def edits(chance: random.Random, author: str) -> Object:
    """What both a kustomization.yaml and a Flux Kustomization can say."""
    patch = json.dumps([{"op": "add", "path": "/spec/patchedBy", "value": author}])
    return some(chance, {
        "namePrefix": f"{author}-", "nameSuffix": f"-{author}",
        "images": [{"name": "web", chance.choice(("newName", "newTag")): author}],
        "patches": [{"target": {"kind": "Probe", **some(chance, {"name": "a"})}, "patch": patch}]})


def variables(chance: random.Random) -> Object:
    return {name: chance.choice(values) for name, values in VALUES.items()}


def kustomization(chance: random.Random, namespace: str) -> Object:
    references = [{"kind": "ConfigMap", "name": "settings"}, {"kind": "Secret", "name": "settings"}]
    post_build: Any = chance.choices(
        ({"substitute": some(chance, variables(chance)), "substituteFrom": chance.sample(references, 2)},
         {"substitute": variables(chance)}, {"substitute": {}}, {"substituteStrategy": "Always"}), (10, 6, 2, 1))[0]
    return {
        "interval": "1h", "prune": True, "path": "./apps", "sourceRef": {"kind": "GitRepository", "name": "flux-system"},
        "postBuild": post_build, "ignoreMissingComponents": chance.random() < 0.8, **edits(chance, "flux"),
        **some(chance, {"targetNamespace": f"{namespace}-target", "components": ["../extra", *some(chance, {"../gone": None})],
                        "buildMetadata": ["originAnnotations"],
                        "commonMetadata": {"labels": {"team": "flux"}, "annotations": {"note": "${HOST}"}}})}


def generate(seed: int, namespace: str) -> Object:
    """The files by path, each a text or an object. Those in cluster/ are applied by hand."""
    chance = random.Random(seed)
    source = {"interval": "1h", "url": f"http://127.0.0.1:{GIT_PORT}/{namespace}", "ref": {"branch": "main"},
              **some(chance, {"ignore": chance.choice(("/apps/deep/", "!b.yml", "*.md"))})}
    files: Object = {
        "cluster/1-map.yaml": resource("v1", "ConfigMap", "settings", namespace, data=variables(chance)),
        "cluster/2-secret.yaml": resource("v1", "Secret", "settings", namespace, stringData=some(chance, variables(chance))),
        "cluster/3-source.yaml": resource("source.toolkit.fluxcd.io/v1", "GitRepository", "flux-system", namespace, spec=source),
        "cluster/4-apps.yaml": resource("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "apps", namespace,
                                        spec=kustomization(chance, namespace)),
        "apps/base/kustomization.yaml": {"resources": ["e.yaml"], **edits(chance, "base")},
        "extra/kustomization.yaml": {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component",
                                     "resources": ["h.yaml"], **edits(chance, "extra")},
        **some(chance, {"apps/kustomization.yaml": {"resources": ["a.yaml", "base", *some(chance, {"b.yml": None})],
                                                    **edits(chance, "own")}}),
        **some(chance, {".sourceignore": "*.yml\n", "apps/deep/.sourceignore": "/c.yaml\n"}, 0.25)}
    for path in ("apps/a.yaml", "apps/b.yml", "apps/deep/c.yaml", "apps/.hidden/d.yaml", "apps/base/e.yaml", "apps/base/f.yaml",
                 "apps/g.json", "extra/h.yaml", "apps/.github/i.yaml"):
        files[path] = probe(chance, path.rsplit("/", 1)[1][0], namespace)
    return files
