/** The loss of a zone fails if the files decide it, and is a WARN if it rests on an assumption. */
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { EVIDENCE, gatherEvidence } from '../../../src/analysis/verdict/evidence.ts';
import { collectRequirements } from '../../../src/experiment/requirements/requirements.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { inZones, PREFERRED_SPREAD, spread, zonedFile } from '../../input/kubernetes/zonedManifests.ts';
import { runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const TIMING = ['--change', 'pod-start=1s', '--change', 'dns-cache=0s', '--change', 'old-address=silent'];

async function resultOf(command, file, ...flags) {
  const out = command === 'test' ? ['--out', temporaryFolder()] : [];
  const args = [command, file, ...TIMING, ...out, ...flags];
  return JSON.parse((await runCli([...args, '--json'])).out);
}

test.each([
  ['FAIL', 3, inZones(2, spread())],
  ['WARN', 3, inZones(2, PREFERRED_SPREAD)],
  ['WARN', 4, spread()],
])('each command gives %s for %i pods with %j', async (verdict, pods, fields) => {
  const file = zonedFile(pods, fields);
  const { findings } = await resultOf('check', file);
  const finding = findings.find(({ rule }) => rule === 'majority-on-one-machine');
  expect(finding.severity).toBe(verdict === 'FAIL' ? 'error' : 'warning');
  expect(finding.message.includes('assuming')).toBe(verdict === 'WARN');
  for (const result of [
    await resultOf('test', file, '--runs', '12'),
    await resultOf('survive', file, '--runs', '1'),
  ]) {
    expect(result.verdict).toBe(verdict);
    if (verdict === 'WARN') expect(result.knownFailures.map(({ code }) => code)).toContain(finding.rule);
  }
});

test('assumed zones are taken down, and judged by the thresholds', () => {
  const prepared = prepare(zonedFile(5, spread()));
  const requirements = collectRequirements(prepared, ['downtime within 1s'], { hasFile: true });
  const [failure] = gatherEvidence('test', { prepared, requirements }, [EVIDENCE.assumedZones]);
  expect(failure.text).toMatch(/when zone-1 is down.*, assuming that the cluster has three zones/);
});

test.each([
  ['FAIL', inZones(2, spread()), /the zone z\d/],
  ['WARN', {}, /no longer spread over zones/],
  ['WARN', PREFERRED_SPREAD, /only prefer to be spread/],
])('the gate gives %s if a spread over three zones becomes %j', async (verdict, fields, text) => {
  const [baseline, target] = [inZones(3, spread()), fields].map((each) => dirname(zonedFile(3, each)));
  const { out } = await runCli([
    'test',
    target,
    '--baseline',
    baseline,
    '--runs',
    '12',
    ...TIMING,
    '--out',
    temporaryFolder(),
  ]);
  expect(out.slice(0, 4)).toBe(verdict);
  expect(out.replace(/\s+/g, ' ')).toMatch(text);
});

test('the report of a lost node assumes a working DNS, and that of a crash does not', async () => {
  const file = zonedFile(3, {});
  const assumesDns = async (fault) =>
    (await runCli(['run', file, '--fault', fault])).out.includes('a working DNS');
  expect([await assumesDns('down node-b for 5s'), await assumesDns('crash db-1 for 5s')]).toEqual([
    true,
    false,
  ]);
});
