name: sentinelsim check
description: Lint a Redis Sentinel deployment for failover risks, and fail a pull request that makes failover worse.
branding: { icon: shield, color: red }
inputs:
  target:
    description: A Compose file or project, a folder of .conf files, Kubernetes manifests or Helm values.
    default: .
  fail-on:
    description: "Lowest severity of check that fails the job: error, warning, note or never. Default: warning, or never with baseline."
    default: ""
  baseline:
    description: With true, a pull request, merge queue entry or push fails if sentinelsim test finds it worse than what it changes.
    default: "false"
  baseline-fail-on:
    description: "What fails the comparison, if it is new: error, warning or never."
    default: warning
  allow:
    description: The ids of warnings to accept, as the report prints them, separated by commas.
    default: ""
  accept:
    description: The ids of changes to accept, as the report prints them, separated by spaces.
    default: ""
  prepare:
    description: A command that writes the target, such as helm template. It runs in the root of the repository, in both versions.
    default: ""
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
        BASELINE_FAIL_ON: ${{ inputs.baseline-fail-on }}
        ALLOW: ${{ inputs.allow }}
        ACCEPT: ${{ inputs.accept }}
        SARIF: ${{ inputs.sarif }}
        PREPARE: ${{ inputs.prepare }}
        ACTION: ${{ github.action_path }}
      run: |
        case "$BASELINE" in
          true | false | '') ;;
          *) echo '::error::baseline must be true or false' && exit 2 ;;
        esac
        # The target may not exist until prepare has run, and the checkout may be in a subfolder.
        folder=$TARGET
        until [ -d "$folder" ]; do folder=$(dirname "$folder"); done
        top=$(git -C "$folder" rev-parse --show-toplevel 2>/dev/null || pwd)
        while parent=$(git -C "$top" rev-parse --show-superproject-working-tree 2>/dev/null) && [ -n "$parent" ]; do top=$parent; done
        prepare() { (cd "$1" && bash -eo pipefail -c "$PREPARE"); }
        prepare "$top"
        old=
        [ "$BASELINE" != true ] || old=$(cd "$top" && bash "$ACTION/scripts/action/baselineCommit.sh") || {
          case $? in
            3) echo '::error::The checkout lacks the commits of this pull request, so nothing can be compared. Run on pull_request, with the default ref of actions/checkout.' ;;
            *) echo '::error::The base of this change cannot be fetched. Give actions/checkout fetch-depth: 0, or let it keep its credentials.' ;;
          esac
          exit 2
        }
        [ "$BASELINE" != true ] || FAIL_ON=${FAIL_ON:-never}
        FAIL_ON=${FAIL_ON:-warning}
        BASELINE_FAIL_ON=${BASELINE_FAIL_ON:-warning}
        allow=()
        [ -z "$ALLOW" ] || allow=(--set "allow=$ALLOW")
        [ -z "$SARIF" ] || node "$CLI" check "$TARGET" "${allow[@]}" --format sarif --fail-on never >"$SARIF"
        status=0
        findings=$(node "$CLI" check "$TARGET" "${allow[@]}" --verbose --fail-on "$FAIL_ON") || status=$?
        echo "$findings"
        printf '```text\n%s\n```\n' "$findings" >>"$GITHUB_STEP_SUMMARY"
        [ "$BASELINE" = true ] || exit "$status"
        if [ -z "$old" ]; then
          echo '::warning::No earlier commit was found for this event, so the target is tested alone.'
          old=$(mktemp -d)
          PREPARE=
        fi
        # The comparison warns if it needs a commit that this does not get.
        OLD=$old git -C "$top" submodule --quiet foreach \
          'pinned=$(git -C "$toplevel" rev-parse -q --verify "$OLD:$sm_path") && { git cat-file -e "$pinned" || git fetch -q origin "$pinned"; } || true' || true
        if [ -n "$PREPARE" ]; then
          tree=$(mktemp -d)/$(basename "$top")
          git -C "$top" worktree add --quiet --detach "$tree" "$old"
          trap 'git -C "$top" worktree remove --force "$tree"' EXIT
          prepared=$tree/$(node -p 'path.relative(...process.argv.slice(1))' "$top" "$TARGET")
          git -C "$tree" submodule --quiet update --init --recursive || true
          if prepare "$tree" && [ -n "$(ls -A "$prepared" 2>/dev/null)" ]; then
            old=$prepared
          else
            if [ -f "$tree/.gitmodules" ] || git -C "$tree" grep -qiE 'sentinel([^s]|s[^i]|$)' -- ':!.github' ':!*.md'; then
              echo "::warning::prepare gives no target in the base, so nothing was compared. To accept that, set accept: ${old:0:8}"
              [ "$BASELINE_FAIL_ON" != warning ] || [[ $ACCEPT == *"${old:0:8}"* ]] || status=1
            fi
            # An empty folder has no deployment, so the target is tested alone.
            old=$(mktemp -d)
          fi
        fi
        options=(--fail-on "$BASELINE_FAIL_ON" "${allow[@]}")
        for id in $ACCEPT; do options+=(--accept "$id"); done
        node "$CLI" test "$TARGET" --baseline "$old" --md "${options[@]}" | tee -a "$GITHUB_STEP_SUMMARY" || status=$?
        exit "$status"
