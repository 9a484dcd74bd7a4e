/** Runs an outage of `check` until the cluster recovers, to tell a long outage from one that needs an operator. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import { machineWith } from '../../experiment/faults/machines.ts';
import type { FindingFault } from '../../lint/findingFault.ts';
import { nameOf } from '../../lint/lintContext.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import { isServing } from '../../simulation/run/clusterHealth.ts';
import { failoverTestScenario } from '../../simulation/run/failoverTest.ts';
import { failoverTestPlansOf } from '../../simulation/run/failoverTestPlans.ts';
import { OUTAGES } from './outages/allOutages.ts';
import { afterRestartMs } from './outages/outage.ts';
import { faultContextOf } from './simulateCost.ts';
import { withPreferredReplica } from './simulatedDeployment.ts';

const STEP_US = 10_000_000;
const MAX_WAIT_MS = 600_000;

/**
 * Whether writes resume on a single master, within the time that two failover attempts take. Null if the outage
 * cannot happen in this deployment, as when it follows a failover and there is none.
 */
export function recoversFrom(deployment: Deployment, fault: FindingFault, seed: number): boolean | null {
  const master = fault.group && nameOf(fault.group.master);
  const plan = failoverTestPlansOf(deployment).find(({ group }) => group.master === master);
  const context = plan && faultContextOf(deployment, plan, fault, (node) => machineWith(deployment, node));
  const names = [...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
  if (!context?.sentinels.length || !context.nodes.every((name) => names.includes(name))) return null;
  const { timeline, lastsMs, client } = OUTAGES[fault.outage].schedule(context);
  const test = failoverTestScenario(withPreferredReplica(deployment, context));
  const application = { ...test.clients.find(({ name }) => name === plan!.client)!, ...client };
  const timeoutsMs = deployment.sentinels.flatMap(({ config }) =>
    config.masters.map(({ failoverTimeoutMs }) => failoverTimeoutMs),
  );
  const waitMs =
    Math.min(MAX_WAIT_MS, context.downAfterMs + 2 * Math.max(...timeoutsMs)) + afterRestartMs(deployment);
  const scenario = { ...test, durationUs: 1000 * (lastsMs + waitMs), clients: [application], timeline };
  const experiment = new Experiment(prepareScenario(scenario), seed);
  const { simulation } = experiment;
  const hasRecovered = () => isServing(simulation.cluster);
  const fromUs = Math.max(0, ...timeline.map(({ atUs }) => atUs));
  simulation.runTo(fromUs);
  if (context.nextMaster !== master && promotionsOf(simulation.document()).length === 0) return null;
  // Sentinel trusts a wrong master until down-after-milliseconds have passed.
  experiment.runUntil({
    fromUs: fromUs + 1000 * context.downAfterMs,
    stepUs: STEP_US,
    stopWhen: hasRecovered,
  });
  return hasRecovered();
}
