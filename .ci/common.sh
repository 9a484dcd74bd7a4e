# Sourced by .ci/run and by each step: changes to the checkout, and provides the temporary folder $scratch.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# With CI set, a test that lacks Redis, Chromium or promtool fails instead of being skipped.
export CI=true npm_config_fund=false npm_config_audit=false npm_config_update_notifier=false
# Loads TypeScript itself, and simulates faster than Node 20.
NODE_26=${NODE_26:-/opt/node26/node_modules/.bin/node}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
