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
    chaos_for:
      description: The duration of the scheduled chaos run.
      default: 1h
    chaos_versions:
      description: The versions of the servers in that run.
      options: [pinned, current]
      default: pinned
    chaos_timeout:
      description: The limit of that job, at least an hour more than chaos_for. GitLab's hosted runners allow three hours.
      default: 3h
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
  cache: &servers
    key: {prefix: chamber, files: [.chamber/servers.yaml]}
    paths: [.cache/chamber]
  # Cases on kind need a Docker daemon in this container, because chamber cannot use a remote one.
  before_script:
    - |
      if chamber matrix plan "$CHAMBER_MATRIX" --only substrate=kind >/dev/null 2>&1 && ! docker info >/dev/null 2>&1; then
        command -v dockerd || { apt-get -q update && apt-get -q -y --no-install-recommends install docker.io; }
        # With cgroup v2, only a group without processes can pass its controllers on to containers.
        if [ -f /sys/fs/cgroup/cgroup.type ]; then
          mkdir -p /sys/fs/cgroup/job
          xargs -rn1 </sys/fs/cgroup/cgroup.procs >/sys/fs/cgroup/job/cgroup.procs || true
          sed 's/[^ ][^ ]*/+&/g' /sys/fs/cgroup/cgroup.controllers >/sys/fs/cgroup/cgroup.subtree_control
        fi
        # The builds directory is a volume. Docker's storage cannot be on the container's own overlay.
        dockerd --data-root "$CI_BUILDS_DIR/chamber-docker-$CI_CONCURRENT_ID" >/tmp/dockerd.log 2>&1 &
        timeout 60 sh -c 'until docker info >/dev/null 2>&1; do sleep 1; done' || cat /tmp/dockerd.log
      fi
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

chamber-chaos:
  extends: .chamber
  timeout: $[[ inputs.chaos_timeout ]]
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      variables:
        CHAOS_FOR: $[[ inputs.chaos_for ]]
        CHAOS_VERSIONS: $[[ inputs.chaos_versions ]]
  cache: *servers
  script:
    - chamber servers get
    - chamber chaos --for "$CHAOS_FOR" --set "stack.versions=${CHAOS_VERSIONS:-pinned}" --out results/chaos
  artifacts:
    when: always
    paths: [results]
    reports: {junit: results/chaos/junit.xml}
    expire_in: 7 days
