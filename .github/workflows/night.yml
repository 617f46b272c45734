# chamber's own long tests. All parts together exceed the six hours that a job may take, so each is a job of its own.
# The jobs run as root, because they start a Docker daemon and make a Debian root.
name: night
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read

jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.parts.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: ci/compilers >>"$GITHUB_PATH"
      # The gate reads what the shards of the release matrix left on the same machine, so those parts share a job.
      - id: parts
        shell: bash  # with pipefail
        run: |
          listed=$(ci/test --parts)
          parts=$(awk '$2 ~ /^(quick|default|landing|night)$/ { print "--part=" $1 }' <<<"$listed" | grep . |
            jq -Rnc '[inputs] | map(select(test("=release-") | not)) + [map(select(test("=release-"))) | join(" ")]')
          echo "parts=$parts" >>"$GITHUB_OUTPUT"

  tests:
    needs: plan
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        parts: ${{ fromJSON(needs.plan.outputs.parts) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: ci/compilers >>"$GITHUB_PATH"
      - run: sudo -H env "PATH=$PATH" CI=true ci/test ${{ matrix.parts }}
      # Also when the job passed, because a flaky test's failed run does not fail it.
      - name: Pack the logs and reports
        if: always()
        run: sudo tar -C /root/.cache/chamber -czf reports.tar.gz test-results
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ strategy.job-index }}
          path: reports.tar.gz
          retention-days: 14
