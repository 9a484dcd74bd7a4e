name: sentinelsim check
description: Lint a Redis Sentinel deployment for failover risks, and fail a pull request that makes failover worse.
branding: { icon: shield, color: red }
inputs:
  target:
    description: A Compose file or project, a folder of .conf files, Kubernetes manifests or Helm values.
    default: .
  fail-on:
    description: "Lowest severity of check that fails the job: error, warning, note or never. Default: error, or never with baseline."
    default: ""
  baseline:
    description: With true, a pull request fails if it is worse than its base branch in sentinelsim test.
    default: "false"
  sarif:
    description: Write the findings to this SARIF file, for github/codeql-action/upload-sarif.
    default: ""
runs:
  using: composite
  steps:
    - name: Build
      shell: bash
      working-directory: ${{ github.action_path }}
      # Build only the CLI. `check` does not need the lab.
      run: |
        if [ ! -f dist/cli.js ]; then
          npm ci --include=dev --ignore-scripts --no-audit --no-fund
          npx --no-install tsx scripts/build/bundle.ts node shell
        fi
    - name: Check
      shell: bash
      env:
        CLI: ${{ github.action_path }}/dist/cli.js
        TARGET: ${{ inputs.target }}
        FAIL_ON: ${{ inputs.fail-on }}
        BASELINE: ${{ inputs.baseline }}
        SARIF: ${{ inputs.sarif }}
      run: |
        case "$BASELINE" in
          true) FAIL_ON=${FAIL_ON:-never} ;;
          false | '') FAIL_ON=${FAIL_ON:-error} ;;
          *) echo '::error::baseline must be true or false' && exit 2 ;;
        esac
        [ -z "$SARIF" ] || node "$CLI" check "$TARGET" --format sarif --fail-on never >"$SARIF"
        status=0
        findings=$(node "$CLI" check "$TARGET" --verbose --fail-on "$FAIL_ON") || status=$?
        echo "$findings"
        printf '```text\n%s\n```\n' "$findings" >>"$GITHUB_STEP_SUMMARY"
        if [ "$BASELINE" = true ] && [ -n "${GITHUB_BASE_REF:-}" ]; then
          base=$(mktemp -d)
          depth=$([ "$(git rev-parse --is-shallow-repository)" = false ] || echo --depth=1)
          git fetch --quiet --no-tags $depth origin "refs/heads/$GITHUB_BASE_REF"
          git worktree add --quiet --detach "$base" FETCH_HEAD
          old=$base/$(node -p 'path.relative(...process.argv.slice(1))' "$(git rev-parse --show-toplevel)" "$TARGET")
          if [ -e "$old" ]; then
            node "$CLI" test "$TARGET" --baseline "$old" --md | tee -a "$GITHUB_STEP_SUMMARY" || status=$?
          else
            echo 'The base branch lacks the target, so it is tested alone.'
            node "$CLI" test "$TARGET" || status=$?
          fi
          git worktree remove --force "$base"
        fi
        exit "$status"
