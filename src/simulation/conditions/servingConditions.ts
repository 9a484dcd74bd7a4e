/** The conditions for a write while the master needs no replacement. */

import { writesPaused } from '../../../models/redis/pause.ts';
import { writeDenial } from '../../../models/redis/refuse.ts';
import { sourcedSettingText } from '../../domain/deployment/config/settingOrigin.ts';
import { nodeIn } from '../../domain/deployment/deployment.ts';
import { SIMULATED_VERSION } from '../../domain/deployment/versions/serverVersion.ts';
import { isAtLeast } from '../../domain/deployment/versions/versions.ts';
import { forwardedServersOf } from './clientFacts.ts';
import { serverSettingOf } from './governingSetting.ts';
import { packetLossBetween, reaches } from './reachability.ts';
import type { ReplicaFacts } from './replicaFacts.ts';
import { awaitsFailoverTimeout, hasSilentLink, repeatsResync } from './replicaFacts.ts';
import {
  awaitedSentinelOf,
  cutOffReason,
  diskReason,
  informantsOf,
  noInformantReason,
  oldAnswerReason,
  otherServerOf,
  outdatedInformantOf,
  pauseReason,
  proxyReason,
  rejectionOf,
  shortageReason,
  staleClientReason,
  unusableAddressOf,
} from './servingReasons.ts';
import { unavailableText } from './unavailableNodes.ts';
import type { ConditionTimer, WriteCondition } from './writeCondition.ts';
import { doesShutdownTimeOut, isSoonMarkedDown, type WriteFacts } from './writeFacts.ts';

/** Sentinel's PING is refused after a failed save, and waits behind its hello message while writes are paused. */
const NO_VALID_REPLY: ConditionTimer = {
  name: 'down-after-milliseconds',
  text: 'the Sentinels get no valid reply either, and mark it as down after',
  applies: isSoonMarkedDown,
};

const awaitsReplica =
  (stage: ReplicaFacts['stage']) =>
  ({ shortage }: WriteFacts): boolean =>
    shortage !== undefined && (shortage.awaited?.stage ?? 'down') === stage;

export const SERVING_CONDITIONS: readonly WriteCondition[] = [
  {
    name: 'loading',
    text: 'the master loads its data',
    timers: [
      {
        name: 'master-reboot-down-after-period',
        text: 'it replaces a loading master only after a period above 0:',
        applies: ({ cluster, sentinels }) =>
          sentinels.some(({ name }) =>
            isAtLeast(
              (nodeIn(cluster.scenario.deployment, name)!.server ?? SIMULATED_VERSION).version,
              '7.0',
            ),
          ),
      },
    ],
    isUnmet: ({ server }) => server!.load !== null,
    reason: ({ master }) =>
      `${master} has restarted and is loading its data. Sentinel accepts -LOADING as a valid reply`,
  },
  {
    name: 'maxmemory',
    text: 'the master refuses writes at maxmemory',
    settings: ['maxmemory', 'maxmemory-policy'],
    isUnmet: ({ server }) => server!.isFull,
    reason: ({ cluster, master }, setting) =>
      `${master} has reached ${setting} and can evict nothing with ${sourcedSettingText(serverSettingOf(cluster, master, 'maxmemory-policy'))}, so it refuses writes (OOM)`,
  },
  {
    name: 'disk',
    text: 'the master refuses writes after a failed save',
    timers: [NO_VALID_REPLY],
    isUnmet: ({ server }) => writeDenial(server!) !== null,
    reason: diskReason,
  },
  {
    name: 'writes-paused',
    text: 'the master has paused writes',
    timers: [
      {
        name: 'shutdown-timeout',
        text: 'it gives up after',
        applies: (facts) => doesShutdownTimeOut(facts) && !isSoonMarkedDown(facts),
      },
      NO_VALID_REPLY,
    ],
    isUnmet: ({ server }) => writesPaused(server!),
    reason: pauseReason,
  },
  {
    name: 'client-cut-off',
    text: 'the client is cut off from the master',
    isUnmet: ({ cluster, client, master }) =>
      client.proxy === undefined && !reaches(cluster, client.process, master),
    reason: cutOffReason,
  },
  {
    name: 'too-few-replicas',
    text: 'too few replicas run for the master to accept writes',
    settings: ['min-replicas-to-write', 'replicas'],
    isUnmet: awaitsReplica('down'),
    reason: shortageReason,
  },
  {
    name: 'replicas-cut-off',
    text: 'the master is cut off from the replicas that it needs',
    settings: ['min-replicas-to-write', 'replicas', 'sites'],
    isUnmet: awaitsReplica('cut-off'),
    reason: shortageReason,
  },
  {
    name: 'replica-not-repointed',
    text: 'the master needs a replica that does not yet follow it',
    timers: [
      {
        name: 'failover-timeout',
        text: 'they do so only after',
        applies: ({ cluster, shortage, sentinels }) =>
          awaitsFailoverTimeout(cluster, shortage!.awaited!.name, sentinels),
      },
    ],
    settings: ['min-replicas-to-write', 'replicas', 'parallel-syncs'],
    isUnmet: awaitsReplica('not-repointed'),
    reason: shortageReason,
  },
  {
    name: 'replica-connecting',
    text: 'the master needs a replica that has not connected',
    settings: ['min-replicas-to-write'],
    isUnmet: awaitsReplica('connecting'),
    reason: shortageReason,
  },
  {
    name: 'sync-delay',
    text: 'a needed replica waits for its resync to start',
    settings: ['repl-diskless-sync-delay', 'min-replicas-to-write'],
    cost: { when: 'when min-replicas-to-write waits for a full resync', msPerUnit: 1000 },
    // A resync that keeps failing would fail without the delay too.
    isUnmet: (facts) =>
      awaitsReplica('awaiting-sync')(facts) && !repeatsResync(facts, facts.shortage!.awaited!.name),
    reason: (facts, setting) => `${shortageReason(facts)}. The master delays that resync: ${setting}`,
  },
  {
    name: 'resync',
    text: 'a needed replica loads its data or resyncs in full',
    settings: ['min-replicas-to-write', 'replicas'],
    isUnmet: (facts) => awaitsReplica('resyncing')(facts) || awaitsReplica('awaiting-sync')(facts),
    reason: shortageReason,
  },
  {
    name: 'replica-lag',
    text: 'the master waits to hear from a replica',
    timers: [
      {
        name: 'repl-timeout',
        text: 'the replica gives up that link after',
        applies: ({ cluster, shortage }) => hasSilentLink(cluster, shortage!.awaited!.name),
      },
    ],
    settings: ['min-replicas-to-write', 'min-replicas-max-lag'],
    isUnmet: awaitsReplica('online'),
    reason: shortageReason,
  },
  {
    name: 'maxclients',
    text: 'the master refuses new connections',
    settings: ['maxclients'],
    isUnmet: ({ server, client }) =>
      server!.clients.size >= server!.config.maxclients &&
      !client.connections.some(({ node }) => !client.asked.includes(node!)),
    reason: ({ master }, setting) => `${master} has reached ${setting}, so it refuses new connections`,
  },
  {
    name: 'client-rejected',
    text: 'the master rejects the client',
    isUnmet: (facts) => facts.client.rejecting.length === 0 && rejectionOf(facts) !== undefined,
    reason: (facts) => rejectionOf(facts)!,
  },
  {
    name: 'write-interval',
    text: 'the client has no write to send',
    isRoutine: true,
    isUnmet: ({ client }) => !client.isWriteDue,
  },
  {
    name: 'proxy',
    text: 'the proxy does not forward to the master',
    isUnmet: ({ cluster, client: { proxy, connections, process }, master }) =>
      proxy !== undefined &&
      (forwardedServersOf(cluster, proxy).join() !== master ||
        connections.some(({ node }) => node !== undefined && !reaches(cluster, process, node))),
    reason: proxyReason,
  },
  {
    name: 'stale-client',
    text: 'the client stays on the old master',
    isOfClient: true,
    isUnmet: (facts) => otherServerOf(facts) !== undefined,
    reason: staleClientReason,
  },
  {
    name: 'retransmission',
    text: 'the client waits for TCP to resend lost packets',
    isOfClient: true,
    isUnmet: ({ cluster, client, master }) =>
      packetLossBetween(cluster, client.process, master) > 0 ||
      client.connections.some(({ node, isStalled }) => node === master && isStalled),
  },
  {
    name: 'no-sentinel-answer',
    text: 'no Sentinel answers the client',
    isUnmet: (facts) => facts.client.plan.discover !== null && informantsOf(facts).length === 0,
    reason: noInformantReason,
  },
  {
    name: 'unusable-address',
    text: "the client cannot resolve or reach the master's address",
    isUnmet: (facts) => unusableAddressOf(facts) !== undefined,
    reason: (facts) =>
      `the Sentinels report ${unusableAddressOf(facts)}, which does not lead ${facts.client.plan.name} to ${facts.master}`,
  },
  {
    name: 'old-answer',
    text: 'a Sentinel gives the client an outdated answer',
    isUnmet: (facts) => outdatedInformantOf(facts) !== undefined,
    reason: oldAnswerReason,
  },
  {
    name: 'sentinel-timeout',
    text: 'the client waits for a Sentinel that cannot reply',
    isOfClient: true,
    isUnmet: (facts) => awaitedSentinelOf(facts) !== undefined,
    reason: (facts) =>
      `the client ${facts.client.plan.name} waits for a Sentinel: ${unavailableText(facts, [awaitedSentinelOf(facts)!], facts.client.process)}`,
  },
  {
    name: 'reconnect',
    text: 'the client has not yet connected to the master',
    isUnmet: ({ client, master }) =>
      !client.connections.some(
        ({ node, isEstablished }) => isEstablished && (node === master || client.proxy !== undefined),
      ),
    reason: ({ client, master }) =>
      `${master} accepts writes, but ${client.plan.name} has not connected to it`,
  },
];
