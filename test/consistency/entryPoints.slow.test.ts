import fc from 'fast-check';
import { expect } from 'vitest';
import { propertiesOf } from '../../properties/index.ts';
import { EVIDENCE } from '../../src/analysis/verdict/evidence.ts';
import { testLayout } from '../../src/commands/lab/layout/testLayout.ts';
import { defineCluster, prepare, simulate } from '../../src/index.ts';
import { runCli } from '../support/cli.ts';
import { judgeTest } from '../support/judging.ts';
import { deployments, deploymentsWith, jsonOf, law, thresholds, WARNINGS, writeDeployment } from './laws.ts';

const FAULT = 'crash @master for 20s';
const EASY_THRESHOLD = 'failovers atMost 9';

const codesOf = ({ knownFailures }) => knownFailures.map(({ code }) => code);

function judgeInLab(path) {
  for (const report of testLayout(prepare(path))) if (report.verdict !== null) return report;
}

/** Ways to ask, each with its caller in the table. */
const ENTRY_POINTS = [
  ['test', (path) => judgeTest(prepare(path))],
  ['run', (path) => jsonOf(['run', path])],
  ['run', (path) => jsonOf(['run', path, '--runs', 2])],
  ['run', (path) => jsonOf(['run', path, '--fault', FAULT, '--require', EASY_THRESHOLD])],
  // With a given fault, `test` has the scope of `run`.
  ['run', (path) => judgeTest(prepare(path, { fault: [FAULT] }), { runs: 1 })],
  ['survive', (path) => jsonOf(['survive', path, '--runs', 1])],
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

for (const [change, { row, code }] of Object.entries(WARNINGS))
  law(
    'each entry point warns, unless the table says why not',
    deploymentsWith([change]),
    1,
    async (deployment) => {
      const path = writeDeployment(deployment);
      for (const [caller, ask] of ENTRY_POINTS) {
        const isSkipped = EVIDENCE[row].skippedBy.flat().includes(caller);
        expect(codesOf(await ask(path)).includes(code), String(ask)).toBe(!isSkipped);
      }
    },
  );

law(
  'the entry points agree with test',
  fc.record({ deployment: deployments, threshold: thresholds }),
  3,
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
    expect(throws, 'propertiesOf').toBe(['FAIL', 'INCONCLUSIVE'].includes(tested.verdict));
    if (!throws) expect(codesOf(properties[0]), 'propertiesOf').toEqual(codesOf(tested));

    const isBroken = tested.summary.findings.some(
      ({ check, verdict }) => !check.requirement && verdict === 'falsified',
    );
    expect(judgeInLab(path).verdict === 'FAIL', 'lab').toBe(isBroken);
    // It refuses a deployment in which no write succeeds.
    const { status } = await runCli([
      'survive',
      path,
      '--runs',
      '1',
      '--json',
      ...(isBroken ? ['--fail-on', 'warning'] : []),
    ]);
    expect(status !== 0, 'survive').toBe(isBroken);

    const { verdict } = await jsonOf(['run', path]);
    expect(simulate(path, 1).verdict, 'simulate').toBe(verdict);
    if (tested.verdict === 'PASS') expect(verdict, 'run').toBe('PASS');
  },
);
