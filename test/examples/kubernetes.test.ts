import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { prepare } from '../../src/input/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { runCli } from '../support/cli.ts';

const FOLDER = 'examples/kubernetes-incidents';
const SEEDS = 5;

test.each(readdirSync(FOLDER).filter((name) => name.endsWith('.yaml')))(
  'the incident %s occurs with every seed',
  (name) => {
    const prepared = prepare(`${FOLDER}/${name}`);
    expect(prepared.scenario.expect.length).toBeGreaterThan(0);
    for (let seed = 1; seed <= SEEDS; seed++) {
      const failed = simulate(prepared, seed).document.expectations.filter(({ held }) => !held);
      expect(failed, `seed ${seed}`).toEqual([]);
    }
  },
);

test('examples/kubernetes loses no write to a killed pod, a container crash or a deletion', async () => {
  const { status, out } = await runCli(['run', 'examples/kubernetes']);
  expect(status).toBe(0);
  expect(out).toMatch(/Lost writes +0 of/);
  expect(out).toMatch(/Container crash +no failover, .* no lost writes/);
  expect(out).toMatch(/Pod deletion +failover .* no lost writes/);
});
