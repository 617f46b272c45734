common:
  source: {flux: ../cluster}
  files:
    cluster/git.yaml: {apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: flux-system}, spec: {url: u}}
    cluster/apps.yaml:
      {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: apps},
       spec: {path: apps, sourceRef: {kind: GitRepository, name: flux-system}}}
    apps/a.yaml: &map {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
cases:
  patterns and longest prefixes:
    files:
      cluster/apps.yaml: &variables {spec: {postBuild: {substitute: {DOMAIN: blue.example.org, TEAM: team-blue}}}}
      apps/a.yaml: {data: {a: "${DOMAIN%%.*}", b: "${TEAM##team-}", c: "${TEAM/#team/x}", d: "$${TEAM} $TEAM", e: "${SIZE:=3}"}}
    fields: {ConfigMap a/data: {a: blue, b: blue, c: x-blue, d: "${TEAM} $TEAM", e: 3}}
  an unset variable:
    files: &unset {cluster/apps.yaml: *variables, apps/a.yaml: {data: {a: "x${SUFIX}"}}}
    reports: your Flux version was not found
  an unset variable under Flux 2.9:
    files:
      <<: *unset
      cluster/flux.yaml:
        {apiVersion: v1, kind: Pod, metadata: {name: flux}, spec: {containers: [{image: "fluxcd/kustomize-controller:v1.9.6"}]}}
    error: "apps/a.yaml:1: ${SUFIX} is not set"
  an unset variable that the platform file sets:
    files: *unset
    variables: {SUFIX: ""}
    fields: {ConfigMap a/data/a: x}
  an unset variable under an older Flux:
    files:
      <<: *unset
      cluster/flux.yaml:
        {apiVersion: v1, kind: Pod, metadata: {name: flux}, spec: {containers: [{image: "fluxcd/kustomize-controller:v1.7.2"}]}}
    fields: {ConfigMap a/data/a: x}
    reports: ${SUFIX} has no readable value
  only the platform file's variables without postBuild:
    files: {apps/a.yaml: {data: {a: "${A:=1} $${B} ${B^^} ${.x}"}}}
    variables: {B: b}
    fields: {ConfigMap a/data/a: "${A:=1} $${B} B ${.x}"}
  a default that a missing Secret may override:
    files:
      cluster/apps.yaml: {spec: {postBuild: {substituteFrom: [{kind: Secret, name: away}]}}}
      apps/a.yaml: {data: {a: "${A:=x}"}}
    fields: {ConfigMap a/data/a: x}
    reports: ${A} has its default
  the strategy Always:
    files: {cluster/apps.yaml: {spec: {postBuild: {substituteStrategy: Always}}}, apps/a.yaml: {data: {a: "${A:=x}"}}}
    fields: {ConfigMap a/data/a: x}
  a prefix replaces that of the kustomization:
    files: {cluster/apps.yaml: {spec: {namePrefix: flux-}}, apps/kustomization.yaml: {namePrefix: own-, resources: [a.yaml]}}
    fields: {ConfigMap flux-a/kind: ConfigMap}
  ignore rules and hidden files:
    files:
      .sourceignore: b.yaml
      cluster/git.yaml: {spec: {ignore: /apps/a.*}}
      apps/b.yaml: {<<: *map, metadata: {name: b}}
      apps/.c.yaml: &hidden {<<: *map, metadata: {name: c}}
    objects: {ConfigMap c: *hidden}
  the default ignore rules:
    files: {apps/.github/c.yaml: *hidden}
    objects: {ConfigMap a: *map}
  a rule anywhere turns off the default rules:
    files: {apps/.github/c.yaml: *hidden, docs/.sourceignore: "*.md"}
    objects: {ConfigMap a: *map, ConfigMap c: *hidden}
  an object that Flux does not apply:
    files: {apps/a.yaml: {metadata: {annotations: {kustomize.toolkit.fluxcd.io/ssa: Ignore}}}}
    objects: {}
    reports: is left out
  an unknown field:
    files: {cluster/apps.yaml: {spec: {postBuild: {substitut: {A: b}}}}}
    reports: spec.postBuild.substitut is unknown, so the manifests are rendered without it; did you mean "substitute"?
  a refused field:
    files: {cluster/git.yaml: {spec: {include: [{repository: {name: other}}]}}}
    error: "cluster/git.yaml:8:5: spec.include is not supported"
  a path outside a sparse checkout:
    files: {cluster/git.yaml: {spec: {sparseCheckout: [cluster]}}}
    error: it must include the whole path "apps"
  a kubeconfig is a destination:
    files: {cluster/apps.yaml: {spec: {kubeConfig: {secretRef: {name: edge}}}}}
    source: {destination: core}
    error: "`destination` must be one of edge"
  a ResourceSet:
    files: {apps/set.yaml: {apiVersion: fluxcd.controlplane.io/v1, kind: ResourceSet, metadata: {name: s}}}
    reports: is not rendered
