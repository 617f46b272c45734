# yaml-language-server: $schema=../../harness/schemas/gate.json
# What a release is held to: chamber gate FOLDER…
# The matrix `release` measures every rule below. If you cut it down, remove the rules that it no longer measures, or they fail.
name: release
about: A version of our platform is released only when every rule holds.
rules:
  - {rule: required_cells}
  # These SLOs are for normal operation. Other scenarios overload the platform or recover after their fault has ended, and
  # have limits of their own.
  - {rule: availability, cells: '*.steady-state', at_least: 99.9%}
  - {rule: latency, cells: '*.steady-state', workload: vault.*, p99: 100ms}
  - {rule: outages}
  - {rule: bring_up, at_most: 30m}
  - {rule: flakes, at_most: 2%}
  - {rule: chaos, at_least: 15m}
  - {rule: nothing_inconclusive}
  - {rule: real_engines}
  - {rule: age, at_most: 168h}
# A failed safety check or a known defect in any case makes the gate say no. A waiver that names the case accepts it for a time:
# waivers:
#   - {rule: known_defects, cells: ['*.SCENARIO'], owner: NAME, reason: WHY IT IS ACCEPTABLE, until: YYYY-MM-DD}
