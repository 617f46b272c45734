# yaml-language-server: $schema=../../harness/schemas/platform.json
# Your own platform. `chamber init --from .` fills in this file from your Flux, Argo CD, Helm or helmfile repository.
# `chamber doctor --on .chamber/platform.yaml --no-cluster` shows what is found and which scenarios can run.
# Paths are relative to this file.
source:
  # - {flux: ../clusters/production, only: [vault]}
  # - {helm: ../charts/vault, values: [../values/base.yaml, ../values/kind.yaml], namespace: vault}
  # - {kustomize: ../overlays/staging}
  # - {manifests: ../db/cluster.yaml}
  - {render: "echo 'list your sources in platform.yaml, or run chamber init --from .' >&2; exit 1"}
kubernetes: {nodes: 3}  # that run pods
