/** The facts in pasted replies and in a snapshot. */

import { HELLO_CHANNEL } from '../../../../models/commands.ts';
import type { Requester } from '../../../domain/causes/denialAdvice.ts';
import type { FactKind } from '../../../domain/causes/facts.ts';
import { QUESTIONS, type Question } from '../../../domain/causes/questions.ts';
import {
  type AclDenial,
  addressIn,
  type LiveState,
  type NodeState,
  numberedLines,
  upstreamOf,
} from '../../../domain/liveState/liveState.ts';
import { formatMs } from '../../../util/text/format.ts';
import { configFacts } from './configFacts.ts';
import { type AnsweredQuestion, combined, type Fact, type Facts, type Subject } from './fact.ts';
import { type Conditional, factsIf, sentinelFacts } from './sentinelFacts.ts';
import { versionFacts } from './versions.ts';

const ERROR_FACTS: readonly (readonly [RegExp, FactKind])[] = [
  [/^(?:NOAUTH|WRONGPASS|ERR invalid password)/, 'login-refused'],
  [/^DENIED/, 'denied'],
  [/^ERR max number of clients/, 'too-many-clients'],
  [/^MISCONF/, 'save-error'],
  [/^BUSY/, 'busy'],
  [/^NOPERM.*'ping'/, 'not-permitted'],
  [/certificate|unknown ca/i, 'certificate-error'],
  [
    /^Could not connect(?!.*SSL_connect)|^Error: (?:Connection timed out|Resource temp)|^\(no output/,
    'no-connection',
  ],
  [/^Error: |^I\/O error|^Could not /, 'connection-closed'],
];

const MAX_QUOTE_LENGTH = 80;
/** Shorter commands do not reach any usual down-after-milliseconds. */
const MIN_STALL_MS = 900;
/** The slow log has whole seconds, and Sentinel needs a PING to notice the end of a stall. */
const STALL_SLACK_MS = 2000;
/** A little more than the highest usual down-after-milliseconds. */
const KILL_NOTICED_MS = 65_000;
const SLOW_LOOKUP_MS = 1000;

/** The addresses under which the facts about a node count. */
function subjectsOf(node: NodeState): Subject[] {
  const isSentinel = node.kind === 'unknown' ? undefined : node.kind === 'sentinel';
  const neighbours = [upstreamOf(node), ...numberedLines(node.info, 'slave').map((line) => addressIn(line))];
  const subject = { node: node.name, isSentinel, otherAddresses: neighbours.filter((each) => each !== null) };
  return node.addresses.length === 0 ? [subject] : node.addresses.map((address) => ({ ...subject, address }));
}

/** A snapshot asks from another host and as another user than the nodes do, so it says nothing about their links. */
function ofConnection(
  { errors, pong, addresses, masters, usesTls, usesPassword }: NodeState,
  { takenAt }: LiveState,
): Conditional[] {
  if (takenAt !== null) return [];
  return [
    [pong === true, 'replies', 'replies PONG'],
    [
      !usesTls && (pong === true || errors.some(({ text }) => /^[A-Z]{3,} /.test(text))),
      'replies-without-tls',
      'replies without TLS',
    ],
    [masters.length > 0 && addresses.length > 0 && errors.length === 0, 'replies', 'answers redis-cli'],
    [
      masters.length > 0 && addresses.length > 0 && errors.length === 0,
      usesPassword ? 'replies-after-login' : 'replies-without-login',
      `answers redis-cli ${usesPassword ? 'with' : 'without'} a password`,
    ],
    ...errors.flatMap(({ command, text }): Conditional[] => {
      const kind = ERROR_FACTS.find(([pattern]) => pattern.test(text))?.[1];
      // Without a command or an address, it may be any client's error from any node.
      const isAnswer = command === 'PING' || (command === '' && errors.length === 1) || addresses.length > 0;
      return kind === undefined
        ? []
        : [[isAnswer && !pong, kind, `shows "${text.slice(0, MAX_QUOTE_LENGTH)}"`]];
    }),
  ];
}

function isInCycle(node: NodeState, { nodes }: LiveState): boolean {
  const upstream = upstreamOf(node);
  if (upstream === null || node.info.master_link_status === 'up') return false;
  const next = nodes.find(({ addresses }) => addresses.includes(upstream));
  return (
    numberedLines(node.info, 'slave').some((line) => addressIn(line) === upstream) ||
    (next !== undefined && !upstream.startsWith('127.') && node.addresses.includes(upstreamOf(next) ?? ''))
  );
}

function ofInfo(node: NodeState, state: LiveState): Conditional[] {
  const { info } = node;
  const errors = Object.keys(info).filter((key) => key.startsWith('errorstat_'));
  const [hasNoperm, hasErr] = [errors.includes('errorstat_NOPERM'), errors.includes('errorstat_ERR')];
  const follows = `is a replica of ${upstreamOf(node)}`;
  const isZero = (key: string, kind: FactKind): Conditional => [info[key] === '0', kind, `has ${key}:0`];
  return [
    [info.role === 'master', 'is-master', 'is a master'],
    [info.master_link_status === 'up', 'is-linked-replica', `${follows}, with its link up`],
    [info.role === 'slave' && node.addresses.length > 0, 'is-replica', follows],
    [isInCycle(node, state), 'is-in-cycle', `${follows}, which follows it`],
    [hasNoperm && !hasErr, 'only-noperm-counted', 'has errorstat_NOPERM and no errorstat_ERR'],
    [errors.length > 0 && !hasNoperm, 'no-noperm-counted', 'has error statistics without NOPERM'],
    [errors.includes('errorstat_EXECABORT'), 'transaction-aborted', 'has errorstat_EXECABORT'],
    [
      Number(info.rejected_connections) > 0,
      'connections-rejected',
      `has rejected_connections:${info.rejected_connections}`,
    ],
    isZero('rejected_connections', 'none-rejected'),
    isZero('client_output_buffer_limit_disconnections', 'no-buffer-disconnections'),
    isZero('sync_partial_err', 'no-refused-partial-resync'),
  ];
}

/** What an entry of ACL LOG means for a failover, and whose command it was. Null if a failover does not need it. */
function meaningOf(
  { object, username, clientName }: AclDenial,
  { kind, aclLog }: NodeState,
): [FactKind, Requester] | null {
  if (object === '' || object === 'client|setname') return null;
  if (/^(?:p?sync|replconf)$/.test(object)) return ['sync-denied', 'replica'];
  // A Sentinel that may not name its connections is known by its commands.
  const isSentinel =
    clientName.startsWith('sentinel-') ||
    object === HELLO_CHANNEL ||
    (aclLog!.some((each) => each.username === username && each.object === 'client|setname') &&
      /^(?:slaveof|config\|rewrite|client\|kill)$/.test(object));
  if (object === 'sentinel|is-master-down-by-addr' || (isSentinel && object === 'sentinel'))
    return ['vote-denied', 'peer'];
  if (!isSentinel) return null;
  const requester = kind === 'sentinel' ? 'peer' : 'sentinel';
  return [
    [HELLO_CHANNEL, 'publish', 'subscribe'].includes(object) ? 'hello-denied' : 'sentinel-denied',
    requester,
  ];
}

const UNPAUSE_CAVEAT = 'Check that the user also has +client|unpause, which Sentinel sends after the pause.';

function ofAclLog(node: NodeState, subject: Subject): Fact[] {
  const denied = node.aclLog?.filter(({ reason }) => reason !== 'auth');
  const base = { ...subject, source: node.sources?.aclLog };
  if (denied?.length === 0)
    return [{ ...base, kind: 'nothing-denied', text: 'has no denied command in ACL LOG' }];
  return (denied ?? []).flatMap((entry): Fact[] => {
    const { reason, object, username: user } = entry;
    const meaning = meaningOf(entry, node);
    if (meaning === null) return [];
    const [kind, requester] = meaning;
    const rules = [`${reason === 'channel' ? '&' : '+'}${object}`];
    return [
      {
        ...base,
        kind,
        text: `has denied ${object} to the user ${user}`,
        denial: { requester, user, rules, caveat: object === 'client|pause' ? UNPAUSE_CAVEAT : undefined },
      },
    ];
  });
}

function slowCommands({ slowlog = [], sources }: NodeState, subject: Subject, zeroMs: number): Fact[] {
  return slowlog.flatMap(({ atSec, durationUs, command }): Fact[] => {
    const [endT, durationMs] = [atSec * 1000 - zeroMs, durationUs / 1000];
    if (durationMs < MIN_STALL_MS) return [];
    const text = `has ${command.toUpperCase()} with ${formatMs(durationMs)} in its slow log`;
    return [
      { ...subject, kind: 'some-slow-command', text, source: sources?.slowlog },
      {
        ...subject,
        kind: 'slow-command',
        text: `${text}, at the time of the SDOWN`,
        period: [endT - durationMs, endT + STALL_SLACK_MS],
        isUtc: true,
        source: sources?.slowlog,
      },
    ];
  });
}

function questionsAnsweredBy(node: NodeState, { takenAt }: LiveState): Question[] {
  const { info, errors, kind, failure } = node;
  const failed = errors.map(({ command }) => command);
  const isUnreachable =
    failure !== undefined || errors.some(({ text }) => /^(?:Could not connect|Error: |DENIED)/.test(text));
  const hasAclLog = node.aclLog !== undefined || failed.includes('ACL LOG');
  const answered: Partial<Record<Question, boolean>> = {
    PING: takenAt === null && (node.pong === true || errors.length > 0),
    INFO:
      isUnreachable ||
      Object.keys(info).some((key) => key.startsWith('errorstat_')) ||
      'uptime_in_seconds' in info ||
      'sync_full' in info,
    ROLE: isUnreachable || 'role' in info,
    SLOWLOG: isUnreachable || node.slowlog !== undefined,
    'ACL LOG': isUnreachable || (hasAclLog && kind !== 'sentinel'),
    'ACL LOG of a Sentinel': hasAclLog && kind !== 'server',
    'SENTINEL MYID': 'sentinel_id' in info,
    'SENTINEL MASTERS': node.commands?.includes('SENTINEL MASTERS') ?? false,
    'SENTINEL MASTERS for a client': node.masters.length > 0,
  };
  return (Object.keys(QUESTIONS) as Question[]).filter(
    (question) => answered[question] || failed.some((command) => asksFor(question, command)),
  );
}

/** Any other question for a reply is named after its command. */
const SHARED_COMMANDS: Partial<Record<Question, Question>> = {
  'ACL LOG of a Sentinel': 'ACL LOG',
  'SENTINEL MASTERS for a client': 'SENTINEL MASTERS',
};

function asksFor(question: Question, command: string): boolean {
  return `${command} `.startsWith(`${SHARED_COMMANDS[question] ?? question} `);
}

function ofUnreadCommands({ unreadCommands = [] }: LiveState): Facts {
  const answers = unreadCommands.flatMap(({ command, address }) =>
    (Object.keys(QUESTIONS) as Question[])
      .filter((question) => asksFor(question, command))
      .map((question) => ({ node: '', address, question })),
  );
  return { facts: [], answers };
}

function ofClientTimeout({ shortTimeout }: LiveState): Facts {
  if (shortTimeout === undefined) return { facts: [], answers: [] };
  const { setting, ...source } = shortTimeout;
  return {
    facts: [{ node: 'the client', kind: 'short-timeout', text: `has ${setting}`, source }],
    answers: [],
  };
}

/** Syslog and old versions of Redis write no year, so that of the logs is used. */
function periodOfKill(time: string, zeroMs: number): readonly [number, number] {
  const t = Date.parse(`${new Date(zeroMs).getUTCFullYear()}-${time}Z`) - zeroMs;
  return [t - STALL_SLACK_MS, t + KILL_NOTICED_MS];
}

function ofHosts({ lookups = [], kernelLog }: LiveState, zeroMs: number): Facts {
  const kills =
    kernelLog?.oomKills.filter(({ process }) => /^$|redis|valkey|keydb|sentinel/i.test(process)) ?? [];
  const facts: Fact[] = [
    ...lookups.flatMap(({ host, isResolved, durationMs, ...source }) => {
      if (durationMs === null) return [];
      const text = `takes ${formatMs(durationMs)} for ${host}`;
      return factsIf({ node: 'the lookup', source }, [
        [durationMs >= SLOW_LOOKUP_MS, 'lookup-slow', text],
        [durationMs < SLOW_LOOKUP_MS / 10 && !isResolved, 'lookup-fails-fast', `${text}, and has no result`],
      ]);
    }),
    ...kills.map(
      ({ text, time, file, line }): Fact => ({
        node: 'the host',
        ...(time === null
          ? { kind: 'undated-oom-kill' }
          : { kind: 'oom-kill', period: periodOfKill(time, zeroMs), isUtc: true }),
        text: `reports "${text.slice(0, 2 * MAX_QUOTE_LENGTH)}"`,
        source: { file, line },
      }),
    ),
    ...factsIf({ node: 'the host' }, [
      [kernelLog?.isConclusive === true && kills.length === 0, 'no-oom-kill', 'reports no OOM kill of Redis'],
    ]),
  ];
  const answers: AnsweredQuestion[] = [
    ...(lookups.length === 0 ? [] : [{ node: '', question: 'getent' } as const]),
    ...(kernelLog === undefined ? [] : [{ node: '', question: 'dmesg' } as const]),
  ];
  return { facts, answers };
}

function ofProbes({ failedProbes = [] }: LiveState): Facts {
  const facts = failedProbes.map(
    ({ address, isSentinel, reason, file, line }): Fact => ({
      node: address,
      address,
      isSentinel,
      kind: 'no-connection',
      text: `accepts no connection: "${reason}"`,
      source: { file, line },
    }),
  );
  return {
    facts: facts.flatMap((fact): Fact[] => [fact, { ...fact, kind: 'no-handshake' }]),
    answers: facts.map((fact) => ({ ...fact, question: 'PING' })),
  };
}

/** `zeroMs` is time zero of the logs that came with the replies, as Unix ms. */
export function replyFacts(state: LiveState, zeroMs = 0): Facts {
  return combined([
    ofHosts(state, zeroMs),
    ofProbes(state),
    ofUnreadCommands(state),
    ofClientTimeout(state),
    configFacts(state.configs ?? []),
    {
      // An application's errors have this among their own facts.
      facts:
        state.clientMode === undefined || state.clientErrors
          ? []
          : [
              {
                node: 'the application',
                kind: `client-uses-${state.clientMode}`,
                text:
                  state.clientMode === 'sentinel'
                    ? 'has Sentinel settings'
                    : 'has one address in its settings',
              },
            ],
      answers: state.clientMode === undefined ? [] : [{ node: '', question: 'client settings' }],
      // A node that was asked twice has one address.
      ids: state.nodes.flatMap(({ name, addresses: [address], info, sources }) =>
        info.sentinel_id === undefined
          ? []
          : [
              {
                node:
                  state.takenAt === null && address && !address.startsWith('127.0.0.1:26379')
                    ? address
                    : name,
                id: info.sentinel_id,
                source: sources?.id,
              },
            ],
      ),
    },
    ...state.nodes.flatMap((node) => [
      ...node.masters.map((view) => sentinelFacts(node, view, state)),
      ...subjectsOf(node).map((subject) => ({
        facts: [
          ...factsIf({ ...subject, source: node.sources?.error }, ofConnection(node, state)),
          ...factsIf({ ...subject, source: node.sources?.info ?? node.sources?.role }, ofInfo(node, state)),
          ...ofAclLog(node, subject),
          ...versionFacts({ ...subject, source: node.sources?.info }, node.info.redis_version),
          ...slowCommands(node, subject, zeroMs),
        ],
        answers: questionsAnsweredBy(node, state).map((question) => ({ ...subject, question })),
      })),
    ]),
  ]);
}
