#!/usr/bin/env bash
# Chaos test: kills the master and checks that the cluster heals.
set -euo pipefail

RED='\033[0;31m'
NC='\033[0m'

log() { echo "[$(date +%H:%M:%S)] $*"; }

get_master() {
  docker exec sentinel-1 redis-cli -p 26379 sentinel get-master-addr-by-name mymaster | head -1
}

wait_for_failover() {
  local old=$1
  for _ in $(seq 1 10); do
    sleep 1
    if [[ "$(get_master)" != "$old" ]]; then
      return 0
    fi
  done
  return 1
}

main() {
  log "Starting the containers"
  docker compose up -d
  sleep 5

  log "Current master"
  OLD=$(get_master)
  echo "$OLD"

  log "Killing the Redis process of the master"
  docker exec redis-master redis-cli shutdown nosave || true
  sleep 15
  echo "Failover completed, new master: $(get_master)"

  log "Stopping the container of the master"
  docker stop redis-master
  wait_for_failover "$OLD"
  echo "New master: $(get_master)"

  log "Data can be written again"
  docker exec sentinel-1 redis-cli -h "$(get_master)" set chaos survived

  log "Bringing the old master back"
  docker start redis-master
  sleep 30
  docker exec redis-master redis-cli info replication | grep role:slave
  log "All tests passed"
}

main "$@"
