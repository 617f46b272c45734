"""The owner's Kubernetes objects, without what a failover or a replaced pod changes."""

import json
import re
from collections.abc import Collection
from typing import Any

from .cluster import Cluster

# Endpoints are left out: Patroni keeps its lock there.
KINDS = ("namespaces,pods,services,configmaps,secrets,serviceaccounts,persistentvolumeclaims,statefulsets,deployments,daemonsets,"
         "jobs,cronjobs,roles,rolebindings,poddisruptionbudgets,networkpolicies")
# Vault, Patroni and CloudNativePG publish their state in these labels and annotations of their pods and claims.
SERVER_STATE = ("vault-active", "vault-sealed", "vault-initialized", "vault-perf-standby", "vault-version", "role", "status",
                "cnpg.io/instanceRole")


def snapshot(cluster: Cluster, namespaces: Collection[str]) -> dict[str, Any]:
    found = {}
    for item in cluster.get(KINDS, "--all-namespaces")["items"]:
        metadata = item.pop("metadata")
        namespace = metadata.get("namespace", metadata["name"])
        if namespace not in namespaces:
            continue
        item.pop("status", None)
        item |= {part: metadata.get(part, {}) for part in ("labels", "annotations")}
        if item["kind"] in ("Pod", "PersistentVolumeClaim"):
            for part in ("labels", "annotations"):
                item[part] = {key: value for key, value in item[part].items() if key not in SERVER_STATE}
        if item["kind"] == "Pod":
            item["spec"].pop("ephemeralContainers", None)
            item = json.loads(re.sub(r"kube-api-access-\w{5}", "kube-api-access", json.dumps(item)))
        else:
            item["uid"] = metadata["uid"]
        found[f"{namespace}: {item['kind']} {metadata['name']}"] = item
    return found
