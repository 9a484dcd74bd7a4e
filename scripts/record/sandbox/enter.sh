#!/bin/bash
# Usage: enter.sh WORK COMMAND... Runs a command in the sandbox, where WORK is /cluster.
set -euo pipefail
work=$(realpath "${1:?Usage: enter.sh WORK COMMAND...}")
pid=$(cat "$work/pid")
grep -qsw "$(basename "$(head -n 1 "$work/cgroups")")" "/proc/$pid/cgroup" || { echo 'The sandbox is down.' >&2; exit 2; }
while read -r cgroup; do echo $$ >"$cgroup/cgroup.procs"; done <"$work/cgroups"
exec nsenter --target "$pid" --net --mount --pid --uts --ipc --cgroup \
  env -i bash -c '. /etc/environment; cd /cluster; exec "$@"' bash "${@:2}"
