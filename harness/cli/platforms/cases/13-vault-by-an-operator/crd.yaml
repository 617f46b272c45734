apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: vaults.vault.banzaicloud.com}
spec:
  group: vault.banzaicloud.com
  scope: Namespaced
  names: {kind: Vault, plural: vaults}
  versions: [{name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
