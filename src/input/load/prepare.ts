/** Turns a path into a scenario that is ready to simulate. */

import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { failoverTestScenario, pinnedClients } from '../../simulation/run/failoverTest.ts';
import { loadScenarioOrDeployment } from './loadScenario.ts';

/**
 * Loads a scenario file or a deployment (a compose file, its folder, a folder of configuration files or a
 * Helm values.yaml). A deployment gets the built-in failover test as its scenario.
 * @throws InputError if the input is invalid.
 */
export function prepare(path: string, options: LoadOptions = {}): PreparedRun {
  const loaded = loadScenarioOrDeployment(path, options);
  if (loaded.kind === 'scenario')
    return { scenario: loaded.scenario, isDeployment: false, path, reading: options };
  const test = failoverTestScenario(loaded.deployment);
  const scenario = { ...test, clients: [...test.clients, ...pinnedClients(test)] };
  return { scenario, isDeployment: true, path, reading: options };
}
