# Runs a matrix from .chamber/matrix: `quick` for a pull request, and `release` with its gate for a tag.
# With the line `schedule` below, it also runs `nightly` and random chaos every night.
# All of them use the default environment of .chamber/matrix/environments.yaml.
# It builds chamber from git. Set these under Settings > Secrets and variables > Actions:
#   CHAMBER_GIT_URL   variable: chamber's git address. Make it a secret if it contains a token.
#   CHAMBER_GIT_REF   optional variable: a tag, a branch or a full commit ID. It overrides the commit in the job `plan`.
#   CHAMBER_RESULTS   optional secret: a postgresql:// address that stores every result. Only the steps that use it get it.
name: chamber
on:
  pull_request:
  push: {branches: [main, master], tags: ['v*']}  # name your default branch here
  # schedule: [{cron: '17 1 * * *'}]
  workflow_dispatch:
permissions: {contents: read}
defaults: {run: {shell: bash}}
env:
  MATRIX: ${{ github.event_name == 'schedule' && 'nightly' || github.ref_type == 'tag' && 'release' || 'quick' }}
  JOBS: 0  # the number of shards; 0 lets the plan decide
  CHAOS_FOR: 1h  # at most 5h on a hosted runner; `chamber chaos --for 5h --plan-only` prints the memory that it needs

jobs:
  # This job also fills the caches. Pull requests and tags can read only those of the default branch.
  plan:
    runs-on: &runner ubuntu-24.04
    timeout-minutes: 60
    env:
      REF: ${{ vars.CHAMBER_GIT_REF || '' }}  # the commit of the chamber that wrote this file
    outputs:
      commit: ${{ steps.source.outputs.commit }}
      shards: ${{ steps.plan.outputs.shards }}
    steps:
      - &checkout
        uses: actions/checkout@v7
      - &source
        id: source
        name: Fetch chamber
        env:
          URL: ${{ secrets.CHAMBER_GIT_URL || vars.CHAMBER_GIT_URL }}
        run: |
          if [ -z "$URL" ]; then
            echo "::error::Set CHAMBER_GIT_URL to chamber's git address: a repository variable, or for a private address" \
              "both an Actions secret and a Dependabot secret, because Dependabot's pull requests get only the latter."
            exit 1
          fi
          if [ -z "$REF" ]; then
            echo "::error::Set the repository variable CHAMBER_GIT_REF to the full ID of the commit of chamber to build."
            exit 1
          fi
          git init --quiet "$RUNNER_TEMP/chamber-source"
          cd "$RUNNER_TEMP/chamber-source"
          git fetch --quiet --depth 1 -- "$URL" "$REF"
          git checkout --quiet --detach FETCH_HEAD
          commit=$(git rev-parse HEAD)
          . /etc/os-release
          echo "commit=$commit" >>"$GITHUB_OUTPUT"
          echo "build=$ID$VERSION_ID-$(uname -m)-$commit" >>"$GITHUB_OUTPUT"
      - &build-cache
        id: cached
        uses: actions/cache/restore@v6
        with: &build
          path: ${{ runner.temp }}/chamber
          key: chamber-build-${{ steps.source.outputs.build }}
      # For the compilers, and for servers that the cache lacks, such as another version of PostgreSQL.
      - &micromamba
        uses: mamba-org/setup-micromamba@v3
      - &install
        id: install
        name: Install chamber
        run: |
          if [ -x "$RUNNER_TEMP/chamber/bin/chamber" ]; then
            "$RUNNER_TEMP/chamber-source/ci/deps"  # the cached build still needs its libraries
          else
            compilers=$(CHAMBER_CACHE=$RUNNER_TEMP "$RUNNER_TEMP/chamber-source/ci/compilers")
            PATH=$compilers:$PATH "$RUNNER_TEMP/chamber-source/ci/install" "$RUNNER_TEMP/chamber"
          fi
          echo "$RUNNER_TEMP/chamber/bin" >>"$GITHUB_PATH"
          # Ubuntu restricts the user namespaces that cells need. Lift that only on a runner that is discarded afterwards.
          if [ "$RUNNER_ENVIRONMENT" = github-hosted ]; then
            sudo sysctl -e kernel.apparmor_restrict_unprivileged_userns=0
          fi
      # Save the build now, so that it stays cached even if a server's download fails below.
      - if: steps.cached.outputs.cache-hit != 'true'
        uses: actions/cache/save@v6
        with: *build
      - &servers-cache
        uses: actions/cache@v6
        with:
          path: ~/.cache/chamber
          key: chamber-servers-${{ steps.source.outputs.build }}-${{ env.MATRIX }}-${{ hashFiles('.chamber/**/*.y*ml') }}
          restore-keys: chamber-servers-${{ steps.source.outputs.build }}-
      - &servers
        id: servers
        run: chamber servers get --for "$MATRIX"
      - id: plan
        run: |
          shards=$(chamber matrix plan "$MATRIX" --format github --shards "$JOBS")
          echo "shards=$shards" >>"$GITHUB_OUTPUT"

  shard:
    needs: plan
    if: github.event_name != 'push' || github.ref_type == 'tag'
    runs-on: *runner
    timeout-minutes: 180
    env: &same-commit
      REF: ${{ needs.plan.outputs.commit }}
    strategy:
      fail-fast: false
      matrix: ${{ fromJSON(needs.plan.outputs.shards) }}
    steps:
      - *checkout
      - *source
      - *build-cache
      - *micromamba
      - *install
      - *servers-cache
      - *servers
      # chamber gets kind and its node image by itself. A cluster with workers can exhaust the default inotify limits.
      - id: kind
        name: Prepare for kind
        run: |
          chamber matrix plan "$MATRIX" --only substrate=kind >/dev/null 2>&1 || exit 0
          docker info >/dev/null || echo "::error::The cases on kind need a local Docker daemon, and will not run."
          if [ "$RUNNER_ENVIRONMENT" = github-hosted ]; then
            sudo sysctl fs.inotify.max_user_instances=1280 fs.inotify.max_user_watches=655360
          fi
      # One case at a time, because they measure latency. Failed cases fail the merge; this job fails only without a result.
      - env:
          SHARD: ${{ matrix.shard }}
          FOLDER: results/shard-${{ matrix.name }}
          CHAMBER_RESULTS: ${{ secrets.CHAMBER_RESULTS }}
        run: chamber matrix run "$MATRIX" --shard "$SHARD" --jobs 1 --out "$FOLDER" || test -s "$FOLDER/result.json"
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: chamber-${{ env.MATRIX }}-shard-${{ matrix.name }}
          path: results
          if-no-files-found: error

  merge:
    needs: [plan, shard]
    if: ${{ !cancelled() && needs.shard.result != 'skipped' }}
    runs-on: *runner
    timeout-minutes: 60
    env: *same-commit
    steps:
      - *checkout
      - *source
      - *build-cache
      - *micromamba
      - *install
      - uses: actions/download-artifact@v8
        with:
          pattern: chamber-${{ env.MATRIX }}-shard-*
          path: results
          merge-multiple: true
      - run: chamber matrix merge results/shard-* --out results/merged
        continue-on-error: ${{ github.ref_type == 'tag' }}  # there the gate decides, with its waivers
      - if: always()
        run: cat results/merged/summary.md >>"$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: chamber-${{ env.MATRIX }}
          path: results

  gate:
    needs: [plan, merge]
    if: ${{ !cancelled() && github.ref_type == 'tag' && needs.merge.result != 'skipped' }}
    runs-on: *runner
    timeout-minutes: 60
    env: *same-commit
    steps:
      - *checkout
      - *source
      - *build-cache
      - *micromamba
      - *install
      - uses: actions/download-artifact@v8
        with:
          name: chamber-${{ env.MATRIX }}
          path: results
      - env:
          CHAMBER_RESULTS: ${{ secrets.CHAMBER_RESULTS }}
        run: chamber gate results/merged --out results/gate
      - if: always()
        run: cat results/gate/gate.md >>"$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: chamber-${{ env.MATRIX }}-gate
          path: results/gate

  chaos:
    needs: plan
    if: github.event_name == 'schedule'
    runs-on: *runner
    timeout-minutes: 360  # CHAOS_FOR, and an hour to install, check and shrink a failing schedule
    env: *same-commit
    steps:
      - *checkout
      - *source
      - *build-cache
      - *micromamba
      - *install
      - *servers-cache
      - *servers
      - id: chaos
        env:
          CHAMBER_RESULTS: ${{ secrets.CHAMBER_RESULTS }}
        run: chamber chaos --for "$CHAOS_FOR" --out results/chaos
      - if: always()
        run: cat results/chaos/summary.md >>"$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: chamber-chaos
          path: results
          retention-days: 7
