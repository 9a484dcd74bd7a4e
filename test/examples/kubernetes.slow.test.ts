import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { prepare } from '../../src/load/prepare.ts';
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

test('a pod that appoints itself is reported as split brain, with advice for its script', async () => {
  const { out } = await runCli(['run', `${FOLDER}/self-appointed-master.yaml`]);
  expect(out).toMatch(/Split brain +2 min/);
  expect(out.replace(/\s+/g, ' ')).toContain('Fix Make the start script wait');
  const verbose = await runCli(['run', `${FOLDER}/self-appointed-master.yaml`, '--verbose']);
  expect(verbose.out).toContain('old-address silent or unreachable');
});

test('a master that returns empty is reported to lose the dataset', async () => {
  const { out } = await runCli(['run', `${FOLDER}/empty-master.yaml`]);
  expect(out).toMatch(/The data set is lost: the master ends with 0 of 1,000 earlier keys/);
});

test('examples/kubernetes loses no write to a killed pod, a container crash or a deletion', async () => {
  const { status, out } = await runCli(['run', 'examples/kubernetes']);
  expect(status).toBe(0);
  expect(out).toMatch(/none was lost/);
  expect(out).not.toContain('Split brain');
  expect(out).toMatch(/Container crash +no failover, .* no lost writes/);
  expect(out).toMatch(/Pod deletion +failover .* no lost writes/);
});
