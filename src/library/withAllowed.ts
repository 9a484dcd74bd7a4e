import { asLoaded, isAsLoaded, type PreparedRun } from '../domain/scenario/preparedRun.ts';
import { deploymentScenarioOf } from '../simulation/run/failoverTest.ts';

/** Accepts known failures by their ids, as `--set allow=ID` does. */
export function withAllowed(prepared: PreparedRun, ids?: readonly string[]): PreparedRun {
  if (!ids?.length) return prepared;
  const { scenario, reading } = prepared;
  const allow = [...(scenario.deployment.allow ?? []), ...ids.flatMap((id) => id.split(','))];
  const deployment = { ...scenario.deployment, allow };
  const allowed = {
    ...prepared,
    scenario: prepared.isDeployment ? deploymentScenarioOf(deployment) : { ...scenario, deployment },
    reading: { ...reading, set: [...(reading?.set ?? []), { key: 'allow', value: ids.join(',') }] },
  };
  return isAsLoaded(prepared) ? asLoaded(allowed) : allowed;
}
