# The reusable form of ci/init/github.yml, which installs a published package instead of building chamber.
# Workflows that `chamber init` wrote before version 0.6 call it.
name: matrix
on:
  workflow_call:
    inputs:
      matrix:
        description: Its name, below .chamber/matrix or among chamber's own.
        type: string
        default: quick
      gate:
        description: Whether what was found is held to .chamber/gate.yaml.
        type: boolean
        default: false
      jobs:
        description: How many run cells; 0 for as many as their estimates ask for.
        type: number
        default: 0
      runner:
        description: What jobs run on, with Debian 12 or Ubuntu 24.04.
        type: string
        default: ubuntu-24.04
    secrets:
      results:
        description: Where results are kept for good, such as postgresql://…; nowhere when left out.
        required: false
permissions:
  contents: read
env:
  MATRIX: ${{ inputs.matrix }}

jobs:
  plan:
    runs-on: ${{ inputs.runner }}
    timeout-minutes: 60
    outputs:
      shards: ${{ steps.plan.outputs.shards }}
    steps:
      - &checkout
        uses: actions/checkout@v7
      # OWNER stands for where chamber is published.
      - &chamber
        uses: OWNER/chamber/ci/action@v0.11.0
        with:
          matrix: ${{ inputs.matrix }}
      - id: plan
        env:
          JOBS: ${{ inputs.jobs }}
        run: |
          shards=$(chamber matrix plan "$MATRIX" --format github --shards "$JOBS")
          echo "shards=$shards" >>"$GITHUB_OUTPUT"

  shard:
    needs: plan
    runs-on: ${{ inputs.runner }}
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix: ${{ fromJSON(needs.plan.outputs.shards) }}
    steps:
      - *checkout
      - *chamber
      # chamber gets kind and its node image by itself. A cluster with workers can exhaust the default inotify limits.
      - id: kind
        name: Prepare for kind
        run: |
          chamber matrix plan "$MATRIX" --only substrate=kind >/dev/null 2>&1 || exit 0
          docker info >/dev/null || echo "::error::The cases on kind need a local Docker daemon, and will not run."
          if [ "$RUNNER_ENVIRONMENT" = github-hosted ]; then
            sudo sysctl fs.inotify.max_user_instances=1280 fs.inotify.max_user_watches=655360
          fi
      # One cell at a time, for they judge latency. What they came to is told by the merge; a job without a result has failed.
      - env:
          SHARD: ${{ matrix.shard }}
          FOLDER: results/shard-${{ matrix.name }}
          CHAMBER_RESULTS: ${{ secrets.results }}
        run: chamber matrix run "$MATRIX" --shard "$SHARD" --jobs 1 --out "$FOLDER" || test -s "$FOLDER/result.json"
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: chamber-${{ inputs.matrix }}-shard-${{ matrix.name }}
          path: results
          if-no-files-found: error

  merge:
    needs: shard
    if: ${{ !cancelled() && needs.shard.result != 'skipped' }}
    runs-on: ${{ inputs.runner }}
    timeout-minutes: 60
    steps:
      - *checkout
      - *chamber
      # Merged, one artifact lies as several do.
      - uses: actions/download-artifact@v8
        with:
          pattern: chamber-${{ inputs.matrix }}-shard-*
          path: results
          merge-multiple: true
      - run: chamber matrix merge results/shard-* --out results/merged
      - if: always()
        run: cat results/merged/summary.md >>"$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: chamber-${{ inputs.matrix }}
          path: results

  gate:
    needs: merge
    if: ${{ !cancelled() && inputs.gate && needs.merge.result != 'skipped' }}
    runs-on: ${{ inputs.runner }}
    timeout-minutes: 60
    steps:
      - *checkout
      - *chamber
      - uses: actions/download-artifact@v8
        with:
          name: chamber-${{ inputs.matrix }}
          path: results
      - env:
          CHAMBER_RESULTS: ${{ secrets.results }}
        run: chamber gate results/merged --out results/gate
      - if: always()
        run: cat results/gate/gate.md >>"$GITHUB_STEP_SUMMARY"
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: chamber-${{ inputs.matrix }}-gate
          path: results/gate
