name: failover
on:
  push:
  schedule:
    - cron: "0 3 * * *"

permissions:
  contents: read

jobs:
  # Failed checks become annotations. Their scenarios are uploaded, for `sentinelsim run`.
  faults:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with: { node-version: 22 }
      - run: npm install
      # A warning fails the job too. To accept one, list its id under x-sentinelsim.allow in the Compose file.
      # First every single fault, then 100 runs with up to two random faults, with a new seed each time.
      - run: npm run failover -- --junit failover.xml
      - run: npx --no-install sentinelsim test . --max-faults 2 --seed ${{ github.run_id }} --runs 100 --junit several.xml
        if: always()
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: failover
          path: |
            *.xml
            found/

  vitest:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with: { node-version: 22 }
      - run: npm install
      - run: SEED=$GITHUB_RUN_NUMBER npx --no-install vitest run
