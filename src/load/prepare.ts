/** Turns a path into a scenario that is ready to simulate. */

import { isEqual } from 'es-toolkit';
import { type LoadOptions, onlyLoadOptions } from '../domain/deployment/loadOptions.ts';
import { asLoaded, type PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { isAllowSetting, readAllowSettings } from '../lint/readAllowed.ts';
import { deploymentScenarioOf } from '../simulation/run/failoverTest.ts';
import { resolveExample } from '../util/parsing/examples.ts';
import { withFaultOptions } from './faultOptions.ts';
import { reportIgnoredOptions } from './ignoredOptions.ts';
import { loadScenarioOrDeployment } from './loadScenario.ts';

/** A scenario defines its own deployment, so the options that select files do not reach it. */
function withLoadOptions(scenario: Scenario, path: string, options: LoadOptions): Scenario {
  const { deployment } = scenario;
  const { source } = deployment;
  const { set: own = [] } = source?.reading ?? {};
  // A saved scenario takes the values that it has left out.
  const set = (options.set ?? []).filter((each) => !own.some((other) => isEqual(each, other)));
  const warnings = reportIgnoredOptions({ ...options, set }, 'a scenario', path);
  const allow = [...(deployment.allow ?? []), ...readAllowSettings(options.set ?? []).map(({ id }) => id)];
  return {
    ...scenario,
    deployment: {
      ...deployment,
      ...(allow.length > 0 && { allow }),
      ...(source && {
        source: { ...source, reading: { ...source.reading, set: [...own, ...set.filter(isAllowSetting)] } },
      }),
      notes: [...warnings, ...deployment.notes],
    },
  };
}

/**
 * Loads a scenario file or a deployment (a compose file, its folder, a folder of configuration files or a
 * Helm values.yaml), or `example:NAME`. A deployment gets the built-in failover test as its scenario.
 * @throws InputError if the input is invalid.
 */
export function prepare(target: string, options: LoadOptions = {}): PreparedRun {
  return asLoaded(load(resolveExample(target), onlyLoadOptions(options)));
}

function load(path: string, options: LoadOptions): PreparedRun {
  const { fault = [] } = options;
  const loaded = loadScenarioOrDeployment(path, options);
  if (loaded.kind === 'scenario') {
    const prepared = withFaultOptions(
      { scenario: loaded.scenario, isDeployment: false, path, reading: options },
      fault,
    );
    return { ...prepared, scenario: withLoadOptions(prepared.scenario, path, options) };
  }
  const scenario = deploymentScenarioOf(loaded.deployment);
  return withFaultOptions(
    { scenario, isDeployment: true, path: loaded.path, reading: loaded.options },
    fault,
  );
}
