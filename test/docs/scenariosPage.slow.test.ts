/** Checks that docs/reference/scenarios.md is current and that its examples work. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { ACTION_EXAMPLES, EXPECTATION_EXAMPLES } from '../../scripts/generate/scenarios/examples.ts';
import { withScenarioTables } from '../../scripts/generate/scenarios/referenceTables.ts';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { writeFiles } from '../support/inputFiles.ts';

const PAGE = readFileSync('docs/reference/scenarios.md', 'utf8');
const BLOCKS = [...PAGE.matchAll(/^```yaml\n(.*?)^```/gms)].map(([, text]) => text!);
const FIRST = parse(BLOCKS[0]!);
const isExtension = (block: string) => block.startsWith('x-sentinelsim:');

function run(keys: object) {
  const scenario = parseScenario(stringify(keys), 'example.yaml');
  return simulate({ scenario, isDeployment: false, path: '' }, 1).document;
}

test('the tables are current (npx tsx scripts/generate/scenarios.ts)', () => {
  expect(withScenarioTables(PAGE)).toBe(PAGE);
});

test('every key of the schema is on the page', () => {
  const keys = new Set<string>();
  JSON.parse(readFileSync('scenario.schema.json', 'utf8'), (name, value) => {
    if (name === 'properties') for (const key of Object.keys(value)) keys.add(key);
    return value;
  });
  expect([...keys].filter((key) => !new RegExp(`\`${key}\\??\``).test(PAGE))).toEqual([]);
});

test('the first scenario passes', () => {
  expect(run(FIRST).expectations.map(({ held }) => held)).toEqual([true, true]);
});

test.each(BLOCKS.filter((block) => !isExtension(block)))('example %# loads and runs', (block) => {
  const keys = parse(block);
  const topology = 'deployment' in keys ? {} : { topology: FIRST.topology };
  expect(run({ ...topology, ...keys }).final).not.toEqual([]);
});

const POD_ACTIONS = ['crash-container', 'delete-pod', 'drain', 'rollout'];

test.each(Object.entries(ACTION_EXAMPLES))('the example of %s runs', (name, example) => {
  expect(parse(example)).toHaveProperty([name]);
  const base = POD_ACTIONS.includes(name) ? { deployment: 'examples/kubernetes', duration: '2s' } : FIRST;
  expect(run({ ...base, timeline: [parse(example)] }).actions).not.toEqual([]);
});

test.each(Object.entries(EXPECTATION_EXAMPLES))(
  'the example of %s passes in the first scenario',
  (name, example) => {
    expect(Object.keys(parse(example))).toEqual([name]);
    expect(run({ ...FIRST, expect: [parse(example)] }).expectations).toMatchObject([{ held: true }]);
  },
);

test('the x-sentinelsim example loads with examples/redis-ha', () => {
  const override = join(writeFiles({ 'extra.yaml': BLOCKS.find(isExtension)! }), 'extra.yaml');
  const { sentinels, boxes } = loadDeployment('examples/redis-ha/docker-compose.yml', { file: [override] });
  expect(sentinels).toHaveLength(2);
  expect([...boxes.keys()]).toEqual(['host-a']);
});
