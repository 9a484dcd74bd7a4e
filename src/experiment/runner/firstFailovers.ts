/** Finds for each replica a failover that makes it the master, so that faults can be tried in that state. */

import { S_DOWN } from '../../../models/sentinel/flags.ts';
import type { Deployment, RedisNode } from '../../domain/deployment/deployment.ts';
import { type PreparedRun, prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { hasDataOrLoad } from '../../domain/scenario/snapshotCosts.ts';
import { longFaultMs } from '../../domain/scenario/timeSpans.ts';
import { crash, type Fault, replicaPriority } from '../../simulation/faults/catalogue.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import { during } from '../../simulation/faults/schedule.ts';
import { isHealthy } from '../../simulation/run/clusterHealth.ts';
import type { MasterGroup } from '../../simulation/run/masterGroups.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { currentMaster, runningRedis, runningSentinels } from '../../simulation/run/nodeRoles.ts';
import { loopDetectorOf } from '../../simulation/run/resyncWait.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { SECOND_US } from '../../util/time.ts';
import { faultRunMs } from '../faults/podFaults.ts';
import { isSteady } from './steadyState.ts';

/** A crash of the first master at time zero, and its restart. The seed decides which replica is promoted. */
export interface FirstFailover {
  readonly seed: number;
  readonly timeline: readonly TimelineEntry[];
  /** Null if no replica was promoted. */
  readonly promoted: string | null;
  /** When the cluster had recovered. Null if it did not, or if the attempt was given up before. */
  readonly recoveredUs: number | null;
}

/** Among equal replicas, the random run id decides. */
const SEEDS_PER_REPLICA = 4;
/** A split vote can spoil an attempt in a sound cluster. */
const MAX_FAILED_ATTEMPTS = 3;
/** A cluster that `isSteady` cannot judge has recovered once it has been healthy for this long. */
const HEALTHY_US = 30 * SECOND_US;

export function promotableReplicas(deployment: Deployment, { master, servers }: MasterGroup): RedisNode[] {
  return deployment.redis.filter(
    ({ name, config }) => name !== master && servers.includes(name) && config.replicaPriority > 0,
  );
}

/** Gives `replica` the best priority for the time of the failover, as an operator would. */
function preferring(replica: RedisNode, replicas: readonly RedisNode[]): Fault[] {
  return replicas
    .filter((each) => each === replica || each.config.replicaPriority === 1)
    .map((each) => replicaPriority([each.name], each === replica ? 1 : 2, each.config.replicaPriority));
}

/** A cached DNS answer can hide a pod from a Sentinel for a while after it has rejoined. */
function suspectsAnyNode({ cluster }: Simulation): boolean {
  return runningSentinels(cluster).some(({ state }) =>
    state.instances.some((instance) => instance !== null && (instance.flags & S_DOWN) !== 0),
  );
}

/** Until then, the files of the former master still have its data from before the failover. */
function writesFirstAof({ cluster }: Simulation): boolean {
  return (
    hasDataOrLoad(cluster.scenario) &&
    runningRedis(cluster).some(
      ({ state: { persistence } }) => persistence.aof === 'wait-rewrite' && persistence.rewriteFailures === 0,
    )
  );
}

function runUntilRecovered(experiment: Experiment): number | null {
  const { simulation } = experiment;
  const isLooping = loopDetectorOf(simulation);
  let unhealthyUs = simulation.nowUs;
  const stopWhen = () => {
    const isInTilt = runningSentinels(simulation.cluster).some(({ state }) => state.tilt);
    if (!isInTilt && !writesFirstAof(simulation) && isHealthy(simulation.cluster))
      return (
        (isSteady(simulation) && !suspectsAnyNode(simulation)) || simulation.nowUs - unhealthyUs >= HEALTHY_US
      );
    unhealthyUs = simulation.nowUs;
    return isLooping();
  };
  experiment.runUntil({ stepUs: 2 * SECOND_US, stopWhen });
  return simulation.nowUs < simulation.endUs && unhealthyUs < simulation.nowUs ? simulation.nowUs : null;
}

/** Null if the failover promotes one of `known`. */
function attemptFailover(
  scenario: Scenario,
  group: MasterGroup,
  seed: number,
  priorities: readonly Fault[],
  known: readonly (string | null)[],
): FirstFailover | null {
  const { deployment } = scenario;
  const fault = crash([group.master]);
  const downUs = 1000 * longFaultMs(deployment, false);
  const timeline = [
    ...priorities.flatMap((each) => during(each, -SECOND_US, downUs)),
    ...during(fault, 0, downUs),
  ].sort((a, b) => a.atUs - b.atUs);
  const durationUs = 1000 * faultRunMs(fault, downUs / 1000, scenario, true);
  // The clients of the later runs start after this failover.
  const clients = scenario.clients.map((client) => ({ ...client, fromUs: durationUs + 1 }));
  const experiment = new Experiment(prepareScenario({ ...scenario, clients, timeline, durationUs }), seed);
  const { simulation } = experiment;
  simulation.runTo(downUs);
  const promoted = currentMaster(simulation.cluster, group.name);
  if (promoted === null || promoted === group.master)
    return { seed, timeline, promoted: null, recoveredUs: null };
  if (known.includes(promoted)) return null;
  const recoveredUs = runUntilRecovered(experiment);
  const isStillMaster = currentMaster(simulation.cluster, group.name) === promoted;
  return { seed, timeline, promoted, recoveredUs: isStillMaster ? recoveredUs : null };
}

export const mastersAfter = (failovers: readonly FirstFailover[]): string[] =>
  failovers.flatMap(({ promoted, recoveredUs }) => (recoveredUs === null ? [] : promoted!));

interface FailoverSearch {
  /** True if the replica needs no failover beside those to `reached`. */
  isCovered(replica: string, reached: readonly string[]): boolean;
  onAttempt(): void;
}

/** At most one successful failover to each replica, and the attempts that went wrong. */
export function findFirstFailovers(
  scenario: Scenario,
  group: MasterGroup,
  firstSeed: number,
  { isCovered, onAttempt }: FailoverSearch,
): FirstFailover[] {
  const replicas = promotableReplicas(scenario.deployment, group);
  const found: FirstFailover[] = [];
  const covered = () => group.servers.filter((name) => isCovered(name, mastersAfter(found)));
  let seed = firstSeed;
  const tryToPromote = (wanted: readonly RedisNode[], priorities: readonly Fault[]) => {
    const endSeed = seed + SEEDS_PER_REPLICA * wanted.length;
    for (let failures = 0; seed < endSeed && failures < MAX_FAILED_ATTEMPTS; seed++) {
      if (wanted.every(({ name }) => covered().includes(name))) return;
      onAttempt();
      const failover = attemptFailover(scenario, group, seed, priorities, covered());
      if (failover !== null) found.push(failover);
      if (failover?.recoveredUs === null) failures++;
    }
  };
  const bestPriority = Math.min(...replicas.map(({ config }) => config.replicaPriority));
  tryToPromote(
    replicas.filter(({ config }) => config.replicaPriority === bestPriority),
    [],
  );
  for (const replica of replicas) tryToPromote([replica], preferring(replica, replicas));
  return found;
}

/** A failover that makes `master` the master of a healthy cluster. */
export function failoverTo(base: PreparedRun, master: string, seed: number): FirstFailover | undefined {
  const { failoverTest: _, ...scenario } = base.scenario;
  const group = masterGroupsOf(scenario.deployment).find(({ servers }) => servers.includes(master))!;
  const isCovered = (replica: string, reached: readonly string[]) =>
    replica !== master || reached.includes(master);
  return findFirstFailovers(scenario, group, seed, { isCovered, onAttempt() {} }).find(
    ({ recoveredUs }) => recoveredUs !== null,
  );
}
