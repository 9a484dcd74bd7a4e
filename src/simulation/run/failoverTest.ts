/** The built-in failover test of a deployment: each master in turn crashes and is started again. */

import { assumedCredentials } from '../../domain/deployment/credentials.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { frontendsForWrites } from '../../domain/deployment/platforms/proxy.ts';
import { EARLY_WRITES_FROM_US } from '../../domain/metrics/earlierWrites.ts';
import type { RunClient, RunDocument } from '../../domain/runResult/runDocument.ts';
import { DEFAULT_CLIENT } from '../../domain/scenario/defaults.ts';
import { bareScenarioOf, withConditions } from '../../domain/scenario/runConditions.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { runLengthOf } from '../../domain/scenario/timeSpans.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { type FailoverTestPlan, failoverTestPlansOf } from './failoverTestPlans.ts';
import type { MasterVerdict, StepVerdict } from './failoverTestVerdicts.ts';
import { MasterFailoverTest } from './masterFailoverTest.ts';
import { firstMaster } from './masterGroups.ts';
import type { SimulationContext } from './simulationContext.ts';

export const GENERIC_WRITE_US = 100_000;

/**
 * Returns the test's client for one master. It discovers the master through the Sentinels and has the
 * credentials that the server requires.
 */
function testClient(deployment: Deployment, { group, client }: FailoverTestPlan, index: number): ClientPlan {
  const { redis, kubernetes } = deployment;
  const server = redis.find(({ name }) => name === group.master)!;
  return {
    ...DEFAULT_CLIENT,
    name: client,
    ...(index === 0 ? {} : { master: group.name }),
    // Without Sentinels the client connects directly.
    ...(group.sentinels.length === 0 ? { discover: null, connect: group.master } : {}),
    writeUs: GENERIC_WRITE_US,
    ...(kubernetes === undefined ? {} : { fromUs: EARLY_WRITES_FROM_US }),
    ...assumedCredentials(server.config, deployment),
  };
}

/** Returns the scenario of the built-in failover test for a deployment. */
export function failoverTestScenario(deployment: Deployment): Scenario {
  const plans = failoverTestPlansOf(deployment);
  const subject = plans.length > 1 ? 'each master in turn' : 'the master';
  const downtimes = [...new Set(plans.map(({ crashAt, backAt }) => formatExactMs(backAt - crashAt)))];
  const fault =
    deployment.kubernetes === undefined
      ? `${subject} crashes and restarts`
      : `the pod of ${subject} is killed and replaced`;
  const bare = bareScenarioOf(deployment);
  const scenario: Scenario = {
    ...bare,
    about: `built-in failover test: ${fault} ${downtimes.join(' or ')} later`,
    ...runLengthOf(bare, (each) => 1000 * (failoverTestPlansOf(deployment, each).at(-1)?.endAt ?? 0)),
    clients: plans.map((plan, index) => testClient(deployment, plan, index)),
    timeline: plans.flatMap(({ group, crashAt, backAt }) => [
      { atUs: 1000 * crashAt, verb: { do: 'kill', target: [group.master] } },
      { atUs: 1000 * backAt, verb: { do: 'start', target: [group.master] } },
    ]),
  };
  return withConditions(scenario, deployment.conditions);
}

/** A copy of the client on its master's host. Only a client on that side of a partition loses writes throughout it. */
export function clientBesideMaster(client: ClientPlan, name: string, deployment: Deployment): ClientPlan {
  return {
    ...client,
    name,
    at: firstMaster(deployment, client.master),
    ...(client.connect === null && { followsMaster: true }),
    isAdded: true,
    measuresLossOnly: true,
  };
}

/** Returns the name for one of the `pinnedClients` if another client already has the name of its service. */
function pinnedClientName(service: string): string {
  return `${service}-alone`;
}

/**
 * Returns clients for the deployment's applications that use no Sentinel and always write to one fixed
 * server.
 */
export function pinnedClients({ clients, deployment }: Scenario): ClientPlan[] {
  const { redis, pinned = [] } = deployment;
  return pinned.flatMap(({ service, node }) => {
    const server = redis.find(({ name }) => name === node);
    if (server === undefined) return [];
    const isTaken = clients.some(({ name }) => name === service);
    return {
      ...DEFAULT_CLIENT,
      name: isTaken ? pinnedClientName(service) : service,
      discover: null,
      connect: node,
      writeUs: GENERIC_WRITE_US,
      ...assumedCredentials(server.config, deployment),
    };
  });
}

export function proxyClientName(proxy: string): string {
  return `via-${proxy}`;
}

/** Returns a client for each HAProxy frontend that is meant for writes. */
export function proxyClients({ deployment }: Scenario): ClientPlan[] {
  const { proxies = [], redis } = deployment;
  return frontendsForWrites({ proxies }).map((proxy) => ({
    ...DEFAULT_CLIENT,
    name: proxyClientName(proxy.name),
    discover: null,
    connect: proxy.name,
    writeUs: GENERIC_WRITE_US,
    ...assumedCredentials(redis.find(({ name }) => name === proxy.server)!.config, deployment),
  }));
}

/** Writes must succeed for this long at the end of the test, so that a client whose writes only partly fail is noticed. */
const STEADY_MS = 2000;

function writeProblemOf(
  { acked, gaps, refusedAt }: RunClient,
  { group, backAt, endAt }: FailoverTestPlan,
): string | null {
  if (acked === 0) return 'no write succeeds';
  const failsAtEnd =
    gaps.some(([from, to]) => from < endAt - STEADY_MS && to >= endAt) ||
    Object.values(refusedAt).some(([, lastAt]) => lastAt > endAt - STEADY_MS && lastAt <= endAt);
  if (failsAtEnd) return 'writes keep failing after the failover';
  return gaps.some(([from, to]) => from < backAt && to > backAt)
    ? `writes fail until ${group.master} is back`
    : null;
}

/** One step for each proxy of the group, and one for the test's own client if that cannot write. */
function clientSteps(
  clients: readonly RunClient[],
  plan: FailoverTestPlan,
  proxyClients: readonly { readonly name: string; readonly proxy: string }[],
): StepVerdict[] {
  const stepFor = (clientName: string, text: string): StepVerdict[] =>
    clients
      .filter(({ name }) => name === clientName)
      .map((client) => writeProblemOf(client, plan))
      .map((problem) => ({ text, verdict: problem === null, detail: problem ?? '' }));
  return [
    ...stepFor(plan.client, 'writes resume on the new master').filter(({ verdict }) => !verdict),
    ...proxyClients.flatMap(({ name, proxy }) =>
      stepFor(name, `writes resume through HAProxy (${proxy})`).map((step) => ({ ...step, proxy })),
    ),
  ];
}

/** Observes a simulation of the built-in failover test and evaluates its steps. */
export class FailoverTest {
  readonly #scenario: Scenario;
  readonly #plans: readonly FailoverTestPlan[];
  readonly #tests: readonly MasterFailoverTest[];

  constructor(context: SimulationContext) {
    this.#scenario = context.cluster.scenario;
    this.#plans = failoverTestPlansOf(this.#scenario.deployment);
    this.#tests = this.#plans.map((plan) => new MasterFailoverTest(context, plan));
  }

  /** For a run that no longer waits for resyncs. */
  endEarly(atMs: number): void {
    for (const test of this.#tests) test.endEarly(atMs);
  }

  /** Returns one verdict per master. Call it after the run has ended. */
  verdicts(run: RunDocument): MasterVerdict[] {
    // A scenario may bring its own clients. One that writes rarely may send nothing during a step.
    const writers = this.#scenario.clients.filter(
      ({ writeUs }) => writeUs !== null && writeUs <= GENERIC_WRITE_US,
    );
    const clients = run.clients.filter((client) => writers.some(({ name }) => name === client.name));
    return this.#plans.map((plan, index) => {
      const result = this.#tests[index]!.verdict(run);
      // Other steps have then failed for the same reason.
      if (result.heir === null || !result.isWritable) return result;
      const behindProxies = (this.#scenario.deployment.proxies ?? [])
        .filter(({ server }) => result.servers.includes(server))
        .map(({ name }) => ({ name: proxyClientName(name), proxy: name }));
      const steps = clientSteps(clients, { ...plan, endAt: result.endAt }, behindProxies);
      return { ...result, steps: [...result.steps, ...steps] };
    });
  }
}

/** The built-in failover test, with a client for each way in which applications connect. */
export function deploymentScenarioOf(deployment: Deployment): Scenario {
  const test = failoverTestScenario(deployment);
  return { ...test, clients: [...test.clients, ...pinnedClients(test), ...proxyClients(test)] };
}
