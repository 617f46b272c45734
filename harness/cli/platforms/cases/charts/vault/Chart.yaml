apiVersion: v2
name: vault
description: The labels and the main values of HashiCorp's chart, for tests.
version: 0.32.0
