# yaml-language-server: $schema=../harness/schemas/matrix.json
# `chamber init --from .` writes the platform file.
name: platform
about: Every scenario that fits your platform, each in its own cluster.
axes:
  environment: [as-written]
  configuration: [minimal]
  substrate: [.chamber/platform.yaml]
  scenario: ['*']
fit_platform: true
