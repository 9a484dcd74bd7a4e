import { expect, test } from 'vitest';
import { prepare } from '../../../../src/load/prepare.ts';
import { createConsoleSimulation } from '../../../support/consoleSimulation.ts';
import { smallCluster } from '../../applications/serve/servedTestCluster.ts';
import { runSimulatedCli } from './realRedisHarness.ts';

test('without a Lua engine, EVAL says where scripts run', () => {
  const simulation = createConsoleSimulation(prepare(smallCluster()), 1);
  const { stdout } = runSimulatedCli(simulation, 'm', ['EVAL', 'return 1', '0']);
  expect(stdout).toContain('does not simulate Lua scripts here, only in `sentinelsim serve`');
});
