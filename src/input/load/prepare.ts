/** Turns a path into a scenario that is ready to simulate. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { failoverTestScenario, pinnedClients, proxyClients } from '../../simulation/run/failoverTest.ts';
import { resolveExample } from '../../util/parsing/examples.ts';
import { readAllowSettings } from '../lint/readAllowed.ts';
import { withFaults, withOnlyFaults } from './faultOptions.ts';
import { reportIgnoredOptions } from './ignoredOptions.ts';
import { loadScenarioOrDeployment } from './loadScenario.ts';

/** A scenario defines its own deployment, so the options that select files do not reach it. */
function withLoadOptions(scenario: Scenario, path: string, options: LoadOptions): Scenario {
  const { deployment } = scenario;
  const warnings = reportIgnoredOptions(options, 'a scenario', path);
  const allow = [...(deployment.allow ?? []), ...readAllowSettings(options.set ?? []).map(({ id }) => id)];
  return {
    ...scenario,
    deployment: {
      ...deployment,
      ...(allow.length > 0 && { allow }),
      notes: [...warnings, ...deployment.notes],
    },
  };
}

/** The built-in failover test, with a client for each way in which applications connect. */
export function deploymentScenarioOf(deployment: Deployment): Scenario {
  const test = failoverTestScenario(deployment);
  return { ...test, clients: [...test.clients, ...pinnedClients(test), ...proxyClients(test)] };
}

const loadedRuns = new WeakSet<PreparedRun>();

/** False for a run that a program has built or changed, which its path therefore does not describe. */
export function isAsLoaded(prepared: PreparedRun): boolean {
  return loadedRuns.has(prepared);
}

/**
 * Loads a scenario file or a deployment (a compose file, its folder, a folder of configuration files or a
 * Helm values.yaml), or `example:NAME`. A deployment gets the built-in failover test as its scenario.
 * @throws InputError if the input is invalid.
 */
export function prepare(target: string, options: LoadOptions = {}): PreparedRun {
  const prepared = load(resolveExample(target), options);
  loadedRuns.add(prepared);
  return prepared;
}

function load(path: string, options: LoadOptions): PreparedRun {
  const { fault = [] } = options;
  const loaded = loadScenarioOrDeployment(path, options);
  if (loaded.kind === 'scenario')
    return {
      scenario: withLoadOptions(withFaults(loaded.scenario, fault), path, options),
      isDeployment: false,
      path,
      reading: options,
    };
  const scenario = deploymentScenarioOf(loaded.deployment);
  return {
    scenario: fault.length === 0 ? scenario : withOnlyFaults(scenario, fault),
    isDeployment: fault.length === 0,
    path: loaded.path,
    reading: loaded.options,
  };
}
