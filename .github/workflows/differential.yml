name: differential
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  compare:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      # Debian 12 has Redis 7.0.15. The real clusters need namespaces.
      image: node:20-bookworm
      options: --privileged
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: apt-get update -qq && apt-get install -y -qq redis-server redis-sentinel iproute2
      - run: |
          for server in redis-server=6.2.6 redis-server=8.8.0 valkey-server=9.0.3 valkey-server=9.1.0; do
            micromamba create -y -q -p "/opt/servers/${server#*=}" -c conda-forge "$server"
          done
      - run: npm ci && npm run build
      # Each run has seeds of its own.
      - run: >
          npm run differential -- --out results --seed $((100000 + 1000 * GITHUB_RUN_NUMBER))
          --faults 100 --configurations 200 --minutes 60
          --server /usr/bin/redis-server /opt/servers/[68]*/bin/redis-server /opt/servers/9*/bin/valkey-server
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: differential
          path: results
