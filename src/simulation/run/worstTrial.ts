/** Makes a trial independent of the random run IDs, by which Sentinel chooses between equal replicas. */

import { zip } from 'es-toolkit';
import type { CrashTrial } from '../../domain/runResult/nextCrash.ts';
import { MINOR_LOSS_WRITES } from '../../domain/runResult/runDocument.ts';
import { isWorseTrial, type Margins } from '../../domain/runResult/trialHarm.ts';
import { longFaultMs, retryMs } from '../../domain/scenario/timeSpans.ts';
import { writeRecordsOf } from './clientLostWrites.ts';
import type { Cluster } from './cluster.ts';
import { type TrialPlan, tryEndings, withoutLastFault } from './faultTrial.ts';
import type { MasterGroup } from './masterGroups.ts';
import { runningRedis } from './nodeRoles.ts';
import type { TrialSimulation } from './settling.ts';
import { trialClientsOf } from './trialClients.ts';
import type { TrialFault } from './trialFaults.ts';

/** An election lasts up to 10 s, and the timers of two failovers differ by a few more. */
export const ELECTION_MS = 15_000;
/** Two failovers without a split vote differ by up to this. */
const SAME_DELAY_MS = 3000;

/** For two trials with the same elections. */
export function closeMarginsOf(cluster: Cluster, group: MasterGroup): Margins {
  const writesPerMs = trialClientsOf(cluster, group).reduce(
    (sum, client) => sum + (1000 * writeRecordsOf(cluster, client).length) / client.writeUs!,
    0,
  );
  const lostWrites = Math.max(MINOR_LOSS_WRITES, SAME_DELAY_MS * writesPerMs);
  return { downtimeMs: SAME_DELAY_MS, splitVoteMs: SAME_DELAY_MS, lostWrites };
}

/** For the trials of two states. Writes are much later if a whole failover, or a second attempt, fits in the delay. */
export function marginsOf(cluster: Cluster, group: MasterGroup): Margins {
  const { deployment } = cluster.scenario;
  const splitVoteMs = retryMs(deployment) + ELECTION_MS;
  const downtimeMs = Math.min(splitVoteMs, longFaultMs(deployment, false));
  return { ...closeMarginsOf(cluster, group), downtimeMs, splitVoteMs };
}

/** False if no replica was promoted, or if this one already was. */
const needsTrialOf = (
  replica: string,
  { master, promoted, firstPromoted, failoverMs }: CrashTrial,
): boolean => failoverMs !== null && replica !== master && replica !== (firstPromoted ?? promoted);

/** For each of `endings`: the plain trial, unless one in which another replica has the lowest run ID is clearly worse. */
export function worstTrialsOf(
  simulation: TrialSimulation,
  plan: TrialPlan,
  endings: readonly TrialFault[],
): (CrashTrial | null)[] {
  const { cluster } = simulation;
  const plain = tryEndings(simulation, plan, endings);
  const margins = closeMarginsOf(cluster, plan.group);
  const worst = [...plain];
  for (const { name } of runningRedis(cluster)) {
    const open = plain.flatMap((trial, index) => (trial && needsTrialOf(name, trial) ? index : []));
    if (open.length === 0 || !plan.group.servers.includes(name)) continue;
    const trials = tryEndings(
      simulation,
      { ...plan, preferred: name },
      open.map((index) => endings[index]!),
    );
    for (const [index, trial] of zip(open, trials))
      if (trial !== null && isWorseTrial(trial, worst[index]!, margins)) worst[index] = trial;
  }
  return worst;
}

export function worstTrialOf(simulation: TrialSimulation, plan: TrialPlan): CrashTrial | null {
  return worstTrialsOf(simulation, withoutLastFault(plan), plan.faults.slice(-1))[0]!;
}
