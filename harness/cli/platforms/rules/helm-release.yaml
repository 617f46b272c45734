common:
  source: {flux: ../cluster}
  files:
    chart/Chart.yaml: {apiVersion: v2, name: probe, version: 1.0.0}
    chart/values.yaml: {replicas: 1}
    chart/templates/probe.yaml: |
      apiVersion: example.test/v1
      kind: Probe
      metadata: {name: p}
      values: {{ toJson .Values }}
      printed: "{{ .Values.replicas }}"
      release: {{ .Release.Name }}
      kubernetes: {{ .Capabilities.KubeVersion.Version }}
      budgets: {{ .Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget" }}
    cluster/settings.yaml:
      {apiVersion: v1, kind: ConfigMap, metadata: {name: s}, data: {count: "5000000", list: "a,b", quoted: '"7"'}}
    cluster/r.yaml:
      {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: r},
       spec: {chart: {spec: {chart: chart, sourceRef: {kind: GitRepository, name: flux-system}}}}}
cases:
  values and built-in kinds:
    files: {cluster/r.yaml: {spec: {values: {replicas: 3}}}}
    fields: {Probe p/values: {replicas: 3}, Probe p/budgets: true}
  valuesFiles replace the defaults:
    files: {chart/small.yaml: {size: small}, cluster/r.yaml: {spec: {chart: {spec: {valuesFiles: [chart/small.yaml]}}}}}
    fields: {Probe p/values: {size: small}}
  valuesFiles that list the defaults:
    files:
      chart/small.yaml: {size: small}
      cluster/r.yaml:
        spec: {chart: {spec: {valuesFiles: [chart/values.yaml, gone.yaml, chart/small.yaml], ignoreMissingValuesFiles: true}}}
    fields: {Probe p/values: {size: small, replicas: 1}}
  targetPath gives an integer:
    files: {cluster/r.yaml: {spec: {valuesFrom: [&count {kind: ConfigMap, name: s, valuesKey: count, targetPath: replicas}]}}}
    fields: {Probe p/printed: "5000000"}
  values win over targetPath at the top level:
    files: {cluster/r.yaml: {spec: {values: {replicas: 3, a: {b: 3}}, valuesFrom: [*count, {<<: *count, targetPath: c}]}}}
    fields: {Probe p/values: {replicas: 3, a: {b: 3}, c: 5000000}}
  targetPath wins below the top level:
    files: {cluster/r.yaml: {spec: {values: {a: {b: 3}}, valuesFrom: [{<<: *count, targetPath: a.b}]}}}
    fields: {Probe p/values/a/b: 5000000}
  a literal value:
    files: {cluster/r.yaml: {spec: {valuesFrom: [{<<: *count, valuesKey: list, literal: true}]}}}
    fields: {Probe p/values/replicas: "a,b"}
  a quoted value:
    files: {cluster/r.yaml: {spec: {valuesFrom: [{<<: *count, valuesKey: quoted}]}}}
    fields: {Probe p/values/replicas: "7"}
  a missing optional key:
    files: {cluster/r.yaml: {spec: {valuesFrom: [{<<: *count, valuesKey: absent, optional: true}]}}}
    fields: {Probe p/values/replicas: 1}
  a missing key:
    files: {cluster/r.yaml: {spec: {valuesFrom: [{<<: *count, valuesKey: absent}]}}}
    error: key not found
  a Secret that is not in the repository:
    files: {cluster/r.yaml: {spec: {valuesFrom: [{<<: *count, kind: Secret}]}}}
    fields: {Probe p/values/replicas: chamber-test-value}
    reports: replicas gets a test value
  a long release name:
    files: {cluster/r.yaml: {metadata: {name: a-release-with-a-name-that-is-longer-than-helm-allows-it}}}
    fields: {Probe p/release: a-release-with-a-name-that-is-longer-tha-49995d60b847}
  hooks that are not post-rendered:
    files:
      chart/templates/hook.yaml: {apiVersion: v1, kind: Secret, metadata: {name: h, annotations: {helm.sh/hook: pre-install}}}
      cluster/r.yaml: {spec: {postRenderStrategy: nohooks, commonMetadata: {labels: {a: b}}}}
    fields: {Probe p/metadata/labels/a: b, Secret h/kind: Secret, Secret h/metadata/labels: null}
  a release that is declared twice:
    files:
      cluster/s.yaml: {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: r}, spec: {values: {replicas: 3}}}
    reports: is declared again with another spec
  an object that is declared twice:
    files: {cluster/t.yaml: {apiVersion: v1, kind: ConfigMap, metadata: {name: s}, data: {count: "1"}}}
    reports: with other content
  a chart at a pinned revision:
    files:
      cluster/git.yaml:
        {apiVersion: source.toolkit.fluxcd.io/v1, kind: GitRepository, metadata: {name: flux-system}, spec: {url: u, ref: {tag: v1}}}
    reports: your working tree is read in place of u at v1
