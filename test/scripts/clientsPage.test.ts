/** docs/clients.md, which `npx tsx scripts/clients.ts` writes; its `--check` plays everything, these tests a second's worth. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { LIBRARIES } from '../../models/client/libraries/index.ts';
import { CONFIGURATIONS, PLAIN } from '../../scripts/clients/configurations.ts';
import { measure } from '../../scripts/clients/measure.ts';
import { linkOf, outcomeText } from '../../scripts/clients/page.ts';
import { writingOf } from '../../scripts/clients/writing.ts';
import { MENDS } from '../../src/domain/clients/mends.ts';

const RENEW = 'npx tsx scripts/clients.ts writes it anew';
const page = readFileSync('docs/clients.md', 'utf8');
const planned = measure('planned', CONFIGURATIONS).outcomes;

test('every library that is modelled has a section', () => {
  for (const library of Object.keys(LIBRARIES)) expect(page, RENEW).toContain(`\n### ${library}\n`);
});

test('options that are advised are written as their users write them, with what they cost', () => {
  for (const [library, all] of Object.entries(MENDS)) {
    const { code, costs } = writingOf(library);
    for (const options of all) expect(code(options)).toContain('mymaster');
    expect(Object.keys(costs).length).toBeGreaterThan(0);
  }
});

describe('1 master, 2 replicas, 3 sentinels, SENTINEL FAILOVER', () => {
  test.each(PLAIN)('the page says what an application with $library sees', (configuration) => {
    const rows = page.split('\n').filter((line) => line.startsWith(`| ${linkOf(configuration)} |`));
    expect(rows.at(-1), RENEW).toContain(`| ${outcomeText(planned.get(configuration.client)!)} |`);
  });

  test.each(CONFIGURATIONS)('$client sees the same alone and beside all others', (configuration) => {
    const alone = measure('planned', [configuration]).outcomes;
    const [one, other] = [alone, planned].map((outcomes) => outcomeText(outcomes.get(configuration.client)!));
    expect(one).toBe(other);
  });
});
