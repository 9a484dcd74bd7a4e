/** The built-in failover test of a deployment: each master in turn crashes, and is started again. */
import { applicationAt } from '../../domain/deployment/credentials.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../domain/document/runDocument.ts';
import { DEFAULT_CLIENT, DEFAULT_SETTLE_US } from '../../domain/scenario/defaults.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { setting } from '../../util/text/numbers.ts';
import { type MasterPlan, plansOf } from './masterPlans.ts';
import { MasterTest } from './masterTest.ts';
import type { SimulationContext } from './simulationContext.ts';
import type { MasterVerdict } from './steps.ts';

const WRITE_US = 100_000;

/** An application that asks the Sentinels for this master, and logs in as the server wants. */
function application({ redis }: Deployment, { group, client }: MasterPlan, place: number): ClientPlan {
  const server = redis.find(({ name }) => name === group.master)!;
  return {
    ...DEFAULT_CLIENT,
    name: client,
    ...(place === 0 ? {} : { master: group.name }),
    // Nobody can be asked.
    ...(group.sentinels.length === 0 ? { discover: null, connect: group.master } : {}),
    writeUs: WRITE_US,
    ...applicationAt(server.config),
  };
}

/** The scenario that the test plays on a deployment. */
export function failoverTest(deployment: Deployment): Scenario {
  const plans = plansOf(deployment);
  const who = plans.length > 1 ? 'each master in turn' : 'the master';
  const away = [...new Set(plans.map(({ crashAt, backAt }) => setting(backAt - crashAt)))];
  return {
    name: deployment.name,
    about: `the built-in failover test: ${who} crashes and is started again ${away.join(' or ')} later`,
    deployment,
    network: { overrides: [] },
    dataset: { keys: 0, valueBytes: 0 },
    settleUs: DEFAULT_SETTLE_US,
    durationUs: 1000 * (plans.at(-1)?.endAt ?? 0),
    clients: plans.map((plan, place) => application(deployment, plan, place)),
    timeline: plans.flatMap(({ group, crashAt, backAt }) => [
      { atUs: 1000 * crashAt, verb: { do: 'kill', target: [group.master] } },
      { atUs: 1000 * backAt, verb: { do: 'start', target: [group.master] } },
    ]),
    expect: [],
  };
}

/** Where the name of the service is taken by the client of the test. */
export function pinnedName(service: string): string {
  return `${service}-alone`;
}

/** Applications of the deployment that ask no Sentinel write to the one server that they know. */
export function pinnedClients({ clients, deployment }: Scenario): ClientPlan[] {
  const { redis, pinned = [] } = deployment;
  return pinned.flatMap(({ service, node }) => {
    const server = redis.find(({ name }) => name === node);
    if (server === undefined) return [];
    const isTaken = clients.some(({ name }) => name === service);
    return {
      ...DEFAULT_CLIENT,
      name: isTaken ? pinnedName(service) : service,
      discover: null,
      connect: node,
      writeUs: WRITE_US,
      ...applicationAt(server.config),
    };
  });
}

/** Looks at a play of the test while it runs, and judges it. */
export class FailoverTest {
  readonly #tests: readonly MasterTest[];

  constructor(stage: SimulationContext) {
    this.#tests = plansOf(stage.cluster.scenario.deployment).map((plan) => new MasterTest(stage, plan));
  }

  /** One for each master, once the run is over. */
  verdicts(run: RunDocument): MasterVerdict[] {
    return this.#tests.map((test) => test.verdict(run));
  }
}
