/** Every fault that can happen alone: each kind on each node or box, for a long time and for short ones. */

import { applicationAt } from '../../domain/deployment/credentials.ts';
import { type Deployment, greatest } from '../../domain/deployment/deployment.ts';
import { nodesBeside } from '../../domain/deployment/whereabouts.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario, Target } from '../../domain/scenario/scenario.ts';
import { firstMaster } from '../../simulation/run/groups.ts';
import { SECOND_US } from '../../util/time.ts';
import type { ArbitraryRun } from '../arbitraries/printed.ts';
import { crash, type Fault, isolate, pause, plannedFailover, powerOff, shutdown } from './catalogue.ts';
import { during } from './schedule.ts';

/** Enough for an election after down-after-milliseconds, and for all replicas to follow. */
const LONG_SEC = 20;
/** What comes back is told its role after ten seconds, and may need a full sync. */
const QUIET_SEC = 60;
const PATIENT_QUIET_SEC = 300;
const LONGEST_SEC = 600;

/** A node is alone on its machine unless a box holds it, or it shares one. */
function machinesOf({ redis, sentinels, boxes, wiring }: Deployment): readonly Target[] {
  const boxed = new Set([...boxes.values()].flat());
  const others = [...redis, ...sentinels].map(({ name }) => name).filter((name) => !boxed.has(name));
  const alone = others.filter(
    (name) => nodesBeside(name, wiring).find((each) => others.includes(each)) === name,
  );
  return [
    ...[...boxes.keys()].map((box) => [box]),
    ...alone.map((name) => nodesBeside(name, wiring).filter((each) => others.includes(each))),
  ];
}

/** `round` counts how often the fault has come up before; planned failovers rotate through the Sentinels by it. */
function faultsOf(deployment: Deployment, round = 0): readonly Fault[] {
  const { redis, sentinels, boxes } = deployment;
  const nodes = [...redis, ...sentinels].map(({ name }): Target => [name]);
  const machines = machinesOf(deployment);
  const masters = sentinels[0]?.config.masters ?? [];
  const nodesOn = (machine: Target): Target => machine.flatMap((name) => boxes.get(name) ?? [name]);
  return [
    ...nodes.map(crash),
    ...machines.map((machine) => powerOff(machine, nodesOn(machine))),
    ...nodes.map(pause),
    ...machines.map(isolate),
    ...nodes.map(shutdown),
    ...masters.map(({ name }) => plannedFailover([sentinels[round % sentinels.length]!.name], name)),
  ];
}

/** Short faults last up to twice down-after-milliseconds, in so many steps. */
const SHORT_STEPS = 6;

/** So many runs have every fault in all its lengths. */
export function runsOfSingleFaults(deployment: Deployment): number {
  return 2 * SHORT_STEPS * faultsOf(deployment).length;
}

/** For each master an application on a machine of its own, and one beside it that is cut off together with it. */
function applications({ deployment, clients }: Scenario): ClientPlan[] {
  const app = clients[0]!;
  const masters = deployment.sentinels[0]?.config.masters ?? [];
  if (masters.length === 0) return [{ ...app, discover: null, connect: firstMaster(deployment) }];
  return masters.flatMap(({ name: master }, place) => {
    const server = firstMaster(deployment, master);
    const { config } = deployment.redis.find(({ name }) => name === server)!;
    const its = place === 0 ? {} : { master, ...applicationAt(config) };
    const end = place === 0 ? '' : `-${master}`;
    return [
      { ...app, ...its, name: `${app.name}${end}` },
      { ...app, ...its, name: `neighbour${end}`, at: server },
    ];
  });
}

/** A deployment with applications for all of its masters; a scenario has its own. */
export function withApplications(base: PreparedRun): PreparedRun {
  const { scenario, isDeployment } = base;
  return isDeployment ? { ...base, scenario: { ...scenario, clients: applications(scenario) } } : base;
}

/**
 * The scenario with fault number `index` at time zero; after all of them they come again, every second time for a
 * short time only. The seed of the run moves it against everything periodic. `isPatient` waits for a second attempt.
 */
export function singleFault(
  base: PreparedRun,
  index: number,
  seed: number,
  isPatient: boolean,
): ArbitraryRun {
  const { scenario, path } = base;
  const { deployment } = scenario;
  const faultCount = faultsOf(deployment).length;
  const round = Math.floor(index / faultCount);
  const downAfterSec = Math.ceil(greatest(deployment, 'downAfterMs') / 1000);
  const retrySec = isPatient ? Math.ceil((2 * greatest(deployment, 'failoverTimeoutMs')) / 1000) : 0;
  const longSec = Math.min(LONGEST_SEC, 2 * downAfterSec + LONG_SEC + retrySec);
  const step = 1 + ((round >> 1) % SHORT_STEPS);
  const shortSec = Math.max(1, Math.round((2 * downAfterSec * step) / SHORT_STEPS));
  const forSec = round % 2 === 0 ? longSec : shortSec;
  const entries = during(faultsOf(deployment, round)[index % faultCount]!, 0, forSec * SECOND_US);
  const durationUs = (forSec + (isPatient ? PATIENT_QUIET_SEC : QUIET_SEC)) * SECOND_US;
  const faulty: Scenario = { ...scenario, timeline: entries, durationUs };
  return { prepared: { path, isDeployment: false, scenario: faulty }, seed };
}
