name: ci
on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ matrix.group == 'quick' && 30 || 180 }}
    strategy:
      fail-fast: false
      matrix:
        # Only a release runs the groups whose inputs vary.
        group: >-
          ${{ fromJSON(github.ref_type == 'tag'
          && '["quick", "slow 1/2", "slow 2/2", "long", "cases", "sweeps", "laws 1/2", "laws 2/2", "rest", "recording"]'
          || '["quick", "slow 1/2", "slow 2/2", "long", "cases"]') }}
    container:
      # Debian 12 has Redis 7.0.15, the simulated version. Recording a real cluster needs network namespaces.
      image: node:20-bookworm
      options: --privileged
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.group }}
