apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: poolers.postgresql.cnpg.io}
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Pooler, plural: poolers}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
apiVersion: postgresql.cnpg.io/v1
kind: Pooler
metadata: {name: books-reads}
spec: {cluster: {name: books}, type: ro, instances: 2, pgbouncer: {poolMode: session}}
