import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { prepare } from '../../../../src/load/prepare.ts';
import { createConsoleSimulation } from '../../../support/consoleSimulation.ts';
import {
  hasRedis,
  normalizeOutput,
  type RealCluster,
  runRealCli,
  runSimulatedCli,
  startCluster,
} from './realRedisHarness.ts';
import { SENTINEL_COMMANDS, SERVER_COMMANDS } from './redisCliCases.ts';

const SCENARIO = `
name: judged
topology:
  redis:
    m: ["save 900 1"]
    r: ["replicaof 10.77.130.221 6379"]
  sentinels:
    s: ["sentinel resolve-hostnames yes", "sentinel monitor mymaster m 6379 1"]
duration: 1s
`;

describe.skipIf(!hasRedis())('1 master, 1 replica, 1 Sentinel: compared with a real Redis 7.0.15', () => {
  const folder = mkdtempSync(join(tmpdir(), 'sentinelsim-judged-'));
  writeFileSync(join(folder, 'judged.yaml'), SCENARIO);
  const simulation = createConsoleSimulation(prepare(join(folder, 'judged.yaml')), 1);
  let real: RealCluster;

  beforeAll(async () => {
    real = await startCluster(folder);
  }, 60_000);
  afterAll(() => {
    real.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  function expectSameOutput(line: string, node: string, port: number, options: readonly string[]) {
    const [command = '', input = ''] = line.split('<<');
    const args = command.split(' ').filter(Boolean);
    const stdin = input.trim().replaceAll('\\n', '\n');
    const simulated = runSimulatedCli(simulation, node, [...options, ...args], stdin);
    const reference = runRealCli(port, args, stdin);
    expect(normalizeOutput(simulated), line).toEqual(normalizeOutput(reference));
  }

  test('redis-cli prints the same output for a real and a simulated server', () => {
    for (const line of SERVER_COMMANDS) expectSameOutput(line, 'm', real.master, []);
  }, 120_000);

  test('redis-cli prints the same output for a real and a simulated Sentinel', () => {
    // Let the Sentinel reconnect: the previous test killed its connection to the server.
    simulation.runTo(simulation.nowUs + 5_000_000);
    for (const line of SENTINEL_COMMANDS) expectSameOutput(line, 's', real.sentinel, ['-p', '26379']);
  }, 120_000);
});
