/** What the simulated costs of `check` assume. */
import { type Assumptions, assumptionsOf } from '../../experiment/assumptions.ts';
import type { LintContext } from '../../lint/lintContext.ts';
import { deploymentOf } from '../../lint/lintContext.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { failoverTestScenario } from '../../simulation/run/failoverTest.ts';
import { RARE_WRITES } from './outages/podOutages.ts';
import { buildSimulatedDeployment } from './simulatedDeployment.ts';

/** Null if the deployment is too broken to simulate. */
export function checkAssumptions(context: LintContext, findings: readonly LintFinding[]): Assumptions | null {
  const simulated = buildSimulatedDeployment(context);
  if (simulated === null) return null;
  const test = failoverTestScenario(simulated);
  // The rate of rare writes only saves time, and no reported cost depends on it.
  const clients = findings
    .flatMap(({ played }) => played?.scenario.clients ?? [])
    .filter(({ writeUs }) => context.draft.kubernetes === undefined || writeUs !== RARE_WRITES.writeUs);
  const scenario = {
    ...test,
    deployment: deploymentOf(context),
    clients: clients.length === 0 ? test.clients : clients,
  };
  return assumptionsOf(scenario, context.draft.isTopology ?? false);
}
