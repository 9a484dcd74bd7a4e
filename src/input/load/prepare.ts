/** From a path to something that can be simulated. */

import type { LoadOptions } from '../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { failoverTest, pinnedClients } from '../../simulation/run/failoverTest.ts';
import { loadScenarioOrDeployment } from './load.ts';

/**
 * Reads a scenario file, or a deployment: a compose file, its folder, a folder of configuration files, a Helm values.yaml.
 * @throws InputError when it cannot be used.
 */
export function prepare(path: string, reading: LoadOptions = {}): PreparedRun {
  const loaded = loadScenarioOrDeployment(path, reading);
  if (loaded.kind === 'scenario') return { scenario: loaded.scenario, isDeployment: false, path, reading };
  const test = failoverTest(loaded.deployment);
  const scenario = { ...test, clients: [...test.clients, ...pinnedClients(test)] };
  return { scenario, isDeployment: true, path, reading };
}
