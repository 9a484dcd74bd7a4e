import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { describe, expect, test } from 'vitest';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';

const EXAMPLE = 'examples/redis-ha';
const GOLDEN = new URL('./golden/documents.json', import.meta.url);
/** The golden runs. Any change to a byte of their run results must be intentional. */
const GOLDEN_RUNS = [
  { path: EXAMPLE, seeds: [1, 2, 3, 20_261_123] },
  { path: 'examples/scenarios/manual-failover.yaml', seeds: [1, 2] },
  { path: 'examples/scenarios/partition.yaml', seeds: [1, 2] },
  { path: 'test/properties/counterexamples/no-lost-write.yaml', seeds: [1] },
  { path: 'test/properties/counterexamples/one-writable-master.yaml', seeds: [1] },
  { path: 'test/properties/counterexamples/convergence-always.yaml', seeds: [1] },
];

const documentText = (path: string, seed: number) => JSON.stringify(simulate(prepare(path), seed).document);
const digest = (text: string) => createHash('sha256').update(text).digest('hex');

/** Runs the built program in a worker thread. */
function documentInWorker(path: string, seed: number): Promise<string> {
  const entry = new URL('../../../dist/src/index.js', import.meta.url).href;
  const source = `
    const { parentPort } = require('node:worker_threads');
    (async () => {
      const { prepare, simulate } = await import('${entry}');
      parentPort.postMessage(JSON.stringify(simulate(prepare('${path}'), ${seed}).document));
    })();`;
  return new Promise((resolve, reject) => {
    const worker = new Worker(source, { eval: true });
    worker.once('message', resolve);
    worker.once('error', reject);
  });
}

describe('the failover test of the example deployment', () => {
  test('gives byte-identical run results twice in one process', () => {
    expect(documentText(EXAMPLE, 7)).toBe(documentText(EXAMPLE, 7));
  });

  test('gives the same run result in a worker thread', async () => {
    expect(digest(await documentInWorker(EXAMPLE, 7))).toBe(digest(documentText(EXAMPLE, 7)));
  });

  test('gives different runs for different seeds', () => {
    expect(documentText(EXAMPLE, 7)).not.toBe(documentText(EXAMPLE, 8));
  });
});

test('golden runs are unchanged (UPDATE_GOLDEN=1 accepts new ones)', () => {
  const digests: Record<string, string> = {};
  for (const { path, seeds } of GOLDEN_RUNS) {
    for (const seed of seeds) {
      // `source` has the version, which changes with every release.
      const document = { ...simulate(prepare(path), seed).document, source: '' };
      digests[`${path} --seed ${seed}`] = digest(JSON.stringify(document));
    }
  }
  if (process.env.UPDATE_GOLDEN === '1') writeFileSync(GOLDEN, `${JSON.stringify(digests, null, 2)}\n`);
  expect(digests).toEqual(JSON.parse(readFileSync(GOLDEN, 'utf8')));
});
