/**
 * The vocabulary of everything a model announces. Sentinel's events have Sentinel's own names and payloads (S-EVENT-2);
 * the others are log lines of Sentinel and Redis under the project's names.
 */
export type EventLevel = 'debug' | 'verbose' | 'notice' | 'warning';

export interface EventDefinition {
  readonly level: EventLevel;
  /** True for Sentinel events, which are published to subscribers; false for log lines and Redis-side events. */
  readonly published: boolean;
  /** One line for a reader who has never seen Sentinel. */
  readonly meaning: string;
  /** The event whose state this one ends. */
  readonly ends: string | null;
}

function sentinel(level: EventLevel, meaning: string, ends: string | null = null): EventDefinition {
  return { level, published: level !== 'debug', meaning, ends };
}

function logLine(level: EventLevel, meaning: string): EventDefinition {
  return { level, published: false, meaning, ends: null };
}

/** Events by what they are about, in the order in which they occur in a failover. */
export const EVENT_TOPICS = {
  Monitoring: {
    '+monitor': sentinel('warning', 'this Sentinel starts monitoring the master'),
    '-monitor': sentinel('warning', 'this Sentinel stops monitoring the master'),
    '+set': sentinel('warning', 'SENTINEL SET changed a setting for the master'),
    '+reset-master': sentinel('warning', 'SENTINEL RESET cleared the known replicas and Sentinels'),
  },
  'Discovery of replicas and Sentinels': {
    '+slave': sentinel('notice', 'a replica was discovered through INFO, or re-added after a failover'),
    '+sentinel': sentinel('notice', 'another Sentinel was discovered through its hello message'),
    '+sentinel-address-switch': sentinel('notice', 'a known Sentinel announces a new address'),
    '+sentinel-address-update': sentinel(
      'notice',
      'a Sentinel’s new address was also applied to other masters',
    ),
    '+sentinel-invalid-addr': sentinel(
      'notice',
      'a new Sentinel took the address of a known one, now marked invalid',
    ),
    '+reboot': sentinel('notice', 'INFO shows a new run ID, so the process has restarted'),
  },
  'Roles reported by INFO': {
    '+role-change': sentinel('verbose', 'INFO shows the expected role again'),
    '-role-change': sentinel('verbose', 'INFO shows a role that this Sentinel does not expect'),
    '+convert-to-slave': sentinel(
      'notice',
      'a node that wrongly reports itself as master is demoted to a replica',
    ),
    '+fix-slave-config': sentinel(
      'notice',
      'a replica of the wrong node is reconfigured to replicate from the master',
    ),
  },
  'Failure detection': {
    '+sdown': sentinel('warning', 'this Sentinel marks the instance as down (subjectively down)'),
    '-sdown': sentinel('warning', 'this Sentinel no longer marks the instance as down', '+sdown'),
    '+odown': sentinel('warning', 'a quorum of Sentinels reports the master as down (objectively down)'),
    '-odown': sentinel('warning', 'fewer Sentinels than the quorum now report the master as down', '+odown'),
    '+tilt': sentinel(
      'warning',
      'after a clock jump or a pause, this Sentinel takes no action for 30 s (TILT mode)',
    ),
    '-tilt': sentinel('warning', 'this Sentinel leaves TILT mode', '+tilt'),
  },
  'Leader election': {
    '+new-epoch': sentinel('warning', 'this Sentinel started or learned of a higher epoch'),
    '+try-failover': sentinel('warning', 'this Sentinel starts a failover and requests votes'),
    'user-failover': logLine('warning', 'SENTINEL FAILOVER was accepted'),
    'coordinated-failover': logLine('notice', 'the failover was requested with COORDINATED'),
    'next-failover-delay': logLine(
      'warning',
      'a failover must wait, because the last attempt or vote is too recent',
    ),
    '+vote-for-leader': sentinel('warning', 'this Sentinel cast its only vote in this epoch'),
    'vote-received': logLine('warning', 'this Sentinel received a reply with a vote'),
    '+elected-leader': sentinel('warning', 'this Sentinel is the leader and performs the failover'),
    '-failover-abort-not-elected': sentinel(
      'warning',
      'the attempt is aborted: too few votes arrived in time',
    ),
  },
  Promotion: {
    '+failover-state-select-slave': sentinel('warning', 'the leader looks for the best replica'),
    '+selected-slave': sentinel('warning', 'the leader has selected the replica to promote'),
    '-failover-abort-no-good-slave': sentinel('warning', 'the attempt is aborted: no replica is eligible'),
    '+failover-state-send-slaveof-noone': sentinel('notice', 'the leader is about to promote the replica'),
    '+failover-state-wait-promotion': sentinel(
      'notice',
      'the leader requested the promotion and waits for INFO',
    ),
    '-failover-abort-slave-timeout': sentinel('warning', 'the attempt is aborted: the promotion timed out'),
    '-failover-abort-master-timeout': sentinel(
      'warning',
      'the attempt is aborted: FAILOVER could not be sent to the master in time',
    ),
    '+promoted-slave': sentinel('warning', 'INFO confirms that the selected replica is a master'),
  },
  Reconfiguration: {
    '+failover-state-reconf-slaves': sentinel(
      'warning',
      'the leader points the other replicas to the new master',
    ),
    '+slave-reconf-sent': sentinel('notice', 'the leader sent SLAVEOF to a replica'),
    '+slave-reconf-inprog': sentinel(
      'notice',
      'the replica points to the new master, but its link is not up yet',
    ),
    '+slave-reconf-done': sentinel('notice', 'the replica replicates from the new master'),
    '-slave-reconf-sent-timeout': sentinel(
      'notice',
      'the replica was not reconfigured in time and is skipped',
    ),
    '+slave-reconf-sent-be': sentinel('notice', 'the leader sent a last, best-effort SLAVEOF to a replica'),
    '+failover-end-for-timeout': sentinel(
      'warning',
      'the failover timed out before all replicas were reconfigured',
    ),
    '+failover-end': sentinel('warning', 'the failover ends'),
    '+config-update-from': sentinel('warning', 'another Sentinel announces a newer configuration'),
    '+switch-master': sentinel('warning', 'this Sentinel has switched to the new master'),
  },
  'Redis: replication': {
    'role-changed': logLine('notice', 'the node changed its role or its master'),
    'handover-requested': logLine(
      'notice',
      'the master received FAILOVER and pauses writes until the replica catches up',
    ),
    'handover-aborted': logLine('notice', 'the FAILOVER command was aborted'),
    'replica-connecting': logLine('notice', 'the replica tries to connect to its master'),
    'replica-reconnecting': logLine('debug', 'the replica reconnects immediately after losing its link'),
    'not-in-sync': logLine('warning', 'this node is neither in sync nor syncing when the run starts'),
    'replica-link-lost': logLine('warning', 'the replica lost the link to its master'),
    'replica-auth-failed': logLine('warning', 'the master rejects this replica’s password'),
    'master-lost-replica': logLine('warning', 'the master lost its link to a replica'),
    'master-timeout': logLine('warning', 'the master sent no data within repl-timeout'),
    'replica-timeout': logLine('warning', 'a replica sent no acknowledgement within repl-timeout'),
    'replica-buffer-overrun': logLine(
      'warning',
      'a replica is disconnected, because it exceeds client-output-buffer-limit',
    ),
    'replica-dropped': logLine('verbose', 'the master has lost or disconnected this replica, for this cause'),
    'full-resync-needed': logLine(
      'verbose',
      'the master decides that this replica needs a full resync, for this cause',
    ),
    'partial-resync': logLine('notice', 'the replica resumes replication from its last offset'),
    'partial-resync-refused': logLine(
      'notice',
      'the master rejects a partial resync, so a full resync follows',
    ),
    'bgsave-for-sync': logLine('notice', 'the master starts a snapshot for a full resync'),
    'full-resync-started': logLine('notice', 'the replica starts a full resync'),
    'full-resync-done': logLine('notice', 'the replica has replaced its data with the master’s'),
    'full-resync-failed': logLine('warning', 'the replica cannot save or load the RDB file, and retries'),
  },
  'Redis: writes and disk': {
    'writes-refused': logLine('notice', 'the master starts rejecting writes with -NOREPLICAS'),
    'writes-accepted': logLine('notice', 'the master accepts writes again'),
    'writes-paused': logLine('verbose', 'CLIENT PAUSE holds all writes (recorded only on pods)'),
    'writes-unpaused': logLine('verbose', 'the pause of CLIENT PAUSE has ended (recorded only on pods)'),
    'disk-error': logLine('warning', 'a save failed, so writes and PING may get -MISCONF'),
    'oom-killed': logLine('warning', 'the kernel kills the server, because it exceeds its memory limit'),
    'saved-rdb': logLine('notice', 'a snapshot was written'),
  },
  'Redis: clients': {
    'client-buffer-overrun': logLine(
      'warning',
      'a client is disconnected, because it exceeds client-output-buffer-limit',
    ),
    'not-simulated': logLine('verbose', 'a client used a command or option that the model lacks'),
  },
  HAProxy: {
    'proxy-server-down': logLine(
      'notice',
      'HAProxy sends no new connections to a server that failed its check',
    ),
    'proxy-server-up': logLine('notice', 'HAProxy sends new connections to a server that passed its check'),
  },
  'Process lifecycle': {
    ready: logLine('notice', 'the process accepts connections'),
    loading: logLine('notice', 'the server is loading its data and replies with -LOADING'),
    loaded: logLine('notice', 'the server has loaded its data'),
    'fatal-config': logLine('warning', 'the process rejects its configuration and exits'),
    'shutdown-requested': logLine('warning', 'a graceful shutdown begins'),
    'shutdown-waits': logLine('notice', 'the shutdown blocks writes while the replicas catch up'),
    'shutdown-refused': logLine('warning', 'the shutdown was refused'),
    'simulated-crash': logLine('warning', 'SENTINEL SIMULATE-FAILURE crashes this Sentinel'),
    exited: logLine('notice', 'the process exited'),
  },
  'Kubernetes pods': {
    'pod-terminating': logLine('warning', 'the pod begins to terminate: its hooks run, then it gets SIGTERM'),
    'pod-evicted': logLine('warning', 'a drain evicts the pod, which begins to terminate'),
    'eviction-blocked': logLine('warning', 'a disruption budget forbids the eviction of the pod for now'),
    'pod-removed': logLine('notice', 'the pod is gone, and nothing answers at its address'),
    'pod-waiting': logLine('warning', 'the pod cannot be replaced yet'),
    'pod-created': logLine('notice', 'a new pod with this name was created'),
    'pod-started': logLine('notice', 'the pod has a new address, and its first container starts'),
    'pod-ready': logLine('notice', 'all containers of the pod are ready'),
    'pod-unready': logLine('warning', 'the pod is no longer ready'),
    'probe-failed': logLine(
      'warning',
      'a liveness or startup probe has failed, so the kubelet stops the container',
    ),
    'hook-failed': logLine('warning', 'a postStart or preStop hook has failed or run out of time'),
    'container-killed': logLine('warning', 'the grace period is over, so the container gets SIGKILL'),
    'container-back-off': logLine(
      'warning',
      'a container has ended again, so the kubelet delays its restart',
    ),
    'container-restarted': logLine('notice', 'the kubelet starts a container again in the same pod'),
  },
  'Sentinel scripts, connections and state': {
    '-script-error': sentinel('warning', 'a script failed'),
    '-script-timeout': sentinel('warning', 'a script timed out'),
    '-cmd-link-reconnection': sentinel('debug', 'the command connection could not be opened'),
    '-pubsub-link-reconnection': sentinel('debug', 'the subscription connection could not be opened'),
    'config-not-saved': logLine('warning', 'this Sentinel could not write its state to disk'),
    'resolve-failed': logLine('warning', 'a hostname does not resolve'),
    'scripts-unmodelled': logLine('notice', 'a configured script would run now (scripts are not simulated)'),
  },
} as const satisfies Record<string, Record<string, EventDefinition>>;

type Topics = typeof EVENT_TOPICS;

export type EventName = { [Topic in keyof Topics]: keyof Topics[Topic] }[keyof Topics];

export type PodEventName = keyof Topics['Kubernetes pods'];

export function isPodEvent(event: string): event is PodEventName {
  return Object.hasOwn(EVENT_TOPICS['Kubernetes pods'], event);
}

export const EVENTS = Object.assign({}, ...Object.values(EVENT_TOPICS)) as Readonly<
  Record<EventName, EventDefinition>
>;

/** True for a word of the vocabulary: recordings may have others. */
export function isEventName(event: string): event is EventName {
  return Object.hasOwn(EVENTS, event);
}

const LOGGED: ReadonlySet<string> = new Set(
  Object.entries(EVENTS).flatMap(([event, { level }]) =>
    level === 'notice' || level === 'warning' ? [event] : [],
  ),
);

/** What a log at Redis's default level shows (S-EVENT-1): `+role-change` and its like are published, but not logged. */
export function isLogged(event: EventName): boolean {
  return LOGGED.has(event);
}
