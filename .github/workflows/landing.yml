# chamber's own landing check. It runs as root, because it builds the node image for kind.
name: landing
on:
  pull_request:
  push:
    branches: [main]  # fills the cache that pull requests read
permissions:
  contents: read
concurrency:
  group: landing-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  landing:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0  # for the commit in ci/tidy-baseline
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: ci/compilers >>"$GITHUB_PATH"
      - uses: actions/cache@v6
        with:
          path: ${{ runner.temp }}/caches.tar
          key: landing-${{ github.sha }}
          restore-keys: landing-
      # In an archive, because the cache action cannot read root's files or restore their owner.
      - name: Unpack the caches
        run: if [ -e "$RUNNER_TEMP/caches.tar" ]; then sudo tar -C /root -xf "$RUNNER_TEMP/caches.tar"; fi
      - run: sudo -H env "PATH=$PATH" .ci/run
      - name: Pack the caches
        run: sudo tar -C /root -cf "$RUNNER_TEMP/caches.tar" .cache/ccache .cache/chamber/servers .cache/chamber/tidy
      - if: failure()
        run: sudo tar -C build -czf reports.tar.gz test-results
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports
          path: reports.tar.gz
