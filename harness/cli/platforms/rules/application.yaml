common:
  source: {argocd: ../app.yaml}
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
    chart/settings/1.yaml: {replicas: 2, first: true}
    chart/settings/2.yaml: {replicas: 3}
    plain/a.yaml: &a
      {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {template: {spec: {containers: [{image: "web:1"}]}}}}
    app.yaml:
      {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: app},
       spec: {destination: {namespace: team}, source: {repoURL: "https://git.example.test/a/b", path: chart}}}
cases:
  a values file:
    files: {app.yaml: {spec: {source: {helm: {valueFiles: [settings/2.yaml]}}}}}
    fields: {Probe p/values: {replicas: 3}, Probe p/budgets: true}
  override files:
    files:
      chart/.argocd-source.yaml: {path: plain, helm: {releaseName: all, parameters: [{name: replicas, value: "2"}]}}
      chart/.argocd-source-app.yaml: {helm: {parameters: [{name: replicas, value: "3"}]}}
    fields: {Probe p/values: {replicas: 3}, Probe p/release: all}
  a wildcard:
    files: {app.yaml: {spec: {source: {helm: {valueFiles: [settings/*.yaml]}}}}}
    fields: {Probe p/values: {replicas: 3, first: true}}
  a wildcard where missing files are ignored:
    files: {app.yaml: {spec: {source: {helm: {valueFiles: [gone/*, "/**/2.yaml"], ignoreMissingValueFiles: true}}}}}
    fields: {Probe p/values: {replicas: 3}}
  a named file keeps its position:
    files: {app.yaml: {spec: {source: {helm: {valueFiles: [settings/*, settings/1.yaml]}}}}}
    fields: {Probe p/values/replicas: 2}
  a wildcard without a match:
    files: {app.yaml: {spec: {source: {helm: {valueFiles: [gone/*]}}}}}
    error: gone/* does not exist
  a values repository that cannot be had:
    files:
      app.yaml:
        spec:
          sources:
            - {repoURL: own, path: chart, helm: {valueFiles: [$values/v.yaml], ignoreMissingValueFiles: true}}
            - {repoURL: "https://git.example.test/a/away", ref: values}
    error: cannot get the repository git.example.test/a/away
  the build environment:
    files:
      chart/app.yaml: {replicas: 3}
      app.yaml:
        spec: {source: {helm: {valueFiles: [$ARGOCD_APP_NAME.yaml], parameters: [{name: a, value: "${ARGOCD_APP_NAMESPACE}$$$X"}]}}}
    fields: {Probe p/values: {replicas: 3, a: team$}}
  stated capabilities:
    files: {app.yaml: {spec: {source: {helm: {kubeVersion: 1.29.1, apiVersions: [a/v1]}}}}}
    fields: {Probe p/kubernetes: v1.29.1, Probe p/budgets: false}
  a marked file and patterns:
    files:
      app.yaml: {spec: {source: {path: plain, directory: {recurse: true, include: "*.{yaml,yml}", exclude: old/*}}}}
      plain/b.yaml: "# +argocd:skip-file-rendering\n{apiVersion: v1, kind: Secret, metadata: {name: b}}"
      plain/notes.yaml: "a: ]"
      plain/old/c.yaml: {apiVersion: v1, kind: Secret, metadata: {name: c}}
    objects: {Deployment a: *a}
  the kustomization is edited:
    files:
      plain/kustomization.yaml: {resources: [a.yaml], namePrefix: own-, images: [{name: web, newName: mirror/web}]}
      extra/kustomization.yaml: {kind: Component, commonAnnotations: {extra: "yes"}}
      app.yaml:
        spec:
          source:
            path: plain
            kustomize:
              {namePrefix: argo-, images: ["web=*:2"], replicas: [{name: a, count: "3"}], commonLabels: {app: $ARGOCD_APP_NAME},
               labelWithoutSelector: true, components: [../extra, gone], ignoreMissingComponents: true,
               commonAnnotations: {link: "a:b,c"},
               patches: [{target: {name: a}, patch: "- {op: add, path: /spec/paused, value: true}"}]}
    fields:
      Deployment argo-a/metadata: {name: argo-a, labels: {app: app}, annotations: {extra: "yes", link: "a:b,c"}}
      Deployment argo-a/spec/replicas: 3
      Deployment argo-a/spec/paused: true
      Deployment argo-a/spec/selector: null
      Deployment argo-a/spec/template/spec/containers: [{image: "mirror/web:2"}]
  a chart in a kustomization:
    files:
      plain/kustomization.yaml: {helmGlobals: {chartHome: ..}, helmCharts: [{name: chart}]}
      app.yaml: {spec: {source: {path: plain, kustomize: {kubeVersion: 1.29.1, nameSuffix: "-2"}}}}
    fields: {Probe p-2/kubernetes: v1.29.1}
  a managed namespace:
    files: {app.yaml: {spec: {syncPolicy: {syncOptions: [CreateNamespace=true], managedNamespaceMetadata: {labels: {a: b}}}}}}
    fields: {Namespace team/metadata/labels/a: b}
  a hydrated source:
    files: {app.yaml: {spec: {source: null, sourceHydrator: {drySource: {repoURL: own, path: plain}}}}}
    objects: {Deployment a: *a}
  a plugin:
    files: {app.yaml: {spec: {source: {plugin: {name: tanka}}}}}
    error: "app.yaml:13:7: spec.source.plugin is not supported"
  Jsonnet:
    files: {app.yaml: {spec: {source: {path: plain}}}, plain/b.jsonnet: "{}"}
    error: "b.jsonnet: Jsonnet is not supported"
  two tools:
    files: {app.yaml: {spec: {source: {helm: {releaseName: r}, directory: {recurse: true}}}}}
    error: accepts only one of
  an unknown field:
    files: {app.yaml: {spec: {source: {helm: {valuesFiles: [settings/2.yaml]}}}}}
    reports: did you mean "valueFiles"?
  an upgrade hook runs in the first sync:
    files:
      chart/templates/hook.yaml: {apiVersion: v1, kind: Secret, metadata: {name: h, annotations: {helm.sh/hook: post-upgrade}}}
    fields: {Secret h/metadata/annotations: {helm.sh/hook: "post-upgrade,post-install"}}
  a pinned revision:
    files: {app.yaml: {spec: {source: {targetRevision: v1.0.0}}}}
    reports: your working tree is read in place of a/b at v1.0.0
  another repository with the same path:
    files: {.git/config: "url = https://git.example.test/a/own.git"}
    reports: a/b, which is not one of its remotes
