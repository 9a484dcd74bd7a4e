/** The steps of `shrinkCounterexample` that apply to a test's body, which is asynchronous and decides when its run ends. */

import { DEFAULT_CLIENT } from '../../../../domain/scenario/defaults.ts';
import type { PreparedRun } from '../../../../domain/scenario/preparedRun.ts';
import { promptFailoverMs } from '../../../../domain/scenario/timeSpans.ts';
import { faultTargetsOf } from '../../../../experiment/arbitraries/faultTargets.ts';
import { timelineOf } from '../../../../experiment/shrinking/failingRun.ts';
import { type FaultLengthsUs, lengthened } from '../../../../experiment/shrinking/faultLengths.ts';
import { type OtherSeeds, reportedSeeds, tuningSeeds } from '../../../../experiment/shrinking/otherSeeds.ts';
import { withRoles } from '../../../../experiment/shrinking/roleTargets.ts';
import { smallerTimelines } from '../../../../experiment/shrinking/simplestRun.ts';
import type { TimelineEntries } from '../../../../experiment/shrinking/timelineEdits.ts';
import type { FailedRun } from './counterexample.ts';

interface FailedApplicationRun {
  readonly prepared: PreparedRun;
  readonly seed: number;
  /** The hosts of the code under test. */
  readonly apps: readonly string[];
  readonly timeline: TimelineEntries;
  readonly failed: FailedRun;
  readonly maxLengthsUs: FaultLengthsUs;
}

/** The roles come from a simulation without the body, in which idle clients stand for its hosts. */
function timelineWithRoles(
  { prepared, seed, apps }: FailedApplicationRun,
  timeline: TimelineEntries,
): TimelineEntries {
  const { nodes } = faultTargetsOf(prepared.scenario.deployment);
  const clients = apps.flatMap((name) =>
    nodes.includes(name) ? [] : { ...DEFAULT_CLIENT, name, writeUs: null },
  );
  const { failoverTest: _, ...base } = prepared.scenario;
  const scenario = { ...base, clients, timeline, durationUs: Infinity };
  return timelineOf(
    withRoles({ prepared: { ...prepared, scenario, isDeployment: false }, seed }, () => true),
  );
}

/** `failureOf` runs the body, and gives null unless it fails in the same way. */
export async function shrinkFailedRun(
  drawn: FailedApplicationRun,
  failureOf: (seed: number, timeline: TimelineEntries) => Promise<FailedRun | null>,
): Promise<{ readonly failed: FailedRun; readonly otherSeeds: OtherSeeds }> {
  const { deployment } = drawn.prepared.scenario;
  let { timeline, failed } = drawn;
  const countFailures = async (seeds: readonly number[], entries: TimelineEntries): Promise<number> => {
    let count = 0;
    for (const seed of seeds) if ((await failureOf(seed, entries)) !== null) count++;
    return count;
  };
  const takeFirstFailing = async (candidates: Iterable<TimelineEntries>): Promise<boolean> => {
    for (const candidate of candidates) {
      const failure = await failureOf(drawn.seed, candidate);
      if (failure === null) continue;
      [timeline, failed] = [candidate, failure];
      return true;
    }
    return false;
  };
  const leaveOutFaults = async () => {
    while (await takeFirstFailing(smallerTimelines(timeline, deployment, { keepsRepairs: true })));
  };
  await leaveOutFaults();
  if (await takeFirstFailing([timelineWithRoles(drawn, timeline)])) await leaveOutFaults();
  // fast-check stops at the shortest fault that fails with one seed.
  const tuning = tuningSeeds(drawn.seed);
  const count = await countFailures(tuning, timeline);
  const longer = timeline.map((entry) =>
    lengthened(entry, 1000 * promptFailoverMs(deployment), drawn.maxLengthsUs),
  );
  const isBetter = count < tuning.length && (await countFailures(tuning, longer)) > count;
  if (isBetter && (await takeFirstFailing([longer]))) await leaveOutFaults();
  const seeds = reportedSeeds(drawn.seed);
  return { failed, otherSeeds: { failed: await countFailures(seeds, timeline), tried: seeds.length } };
}
