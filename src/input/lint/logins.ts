/** Who cannot log in where it has to, or may not do there what it has to. */

import type { Accounts } from '../../../models/acl/access.ts';
import {
  CHANNEL_DENIED,
  defaultLimits,
  isUnprotected,
  type Limits,
  logIn,
  needsNoAuth,
  refuseByLimits,
} from '../../../models/acl/access.ts';
import { DEFAULT_USER } from '../../../models/acl/user.ts';
import { HELLO_CHANNEL, type Request } from '../../../models/commands.ts';
import type { RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import type { RedisDraft } from '../../domain/deployment/draft.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { list } from '../../util/text/numbers.ts';
import { type Fault, leftTo } from './fault.ts';
import type { Hit, PlayedHit } from './rule.ts';
import { type Group, type LintContext, lineOf, nameOf, serversOf, type Watcher } from './site.ts';

/** Empty: not given. */
interface Login {
  readonly user: string;
  readonly password: string;
}

type Entered = { readonly limits: Limits } | null;

function enter(server: Accounts, { user, password }: Login): Entered {
  const answer = logIn(server, { kind: 'AUTH', user: user === '' ? null : user, password });
  return 'limits' in answer ? answer : null;
}

/** As a client that goes on when AUTH fails. */
function enterSomehow(server: Accounts, login: Login): Entered {
  const entered = login.password === '' ? null : enter(server, login);
  return entered ?? (needsNoAuth(server) ? { limits: defaultLimits(server) } : null);
}

function loginOf({ config }: RedisNode): Login {
  return { user: config.masteruser, password: config.masterauth };
}

/** What a replica sends; without masterauth it sends no AUTH. */
export function enterAsReplica(replica: RedisNode, master: RedisNode): Entered {
  const login = loginOf(replica);
  return login.password === '' ? enterSomehow(master.config, login) : enter(master.config, login);
}

export function enterAsSentinel({ master }: Watcher, server: RedisNode): Entered {
  return enterSomehow(server.config, { user: master.authUser, password: master.authPass });
}

/** What the lines are called that say who logs in, and how. */
interface Lines {
  readonly user: string;
  readonly password: string;
}

/** Why somebody does not get in: what the login lacks, and what is asked for there. */
function whyClosed(server: Accounts, where: string, login: Login, lines: Lines): string {
  const name = login.user === '' ? DEFAULT_USER : login.user;
  const user = server.users.find((known) => known.name === name);
  if (login.password === '' && login.user === '') {
    const asks = user?.isOn === false ? 'lets in only users with a name' : 'requires a password';
    return `has no ${lines.password}, but ${where} ${asks}`;
  }
  if (login.password === '') return `has ${lines.user} ${name} without ${lines.password}`;
  if (user === undefined && name !== DEFAULT_USER) return `logs in as ${name}, whom ${where} does not know`;
  if (user?.isOn === false) {
    return login.user === ''
      ? `has no ${lines.user}, but ${where} lets in only users with a name`
      : `logs in as ${name}, who is off at ${where}`;
  }
  return isUnprotected(server)
    ? `has a ${lines.password}, but ${where} has no password`
    : `has another ${lines.password} than ${where} asks for`;
}

const MASTER_LINES: Lines = { user: 'masteruser', password: 'masterauth' };
const SENTINEL_LINES: Lines = { user: 'auth-user', password: 'auth-pass' };

/** The first of several with the same lack speaks for all. */
function misfit(
  [first, ...others]: readonly RedisDraft[],
  at: RedisDraft,
  then: string,
  fault: Fault,
): readonly PlayedHit[] {
  if (first === undefined) return [];
  const why = whyClosed(at.node.config, nameOf(at), loginOf(first.node), MASTER_LINES);
  const like = others.length === 0 ? '' : `, like ${list(others.map(nameOf))}`;
  return [
    {
      at: lineOf(first, 'masterauth'),
      message: `${nameOf(first)} ${why}${like}: ${then}.`,
      mend: `the masterauth, and the masteruser if there is one, that ${nameOf(at)} asks for`,
      fault,
    },
  ];
}

/** Replicas that are refused now, or would be by the next master; and Sentinels with a password that fits some. */
export function misfitsIn(group: Group): readonly PlayedHit[] {
  const { master, replicas, watchers } = group;
  const servers = serversOf(group);
  const refused = replicas.filter((replica) => enterAsReplica(replica.node, master.node) === null);
  const now = misfit(refused, master, 'it never gets any data', leftTo(group, refused.map(nameOf)));
  const hasPasswords = replicas.some(({ node }) => node.config.masterauth !== '');
  const later = servers.flatMap((server) => {
    // A master that alone has no masterauth is a rule of its own.
    const isAlone = server === master && master.node.config.masterauth === '' && hasPasswords;
    if (isAlone || now.length > 0) return [];
    const next = replicas.find(
      (other) => other !== server && enterAsReplica(server.node, other.node) === null,
    );
    return next === undefined
      ? []
      : misfit([server], next, 'it is lost once that one is the master', {
          outage: 'no-return',
          group,
          heirs: [nameOf(next)],
        });
  });
  const watching = watchers.flatMap((watcher) => {
    const login = { user: watcher.master.authUser, password: watcher.master.authPass };
    const closed = servers.find(({ node }) => enterAsSentinel(watcher, node) === null);
    if (login.password === '' || closed === undefined) return [];
    const why = whyClosed(closed.node.config, nameOf(closed), login, SENTINEL_LINES);
    const then = closed === master ? 'to it a healthy master is down' : 'it never promotes that one';
    return [
      {
        at: watcher.at,
        message: `${nameOf(watcher.sentinel)} ${why}: ${then}.`,
        fault: leftTo(group, [nameOf(closed)]),
      },
    ];
  });
  return [...now, ...later.slice(0, 1), ...watching.slice(0, 1)];
}

/** Sentinels log in at each other with sentinel-pass, or else with their own password (S-LINK-12). */
function peerLogin({ config: { sentinelUser, sentinelPass, requirepass } }: SentinelNode): Login {
  return sentinelPass === ''
    ? { user: '', password: requirepass }
    : { user: sentinelUser, password: sentinelPass };
}

export function misfitsAmong({ draft: { sentinels }, groups: [group] }: LintContext): readonly PlayedHit[] {
  for (const sentinel of sentinels) {
    const login = peerLogin(sentinel.node);
    const peer = sentinels.find(
      (other) => other !== sentinel && enterSomehow(other.node.config, login) === null,
    );
    if (peer === undefined) continue;
    const message = `${nameOf(sentinel)} cannot log in at ${nameOf(peer)}: it takes that one for dead, and gets no votes there.`;
    const mend = 'give all sentinels the same requirepass, or sentinel sentinel-pass';
    return [
      {
        at: lineOf(sentinel, 'sentinel-pass', 'requirepass'),
        message,
        mend,
        fault: { outage: 'no-failover', group },
      },
    ];
  }
  return [];
}

/** What somebody has to do somewhere, the rules that allow it, and what comes of it if he may not. */
interface Task {
  readonly request: Request;
  readonly rule: string;
  readonly otherwise: string;
}

const COPYING: readonly Task[] = [
  {
    request: { kind: 'PSYNC', replId: '?', offset: -1, failover: false },
    rule: '+psync',
    otherwise: 'never have any data',
  },
  {
    request: { kind: 'REPLCONF', option: 'ACK', offset: 0 },
    rule: '+replconf',
    otherwise: 'are let go again and again',
  },
];

const FIND_NOBODY = 'do not find each other there, and replace nobody';
const PROMOTE_NOBODY = 'never promote anybody';
/** The gravest first. The last ones are one transaction, of which nothing is done unless all is allowed. */
const WATCHING: readonly Task[] = [
  { request: { kind: 'PING' }, rule: '+ping', otherwise: 'see a healthy server as down' },
  { request: { kind: 'INFO', sections: [] }, rule: '+info', otherwise: 'learn of no replica' },
  {
    request: { kind: 'SUBSCRIBE', channels: [HELLO_CHANNEL] },
    rule: `+subscribe &${HELLO_CHANNEL}`,
    otherwise: FIND_NOBODY,
  },
  {
    request: { kind: 'PUBLISH', channel: HELLO_CHANNEL, payload: '' },
    rule: `+publish &${HELLO_CHANNEL}`,
    otherwise: FIND_NOBODY,
  },
  { request: { kind: 'MULTI' }, rule: '+multi', otherwise: PROMOTE_NOBODY },
  { request: { kind: 'EXEC' }, rule: '+exec', otherwise: PROMOTE_NOBODY },
  {
    request: { kind: 'REPLICAOF', word: 'SLAVEOF', to: null },
    rule: '+slaveof',
    otherwise: PROMOTE_NOBODY,
  },
  { request: { kind: 'CONFIG REWRITE' }, rule: '+config|rewrite', otherwise: PROMOTE_NOBODY },
  {
    request: { kind: 'CLIENT KILL', type: 'normal', skipMe: true },
    rule: '+client|kill',
    otherwise: PROMOTE_NOBODY,
  },
];

function denied(
  who: string,
  tasks: readonly Task[],
  server: RedisDraft,
  user: string,
  entered: Entered,
  otherwise: Position,
): readonly Hit[] {
  const { limits } = entered ?? { limits: null };
  const missing = tasks.flatMap(({ request, rule, otherwise: then }) => {
    const refusal = limits === null ? null : refuseByLimits(limits, request);
    if (refusal === null) return [];
    // Who may use the command lacks the channel alone.
    const lacks = rule.split(' ').filter((each) => refusal !== CHANNEL_DENIED || each.startsWith('&'));
    return [{ lacks, then }];
  });
  if (missing.length === 0) return [];
  const name = user === '' ? DEFAULT_USER : user;
  const rules = [...new Set(missing.flatMap(({ lacks }) => lacks))].join(' ');
  return [
    {
      at: server.places.get(`user ${name}`)?.at ?? otherwise,
      message: `${who} log in at ${nameOf(server)} as ${name}, who may not do all that they need: they ${missing[0]!.then}.`,
      mend: `add to the rules of ${name}: ${rules}`,
    },
  ];
}

/** Users that may not do what replicas and Sentinels do through them. */
export function deniedIn(group: Group): readonly Hit[] {
  const servers = serversOf(group);
  const copying = group.replicas.flatMap((replica) => {
    const { replicaof, masteruser } = replica.node.config;
    const master = servers.find((server) => server === group.master)!;
    if (replicaof === null) return [];
    return denied(
      'Replicas',
      COPYING,
      master,
      masteruser,
      enterAsReplica(replica.node, master.node),
      replica.node.at,
    );
  });
  const later = group.replicas.flatMap((next) =>
    servers
      .filter((server) => server !== next)
      .flatMap((server) =>
        denied(
          'Once it is the master, replicas',
          COPYING,
          next,
          server.node.config.masteruser,
          enterAsReplica(server.node, next.node),
          next.node.at,
        ),
      )
      .map((hit): Hit => ({ ...hit, severity: 'warning' })),
  );
  const watching = group.watchers.flatMap((watcher) =>
    servers.flatMap((server) =>
      denied(
        'Sentinels',
        WATCHING,
        server,
        watcher.master.authUser,
        enterAsSentinel(watcher, server.node),
        watcher.at,
      ),
    ),
  );
  const copies = copying.length > 0 ? copying : later;
  return [...copies.slice(0, 1), ...watching.slice(0, 1)];
}

/** Whether the Sentinels may do everything, though the servers have users with rules of their own. */
export function unlimitedWatcher({ master, watchers }: Group): Watcher | undefined {
  const hasUsers = master.node.config.users.some(({ name }) => name !== DEFAULT_USER);
  return hasUsers
    ? watchers.find((watcher) => enterAsSentinel(watcher, master.node)?.limits === null)
    : undefined;
}

/** The exact rules that a Sentinel needs. */
export const SENTINEL_RULES = [
  ...new Set(WATCHING.flatMap(({ rule }) => rule.split(' '))),
  '+role',
  '+client|setname',
  '+script|kill',
].join(' ');
