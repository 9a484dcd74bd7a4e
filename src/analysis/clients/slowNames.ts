/**
 * What a stopped container's lost name would do to a deployment, found by playing it: each look-up that fails late stops the whole
 * Sentinel, and one that is stopped for more than 2 s between two ticks is in TILT and replaces nobody (S-TILT-1, S-TILT-4).
 */

import { isNumeric } from '../../../models/network/address.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { preparedFrom } from '../../domain/scenario/preparedRun.ts';
import { crash, dnsFailure } from '../../experiment/faults/catalogue.ts';
import { Experiment } from '../../experiment/runner/experiment.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { failoverTest } from '../../simulation/run/failoverTest.ts';
import { firstMaster } from '../../simulation/run/groups.ts';
import { runningSentinels } from '../../simulation/run/roles.ts';
import { setting } from '../../util/text/numbers.ts';
import { FIXED_ADDRESSES } from '../explain/forGoodWords.ts';

/** How long a look-up may take to fail. */
const LOOKUPS_MS = [250, 500, 1000, 2000];
/** When the master crashes, in µs after time zero: at other instants of what Sentinels do every second and every ten. */
const CRASHES_US = [0, 3_300_000, 6_700_000];
/** For each, after down-after: TILT ends once in it, and there is time for an attempt. */
const PATIENCE_US = 50_000_000;
const STEP_US = 1_000_000;

/** In a sentence or two, from where on nobody would replace the master; null where its Sentinels look up no name. */
export function slowNamesText(deployment: Deployment): string | null {
  const { containers, keepsNames = false } = deployment;
  if (!containers || keepsNames || !looksUpNames(deployment)) return null;
  const lookupMs = leastThatStops(deployment);
  if (lookupMs === null) return null;
  return `The name of a stopped container is gone, and each look-up stops the whole Sentinel until it fails. Where that took ${setting(lookupMs)}, nobody replaced ${firstMaster(deployment)} in any of ${CRASHES_US.length} runs. What helps: ${FIXED_ADDRESSES}.`;
}

/** Of the master that they watch, or of the one that INFO of a replica names. */
function looksUpNames({ redis, sentinels }: Deployment): boolean {
  const isName = (host: string | undefined) => host !== undefined && !isNumeric(host);
  const followed = redis.some(({ config }) => isName(config.replicaof?.host));
  return sentinels.some(
    ({ config }) => config.resolveHostnames && (followed || config.masters.some(({ host }) => isName(host))),
  );
}

/** By halves: what stops every failover does so all the more when it takes longer; null: nothing does. */
function leastThatStops(deployment: Deployment): number | null {
  const failsOver = crashesOf(deployment);
  const stopsAll = (lookupMs: number) => !CRASHES_US.some((atUs) => failsOver(atUs, lookupMs));
  let first = 0;
  let last = LOOKUPS_MS.length;
  while (first < last) {
    const middle = (first + last) >> 1;
    if (stopsAll(LOOKUPS_MS[middle]!)) last = middle;
    else first = middle + 1;
  }
  return LOOKUPS_MS[last] ?? null;
}

/** Lets the master crash, and tells whether somebody replaces it. The cluster is brought up once, and there are no clients. */
function crashesOf(deployment: Deployment): (atUs: number, lookupMs: number) => boolean {
  const target = [firstMaster(deployment)];
  const downAfterMs = Math.max(
    ...deployment.sentinels.flatMap(({ config }) => config.masters.map((master) => master.downAfterMs)),
  );
  const patienceUs = downAfterMs * 1000 + PATIENCE_US;
  const durationUs = Math.max(...CRASHES_US) + patienceUs;
  const scenario = { ...failoverTest(deployment), clients: [], timeline: [], durationUs };
  const experiment = new Experiment(preparedFrom(scenario), 1);
  const { simulation } = experiment;
  let isPromoted = false;
  simulation.bus.on('announce', ({ event }) => {
    isPromoted ||= event === '+promoted-slave';
  });
  const rewind = experiment.checkpoint();
  return (atUs, lookupMs) => {
    rewind();
    isPromoted = false;
    experiment.injectUnrecorded(dnsFailure(target, lookupMs * 1000), atUs);
    experiment.injectUnrecorded(crash(target), atUs);
    const endUs = atUs + patienceUs;
    const isDecided = (): boolean =>
      isPromoted ||
      simulation.nowUs >= endUs ||
      areInTiltUntil(simulation.zeroUs + endUs, simulation.cluster);
    experiment.runUntil({ fromUs: atUs, stepUs: STEP_US, stopWhen: isDecided });
    return isPromoted;
  };
}

/** Whoever is in TILT replaces nobody until it ends, whatever happens (S-TILT-4). */
function areInTiltUntil(us: number, cluster: Cluster): boolean {
  return runningSentinels(cluster).every(
    ({ state: { tilt, tiltStartUs, clockOffsetUs, periods } }) =>
      tilt && tiltStartUs - clockOffsetUs + 1000 * periods.tiltPeriodMs >= us,
  );
}
