import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { defineCluster, prepare, simulate } from '../../src/index.ts';
import { testLayout } from '../../src/lab/layout/testLayout.ts';
import { propertiesOf } from '../../src/properties.ts';
import { EVIDENCE } from '../../src/verdict/evidence.ts';
import { runCli } from '../support/cli.ts';
import { judgeSurvive, judgeTest } from '../support/judging.ts';
import { deployments, jsonOf, law, soundDeployments, thresholds, WARNINGS, writeDeployment } from './laws.ts';

/** It fails no check, with any application. */
const FAULT = 'pause sentinel-0 for 1s';
const EASY_THRESHOLD = 'failovers atMost 9';

const codesOf = ({ knownFailures }) => knownFailures.map(({ code }) => code);

function judgeInLab(path) {
  for (const report of testLayout(prepare(path))) if (report.verdict !== null) return report;
}

/** Ways to ask, each with its caller in the table. */
const ENTRY_POINTS = [
  ['test', (path) => judgeTest(prepare(path), { runs: 12 })],
  ['run', (path) => jsonOf(['run', path])],
  ['run', (path) => jsonOf(['run', path, '--runs', 2])],
  ['run', (path) => jsonOf(['run', path, '--fault', FAULT, '--require', EASY_THRESHOLD])],
  // With a given fault, `test` has the scope of `run`.
  ['run', (path) => judgeTest(prepare(path, { fault: [FAULT] }), { runs: 1 })],
  ['survive', (path) => judgeSurvive(prepare(path))],
  ['lab', judgeInLab],
  ['propertiesOf', (path) => propertiesOf(path)[0]],
  ['simulate', (path) => simulate(path, 1)],
  ['simulate', (path) => defineCluster({ from: path })],
  ['assertions', (path) => defineCluster({ from: path }).start()],
  [
    'check',
    async (path) => ({
      knownFailures: (await jsonOf(['check', path])).findings.map(({ rule }) => ({ code: rule })),
    }),
  ],
];

law(
  'each entry point warns, unless the table says why not',
  fc.record({
    application: fc.constantFrom('another master name in the application', 'an application without Sentinel'),
    harmless: soundDeployments,
  }),
  1,
  async ({ application, harmless }) => {
    const planted = [
      application,
      ...Object.keys(WARNINGS).filter((name) => WARNINGS[name].row !== 'applications'),
    ];
    const path = writeDeployment({ ...harmless, change: [harmless.change, ...planted] });
    for (const [caller, ask] of ENTRY_POINTS) {
      const codes = codesOf(await ask(path));
      for (const { row, otherRow = row, code } of planted.map((name) => WARNINGS[name]))
        expect(codes.includes(code), `${code} from ${ask}`).toBe(
          [row, otherRow].some((each) => !EVIDENCE[each].skippedBy.flat().includes(caller)),
        );
    }
  },
);

law(
  'the entry points agree with test',
  fc.record({ deployment: deployments, threshold: thresholds }),
  2,
  async ({ deployment, threshold }) => {
    const path = writeDeployment(deployment);
    const require = [threshold];
    const tested = await judgeTest(
      prepare(path),
      { require },
      { stopsAtFirstFailure: ({ requirement }) => !requirement },
    );
    const properties = propertiesOf(path, require);
    const throws = properties.toReversed().some(({ property }) => fc.check(property, { numRuns: 1 }).failed);
    expect(throws, 'propertiesOf').toBe(tested.verdict !== 'PASS');
    if (tested.verdict === 'WARN') expect(codesOf(properties[0]), 'propertiesOf').toEqual(codesOf(tested));

    const isBroken = tested.summary.findings.some(
      ({ check, verdict }) => !check.requirement && verdict === 'falsified',
    );
    expect(judgeInLab(path).verdict === 'FAIL', 'lab').toBe(isBroken);
    expect((await judgeSurvive(prepare(path))).verdict, 'survive').not.toBe(isBroken ? 'PASS' : 'FAIL');

    const { verdict } = await jsonOf(['run', path]);
    expect(simulate(path, 1).verdict, 'simulate').toBe(verdict);
    // A topology without expectations gets no verdict.
    if (tested.verdict === 'PASS' && verdict !== null) expect(verdict, 'run').toBe('PASS');
  },
);

test.each(Object.keys(WARNINGS))(
  'propertiesOf fails for %s, and passes like test once the ids of its message are allowed',
  { tags: 'long' },
  async (change) => {
    const path = writeDeployment({ change, form: 'Compose', turn: 0, downAfterMs: 1000 });
    const errorsOf = (allow) =>
      propertiesOf(path, [], { allow }).flatMap(
        ({ property }) => fc.check(property, { numRuns: 1 }).errorInstance ?? [],
      );
    const [{ message }] = errorsOf([]);
    const allow = JSON.parse(/allow: (\[.*\])/.exec(message)[1]);
    expect(errorsOf(allow)).toEqual([]);
    expect((await judgeTest(prepare(path, { set: { allow: allow.join() } }), {})).verdict).toBe('PASS');
  },
);

const withDeadApplication = () =>
  writeDeployment({ change: 'another master name in the application', turn: 0, downAfterMs: 1000 });

test('a run without a verdict names an application that cannot write', async () => {
  expect((await runCli(['run', withDeadApplication(), '--fault', FAULT])).out).toContain(
    'cannot write at all',
  );
});

test('a result that is read after its files are gone does not pass', () => {
  const path = withDeadApplication();
  const result = simulate(path, 1);
  rmSync(path, { recursive: true });
  expect(result.verdict).toBe('WARN');
});

const withIoredis = () =>
  writeDeployment({ change: 'ioredis with its defaults', turn: 0, downAfterMs: 1000 });

test.each(['p99 downtime within 6s', 'downtime within 6s when pause @master for 20s'])(
  'propertiesOf warns of a library that misses "%s"',
  { tags: 'long' },
  (threshold) => {
    const path = withIoredis();
    const compose = parse(readFileSync(`${path}/compose.yaml`, 'utf8'));
    compose['x-sentinelsim'].clientOptions = {
      web6: { socketTimeout: 8000, connectTimeout: 1000, sentinelCommandTimeout: 1000 },
    };
    writeFileSync(`${path}/compose.yaml`, stringify(compose));
    expect(codesOf(propertiesOf(path, [threshold])[0])).toContain('ioredis 6.2');
  },
);

test('explore warns of the library beside a failed built-in check', async () => {
  const args = [
    '--fault',
    'crash redis-0',
    '--fault',
    'crash sentinel-0',
    '--fault',
    'crash sentinel-1',
    '--vary',
    'quorum=1,2',
    '--runs',
    1,
  ];
  const codes = codesOf(await jsonOf(['explore', withIoredis(), ...args, '--require', EASY_THRESHOLD]));
  expect(codes).toContain('ioredis 6.2');
  expect(codes).toContain('takes-over');
});
