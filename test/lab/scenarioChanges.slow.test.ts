import { expect, test } from 'vitest';
import { nodeNamesOf } from '../../src/domain/deployment/deployment.ts';
import { applyChanges } from '../../src/lab/scenarioChanges.ts';
import { prepare } from '../../src/load/prepare.ts';

const prepared = prepare('examples/lessons/first-failover.yaml');
const namesAfter = (...changes) => nodeNamesOf(applyChanges(prepared, changes).scenario.deployment).join(' ');
const fiveSentinels = { kind: 'value', dial: 'sentinels', value: 5 };

test('added nodes are named like the others', () => {
  expect(namesAfter(fiveSentinels, { kind: 'value', dial: 'replicas', value: 3 })).toBe(
    'r1 r2 r3 r4 s1 s2 s3 s4 s5',
  );
});

test('a link of 0.8.0 keeps the names that its faults refer to', () => {
  const crash = { kind: 'entries', entries: [{ atUs: 0, verb: { do: 'kill', target: ['s-2'] } }] };
  expect(namesAfter(fiveSentinels, crash)).toBe('r1 r2 r3 s1 s2 s3 s-1 s-2');
});
