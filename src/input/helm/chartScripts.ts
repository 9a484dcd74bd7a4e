/**
 * Scripts that behave like those of Bitnami's charts: who becomes master at a start, and what the hooks and
 * probes do. `chartManifests.ts` sets their variables.
 */

/** Only the scripts log in by themselves: `kubectl exec … redis-cli` needs the password. */
const LOG_IN = '[ -z "$REDIS_PASSWORD" ] || export REDISCLI_AUTH="$REDIS_PASSWORD"\n';

const COMMON = `${LOG_IN}address_of() {
  if [ "$USE_HOSTNAMES" = true ]; then echo "$1.$DOMAIN"; else getent hosts "$1.$DOMAIN" | awk '{ print $1 }'; fi
}
ask_service() {
  for attempt in 1 2; do
    timeout "$ASK_TIMEOUT_S" redis-cli -h "$SERVICE" -p "$SENTINEL_PORT" sentinel get-master-addr-by-name "$MASTER_NAME" && return
    sleep 5
  done
  return 1
}
find_master() {
  if reply=$(ask_service); then
    master=$(echo "$reply" | head -n 1)
  elif [ -f /sentinel/sentinel.conf ]; then
    master=$(awk '/^sentinel monitor/ { print $4 }' /sentinel/sentinel.conf)
  else
    master=$own
  fi
}
is_replaced() {
  master=$(redis-cli $HOOK_TARGET -p "$SENTINEL_PORT" sentinel get-master-addr-by-name "$MASTER_NAME" | head -n 1)
  [ -n "$master$HOOK_TARGET" ] && [ "$master" != "$own" ]
}
await_failover() {
  for attempt in $(seq 1 "$HOOK_WAIT_S"); do
    is_replaced && return
    sleep 1
  done
  return 1
}
own=$(address_of "$HOSTNAME")
`;

const START_SERVER = `find_master
role=()
[ "$master" = "$own" ] || role=(--replicaof "$master" "$SERVER_PORT")
exec redis-server --dir /data --replica-announce-ip "$own" "\${role[@]}" --include /chart/redis.conf
`;

const START_SENTINEL = `find_master
id_of() { echo "$1" | sha1sum | cut -d ' ' -f 1; }
{
  echo "sentinel monitor $MASTER_NAME $master $SERVER_PORT $QUORUM"
  echo "sentinel announce-ip $own"
  echo "sentinel myid $(id_of "$HOSTNAME")"
  cat /chart/sentinel.conf
  for pod in $PODS; do
    getent hosts "$pod.$DOMAIN" > /dev/null || continue
    address=$(address_of "$pod")
    [ "$address" = "$own" ] || echo "sentinel known-sentinel $MASTER_NAME $address $SENTINEL_PORT $(id_of "$pod")"
    [ "$address" = "$master" ] || echo "sentinel known-replica $MASTER_NAME $address $SERVER_PORT"
  done
} > /sentinel/next.conf
mv /sentinel/next.conf /sentinel/sentinel.conf
exec redis-server /sentinel/sentinel.conf --sentinel
`;

const STOP_SERVER = `[ "$(redis-cli -p "$SERVER_PORT" role | head -n 1)" = master ] || exit 0
[ -z "$HOOK_SKIPS_FAILOVER" ] || exit 0
is_replaced && exit 0
redis-cli -p "$SERVER_PORT" client pause $(((HOOK_WAIT_S + 2) * 1000)) write
redis-cli $HOOK_TARGET -p "$SENTINEL_PORT" sentinel failover "$MASTER_NAME"
[ "$AWAITS_FAILOVER" = false ] || await_failover
`;

const STOP_SENTINEL = 'is_replaced || await_failover\n';

/** The arguments are the port, the time-out in seconds, and the replies that pass. */
const PING = `${LOG_IN}reply=$(timeout "$2" redis-cli -p "$1" ping)
shift 2
for accepted in "$@"; do
  [ "\${reply%% *}" = "$accepted" ] && exit 0
done
exit 1
`;

/** By file name. They are mounted in /chart. */
export const CHART_SCRIPTS: Readonly<Record<string, string>> = {
  'start-server.sh': COMMON + START_SERVER,
  'start-sentinel.sh': COMMON + START_SENTINEL,
  'stop-server.sh': COMMON + STOP_SERVER,
  'stop-sentinel.sh': COMMON + STOP_SENTINEL,
  'ping.sh': PING,
};
