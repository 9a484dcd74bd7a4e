/** Random faults that an operator causes by sending a command to a node. */

import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import { servicePortOf } from '../../../models/tls.ts';
import { operatorCredentials } from '../../domain/deployment/credentials.ts';
import type { Deployment, RedisNode } from '../../domain/deployment/deployment.ts';
import { isVersionAtLeast, serverHas } from '../../domain/deployment/versions/versions.ts';
import type { Target, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { SECOND_MS } from '../../util/time.ts';
import type { FaultDraft } from './faultDrafts.ts';
import type { FaultKind } from './faultKinds.ts';
import { entryAt, type FaultAim, type FaultTargets, pickAimed, pickWrapping } from './faultTargets.ts';
import { pickSetting, SENTINEL_VALUES, SERVER_VALUES } from './settingValues.ts';

const MAX_SLEEP_MS = 8000;
const MAX_WAIT_US = 120_000_000;

/** A fault changes one setting of each. The first rows matter most to a failover. */
const SERVER_VALUE_GROUPS = [SERVER_VALUES.slice(0, 2), SERVER_VALUES.slice(2, 6), SERVER_VALUES.slice(6)];
const SAVE_COMMANDS = [['BGSAVE'], ['BGREWRITEAOF'], ['SAVE'], ['CONFIG', 'REWRITE']] as const;
const CLIENT_TYPES = ['normal', 'replica', 'master', 'pubsub'] as const;
const SIMULATED_FAILURES = ['crash-after-election', 'crash-after-promotion'] as const;

function monitoredMastersOf({ sentinels }: Deployment): readonly MonitoredMaster[] {
  return sentinels[0]?.config.masters ?? [];
}

/** The commands that make a Sentinel monitor a removed master again, with its original settings. */
function monitorAgain(sentinel: string, master: MonitoredMaster, atMs: number): TimelineEntry[] {
  const { name, host, port, quorum, downAfterMs, failoverTimeoutMs, authPass } = master;
  const command = (...args: string[]) =>
    entryAt(atMs, { do: 'command', target: [sentinel], words: ['SENTINEL', ...args] });
  return [
    command('MONITOR', name, host, String(port), String(quorum)),
    command('SET', name, 'down-after-milliseconds', String(downAfterMs)),
    command('SET', name, 'failover-timeout', String(failoverTimeoutMs)),
    ...(authPass === '' ? [] : [command('SET', name, 'auth-pass', authPass)]),
  ];
}

/** The master at the top of a server's replication chain, according to the config files. */
function rootMasterOf(server: string, { redis, aliases }: Deployment): string {
  let root = server;
  for (let steps = 0; steps < redis.length; steps++) {
    const host = redis.find(({ name }) => name === root)?.config.replicaof?.host;
    if (host === undefined) break;
    root = aliases.get(host) ?? host;
  }
  return root;
}

/**
 * The host and port of another server of the same group. Replicating from another group would merge the two, and
 * Sentinel never separates them again.
 */
function otherServerOf(
  server: string,
  draft: FaultDraft,
  deployment: Deployment,
  aim?: FaultAim,
): string[] | null {
  const root = rootMasterOf(server, deployment);
  const others = deployment.redis.filter(
    ({ name }) => name !== server && rootMasterOf(name, deployment) === root,
  );
  if (others.length === 0) return null;
  const { name, config } =
    others.find(({ name }) => aim?.peers?.includes(name)) ?? pickWrapping(others, draft.other);
  return [name, String(servicePortOf(config))];
}

/** A directive with a wrong and the right value. It is the user where there is a password, which stays out of the timeline. */
function wrongCredentialOf({ config }: RedisNode): [name: string, wrong: string, right: string] {
  return config.masterauth === ''
    ? ['masterauth', 'a-wrong-password', '']
    : ['masteruser', 'unknown-user', config.masteruser];
}

/** A failed load with swapdb can leave the AOF off (examples/surprises/swapdb-stops-the-aof.yaml). */
function withoutSwapdbBesideAof([name, value]: [string, string], { redis }: Deployment): [string, string] {
  if (value === 'swapdb') return [name, 'on-empty-db'];
  const hasSwapdb = redis.some(({ config }) => config.replDisklessLoad === 'swapdb');
  return name === 'appendonly' && hasSwapdb ? [name, 'no'] : [name, value];
}

/** The nodes that a fault is aimed at, and functions that make its timeline entries. */
function contextOf(draft: FaultDraft, deployment: Deployment, targets: FaultTargets, aim?: FaultAim) {
  const server: Target = [pickAimed(targets.servers, draft.node, aim)];
  const sentinel: Target = [pickAimed(targets.sentinels, draft.node, aim)];
  const serverNode = deployment.redis.find(({ name }) => name === server[0])!;
  const sentinelNode = deployment.sentinels.find(({ name }) => name === sentinel[0]);
  const masters = monitoredMastersOf(deployment);
  const master = masters.find(({ name }) => name === aim?.masterName) ?? pickWrapping(masters, draft.other);
  const otherServer = otherServerOf(serverNode.name, draft, deployment, aim);
  const isForAll = draft.node % 3 === 2;
  const undo = (target: Target, ...words: string[]) =>
    entryAt(draft.atMs + draft.forMs, { do: 'command', target, words });
  const send = (target: Target, ...words: string[]) => entryAt(draft.atMs, { do: 'command', target, words });
  const restart = (target: Target) => entryAt(draft.atMs + draft.forMs, { do: 'start', target });
  return {
    draft,
    deployment,
    targets,
    aim,
    server,
    sentinel,
    serverNode,
    sentinelNode,
    master,
    otherServer,
    isForAll,
    undo,
    send,
    restart,
  };
}

type Builder = (context: ReturnType<typeof contextOf>) => TimelineEntry[];

const BUILDERS = {
  sleep: ({ draft, server, send }) => [
    send(server, 'DEBUG', 'SLEEP', String(Math.min(draft.forMs, MAX_SLEEP_MS) / SECOND_MS)),
  ],
  failover({ draft, sentinel, sentinelNode, master, send }) {
    const isCoordinated = draft.extra % 2 === 1 && serverHas(sentinelNode!.server, 'coordinatedFailover');
    return [send(sentinel, 'SENTINEL', 'FAILOVER', master.name, ...(isCoordinated ? ['COORDINATED'] : []))];
  },
  handover({ draft, aim, server, otherServer, send }) {
    const forced = otherServer !== null && draft.extra % 3 === 2 ? ['TO', ...otherServer, 'FORCE'] : [];
    const target = aim || draft.node % 3 === 0 ? server : ['@master'];
    return [
      send(target, 'FAILOVER', ...forced, 'TIMEOUT', String(draft.forMs)),
      // A server must refuse this while it waits for its replica.
      ...(draft.other % 3 === 0 ? [send(target, 'REPLICAOF', 'NO', 'ONE')] : []),
    ];
  },
  shutdown({ draft, server, serverNode, send, restart }) {
    const now = isVersionAtLeast(serverNode.server, '7.0') ? ['NOW'] : [];
    const down = send(server, 'SHUTDOWN', draft.extra % 2 === 0 ? 'NOSAVE' : 'SAVE', ...now);
    return draft.staysDown ? [down] : [down, restart(server)];
  },
  save: ({ draft, server, send }) => [send(server, ...pickWrapping(SAVE_COMMANDS, draft.extra))],
  'client-kill'({ draft, aim, server, sentinel, send }) {
    if (aim && aim.node === sentinel[0]) return [send(sentinel, 'CLIENT', 'KILL', 'TYPE', 'normal')];
    return [send(server, 'CLIENT', 'KILL', 'TYPE', pickWrapping(CLIENT_TYPES, draft.extra))];
  },
  'client-pause': ({ draft, server, send }) => [
    send(server, 'CLIENT', 'PAUSE', String(draft.forMs), ...(draft.extra % 2 === 0 ? [] : ['WRITE'])),
  ],
  wait({ draft, targets, server, serverNode }) {
    const { user, password } = operatorCredentials(serverNode);
    const login = [
      ...(user === null ? [] : ['--user', user]),
      ...(password === null ? [] : ['-a', password]),
    ];
    const timeoutMs = draft.other % 2 === 0 ? 0 : draft.forMs;
    const invocation = {
      words: ['-p', String(serverNode.config.port), ...login],
      input: `SET awaited-${draft.pick} 1\nWAIT ${1 + (draft.extra % targets.servers.length)} ${timeoutMs}\n`,
      patienceUs: MAX_WAIT_US,
    };
    return [entryAt(draft.atMs, { do: 'redis-cli', target: server, ...invocation })];
  },
  'config-set'({ draft, deployment, targets, server, isForAll, send }) {
    return SERVER_VALUE_GROUPS.map((values, index) => {
      const setting = withoutSwapdbBesideAof(
        pickSetting(values, draft.extra + index * draft.other),
        deployment,
      );
      // With a priority of 0 everywhere, no failover could follow.
      const target = isForAll && setting[0] !== 'replica-priority' ? targets.servers : server;
      return send(target, 'CONFIG', 'SET', ...setting);
    });
  },
  'bad-auth'({ server, serverNode, undo, send }) {
    const [name, wrong, right] = wrongCredentialOf(serverNode);
    return [
      send(server, 'CONFIG', 'SET', name, wrong),
      send(server, 'CLIENT', 'KILL', 'TYPE', 'master'),
      undo(server, 'CONFIG', 'SET', name, right),
    ];
  },
  replicaof: ({ draft, server, otherServer, send }) => [
    send(server, 'REPLICAOF', ...((draft.extra % 3 > 0 && otherServer) || ['NO', 'ONE'])),
  ],
  set({ draft, targets, sentinel, master, isForAll, undo, send }) {
    const target = isForAll ? targets.sentinels : sentinel;
    const set = ['SENTINEL', 'SET', master.name];
    if (draft.other % 6 === 4 && master.authPass === '') return [send(target, ...set, 'auth-pass', '')];
    if (draft.other % 6 < 5)
      return [draft.extra, draft.pick].map((pick) =>
        send(target, ...set, ...pickSetting(SENTINEL_VALUES, pick)),
      );
    // Every server refuses to change its role meanwhile.
    const rename = [...set, 'rename-command', 'SLAVEOF'];
    return [
      send(target, ...rename, 'UNKNOWN'),
      undo(target, ...rename, master.renamedCommands.SLAVEOF ?? 'SLAVEOF'),
    ];
  },
  'sentinel-config'({ draft, sentinel, sentinelNode, undo, send }) {
    if (draft.extra % 3 === 0) return [send(sentinel, 'SENTINEL', 'FLUSHCONFIG')];
    const { port, announcePort, announceHostnames } = sentinelNode!.config;
    const [name, changed, original] =
      draft.extra % 3 === 1
        ? ['announce-port', String(port + 100), String(announcePort)]
        : ['announce-hostnames', announceHostnames ? 'no' : 'yes', announceHostnames ? 'yes' : 'no'];
    const set = ['SENTINEL', 'CONFIG', 'SET', name];
    return [send(sentinel, ...set, changed), undo(sentinel, ...set, original)];
  },
  reset: ({ sentinel, master, send }) => [send(sentinel, 'SENTINEL', 'RESET', master.name)],
  remove: ({ draft, sentinel, master, send }) => [
    send(sentinel, 'SENTINEL', 'REMOVE', master.name),
    ...monitorAgain(sentinel[0]!, master, draft.atMs + draft.forMs),
  ],
  'crash-after'({ draft, sentinel, send, restart }) {
    const armed = send(
      sentinel,
      'SENTINEL',
      'SIMULATE-FAILURE',
      pickWrapping(SIMULATED_FAILURES, draft.extra),
    );
    return draft.staysDown ? [armed] : [armed, restart(sentinel)];
  },
} satisfies Partial<Record<FaultKind, Builder>>;

/** The timeline entries of one command fault. */
export function buildCommandFault(
  kind: keyof typeof BUILDERS,
  draft: FaultDraft,
  deployment: Deployment,
  targets: FaultTargets,
  aim?: FaultAim,
): TimelineEntry[] {
  return BUILDERS[kind](contextOf(draft, deployment, targets, aim));
}
