#!/usr/bin/env bash
# Prints the commit with which the GitHub action compares the checkout in the current folder, after fetching it.
# Prints nothing for an event that has none, and fails if it cannot fetch one that exists.
# Exits with 3 if the checkout lacks the pull request, as it does by default under pull_request_target.
set -euo pipefail

event() {
  [ -z "${GITHUB_EVENT_PATH:-}" ] ||
    node -p "const e = JSON.parse(fs.readFileSync(process.env.GITHUB_EVENT_PATH, 'utf8')); ($1) ?? ''"
}
is_shallow() { [ "$(git rev-parse --is-shallow-repository)" = true ]; }
has_commit() { git merge-base --is-ancestor "$1" HEAD 2>/dev/null; }
fetch() { git fetch --quiet --no-tags "$@" >&2; }

# Prints a commit that is known to be an ancestor, so a shallow clone needs no history.
ancestor() {
  git cat-file -e "$1^{commit}" 2>/dev/null || fetch $(! is_shallow || echo --depth=1) origin "$1"
  echo "$1"
}

merge_base_with() {
  ! is_shallow || fetch --unshallow origin "$(git rev-parse HEAD)"
  # A full clone may have the base already, and then needs no credentials.
  git merge-base "${1/#refs\/heads/refs/remotes/origin}" HEAD 2>/dev/null && return
  fetch origin "$1"
  git merge-base FETCH_HEAD HEAD || git rev-parse FETCH_HEAD
}

base=$(event 'e.pull_request?.base.sha')
# The object of a commit names its parents in a shallow clone too.
read -r first second _ <<<"$(git cat-file commit HEAD | sed -n '/^$/q; s/^parent //p' | tr '\n' ' ')"
if [ -n "$base" ]; then
  head=$(event 'e.pull_request.head.sha')
  if [ -n "$second" ] && [ "$second" = "$head" ]; then
    ancestor "$first"
  else
    merge_base_with "$base"
    has_commit "$head" || has_commit "$(event 'e.pull_request.merge_commit_sha')" || exit 3
  fi
elif [ -n "$(event 'e.merge_group?.base_sha')" ]; then
  ancestor "$(event 'e.merge_group.base_sha')"
elif [[ $(event 'e.forced ? null : e.before') =~ [^0] ]]; then
  ancestor "$(event 'e.before')"
elif [ "${GITHUB_EVENT_NAME:-}" = push ]; then
  # A new branch, or a forced push. The default branch itself is compared with what the push replaces.
  branch=refs/heads/$(event 'e.repository?.default_branch')
  if [ "$branch" != refs/heads/ ] && [ "$branch" != "$(event 'e.ref')" ]; then
    merge_base_with "$branch"
  elif [[ $(event 'e.before') =~ [^0] ]]; then
    ancestor "$(event 'e.before')"
  fi
fi
