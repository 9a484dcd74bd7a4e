/** Why the next crash after a run is not survived, from the state of its trial. */

import { gapsEndingAfter, longestGap } from '../../domain/metrics/writeOutage.ts';
import type { NextCrash } from '../../domain/runResult/nextCrash.ts';
import { mostHarmedClientOf } from '../../domain/runResult/nextCrash.ts';
import { crashEntryOf } from '../run/crashTrial.ts';
import { masterGroupOf } from '../run/masterGroups.ts';
import { crashPlanOf } from '../run/nextCrash.ts';
import type { Simulation } from '../run/simulation.ts';
import { startStandIns } from '../run/trialClients.ts';
import type { DowntimePart } from './breakdown.ts';
import { breakDownGap, mainPartOf } from './breakdown.ts';

/**
 * The main part of that crash's downtime. Its reason supposes the crash.
 * @param simulation The one that `next` was judged on, at the end of the run. It is advanced.
 */
export function obstacleOfNextCrash(simulation: Simulation, next: NextCrash): DowntimePart | undefined {
  const { cluster } = simulation;
  const { atMs, waitedMs } = next.trial!;
  const runTo = (ms: number): void => {
    simulation.endAt(1000 * ms);
    simulation.runTo();
  };
  startStandIns(cluster);
  runTo(atMs - 1000);
  const plan = crashPlanOf(cluster, masterGroupOf(cluster.scenario.deployment, next.masterName)!);
  simulation.add(crashEntryOf(simulation, plan));

  const rewind = simulation.checkpoint();
  runTo(atMs + waitedMs);
  const document = simulation.document();
  rewind();
  const harmed = mostHarmedClientOf(next);
  const client = document.clients.find(({ name }) => name === harmed.name)!;
  let gap = longestGap(gapsEndingAfter(client.gaps, atMs));
  // A stand-in that never finds the master has no gap on record.
  if (harmed.downtimeMs === null) gap ??= [atMs, atMs + waitedMs];
  if (gap === null) return undefined;
  const part = mainPartOf(breakDownGap(simulation, document, client, gap, { supposedCrashMs: atMs }));
  return { ...part, reason: `if ${plan.master} crashes, ${part.reason}` };
}
