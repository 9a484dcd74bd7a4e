/**
 * The cases in which real Sentinel does not restore writes. recordedGaps.json has the last write gap of two runs of each
 * scenario on Redis 7.0.15, from `npm run record`.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PHASE_PRECONDITIONS } from '../../properties/subjects/recovery/phasePreconditions.ts';
import { onRepairedPhase } from '../../properties/subjects/recovery/repairedPhase.ts';
import { writesResume } from '../../properties/subjects/recovery/writesResume.ts';
import { parseScenario } from '../../src/index.ts';
import { checkRun, defineProperty } from '../../src/properties.ts';

const FOLDER = 'test/properties/exceptions';
const recorded = JSON.parse(readFileSync(`${FOLDER}/recordedGaps.json`, 'utf8'));

function check(name, edit = (text) => text) {
  let unmet = [];
  const observer = defineProperty({
    name: 'unmet',
    check: (scope) =>
      onRepairedPhase(scope, [], (phase) => {
        unmet = PHASE_PRECONDITIONS.filter((each) => !each.holds(phase)).map((each) => each.name);
      }),
  });
  const scenario = parseScenario(edit(readFileSync(`${FOLDER}/${name}.yaml`, 'utf8')));
  const { document, judgements } = checkRun(scenario, 1, [writesResume, observer]);
  const [fromMs, untilMs] = document.clients[0].gaps.at(-1);
  for (const real of recorded[name]) {
    // One write interval, and one count of the good replicas.
    expect(Math.abs(real[0] - fromMs)).toBeLessThan(1500);
    expect([real[1], untilMs]).toEqual([document.durationMs, document.durationMs]);
  }
  return { unmet, ...judgements[0].verdict };
}

test.each([
  ['partial-partition', 'connected-majority'],
  ['too-few-sentinels', 'nodes-known'],
  ['stuck-leader', 'no-conflicting-leaders'],
  ['no-eligible-replica', 'eligible-replica'],
  ['refused-writes', 'room-for-writes'],
])('%s: writes never resume, as on real servers, and %s is false', (name, precondition) => {
  expect(check(name)).toEqual({
    unmet: expect.arrayContaining([precondition]),
    violation: null,
    witnessed: false,
  });
});

test.each(['', '\n  isRandom: true'])('a command that the files disable is no excuse, with %j', (line) => {
  const { violation } = check('refused-commands', (text) => text.replace('topology:', `topology:${line}`));
  expect(violation).toMatch(/app had no write acknowledged, although s1, s2, s3, r2, r3 were connected/);
});

test.each([
  [
    'Sentinels that refuse each other',
    (text) =>
      text
        .replace('6379 2', '6379 1')
        .replace('s1: &sentinel', 's1:\n      - requirepass one\n      - &sentinel')
        .replaceAll('      - sentinel ', '        - sentinel ')
        .replace('s2: *sentinel', 's2: [*sentinel, requirepass two]')
        .replace('s3: *sentinel', 's3: [*sentinel, requirepass three]'),
  ],
  [
    'replicas that announce an unknown name',
    (text) => text.replaceAll('replicaof r1 6379', 'replicaof r1 6379, replica-announce-ip nowhere'),
  ],
])('%s are no excuse either', (_, edit) => {
  const sound = readFileSync(`${FOLDER}/refused-commands.yaml`, 'utf8').replace(/, 'rename-command .*'/, '');
  const verdictOf = (text) => checkRun(parseScenario(text), 1, [writesResume]).judgements[0].verdict;
  expect(verdictOf(sound)).toMatchObject({ violation: null, witnessed: true });
  expect(verdictOf(edit(sound)).violation).toMatch(/app had no write acknowledged/);
});
