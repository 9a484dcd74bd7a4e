/** Random faults that an operator causes by sending a command to a node. */

import type { MonitoredMaster } from '../../../models/sentinel/config.ts';
import { servicePortOf } from '../../../models/tls.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { Target, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { SECOND_MS } from '../../util/time.ts';
import type { FaultDraft } from './faultDrafts.ts';
import type { FaultKind } from './faultKinds.ts';
import { entryAt, type FaultTargets, pickWrapping } from './faultTargets.ts';

const MAX_SLEEP_MS = 8000;

type CommandKind = Extract<
  FaultKind,
  | 'sleep'
  | 'failover'
  | 'shutdown'
  | 'save'
  | 'client-kill'
  | 'config-set'
  | 'replicaof'
  | 'set'
  | 'reset'
  | 'remove'
  | 'crash-after'
>;

const SERVER_SETTINGS: readonly (readonly [string, string])[] = [
  ['min-replicas-to-write', '1'],
  ['min-replicas-to-write', '0'],
  ['min-replicas-to-write', '2'],
  ['min-replicas-max-lag', '3'],
  ['replica-priority', '0'],
  ['replica-priority', '10'],
  ['appendonly', 'yes'],
  ['appendonly', 'no'],
  ['save', ''],
  ['repl-backlog-size', '16384'],
];

const SENTINEL_SETTINGS: readonly (readonly [string, string])[] = [
  ['down-after-milliseconds', '1000'],
  ['down-after-milliseconds', '8000'],
  ['failover-timeout', '5000'],
  ['failover-timeout', '20000'],
  ['parallel-syncs', '2'],
  ['quorum', '1'],
  ['quorum', '2'],
];

const SAVE_COMMANDS = [['BGSAVE'], ['BGREWRITEAOF'], ['SAVE']] as const;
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
 * Picks the new master from the server's own group. Replicating from another group would merge the two, and
 * Sentinel never separates them again.
 */
function replicaofCommand(server: string, draft: FaultDraft, deployment: Deployment): string[] {
  const root = rootMasterOf(server, deployment);
  const others = deployment.redis.filter(
    ({ name }) => name !== server && rootMasterOf(name, deployment) === root,
  );
  if (draft.extra % 2 === 0 || others.length === 0) return ['REPLICAOF', 'NO', 'ONE'];
  const { name, config } = pickWrapping(others, draft.other);
  return ['REPLICAOF', name, String(servicePortOf(config))];
}

/** The timeline entries of one command fault. */
export function buildCommandFault(
  kind: CommandKind,
  draft: FaultDraft,
  deployment: Deployment,
  targets: FaultTargets,
): TimelineEntry[] {
  const server: Target = [pickWrapping(targets.servers, draft.node)];
  const sentinel: Target = [pickWrapping(targets.sentinels, draft.node)];
  const master = pickWrapping(monitoredMastersOf(deployment), draft.other);
  const send = (target: Target, ...words: string[]) => entryAt(draft.atMs, { do: 'command', target, words });
  const restart = (target: Target) => entryAt(draft.atMs + draft.forMs, { do: 'start', target });
  switch (kind) {
    case 'sleep':
      return [send(server, 'DEBUG', 'SLEEP', String(Math.min(draft.forMs, MAX_SLEEP_MS) / SECOND_MS))];
    case 'failover':
      return [send(sentinel, 'SENTINEL', 'FAILOVER', master.name)];
    case 'shutdown': {
      const down = send(server, 'SHUTDOWN', draft.extra % 2 === 0 ? 'NOSAVE' : 'SAVE', 'NOW');
      return draft.staysDown ? [down] : [down, restart(server)];
    }
    case 'save':
      return [send(server, ...pickWrapping(SAVE_COMMANDS, draft.extra))];
    case 'client-kill':
      return [send(server, 'CLIENT', 'KILL', 'TYPE', pickWrapping(CLIENT_TYPES, draft.extra))];
    case 'config-set':
      return [send(server, 'CONFIG', 'SET', ...pickWrapping(SERVER_SETTINGS, draft.extra))];
    case 'replicaof':
      return [send(server, ...replicaofCommand(server[0]!, draft, deployment))];
    case 'set':
      return [
        send(sentinel, 'SENTINEL', 'SET', master.name, ...pickWrapping(SENTINEL_SETTINGS, draft.extra)),
      ];
    case 'reset':
      return [send(sentinel, 'SENTINEL', 'RESET', master.name)];
    case 'remove':
      return [
        send(sentinel, 'SENTINEL', 'REMOVE', master.name),
        ...monitorAgain(sentinel[0]!, master, draft.atMs + draft.forMs),
      ];
    case 'crash-after': {
      const armed = send(
        sentinel,
        'SENTINEL',
        'SIMULATE-FAILURE',
        pickWrapping(SIMULATED_FAILURES, draft.extra),
      );
      return draft.staysDown ? [armed] : [armed, restart(sentinel)];
    }
  }
}
