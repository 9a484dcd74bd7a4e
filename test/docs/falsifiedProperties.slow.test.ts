/** Each property of the manual fails once its claim is made false. Other tests run them as written. */
import { readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import * as properties from '../../properties/index.ts';
import * as sentinelsim from '../../src/index.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const [GUIDE, START, CI] = ['docs/properties.md', 'docs/getting-started.md', 'examples/ci/failover.test.ts'];

/** The file, a part of the test's title, the edit, and the error. */
const EDITS = [
  ['README.md', '', 'lost < 2', 'lost < 3', /returning false/],
  [GUIDE, '', 'Math.max(quorum, 3)', 'quorum', /expected false to be true/],
  [
    GUIDE,
    '',
    'minReplicasToWrite: 1, minReplicasMaxLag',
    'minReplicasToWrite: 0, minReplicasMaxLag',
    /less than or equal/,
  ],
  [GUIDE, '', "load: '1mb/s'", "load: '5mb/s'", /no partial-resync/],
  [GUIDE, '', 'downAfter + 1300', 'downAfter + 100', /no \+sdown/],
  [GUIDE, '', /const key = .*/, 'const key = master;', /both won epoch/],
  [GUIDE, '', '.lostWrites === 0', '.lostWrites > 0', /to be 1/],
  [GUIDE, 'downtime within', /downtime within \d+s/, 'downtime within 1s', /within 1s of app: observed/],
  [START, 'downtime within', /downtime within \d+s/, 'downtime within 1s', /within 1s of app: observed/],
  [CI, 'downtime within', /downtime within \d+s/, 'downtime within 1s', /within 1s of app: observed/],
  [CI, 'a master crash', "crash: '@master'", "crash: ['@master', '@sentinels']", /to be 1/],
  [CI, 'on its own', 'defineCluster({', 'defineCluster({ quorum: 1,', /only its own report/],
];

function programsOf(file) {
  const text = readFileSync(file, 'utf8');
  return file === CI
    ? [text]
    : [...text.matchAll(/```ts\n(.*?)```/gs)]
        .map(([, code]) => code)
        .filter((code) => /fast-check|assertProperty/.test(code));
}

/** Runs the tests of a program whose title has this part. A vitest process for each would take seconds to start. */
function runTests(code, titlePart) {
  const runTest = (title, body) => title.includes(titlePart) && body();
  runTest.each = (rows) => (_, body) => rows.map((row) => runTest(row.title, () => body(row)));
  const modules = {
    'fast-check': fc,
    sentinelsim,
    'sentinelsim/properties': properties,
    vitest: { expect, test: runTest, vi: { setConfig() {} } },
  };
  const located = code
    .replace(/'(docker-compose.yml|redis)'/, "'examples/ci'")
    .replace('mustReach', `out: ${JSON.stringify(temporaryFolder())}, mustReach`)
    .replace('configureGlobal({', 'configureGlobal({ ...fc.readConfigureGlobal(),');
  new Function('require', transformSync(located, { loader: 'ts', format: 'cjs' }).code)(
    (name) => modules[name],
  );
}

test.each(EDITS)('%s %s: fails if %s becomes %s', (file, titlePart, from, to, error) => {
  const configured = fc.readConfigureGlobal();
  onTestFinished(() => fc.configureGlobal(configured));
  fc.configureGlobal({ endOnFailure: true, includeErrorInReport: true });
  const code = programsOf(file).find((each) => each.replace(from, to) !== each);
  expect(() => runTests(code.replace(from, to), titlePart)).toThrow(error);
});

test.each(['README.md', GUIDE, START])('every program of %s has an edit', (page) => {
  for (const code of programsOf(page))
    expect(
      EDITS.some(([file, , from, to]) => file === page && code.replace(from, to) !== code),
      code,
    ).toBe(true);
});
