/** Makes a trial independent of the random run IDs, by which Sentinel chooses between equal replicas. */

import type { CrashTrial } from '../../domain/runResult/nextCrash.ts';
import { MINOR_LOSS_WRITES } from '../../domain/runResult/runDocument.ts';
import { isWorseTrial, type Margins } from '../../domain/runResult/trialHarm.ts';
import { longFaultMs, retryMs } from '../../domain/scenario/timeSpans.ts';
import { writeRecordsOf } from './clientLostWrites.ts';
import type { Cluster } from './cluster.ts';
import { type TrialPlan, tryFaults } from './faultTrial.ts';
import type { MasterGroup } from './masterGroups.ts';
import { runningRedis } from './nodeRoles.ts';
import type { TrialSimulation } from './settling.ts';
import { trialClientsOf } from './trialClients.ts';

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

/** The plain trial, unless one in which another replica has the lowest run ID is clearly worse. */
export function worstTrialOf(simulation: TrialSimulation, plan: TrialPlan): CrashTrial | null {
  const { cluster } = simulation;
  const plain = tryFaults(simulation, plan);
  if (plain === null || plain.failoverMs === null) return plain;

  // After several faults, the last master does not tell which replica the first has promoted.
  const tried = plan.faults.length === 1 ? [plain.master, plain.promoted] : [plain.master];
  const margins = closeMarginsOf(cluster, plan.group);
  let worst = plain;
  for (const { name } of runningRedis(cluster)) {
    if (tried.includes(name) || !plan.group.servers.includes(name)) continue;
    const trial = tryFaults(simulation, { ...plan, preferred: name });
    if (trial !== null && isWorseTrial(trial, worst, margins)) worst = trial;
  }
  return worst;
}
