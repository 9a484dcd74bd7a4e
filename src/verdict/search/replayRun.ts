/** Repeats one run of a test on a changed deployment, or with another seed. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { proxyNamed } from '../../domain/deployment/platforms/proxy.ts';
import { clientFixesOf } from '../../domain/scenario/clientFixes.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { failoverTo } from '../../experiment/runner/firstFailovers.ts';
import { caseAt } from '../../experiment/runner/singleFaults.ts';
import { mastersAtZero } from '../../simulation/run/builtInChecks.ts';
import { masterGroupOf } from '../../simulation/run/masterGroups.ts';
import { generateRun } from './generateRuns.ts';
import { type JudgedRun, judgeCase, type RunChecks } from './judgeRun.ts';
import { isNamedFaultRun, judgeNamedFault } from './namedFaultRuns.ts';
import type { SearchPlan } from './searchPlan.ts';
import { judgeDrawnRun, mayStopEarly } from './searchTasks.ts';

export interface TestRun {
  readonly plan: SearchPlan;
  readonly index: number;
  /** Above 0, the same fault has another seed or start time. */
  readonly repetition?: number;
}

/** Beyond the seeds of a default test. */
export const REPETITION_SEED = 100_000;

const IDEAL_BYTES_PER_SECOND = 10 * 2 ** 30;

function idealClientOf(client: ClientPlan, { ideal }: Deployment): ClientPlan {
  const { library: _, ...generic } = client;
  const change = ideal?.clients?.[client.name];
  const fix = typeof change === 'number' ? clientFixesOf(client)[change] : undefined;
  const changed = change === 'generic' ? generic : (fix?.client ?? client);
  const { sentinelLogin: __, ...anonymous } = changed;
  return ideal?.logins ? { ...anonymous, user: null, password: null } : changed;
}

/** Clients follow the deployment: without their proxy or master they go, and without passwords they do not log in. */
export function withDeployment(base: PreparedRun, deployment: Deployment): PreparedRun {
  const { scenario } = base;
  const lacksProxy = ({ connect }: ClientPlan) =>
    proxyNamed(scenario.deployment, connect) !== undefined && proxyNamed(deployment, connect) === undefined;
  const lacksMaster = ({ master }: ClientPlan) =>
    masterGroupOf(scenario.deployment, master) && !masterGroupOf(deployment, master);
  const follow = (clients: readonly ClientPlan[]) =>
    clients
      .filter((each) => !lacksProxy(each) && !lacksMaster(each))
      .map((each) => idealClientOf(each, deployment));
  const { bandwidth, withoutWait } = deployment.ideal ?? {};
  return {
    ...base,
    ...(base.namedFaultClients && { namedFaultClients: follow(base.namedFaultClients) }),
    scenario: {
      ...scenario,
      deployment,
      clients: follow(scenario.clients),
      ...(bandwidth && { network: { ...scenario.network, bandwidthBytesPerSecond: IDEAL_BYTES_PER_SECOND } }),
      ...(withoutWait && { workload: { ...scenario.workload, waitReplicas: 0 } }),
    },
  };
}

/** Calls with the same `base` and `checks` share their start-ups. The result is valid until the next call. */
export function replayRun(
  { plan, index, repetition = 0 }: TestRun,
  base: PreparedRun,
  checks: RunChecks,
): JudgedRun {
  const { space } = plan;
  const seedShift = repetition && REPETITION_SEED + repetition;
  if (isNamedFaultRun(index)) return judgeNamedFault(base, checks, index, plan.seed + seedShift);
  if (space.kind !== 'single') {
    const changed = { ...plan, ...checks, space: { ...space, base } };
    const { prepared, seed } = generateRun(changed, index);
    return judgeDrawnRun({ prepared, seed: seed + seedShift }, changed, mayStopEarly(changed));
  }
  const position = index + repetition * space.cases.length;
  const faultCase = caseAt(space, position, plan.seed + position);
  const judged = judgeCase(base, faultCase, checks);
  const { master, isAfterFailover, seed } = faultCase;
  if (!isAfterFailover || mastersAtZero(judged.document, base.scenario.deployment).includes(master))
    return judged;
  // The fault is aimed at a role, and on this deployment the seed has promoted another replica.
  const failover = failoverTo(base, master, seed);
  return failover === undefined ? judged : judgeCase(base, { ...faultCase, failover }, checks);
}
