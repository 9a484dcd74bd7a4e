/** Property: a restart keeps everything that Sentinel saves (S-PERSIST-3..5). */

import { isEqual } from 'es-toolkit';
import { isNumeric } from '../../../models/network/address.ts';
import type { MonitoredMaster, SentinelConfig } from '../../../models/sentinel/config.ts';
import { RECONF_SLAVES } from '../../../models/sentinel/flags.ts';
import type { Instance, SentinelState } from '../../../models/sentinel/state.ts';
import { defineProperty } from '../../definition/defineProperty.ts';
import type { Precondition } from '../../definition/precondition.ts';
import { observeSentinels, onSentinelMessage, sentinelRecordsOf } from '../../records/observeSentinels.ts';
import { noStartScript, trackedSentinel } from '../../records/preconditions.ts';
import type { SentinelRecord } from '../../records/sentinelRecord.ts';
import { instancesOf } from '../../world/clusterQueries.ts';

const SETTINGS = [
  'myId',
  'announceIp',
  'announcePort',
  'resolveHostnames',
  'announceHostnames',
  'sentinelUser',
  'sentinelPass',
] as const;
const MASTER_SETTINGS = [
  ...([
    'quorum',
    'downAfterMs',
    'failoverTimeoutMs',
    'parallelSyncs',
    'masterRebootDownAfterMs',
    'leaderEpoch',
  ] as const),
  ...(['authUser', 'authPass', 'notificationScript', 'clientReconfigScript'] as const),
];

/** The events of a start and of each change that must be saved. */
const CHANGES = [
  ...(['+monitor', '-monitor', '+set', '+slave', '+sentinel', '+sentinel-address-switch'] as const),
  ...(['+new-epoch', '+vote-for-leader', '+promoted-slave', '+switch-master'] as const),
];

/** A hostname may resolve to another address than when it was saved, or to none. */
const isAt = (
  { address }: Instance,
  { host, port }: { readonly host: string; readonly port: number },
): boolean =>
  address.port === port &&
  (address.ip === host ||
    address.hostname === host ||
    (address.hostname !== address.ip && (host === '' || isNumeric(host))));

/**
 * Names the fields in which a master differs between memory and the file. Omits the values, because some are
 * passwords.
 */
function masterDifferences(
  state: SentinelState,
  master: Instance,
  saved: MonitoredMaster,
  isEpochSaved: boolean,
): string[] {
  const servers = [master, ...instancesOf(state, master.replicaIds)];
  const current = master.failoverState >= RECONF_SLAVES ? state.instances[master.promotedSlaveId]! : master;
  const peers = instancesOf(state, master.sentinelIds);
  const { knownReplicas, knownSentinels } = saved;
  const agreements = {
    address: isAt(current, saved),
    configEpoch: !isEpochSaved || master.configEpoch === saved.configEpoch,
    replicas:
      servers.every((server) => server === current || knownReplicas.some((line) => isAt(server, line))) &&
      knownReplicas.every(
        (line) => line.isAlias || servers.some((server) => server !== current && isAt(server, line)),
      ),
    Sentinels:
      peers.length === knownSentinels.length &&
      peers.every((peer) => knownSentinels.some((line) => line.runId === peer.runId && isAt(peer, line))),
    renamedCommands: isEqual(master.renamedCommands ?? {}, saved.renamedCommands),
  };
  return [
    ...MASTER_SETTINGS.filter((key) => master[key] !== saved[key]),
    ...Object.entries(agreements).flatMap(([name, agrees]) => (agrees ? [] : name)),
  ].map((name) => `${name} of ${master.name}`);
}

/**
 * Names what differs between memory and the file. Configuration epochs are compared only for the masters in
 * `withEpoch`.
 */
function differencesOf(state: SentinelState, file: SentinelConfig, withEpoch: ReadonlySet<string>): string[] {
  const masters = instancesOf(state, state.masterIds);
  // A new attempt saves its epoch with its vote, which SENTINEL FAILOVER leaves to the next tick.
  const isVotePending = masters.some(({ failoverEpoch, leaderEpoch }) => failoverEpoch > leaderEpoch);
  const savedEpoch = Math.max(file.currentEpoch, ...file.masters.map(({ configEpoch }) => configEpoch));
  return [
    ...SETTINGS.filter((key) => state[key] !== file[key]),
    ...(isVotePending || state.currentEpoch === savedEpoch ? [] : ['currentEpoch']),
    ...(masters.length === file.masters.length ? [] : ['the number of masters']),
    ...masters.flatMap((master) => {
      const saved = file.masters.find(({ name }) => name === master.name);
      return saved ? masterDifferences(state, master, saved, withEpoch.has(master.name)) : master.name;
    }),
  ];
}

const savedFile: Precondition<[SentinelRecord]> = {
  name: 'saved-file',
  text: 'The Sentinel has rewritten its config file since its last failed rewrite or SENTINEL RESET.',
  holds: (sentinel) => !sentinel.isFileStale,
};

export const restartRemembers = defineProperty({
  name: 'restart-remembers',
  statement:
    'A Sentinel that restarts at any time keeps its ID, epochs, votes, settings, masters, replicas and peers.',
  preconditions: [trackedSentinel, savedFile, noStartScript],
  formula:
    'memory = config file after each change and each start; a configuration epoch that arrives with an unchanged address is not saved (S-HELLO-10)',
  exercisedWhen: 'a Sentinel restarted, or changed its state',
  rules: ['S-VOTE-5', 'S-VOTE-6', 'S-PERSIST-3', 'S-PERSIST-4', 'S-PERSIST-5', 'S-PERSIST-7'],
  check(scope) {
    observeSentinels(scope);
    const due = new Map<SentinelRecord, Set<string>>();
    const compare = (sentinel: SentinelRecord): void => {
      const withEpoch = due.get(sentinel)!;
      due.delete(sentinel);
      if (
        !trackedSentinel.holds(sentinel) ||
        !savedFile.holds(sentinel) ||
        !noStartScript.holds(scope.cluster.scenario.deployment, sentinel.node)
      )
        return;
      const differences = differencesOf(
        sentinel.process.state as SentinelState,
        sentinel.configFile,
        withEpoch,
      );
      if (differences.length > 0)
        scope.fail(
          `${sentinel.node} differs from its config file, which a restart loads, in ${differences.join(', ')}`,
        );
      if (scope.nowMs() >= 0) scope.markExercised();
    };
    /** Compares once the Sentinel has finished with its current input, when the change is complete. */
    const compareSoon = (sentinel: SentinelRecord): Set<string> => {
      if (!due.has(sentinel)) {
        due.set(sentinel, new Set());
        scope.at(scope.nowMs() + 0.001, () => compare(sentinel));
      }
      return due.get(sentinel)!;
    };
    onSentinelMessage(
      scope,
      'read',
      ['SENTINEL'],
      ({ words }, sentinel) => /^config$/i.test(words[0] ?? '') && compareSoon(sentinel),
    );
    scope.on(CHANGES, (change, { process }) => {
      const withEpoch = compareSoon(sentinelRecordsOf(scope).find(({ index }) => index === process)!);
      if (
        change.event === '+monitor' ||
        change.event === '+promoted-slave' ||
        change.event === '+switch-master'
      )
        withEpoch.add(change.master);
    });
  },
});
