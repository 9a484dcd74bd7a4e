/** The preconditions of the safety properties and of the checks of single protocol steps. */

import { drawBelow, type RandomStream } from '../../models/random.ts';
import type { Deployment } from '../../src/domain/deployment/deployment.ts';
import { hasContainer } from '../../src/simulation/run/scriptedNodes.ts';
import type { Precondition, TimedPrecondition } from '../definition/precondition.ts';
import type { LinkRecord } from './linkRecord.ts';
import type { MasterRecord } from './masterRecord.ts';
import type { NetworkRecord } from './networkRecord.ts';
import type { ProcessRecord } from './processRecord.ts';
import type { SentinelRecord } from './sentinelRecord.ts';

export const trackedSentinel: Precondition<[SentinelRecord]> = {
  name: 'tracked-sentinel',
  text: 'The checker can follow the Sentinel. It cannot after SENTINEL DEBUG, a change of its hostname settings, a renamed query or a restart through a start script, nor after any node has changed its address or any pod has stopped.',
  holds: (sentinel) => sentinel.isKnown,
};

export const oneEntry: Precondition<[LinkRecord]> = {
  name: 'one-entry',
  text: 'The Sentinel has one entry and one connection for the node. A hostname and an address can be two entries.',
  holds: (link) => !link.isAmbiguous,
};

export const sameClock: TimedPrecondition<[ProcessRecord]> = {
  name: 'same-clock',
  text: 'The clock of the node does not jump during the measured time.',
  sinceMs: (node) => node.clockChangedMs,
};

export const steadyNode: TimedPrecondition<[ProcessRecord]> & Precondition<[ProcessRecord, forMs?: number]> =
  {
    name: 'steady-node',
    text: 'The node keeps its timers during the measured time. It is not paused, restarted, blocked by its disk or DNS, loading, in TILT mode, or given a new setting.',
    sinceMs: (node) => node.responsiveSinceMs,
    holds: (node, forMs) => (forMs === undefined ? node.isSteady : node.isSteadyFor(forMs)),
  };

export const workingLink: TimedPrecondition<[NetworkRecord, ProcessRecord, ProcessRecord]> = {
  name: 'working-link',
  text: 'Both nodes keep their timers, nothing between them is lost or retransmitted, and a round trip is short against the timeouts.',
  sinceMs: (network, one, other) => network.undisturbedSinceMs(one, other),
};

export const keptVotes: Precondition<[SentinelRecord, epoch: number]> = {
  name: 'kept-votes',
  text: 'The Sentinel has not lost its votes of that epoch through SENTINEL REMOVE or a restart with an unsaved config file.',
  holds: (sentinel, epoch) => epoch > sentinel.forgottenEpoch,
};

export const automaticFailover: Precondition<[MasterRecord]> = {
  name: 'automatic-failover',
  text: 'The attempt was not requested with SENTINEL FAILOVER, which needs neither ODOWN nor the retry delay.',
  holds: ({ request }) => request === null,
};

export const electedLeader: Precondition<[MasterRecord]> = {
  name: 'elected-leader',
  text: 'The leader needed votes. After SENTINEL FAILOVER it needs none, unless Valkey coordinates that failover.',
  holds: ({ request }) => request !== 'forced',
};

export const noStartScript: Precondition<[Deployment, node: string]> = {
  name: 'no-start-script',
  text: 'The node is not in a pod and has no start script, either of which can replace its files.',
  holds: (deployment, node) => !hasContainer(deployment, node),
};

/** One run in this many gets the checks that need further simulations, which are expensive. */
const SAMPLE_ONE_IN = 20;

export const sampledRun: Precondition<[RandomStream]> = {
  name: 'sampled-run',
  text: `The check needs further simulations, so only one run in ${SAMPLE_ONE_IN} has it. The seed decides which.`,
  holds: (random) => drawBelow(random, SAMPLE_ONE_IN) === 0,
};
