apiVersion: v2
name: vault
description: The labels and the main values of HashiCorp's chart, for tests.
version: 0.32.0
home: https://charts.example.test
sources: [https://github.com/hashicorp/vault-helm, https://r.example.test]
