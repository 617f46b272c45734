common:
  source: {argocd: ../set.yaml}
  files:
    db/kustomization.yaml: {resources: [a.yaml]}
    db/a.yaml: {apiVersion: v1, kind: Secret, metadata: {name: a}}
    set.yaml:
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: set}
      spec:
        goTemplate: true
        generators: [{list: {elements: [{name: db, number: 7, zones: [A_1, b]}]}}]
        template:
          metadata: {name: "{{ .name }}"}
          spec:
            destination: {server: '{{ .server | default "https://kubernetes.default.svc" }}'}
            source: {repoURL: own, path: db, kustomize: {namespace: '{{ printf "%s-%02v" .name .number }}'}}
cases:
  printf:
    fields: {Secret a/metadata/namespace: db-07}
  loops, variables and the functions of Sprig and Argo CD:
    files:
      set.yaml:
        spec:
          templatePatch: |
            spec: {source: {kustomize: {namespace: {{ range $z := .zones }}{{ normalize $z }}-{{ end }}
              {{- cat "one two" "three" | slugify 9 }}{{ (fromYaml "a: 2").a | add1 }} }}}
    fields: {Secret a/metadata/namespace: a-1-b-one-two3}
  a missing key:
    files: {set.yaml: {spec: {goTemplateOptions: [missingkey=error]}}}
    error: map has no entry for key "server"
  the environment cannot be read:
    files: {set.yaml: {spec: {templatePatch: '{{ env "HOME" }}'}}}
    error: function "env" not defined
  the empty fields of a generator's template:
    files:
      set.yaml:
        spec:
          generators:
            - list: {elements: [{name: db}], template: {metadata: {}, spec: {source: {path: "", kustomize: {namespace: own}}}}}
    fields: {Secret a/metadata/namespace: own}
  two clusters:
    files: &two
      set.yaml:
        spec:
          generators:
            - list: {elements: [{name: live, number: 5, server: "https://live.test"}, {name: sandbox, number: 1}]}
    error: "several clusters: https://live.test, in-cluster; choose one"
  one of two clusters:
    files: *two
    source: {destination: "https://live.test"}
    fields: {Secret a/metadata/namespace: live-05}
  a generator that needs a service:
    files: {set.yaml: {spec: {generators: [{pullRequest: {github: {repo: r}}}]}}}
    error: "set.yaml:10:9: spec.generators.0.pullRequest is not supported"
  a hidden file of parameters:
    files:
      db/.app.yaml: {name: db, number: 3}
      set.yaml: {spec: {generators: [{git: {repoURL: own, files: [{path: "*/.app.yaml"}]}}]}}
    fields: {Secret a/metadata/namespace: db-03}
