# Runs a matrix in jobs side by side, joins what they found, and asks the gate about a tag. How a project includes it stands
# in ci/init/gitlab.yml. It brings no stages and no variables of the pipeline: those are the project's.
spec:
  inputs:
    image:
      description: One with chamber in it, as ci/Containerfile makes it.
    tags:
      type: array
      description: Of runners whose containers may make namespaces (privileged).
    stage:
      description: Of all its jobs.
      default: test
    jobs:
      type: number
      description: How many run cells, 50 at most, for no job may need more.
      default: 4
---
.chamber:
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  tags: $[[ inputs.tags ]]
  variables:
    # A checkout in a container belongs to another user, whose folder isn't taken unasked.
    CHAMBER_PROJECT: $CI_PROJECT_DIR/.chamber
    CHAMBER_CACHE: $CI_PROJECT_DIR/.cache/chamber

chamber:
  extends: .chamber
  parallel: $[[ inputs.jobs ]]
  timeout: 3h
  rules:
    - &release
      if: $CI_COMMIT_TAG
      variables: {CHAMBER_MATRIX: release}
    - &nightly
      if: $CI_PIPELINE_SOURCE == "schedule"
      variables: {CHAMBER_MATRIX: nightly}
    - &quick
      if: $CI_PIPELINE_SOURCE == "merge_request_event"
      variables: {CHAMBER_MATRIX: quick}
  cache:
    key: {prefix: chamber, files: [.chamber/servers.yaml]}
    paths: [.cache/chamber]
  script:
    - chamber servers get --for "$CHAMBER_MATRIX"
    # One cell at a time, for they judge latency. What they came to is told by the merge; a job without a result has failed.
    - folder=results/shard-$CI_NODE_INDEX
    - >-
      chamber matrix run "$CHAMBER_MATRIX" --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL" --jobs 1 --out "$folder"
      || test -s "$folder/result.json"
  artifacts: {when: always, paths: [results], expire_in: 30 days}

chamber-merge:
  extends: .chamber
  needs: [chamber]
  rules:
    - {<<: *release, when: always}
    - {<<: *nightly, when: always}
    - {<<: *quick, when: always}
  script:
    - chamber matrix merge results/shard-* --out results/merged
  artifacts:
    when: always
    paths: [results]
    reports: {junit: results/merged/junit.xml}
    expire_in: 30 days

chamber-gate:
  extends: .chamber
  needs: [chamber-merge]
  rules:
    - {<<: *release, when: always}
  script:
    - chamber gate results/merged --out results/gate
  artifacts: {when: always, paths: [results/gate], expire_in: 30 days}
