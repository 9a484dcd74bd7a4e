/**
 * Spot-checks docs/reference/clients.md, which `npx tsx scripts/generate/clients.ts` generates. That script's `--check`
 * simulates everything; these tests take about a second.
 */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findLibrary, LIBRARIES } from '../../models/client/libraries/index.ts';
import { CONFIGURATIONS, SUBJECTS } from '../../scripts/generate/clients/configurations.ts';
import { measureClients } from '../../scripts/generate/clients/measure.ts';
import { linkOf, outcomeText } from '../../scripts/generate/clients/page.ts';
import { formOf } from '../../src/domain/clients/optionFixes.ts';
import { PROFILES } from '../../src/domain/clients/profiles.ts';
import { shareOf } from '../support/share.ts';

const REGENERATE_HINT = 'npx tsx scripts/generate/clients.ts regenerates the page';
const page = readFileSync('docs/reference/clients.md', 'utf8');
const planned = measureClients('planned', CONFIGURATIONS).outcomes;

test('every modelled library has a section', () => {
  for (const library of Object.keys(LIBRARIES)) expect(page, REGENERATE_HINT).toContain(`\n### ${library}\n`);
});

test('every recommended option has a code sample, and its library lists the trade-offs', () => {
  for (const { tuned } of SUBJECTS.filter((each) => each.tuned !== null)) {
    const { library, version } = findLibrary(tuned.library.like);
    expect(formOf(tuned.library).snippet(tuned.library.options, version)).toContain('mymaster');
    expect(Object.keys(PROFILES[library].costs).length).toBeGreaterThan(0);
  }
});

describe('1 master, 2 replicas, 3 sentinels, SENTINEL FAILOVER', () => {
  test.each(SUBJECTS)(
    'the page shows the outcome for an application that uses $defaults.client',
    (subject) => {
      const rows = page.split('\n').filter((line) => line.startsWith(`| ${linkOf(subject)} |`));
      expect(rows.at(-1), REGENERATE_HINT).toContain(
        `| ${outcomeText(planned.get(subject.defaults.client)!)} |`,
      );
    },
  );

  test.each(shareOf(CONFIGURATIONS, 12))(
    '$client has the same outcome alone as alongside all other clients',
    (configuration) => {
      const alone = measureClients('planned', [configuration]).outcomes;
      const [one, other] = [alone, planned].map((outcomes) => outcomes.get(configuration.client)!);
      expect(outcomeText({ ...one, lost: 0 })).toBe(outcomeText({ ...other, lost: 0 }));
      // The clients share the servers, so the last write before the demotion can fall on either side of it.
      expect(Math.abs(one.lost - other.lost)).toBeLessThanOrEqual(1);
    },
  );
});
