# In a workflow, on a runner with Debian 12 or Ubuntu 24.04:
#   - uses: actions/checkout@v7
#   - uses: OWNER/chamber/ci/action@v0.11.0
#   - run: chamber run ours/our-vault-fails-over
name: chamber
description: Installs chamber and the servers that it brings up, and keeps those in the cache.
inputs:
  matrix:
    description: Also get the optional servers and the versions that this matrix needs.
    default: ''
  packages:
    description: Where the release's packages lie, when that is not the release itself.
    default: ''
runs:
  using: composite
  steps:
    - id: install
      shell: bash
      env:
        PACKAGES: ${{ inputs.packages }}
        REPOSITORY: ${{ github.action_repository }}
      run: |
        . /etc/os-release
        fits="_$ID${VERSION_ID}_$(dpkg --print-architecture).deb"
        if ! checksum=$(grep -F "$fits" "$GITHUB_ACTION_PATH/packages.sha256"); then
          echo "::error::this release of chamber has no package that ends with $fits"
          exit 1
        fi
        package=${checksum##* }
        version=$(cut -d _ -f 2 <<<"$package")
        echo "package=$package" >>"$GITHUB_OUTPUT"
        as_root=$(command -v sudo || true)
        cd "$RUNNER_TEMP"
        curl --fail --silent --show-error --location --retry 3 --remote-name \
          "${PACKAGES:-https://github.com/$REPOSITORY/releases/download/v$version}/$package"
        sha256sum --check <<<"$checksum"
        $as_root apt-get -q update
        $as_root apt-get -q -y --no-remove --no-install-recommends install "./$package"
        # Ubuntu 24.04 restricts user namespaces, and the package's AppArmor profile exempts chamber. A hosted runner is
        # discarded after the job, so there the restriction is lifted as well. Other machines keep their settings.
        if [ "${RUNNER_ENVIRONMENT:-}" = github-hosted ]; then
          $as_root sysctl -e kernel.apparmor_restrict_unprivileged_userns=0 ||
            echo "::warning::could not lift the restriction of user namespaces; run 'chamber doctor' if cells do not start"
        fi
        echo "CHAMBER_CACHE=$HOME/.cache/chamber" >>"$GITHUB_ENV"
        # A checkout in a container belongs to another user, whose folder isn't taken unasked.
        if [ -d "$GITHUB_WORKSPACE/.chamber" ]; then
          echo "CHAMBER_PROJECT=$GITHUB_WORKSPACE/.chamber" >>"$GITHUB_ENV"
        fi
    - id: cache
      uses: actions/cache/restore@v6
      with:
        path: ~/.cache/chamber
        key: ${{ steps.install.outputs.package }}-${{ inputs.matrix }}-${{ hashFiles('.chamber/**/*.yaml', '.chamber/**/*.yml') }}
        restore-keys: ${{ steps.install.outputs.package }}-${{ inputs.matrix }}-
    - id: servers
      shell: bash
      env:
        MATRIX: ${{ inputs.matrix }}
      run: chamber servers get ${MATRIX:+--for "$MATRIX"}
    # A cache never changes: it is saved when the servers are in it.
    - if: steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        path: ~/.cache/chamber
        key: ${{ steps.cache.outputs.cache-primary-key }}
