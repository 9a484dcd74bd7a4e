/** Liveness while faults remain: the connected set of a group restores writes in time. */

import type { ClientState } from '../../../models/client/state.ts';
import { type Deployment, maxMasterSetting } from '../../../src/domain/deployment/deployment.ts';
import type { ClientPlan } from '../../../src/domain/scenario/scenario.ts';
import { resyncWaitMs } from '../../../src/domain/scenario/snapshotCosts.ts';
import { minDurationUs } from '../../../src/domain/scenario/timeSpans.ts';
import { processOf } from '../../../src/simulation/run/nodeRoles.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { networkOf } from '../../records/networkRecord.ts';
import { NEVER } from '../../records/processRecord.ts';
import { PHASE_PRECONDITIONS } from './phasePreconditions.ts';
import { onRepairedPhase, type RepairedPhase } from './repairedPhase.ts';

/**
 * A shorter gap in writes, or a shorter SDOWN, is tolerated: a lost packet can cause SDOWN, and single writes
 * may be refused (R-MINREP-10).
 */
export const MAX_GAP_MS = 10_000;

/** The end of the client's last outage, or `NEVER`. Infinite if it lasts until now. */
export function resumedMsOf(
  { cluster, zeroUs, nowMs }: PropertyScope,
  { name, writeUs }: ClientPlan,
): number {
  const acksUs = [
    zeroUs,
    ...(processOf(cluster, name).state as ClientState).ackedAtUs,
    zeroUs + 1000 * nowMs(),
  ];
  const index = acksUs.findLastIndex((us, at) => us - acksUs[at - 1]! > 1000 * MAX_GAP_MS + 2 * writeUs!);
  if (index === acksUs.length - 1) return Infinity;
  return index < 0 ? NEVER : (acksUs[index]! - zeroUs) / 1000;
}

/**
 * When the time limit starts: once the preconditions are met, TILT mode has ended, and a partition can delay no
 * retransmission.
 */
function startMsOf(scope: PropertyScope, { history, members }: RepairedPhase, metSinceMs: number): number {
  const network = networkOf(scope);
  const clearMs = members.flatMap((one) =>
    members.map((other) => network.clearSinceMs(one.machine, other.machine)),
  );
  return Math.max(metSinceMs, history.tiltEndMs, ...clearMs.filter(Number.isFinite));
}

/** Allows for an interrupted attempt, its retry delay, a whole failover, and the repair of the other roles. */
export function recoveryLimitMs(deployment: Deployment): number {
  return (
    60_000 +
    2 * maxMasterSetting(deployment, 'downAfterMs') +
    6 * maxMasterSetting(deployment, 'failoverTimeoutMs')
  );
}

export const writesResume = defineProperty({
  name: 'writes-resume',
  dependsOnSettings: true,
  statement:
    'If enough Sentinels, an eligible replica and a client stay connected and undisturbed, writes resume in time, even while faults remain.',
  preconditions: PHASE_PRECONDITIONS,
  parameters: [
    'down-after-milliseconds',
    'failover-timeout',
    'quorum',
    'replica-priority',
    'min-replicas-to-write',
  ],
  formula:
    'no outage of over 10 s lasts beyond 60 s + 2 × down-after-milliseconds + 6 × failover-timeout + the time of the resyncs, counted from the last action, TILT mode, unmet precondition or delayed retransmission',
  exercisedWhen:
    'the run had faults, a client with a timeout asked the Sentinels, and the run lasted beyond the limit',
  rules: ['S-SDOWN-5', 'S-START-2', 'S-ELECT-2', 'S-SELECT-2', 'S-HELLO-10', 'S-ROLE-5', 'S-ROLE-6'],
  check(scope) {
    const { scenario } = scope.cluster;
    const failoverMs = recoveryLimitMs(scenario.deployment);
    networkOf(scope);
    onRepairedPhase(scope, PHASE_PRECONDITIONS, (phase, metSinceMs) => {
      const startMs = startMsOf(scope, phase, metSinceMs);
      const limitMs = failoverMs + resyncWaitMs(scenario, phase.fromMs);
      // Two conditions, since a run that is in sync ends without waiting for the time of the resyncs.
      const isLongEnough =
        1000 * (startMs + failoverMs) < minDurationUs(scope.prepared.scenario) &&
        1000 * (startMs + limitMs) < scope.prepared.scenario.durationUs;
      if (!isLongEnough) return;
      const nodes = [...phase.voters, ...phase.servers].map(({ name }) => name).join(', ');
      for (const client of phase.clients) {
        const resumedMs = resumedMsOf(scope, client);
        const outageMs = Math.max(0, Math.min(resumedMs, phase.nowMs) - startMs);
        if (resumedMs < Infinity || outageMs > limitMs)
          scope.assertAtMost(
            outageMs,
            limitMs,
            `${client.name} had no write acknowledged, although ${nodes} were connected and undisturbed`,
          );
      }
    });
  },
});
