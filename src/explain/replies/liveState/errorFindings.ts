import { maxClients, nodeUnreachable, protectedMode } from '../../../domain/causes/accessCauses.ts';
import { fixClauseOf } from '../../../domain/causes/cause.ts';
import { type Denial, denialAdvice, denialInError } from '../../../domain/causes/denialAdvice.ts';
import { maxmemoryReached } from '../../../domain/causes/processCauses.ts';
import { nameNotResolved } from '../../../domain/causes/sentinelCauses.ts';
import type { LiveState, NodeState } from '../../../domain/liveState/liveState.ts';
import { LOGIN_ADVICE, refusedLogin } from '../../../domain/liveState/snapshot.ts';
import { ask } from '../diagnosis/requests.ts';
import { certainCause, type StateFinding, shownBy } from './stateFinding.ts';

export type FindingMeaning = Omit<StateFinding, 'shown' | 'topic' | 'severity'> &
  Partial<Pick<StateFinding, 'severity'>>;

const OTHER_LOGINS = ask(
  'whether Sentinels and replicas can log in',
  'SENTINEL MASTER, SENTINEL SENTINELS and INFO replication, with the password,',
  'SENTINEL SENTINELS',
);

const fixOf = (denial: Denial): string => fixClauseOf({ fix: denialAdvice(denial) });

const LOGIN_FIX = `${fixOf({ requester: 'client', login: 'unknown' })}. A Sentinel can have another login than the servers`;

const MEANINGS: readonly (readonly [RegExp, FindingMeaning])[] = [
  [
    /^DENIED/,
    {
      severity: 'error',
      title: 'Protected mode rejects connections from other hosts',
      ...certainCause(protectedMode),
    },
  ],
  [
    /^NOAUTH/,
    {
      title: 'A node requires a password, and this client had not logged in',
      unknown: [OTHER_LOGINS],
      fixes: [LOGIN_FIX],
    },
  ],
  [
    /^WRONGPASS|^ERR invalid password/,
    {
      title: 'A node rejects the user or password of this client',
      unknown: [OTHER_LOGINS],
      fixes: [LOGIN_FIX],
    },
  ],
  [
    /^ERR .*(?:without any password configured|no password is set)/,
    {
      title: 'This client sent a password to a node that has none',
      fixes: ['send no password to this node, or set requirepass on it'],
    },
  ],
  [
    /^ERR unknown command .?auth/i,
    {
      title: 'This client sent a password to a node without AUTH',
      fixes: [
        'Sentinel has AUTH since 5.0.1. Upgrade it, or remove its requirepass and restrict it with bind',
      ],
    },
  ],
  [
    /^ERR No such (?:master|primary)|^\(nil\)/,
    {
      title: 'Sentinel monitors no master of that name',
      unknown: [ask('which names it has', 'SENTINEL MASTERS', 'SENTINEL MASTERS')],
      fixes: ['use the name in the sentinel monitor line. Case matters'],
    },
  ],
  [
    /^ERR unknown command .?sentinel/i,
    {
      title: 'The SENTINEL command went to a node that is not a Sentinel',
      fixes: ['connect to the port of a Sentinel, 26379 by default. A Sentinel is started with --sentinel'],
    },
  ],
  [
    /^ERR max number of clients/,
    { severity: 'error', title: 'A node has reached its limit of connections', ...certainCause(maxClients) },
  ],
  [
    /^NOGOOD/,
    {
      severity: 'error',
      title: 'Sentinel finds no replica that is fit for promotion',
      symptom: { id: 'no-good-replica', observer: 'that Sentinel' },
    },
  ],
  [
    /^OOM/,
    { severity: 'error', title: `Cause: ${maxmemoryReached.title}`, ...certainCause(maxmemoryReached) },
  ],
  [
    /^INPROG/,
    {
      title: 'A failover is already in progress',
      unknown: [ask('whether it will succeed', 'The log of this Sentinel', 'Sentinel log')],
    },
  ],
  [
    /^MISCONF/,
    {
      severity: 'error',
      title: 'A server refuses writes, because a save has failed',
      symptom: { id: 'save-failed', address: 'that server' },
    },
  ],
  [
    /^READONLY/,
    {
      title: 'A write went to a replica',
      symptom: { id: 'client-writes-to-replica', observer: 'a Sentinel' },
    },
  ],
  [
    /^NOREPLICAS/,
    {
      severity: 'error',
      title: 'A master refuses writes, because fewer replicas are in sync than min-replicas-to-write',
      symptom: { id: 'too-few-replicas', observer: 'a Sentinel' },
    },
  ],
  [
    /^MASTERDOWN/,
    {
      title: 'A replica has no link to its master',
      unknown: [ask('why', 'The log of the replica', 'server log')],
    },
  ],
  [
    /^LOADING/,
    {
      title: 'A server is loading its data',
      unknown: [ask('whether it restarted or resyncs', 'Its log', 'server log')],
    },
  ],
  [/^BUSY/, { title: 'A script or a module blocks a server', fixes: ['run SCRIPT KILL, or FUNCTION KILL'] }],
  [
    /^Could not connect to \w+ at (?:-\w)?:\d+: /,
    {
      severity: 'error',
      title: 'A script called redis-cli with an empty host',
      follows: [
        'A start script does this when no Sentinel tells it the master, as after all pods have restarted together',
      ],
      fixes: [
        'start one server as the master, by scaling to one pod. Make the script handle a missing answer, or upgrade the chart',
      ],
    },
  ],
  [
    /^Could not connect.*(?:not known|not resolve|name resolution|Try again)/,
    { title: 'This client cannot resolve the name of a node', ...certainCause(nameNotResolved) },
  ],
  [
    /^Could not connect(?!.*SSL_connect)/,
    {
      title: 'This client cannot connect to a node',
      ...certainCause(nodeUnreachable),
      unknown: [
        ask('whether the other nodes reach it', 'SENTINEL MASTER, REPLICAS and SENTINELS', 'SENTINEL MASTER'),
      ],
    },
  ],
  [
    /^Error: (?:Connection timed|Resource)|^\(no output/,
    {
      title: 'This client gets no reply from a node',
      unknown: [ask('whether it hangs, or the network drops packets', 'Its log', 'server log')],
    },
  ],
  [
    /^Error: |^I\/O error|^Could not /,
    {
      title: 'A node closed the connection of this client',
      unknown: [
        ask('why: it may require TLS, be in protected mode, or have stopped', 'Its log', 'server log'),
      ],
    },
  ],
];

export function meaningOfError(text: string): FindingMeaning | undefined {
  if (!text.startsWith('NOPERM')) return MEANINGS.find(([pattern]) => pattern.test(text))?.[1];
  const denial = denialInError(text);
  const requester = denial.rules?.[0]?.startsWith('+sentinel') ? 'sentinel-client' : 'client';
  return {
    title: 'The ACL user of this client lacks a permission',
    fixes: [fixOf({ ...denial, requester })],
  };
}

const MAX_QUOTE_LENGTH = 110;
const quote = (text: string) =>
  `"${text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH)}…` : text}"`;

export function errorFindings(node: NodeState, { takenAt }: LiveState): StateFinding[] {
  if (refusedLogin(node))
    return [
      {
        severity: 'warning',
        topic: 'access',
        title: 'The snapshot is partial: its login was refused',
        shown: shownBy(node, `replies ${quote(node.failure!)}`),
        fixes: [LOGIN_ADVICE],
      },
    ];
  if (node.failure !== undefined)
    return [
      {
        severity: 'warning',
        topic: 'access',
        title: 'The snapshot is partial: not every node could be asked',
        shown: shownBy(node, `could not be asked: ${node.failure}`),
        unknown: [
          'the state and the settings of each such node. A snapshot from a host that reaches it, or with --map, would settle it',
        ],
      },
    ];
  if (takenAt !== null)
    return node.errors.map(({ command, text }) => ({
      severity: 'note',
      topic: 'access',
      title: `The snapshot is partial: ${command} was refused`,
      shown: shownBy(node, `replies ${quote(text)}`),
      unknown: ['what that reply would show. A snapshot as a user who may run it would settle it'],
    }));
  // An error that was followed by an answer, as after AUTH, is rarely the problem.
  const hasAnswered = node.kind !== 'unknown';
  return node.errors.map(({ command, text }) => {
    const meaning = meaningOfError(text);
    const isLogin = /^(?:NOAUTH|WRONGPASS)/.test(text);
    return {
      severity: meaning === undefined || (hasAnswered && isLogin) ? 'note' : 'warning',
      topic: 'access',
      title: 'A command failed with an error that is not a known cause',
      shown: shownBy(node, `shows ${quote(text)}${command === '' ? '' : ` for ${command}`}`),
      ...meaning,
    };
  });
}
