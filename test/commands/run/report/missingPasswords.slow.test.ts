import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { explainRun, whyNoFailover } from '../../../../src/explain/explain.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { simulate } from '../../../../src/simulation/run/simulate.ts';
import { temporaryFolder } from '../../../support/temporaryFolder.ts';
import { reportText } from './reportText.ts';

/**
 * Copies the example deployment to a temporary folder, without the config lines that contain these
 * directives.
 */
function exampleWithout(...directives: string[]): string {
  const folder = temporaryFolder();
  cpSync('examples/redis-ha', folder, { recursive: true });
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!file.endsWith('.conf')) continue;
    const path = join(folder, file);
    const lines = readFileSync(path, 'utf8').split('\n');
    writeFileSync(
      path,
      lines
        .filter((line) => !directives.some((directive) => line.includes(directive) && !line.startsWith('#')))
        .join('\n'),
    );
  }
  return folder;
}

test('1 master, 2 replicas, 3 sentinels without auth-pass: the report says that the master was marked as down from the start (S-PING-4)', () => {
  const prepared = prepare(exampleWithout('auth-pass'));
  const { document, tests } = simulate(prepared, 1);
  expect(document.events.filter(({ event, t }) => event === '+sdown' && t < 0)).toHaveLength(3);
  expect(document.failovers).toEqual([]);
  const text = reportText(
    document,
    {
      deployment: prepared.scenario.deployment,
      tests,
      replay: '',
      speed: '',
      noFailover: whyNoFailover(explainRun(prepared, 1)),
    },
    { colour: false },
  ).replaceAll(/\s+/g, ' ');
  expect(text).toMatch(/crashes: redis-master requires a password, but .* have no auth-pass/);
  expect(prepared.scenario.deployment.notes.map(({ rule }) => rule)).toContain('missing-auth-pass');
});

test('1 master, 2 replicas, 3 sentinels without masterauth: no replica ever synchronizes (R-RSM-8)', () => {
  const { document } = simulate(prepare(exampleWithout('masterauth')), 1);
  const links = document.final.flatMap((view) =>
    'link' in view && view.role === 'replica' ? [view.link] : [],
  );
  expect(links).not.toContain('up');
  expect(document.clients[0]!.acked).toBe(0);
});
