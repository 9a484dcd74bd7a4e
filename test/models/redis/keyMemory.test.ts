/** The fixtures are the output of scripts/measure/valueSizeMemory.ts. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { copiedBytesAfter } from '../../../models/redis/copyOnWrite.ts';
import { createKeyspace, populate, takeSnapshot } from '../../../models/redis/keyspace.ts';
import { dataMemory } from '../../../models/redis/memory/keyMemory.ts';
import { parseServerName } from '../../../src/domain/deployment/versions/serverVersion.ts';
import { traitsOf } from '../../../src/domain/deployment/versions/versions.ts';
import { keyLayoutOf } from '../../../src/domain/scenario/keyLayout.ts';
import { chargedEstimate, usedEstimate } from '../../../src/domain/scenario/memoryError.ts';

function expectWithin(bytes, { minBytes, maxBytes }) {
  expect(bytes).toBeGreaterThan(minBytes);
  expect(bytes).toBeLessThan(maxBytes);
}

describe.each(['fitted', 'held-out'])('the stated error covers the %s measurements', (name) => {
  const lines = readFileSync(new URL(`fixtures/memory-${name}.jsonl`, import.meta.url), 'utf8')
    .trim()
    .split('\n');
  test.each(lines.map((line) => JSON.parse(line)))('$server with values of $valueBytes bytes', (real) => {
    const [scenario, node] = [{ dataset: real }, { server: parseServerName(real.server) }];
    const keyspace = createKeyspace();
    populate(keyspace, real.keys, real.valueBytes, real.valueBytes);
    const account = { data: dataMemory(keyspace, keyLayoutOf(scenario, node)), backlog: 0 };
    expectWithin(real.usedBytes, usedEstimate(scenario, node, account));
    expectWithin(real.residentBytes, chargedEstimate(scenario, account));
    for (const { writes, copiedBytes } of real.saves) {
      const copyOnWrite = copiedBytesAfter(
        writes,
        takeSnapshot(keyspace),
        account.data,
        traitsOf(node.server),
      );
      expectWithin(real.residentBytes + copiedBytes, chargedEstimate(scenario, { ...account, copyOnWrite }));
    }
  });
});
