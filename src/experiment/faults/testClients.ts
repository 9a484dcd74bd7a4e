/** The clients whose writes `sentinelsim test` measures. */

import { EARLY_WRITES_FROM_US } from '../../domain/metrics/earlierWrites.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { type ClientPlan, type Scenario, startsNodes } from '../../domain/scenario/scenario.ts';
import { clientBesideMaster, failoverTestScenario, proxyClients } from '../../simulation/run/failoverTest.ts';
import { masterGroupsOf, replicationRootOf } from '../../simulation/run/masterGroups.ts';
import { SECOND_US } from '../../util/time.ts';

/** A slower writer could miss an outage. */
const MAX_WRITE_INTERVAL_US = SECOND_US;

const writesKeys = ({ writeUs, task, fromUs }: ClientPlan): boolean =>
  writeUs !== null && writeUs <= MAX_WRITE_INTERVAL_US && task === undefined && fromUs <= 0;

/** For each master, a client on its own host, and one that is partitioned together with the master. */
function genericClients({ deployment }: Scenario): ClientPlan[] {
  const hasSentinels = masterGroupsOf(deployment).length > 0;
  return failoverTestScenario(deployment).clients.flatMap((client) => {
    const suffix = client.master === undefined ? '' : `-${client.master}`;
    return hasSentinels ? [client, clientBesideMaster(client, `neighbour${suffix}`, deployment)] : [client];
  });
}

/** Generic clients for the masters and proxies that none of `writers` writes to. */
function missingClients(scenario: Scenario, writers: readonly ClientPlan[]): ClientPlan[] {
  const groupOf = (client: ClientPlan) => replicationRootOf(scenario, client);
  return [
    ...genericClients(scenario)
      .filter(({ measuresLossOnly }) => !measuresLossOnly || scenario.clients.length === 0)
      .filter((client) => !writers.some((writer) => groupOf(writer) === groupOf(client))),
    ...proxyClients(scenario).filter(({ connect }) => !writers.some((writer) => writer.connect === connect)),
  ];
}

function withAddedClients(scenario: Scenario, added: readonly ClientPlan[]): ClientPlan[] {
  const { clients, deployment } = scenario;
  const taken = [...clients, ...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
  const freeName = (name: string): string => (taken.includes(name) ? freeName(`generic-${name}`) : name);
  return [
    ...clients,
    ...added.map((each): ClientPlan => ({ ...each, name: freeName(each.name), isAdded: true })),
  ];
}

/** The loss of earlier data shows only in writes from well before the fault. */
function startingEarly(client: ClientPlan): ClientPlan {
  return writesKeys(client) ? { ...client, fromUs: Math.min(client.fromUs, EARLY_WRITES_FROM_US) } : client;
}

/**
 * Gives each master and each proxy a client that writes from before the fault, on a host that no fault hits.
 * The clients of a scenario file stay.
 */
export function withTestClients(base: PreparedRun): PreparedRun {
  const scenario = base.isDeployment ? { ...base.scenario, clients: [] } : base.scenario;
  const writers = scenario.clients.filter(
    (client) => writesKeys(client) && client.at === null && !client.measuresLossOnly,
  );
  const clients = withAddedClients(scenario, missingClients(scenario, writers)).map(startingEarly);
  return { ...base, scenario: { ...scenario, clients } };
}

/** For random faults beside those of `--fault`: any of them may be a partition. */
export function withClientsBesideMasters(base: PreparedRun): PreparedRun {
  const { scenario } = base;
  if (scenario.clients.some(({ measuresLossOnly }) => measuresLossOnly)) return base;
  const beside = genericClients(scenario).filter(({ measuresLossOnly }) => measuresLossOnly);
  return {
    ...base,
    scenario: { ...scenario, clients: withAddedClients(scenario, beside.map(startingEarly)) },
  };
}

/**
 * For a scenario that runs with its own timeline. It is returned unchanged unless no client writes, or a node
 * restarts, which can lose earlier data.
 */
export function withWritingClient(base: PreparedRun): PreparedRun {
  const { scenario } = base;
  if (scenario.clients.every(({ writeUs, measuresLossOnly }) => writeUs === null || measuresLossOnly))
    return withTestClients(base);
  const restarts =
    scenario.deployment.kubernetes !== undefined || scenario.timeline.some(({ verb }) => startsNodes(verb));
  return restarts
    ? { ...base, scenario: { ...scenario, clients: scenario.clients.map(startingEarly) } }
    : base;
}
