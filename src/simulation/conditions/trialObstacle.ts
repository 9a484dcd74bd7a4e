/** Why writes do not resume in a trial, or resume late, from the state of that trial. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { gapsEndingAfter, longestGap } from '../../domain/metrics/writeOutage.ts';
import type { CrashTrial, NextCrash } from '../../domain/runResult/nextCrash.ts';
import { mostHarmedClientOf } from '../../domain/runResult/trialHarm.ts';
import { promptFailoverMs, recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { injectFaults, trialPlanOf } from '../run/faultTrial.ts';
import { masterGroupOf } from '../run/masterGroups.ts';
import { advanceTo } from '../run/settling.ts';
import type { Simulation } from '../run/simulation.ts';
import { startStandIns } from '../run/trialClients.ts';
import { MASTER_CRASH, type TrialFault } from '../run/trialFaults.ts';
import type { DowntimePart } from './breakdown.ts';
import { breakDownGap, mainPartOf } from './breakdown.ts';

export interface JudgedTrial {
  readonly masterName: string;
  readonly trial: CrashTrial;
  readonly reference?: CrashTrial | undefined;
}

/** The wait for a late promotion is not why the new master gets no write, unless it leaves that master no time. */
function latePromotionAt(trial: CrashTrial, faultAtMs: number, deployment: Deployment): number | undefined {
  if (trial.failoverMs === null) return undefined;
  const promotedAt = trial.atMs + trial.failoverMs;
  const marginMs = promptFailoverMs(deployment);
  const isLate = promotedAt > faultAtMs + marginMs;
  return isLate && promotedAt + marginMs < faultAtMs + trial.waitedMs ? promotedAt : undefined;
}

/**
 * The main part of the downtime after the trial's last fault.
 * @param simulation The one that the trial was made on, at the end of the run. It is advanced.
 */
export function obstacleOfTrial(
  simulation: Simulation,
  { masterName, trial, reference }: JudgedTrial,
  faults: readonly TrialFault[],
): DowntimePart | undefined {
  const { cluster } = simulation;
  const harmed = mostHarmedClientOf(trial, reference);
  if (harmed === undefined) return undefined;
  startStandIns(cluster);
  advanceTo(simulation, 1000 * trial.atMs - 1);
  const plan = trialPlanOf(cluster, masterGroupOf(cluster.scenario.deployment, masterName)!, faults);
  const injection = injectFaults(simulation, { ...plan, preferred: trial.preferred })?.at(-1);
  if (injection === undefined) return undefined;

  const atMs = injection.entry.atUs / 1000;
  // What keeps writes from ever resuming shows in the first attempt, and the retries take many minutes.
  const firstAttemptMs = recoveryMs(cluster.scenario, 'failoverAndRepair');
  const fromMs = latePromotionAt(trial, atMs, cluster.scenario.deployment) ?? atMs;
  const lastMs = atMs + trial.waitedMs;
  const endMs = harmed.downtimeMs === null ? Math.min(lastMs, fromMs + firstAttemptMs) : lastMs;
  const rewind = simulation.checkpoint();
  advanceTo(simulation, 1000 * endMs);
  const document = simulation.document();
  rewind();
  let client = document.clients.find(({ name }) => name === harmed.name)!;
  if (fromMs > atMs && client.hasOpenOutage) client = { ...client, gaps: [[fromMs, endMs]] };
  let gap = longestGap(gapsEndingAfter(client.gaps, atMs));
  // A stand-in that never finds the master has no gap on record.
  if (harmed.downtimeMs === null) gap ??= [atMs, endMs];
  if (gap === null) return undefined;
  return mainPartOf(breakDownGap(simulation, document, client, gap, { supposedCrashMs: atMs }));
}

/** The same for the next crash. Its reason supposes the crash. Undefined if only a loss spoils it. */
export function obstacleOfNextCrash(simulation: Simulation, next: NextCrash): DowntimePart | undefined {
  if (next.survives && next.harm !== undefined && next.harm !== 'downtime') return undefined;
  const trial = next.trial!;
  const part = obstacleOfTrial(simulation, { ...next, trial }, [MASTER_CRASH]);
  return part && { ...part, reason: `if ${trial.master} crashes, ${part.reason}` };
}
