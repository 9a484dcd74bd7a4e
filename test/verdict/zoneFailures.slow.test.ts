/** The loss of a zone fails if the files decide it, and is a WARN if it rests on an assumption. */
import { expect, test } from 'vitest';
import { collectRequirements } from '../../src/experiment/requirements/requirements.ts';
import { prepare } from '../../src/load/prepare.ts';
import { lazy } from '../../src/util/memoize.ts';
import { lintDeployment } from '../../src/verdict/check/findings.ts';
import { EVIDENCE, gatherEvidence } from '../../src/verdict/evidence.ts';
import { filesOf } from '../../src/verdict/filesOf.ts';
import { inZones, PREFERRED_SPREAD, spread, zonedFile } from '../input/kubernetes/zonedManifests.ts';
import { runCli } from '../support/cli.ts';
import { compareTests, judgeSurvive, judgeTest } from '../support/judging.ts';

const TIMING = { 'pod-start': '1s', 'dns-cache': '0s', 'old-address': 'silent' };
const change = Object.entries(TIMING).map(([name, value]) => ({ name, value }));
const preparedWith = (pods, fields) => prepare(zonedFile(pods, fields), { change });
const testOf = (prepared) => judgeTest(prepared, { runs: 12 });

test.each([
  ['two named zones', 'FAIL', 3, inZones(2, spread())],
  ['a preference', 'WARN', 3, inZones(2, PREFERRED_SPREAD)],
  ['four pods in assumed zones', 'WARN', 4, spread()],
])('with %s, each command gives %s', { tags: 'long' }, async (_, verdict, pods, fields) => {
  const prepared = preparedWith(pods, fields);
  const { findings } = lintDeployment(filesOf(prepared));
  const { rule, severity, message } = findings.find((each) => each.rule.id === 'majority-on-one-machine');
  expect([severity, message.includes('assuming')]).toEqual(
    verdict === 'FAIL' ? ['error', false] : ['warning', true],
  );
  for (const result of [await testOf(prepared), await judgeSurvive(prepared)]) {
    expect(result.verdict).toBe(verdict);
    if (verdict === 'WARN') expect(result.knownFailures.map(({ code }) => code)).toContain(rule.id);
  }
});

test('assumed zones are taken down, and judged by the thresholds', () => {
  const prepared = prepare(zonedFile(5, spread()));
  const requirements = collectRequirements(prepared, ['downtime within 1s'], { hasFile: true });
  const [failure] = gatherEvidence('test', { prepared, requirements }, [EVIDENCE.assumedZones]);
  expect(failure.text).toMatch(/when zone-1 is down.*, assuming that the cluster has three zones/);
});

const baseline = lazy(() => testOf(preparedWith(3, inZones(3, spread()))));

test.each([
  ['has two', 'FAIL', inZones(2, spread()), /the zone z\d/],
  ['goes', 'WARN', {}, /no longer spread over zones/],
  ['is only preferred', 'WARN', PREFERRED_SPREAD, /only prefer to be spread/],
])('if a spread over three zones %s, the gate gives %s', async (_, expected, fields, text) => {
  const { verdict, differences } = compareTests(await baseline(), await testOf(preparedWith(3, fields)));
  expect(verdict).toBe(expected);
  expect(differences.map((each) => each.text).join()).toMatch(text);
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
