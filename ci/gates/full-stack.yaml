# yaml-language-server: $schema=../../harness/schemas/gate.json
# chamber gate FOLDER --rules full-stack
# Unlike ci/gate.yaml it asks for no more time under faults than the matrix full-stack has.
name: full-stack
about: Every case of the matrix full-stack passes on the four real servers.
rules:
  - {rule: required_cells}
  - {rule: availability, cells: '*.steady-state', at_least: 99.9%}
  - {rule: latency, cells: '*.steady-state', workload: vault.*, p99: 100ms}
  - {rule: outages}
  - {rule: bring_up, at_most: 30m}
  - {rule: flakes, at_most: 2%}
  - {rule: chaos, at_least: 2m}
  - {rule: nothing_inconclusive}
  - {rule: real_engines, components: [vault, postgres, identity, objectstore]}
  - {rule: age, at_most: 168h}
