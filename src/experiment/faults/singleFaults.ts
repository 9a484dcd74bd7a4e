/** Every fault that can happen alone: each kind on each node or box, for a long time and for short ones. */

import { applicationAt } from '../../domain/deployment/credentials.ts';
import { type Deployment, greatest } from '../../domain/deployment/deployment.ts';
import { nodesBeside } from '../../domain/deployment/whereabouts.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario, Target, TimelineEntry, Verb } from '../../domain/scenario/scenario.ts';
import { firstMaster } from '../../simulation/run/groups.ts';
import { SECOND_US } from '../../util/time.ts';
import type { ArbitraryRun } from '../arbitraries/printed.ts';

type Fault = (forUs: number, round: number) => readonly Verb[];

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

function faultsOf(deployment: Deployment): readonly Fault[] {
  const { redis, sentinels, boxes } = deployment;
  const nodes = [...redis, ...sentinels].map(({ name }): Target => [name]);
  const masters = sentinels[0]?.config.masters ?? [];
  const ended = (verb: 'kill' | 'stop' | 'power-off', target: Target): Fault => {
    const started = target.flatMap((name) => boxes.get(name) ?? [name]);
    return () => [
      { do: verb, target },
      { do: 'start', target: started },
    ];
  };
  return [
    ...nodes.map((target) => ended('kill', target)),
    ...machinesOf(deployment).map((target) => ended('power-off', target)),
    ...nodes.map(
      (target): Fault =>
        (forUs) => [{ do: 'pause', target, forUs }],
    ),
    ...machinesOf(deployment).map(
      (target): Fault =>
        (forUs) => [{ do: 'isolate', target, forUs }],
    ),
    ...nodes.map((target) => ended('stop', target)),
    ...masters.map(
      ({ name }): Fault =>
        (_forUs, round) => {
          const { name: asked } = sentinels[round % sentinels.length]!;
          return [{ do: 'command', target: [asked], words: ['SENTINEL', 'FAILOVER', name] }];
        },
    ),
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
  const faults = faultsOf(deployment);
  const round = Math.floor(index / faults.length);
  const downAfterSec = Math.ceil(greatest(deployment, 'downAfterMs') / 1000);
  const retrySec = isPatient ? Math.ceil((2 * greatest(deployment, 'failoverTimeoutMs')) / 1000) : 0;
  const longSec = Math.min(LONGEST_SEC, 2 * downAfterSec + LONG_SEC + retrySec);
  const step = 1 + ((round >> 1) % SHORT_STEPS);
  const shortSec = Math.max(1, Math.round((2 * downAfterSec * step) / SHORT_STEPS));
  const forSec = round % 2 === 0 ? longSec : shortSec;
  const verbs = faults[index % faults.length]!(forSec * SECOND_US, round);
  const entries = verbs.map((verb, place): TimelineEntry => ({ atUs: place * forSec * SECOND_US, verb }));
  const durationUs = (forSec + (isPatient ? PATIENT_QUIET_SEC : QUIET_SEC)) * SECOND_US;
  const faulty: Scenario = { ...scenario, timeline: entries, durationUs };
  return { prepared: { path, isDeployment: false, scenario: faulty }, seed };
}
