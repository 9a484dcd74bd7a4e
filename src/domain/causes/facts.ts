/** The kinds of fact that confirm or exclude a known cause. */
import type { Question } from './questions.ts';

export interface FactType {
  /** A clause that follows "if". */
  readonly text: string;
  /** The questions whose answer can show it. */
  readonly answers: readonly Question[];
  /**
   * What it is about: the node that a symptom concerns, the way to that node from the one that noticed the symptom,
   * or a master with all its replicas and Sentinels.
   */
  readonly scope: 'node' | 'link' | 'group';
  /** Set if it also holds for a symptom that is over. Other facts describe the moment of a reply. */
  readonly isLasting?: true;
  /** Set if it may be from another time, or rests on an excerpt. It then makes a cause likely, not certain. */
  readonly isWeak?: true;
  /** Set if the cause that it confirms usually comes without it, so that it is no condition for a fix. */
  readonly isRare?: true;
  /** Set if it only makes causes less likely: silence hides the other faults of a node, and versions may be mixed. */
  readonly isPartial?: true;
  /** Set if it is what an empty answer shows. */
  readonly isEmptyAnswer?: true;
  /** Set if it is worth reporting without a symptom. */
  readonly isDefect?: true;
}

const ofScope =
  (scope: FactType['scope']) =>
  (text: string, ...answers: readonly Question[]): FactType => ({ text, answers, scope });
const [node, link, group] = [ofScope('node'), ofScope('link'), ofScope('group')];
const lasting = (type: FactType): FactType => ({ ...type, isLasting: true });
const weak = (type: FactType): FactType => ({ ...type, isLasting: true, isWeak: true });
const partial = (type: FactType): FactType => ({ ...type, isPartial: true });
const defect = (type: FactType): FactType => ({ ...type, isDefect: true });
const empty = (type: FactType): FactType => ({ ...type, isEmptyAnswer: true });

const FOR_CLIENT = 'SENTINEL MASTERS for a client';
const ENTRY = ['SENTINEL MASTER', 'SENTINEL REPLICAS', 'SENTINEL SENTINELS'] as const;
const ACL_LOGS = ['ACL LOG', 'ACL LOG of a Sentinel'] as const;

export const FACTS = {
  'login-refused': link('the reply is NOAUTH or WRONGPASS', 'PING', FOR_CLIENT),
  denied: link('the reply is DENIED', 'PING', FOR_CLIENT),
  'no-connection': partial(link('the connection is refused or times out', 'PING', FOR_CLIENT)),
  'no-handshake': lasting(link('no TCP connection comes about')),
  'connection-closed': link('the connection is closed without a reply', 'PING', FOR_CLIENT),
  'certificate-error': link('the error names a certificate', 'PING'),
  'too-many-clients': link('the reply is ERR max number of clients reached', 'PING'),
  'save-error': link('the reply is MISCONF', 'PING'),
  busy: link('the reply is BUSY', 'PING'),
  'not-permitted': link('the reply is NOPERM', 'PING'),
  replies: link('it replies', 'PING', FOR_CLIENT),
  'replies-without-login': link('it replies without a password', FOR_CLIENT),
  'replies-after-login': link('it replies with a password', FOR_CLIENT),
  'replies-without-tls': link('it replies without TLS, even with an error', 'PING'),

  'entry-is-up': link('Sentinel gets valid replies from it', ...ENTRY),
  'entry-gets-errors': link('last-ping-reply is recent and last-ok-ping-reply is old', ...ENTRY),
  'entry-gets-nothing': partial(link('last-ping-reply is old', ...ENTRY)),
  'entry-gets-info': link('info-refresh is recent', 'SENTINEL MASTER', 'SENTINEL REPLICAS'),
  'entry-sends-hello': link('last-hello-message is recent', 'SENTINEL SENTINELS'),
  'entry-has-twin': link('another entry has the same runid', 'SENTINEL REPLICAS'),
  'just-discovered': lasting(link('Sentinel had just discovered it')),

  'no-replicas': empty(group('the list is empty', 'SENTINEL REPLICAS')),
  'some-replicas': group('a replica is listed', 'SENTINEL REPLICAS'),
  'all-priority-zero': group('slave-priority is 0', 'SENTINEL REPLICAS'),
  'replica-is-down': group('a replica has the flag s_down', 'SENTINEL REPLICAS'),
  'some-priority': group('a slave-priority is above 0', 'SENTINEL REPLICAS'),
  'replicas-outdated': group('master-link-down-time is far above the master’s downtime', 'SENTINEL REPLICAS'),
  'replicas-up': group('no replica has the flag s_down or disconnected', 'SENTINEL REPLICAS'),
  'replicas-silent': partial(
    group('every replica is s_down, with an old last-ping-reply', 'SENTINEL REPLICAS'),
  ),
  'replicas-give-errors': group(
    'every replica is s_down, with a recent last-ping-reply',
    'SENTINEL REPLICAS',
  ),

  'replica-found': lasting(group('Sentinel has logged the discovery of a replica')),
  'replica-stayed-up': lasting(group('Sentinel has found a replica, and never marked it as down')),

  'no-peers': empty(group('the list is empty', 'SENTINEL SENTINELS')),
  'some-peers-down': group('too many Sentinels have the flag s_down', 'SENTINEL SENTINELS'),
  'peers-stopped': group(
    'the only other Sentinels have stopped replying and sending hello messages',
    'SENTINEL SENTINELS',
  ),
  'peers-left-over': group(
    'three Sentinels are up, and as many more have been silent for different times or from the start',
    'SENTINEL SENTINELS',
  ),
  'peers-known': lasting(group('Sentinel has found another Sentinel', 'SENTINEL SENTINELS')),
  'quorum-above-count': weak(
    group('three Sentinels or more know each other, and the quorum is higher', 'SENTINEL MASTERS'),
  ),
  'views-differ': group('the others get valid replies from the master', 'SENTINEL MASTERS'),
  'others-wait-longer': weak(
    group('the others have a far higher down-after-milliseconds', 'SENTINEL MASTERS'),
  ),
  'down-after-equal': lasting(
    group('three Sentinels or more have one down-after-milliseconds', 'SENTINEL MASTERS'),
  ),
  'quorum-marks-down': lasting(
    group('as many Sentinels as the quorum mark the master as down', 'SENTINEL MASTERS'),
  ),
  'quorum-logs-down': lasting(
    group('as many Sentinels with different IDs as the quorum log the master as down'),
  ),
  'peers-stayed-up': lasting(group('Sentinel has found other Sentinels, and never marked one as down')),
  'peers-up': group('no Sentinel has the flag s_down', 'SENTINEL SENTINELS'),
  'peers-silent': group('Sentinels are s_down, with an old last-ping-reply', 'SENTINEL SENTINELS'),
  'peers-give-errors': group('Sentinels are s_down, with a recent last-ping-reply', 'SENTINEL SENTINELS'),
  'peers-send-hello': group('Sentinels are s_down, with a recent last-hello-message', 'SENTINEL SENTINELS'),
  'peers-replaced': group(
    'other Sentinels now have the addresses of those that are s_down',
    'SENTINEL SENTINELS',
  ),
  'quorum-reachable': group('the reply is OK', 'SENTINEL CKQUORUM'),
  'quorum-unreachable': group('the reply is NOQUORUM', 'SENTINEL CKQUORUM'),
  'too-few-known': group(
    'Sentinel knows fewer Sentinels than the quorum',
    'SENTINEL MASTER',
    'SENTINEL MASTERS',
  ),
  'enough-known': group(
    'Sentinel knows as many Sentinels as the quorum',
    'SENTINEL MASTER',
    'SENTINEL MASTERS',
  ),
  'enough-sentinels': group('as many Sentinels exist as the quorum', 'SENTINEL MYID'),
  'ids-equal': lasting(group('two IDs are equal', 'SENTINEL MYID')),
  'ids-differ': lasting(group('three Sentinels or more have different IDs', 'SENTINEL MYID')),
  'names-differ': lasting(group('they have different names for one master', 'SENTINEL MASTERS')),
  'names-equal': lasting(group('three Sentinels or more use one name', 'SENTINEL MASTERS')),

  'groups-overlap': lasting(group('two groups share a server', 'SENTINEL MASTERS')),

  'no-sentinel-answered': group('the library says that no Sentinel answered'),
  'client-uses-sentinel': group('stack frames or settings show a Sentinel client', 'client settings'),
  'client-uses-address': group('the client has the address of one server', 'client settings'),
  'short-timeout': lasting(group('the client has a timeout under a second', 'client settings')),
  'name-known': group('it lists the name that the client asks for', FOR_CLIENT),
  'name-unknown': weak(group('it lists only other names', FOR_CLIENT)),
  'master-is-up': group('the master has no flag s_down', 'SENTINEL MASTER', FOR_CLIENT),
  'master-is-down': group('the master has the flag s_down', 'SENTINEL MASTER', FOR_CLIENT),
  'never-failed-over': group('config-epoch is 0', 'SENTINEL MASTER'),
  'is-named-master': link('Sentinel still names that address as the master', 'SENTINEL MASTER'),
  'is-other-than-master': link('Sentinel names another address as the master', 'SENTINEL MASTER'),

  'is-master': node('it is a master', 'ROLE'),
  'is-linked-replica': node('it is a replica with a link to its master', 'ROLE'),
  'is-replica': node('it is a replica', 'ROLE'),
  'is-in-cycle': node('it follows itself or one of its own replicas', 'ROLE'),
  'only-noperm-counted': node('it has errorstat_NOPERM and no errorstat_ERR', 'INFO'),
  'no-noperm-counted': node('it has no errorstat_NOPERM', 'INFO'),
  'transaction-aborted': node('it has errorstat_EXECABORT', 'INFO'),
  'connections-rejected': node('rejected_connections is above 0', 'INFO'),
  'none-rejected': node('rejected_connections is 0', 'INFO'),
  'some-slow-command': group('it lists a command that took a second or more', 'SLOWLOG'),
  'no-buffer-disconnections': lasting(node('client_output_buffer_limit_disconnections is 0', 'INFO')),
  'no-refused-partial-resync': lasting(node('sync_partial_err is 0', 'INFO')),
  'slow-command': lasting(node('it lists a slow command at that time', 'SLOWLOG')),
  'vote-denied': defect(lasting(group('it lists sentinel|is-master-down-by-addr', 'ACL LOG of a Sentinel'))),
  'hello-denied': defect(lasting(group('it lists the channel __sentinel__:hello', 'ACL LOG'))),
  'sentinel-denied': defect(lasting(group('it lists a command of Sentinel', 'ACL LOG'))),
  'sync-denied': defect(lasting(group('it lists PSYNC or REPLCONF', 'ACL LOG'))),
  'nothing-denied': empty(node('it lists no denied command', ...ACL_LOGS)),

  'lookup-slow': lasting(group('the lookup takes a second or more', 'getent')),
  'lookup-fails-fast': lasting(group('the lookup fails at once', 'getent')),
  'oom-kill': defect(weak(group('it shows an OOM kill of Redis at that time', 'dmesg'))),
  'undated-oom-kill': defect(lasting(group('it shows an OOM kill of Redis without a date', 'dmesg'))),
  'no-oom-kill': empty(lasting(group('it shows no OOM kill of Redis', 'dmesg'))),

  /** A signature of the cause itself. */
  logged: lasting(node('the log names it', 'log', 'log of the replica', 'log of a replica')),
  'shut-down': lasting(node('it logs a shutdown', 'log')),
  demoted: lasting(node('a client that is no Sentinel had made it a replica', 'log')),
  'started-as-replica': lasting(node('it had started as a replica, and still was one', 'log')),
  'log-ends': lasting(node('its log ends before that time, without a shutdown or a crash', 'log')),
  'port-closed': lasting(node('it refused the connections of a replica at that time', 'log of a replica')),
  'failed-over': lasting(group('there was a failover')),
  'before-redis-6': partial(lasting(group('a node is older than Redis 6'))),
  'before-redis-5': partial(lasting(group('a node is older than Redis 5'))),
  'before-redis-3.2': partial(lasting(group('a node is older than Redis 3.2'))),
  'since-redis-7': lasting(group('the version is 7 or later')),
  'kept-running': lasting(node('its log goes on without a restart', 'log')),
  restarted: lasting(node('it started again', 'log')),
  'restarted-silently': lasting(node('it started again, and logs no end before', 'log')),

  'sentinel-lacks-password': defect(
    weak(group('auth-pass is missing or differs from requirepass', 'config')),
  ),
  'replica-lacks-password': defect(
    weak(group('masterauth is missing or differs from requirepass', 'config')),
  ),
  'peer-passwords-differ': defect(
    weak(group('the Sentinels have different values for requirepass', 'config')),
  ),
  'sentinel-is-open': lasting(group('the Sentinels have no password', 'config')),
  'listens-locally': { ...weak(link('bind has only loopback addresses', 'config')), isRare: true },
  'binds-loopback-first': defect(weak(group('bind has a loopback address before another one', 'config'))),
  'monitors-loopback': defect(
    lasting(group('sentinel monitor has a loopback address, and replicaof has another', 'config')),
  ),
  'master-lacks-masterauth': defect(
    lasting(group('the first master has requirepass and no masterauth', 'config')),
  ),
  'configured-priority-zero': defect(weak(group('each replica has replica-priority 0', 'config'))),
  protected: weak(link('it has protected-mode yes and no password', 'config')),
  'tls-one-sided': defect(weak(group('only TLS is offered, and tls-replication is missing', 'config'))),
  'no-tls': lasting(group('neither the servers nor the Sentinels use TLS', 'config')),
  'command-renamed': defect(weak(group('rename-command hides a command of Sentinel', 'config'))),
  'closes-idle': lasting(group('timeout is above 0', 'config')),
  'no-hostnames': lasting(group('the Sentinels use only IP addresses', 'config')),
} as const satisfies Record<string, FactType>;

export type FactKind = keyof typeof FACTS;
