/** Each property of the manual fails once its claim is made false. Other tests run them as written. */
import { transformSync } from 'esbuild';
import fc from 'fast-check';
import { Redis } from 'ioredis';
import { expect, onTestFinished, test } from 'vitest';
import * as sentinelsim from '../../src/index.ts';
import * as properties from '../../src/properties.ts';
import * as testing from '../../src/testing.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { EDITS, GUIDE, programsOf, START } from './manualPrograms.ts';

/** Runs the tests of a program whose title has this part. A vitest process for each would take seconds to start. */
async function runTests(code, titlePart) {
  const results = [];
  const runTest = (title, body) => title.includes(titlePart) && results.push(body());
  runTest.each = (rows) => (_, body) => rows.map((row) => runTest(row.title, () => body(row)));
  const modules = {
    'fast-check': fc,
    ioredis: { Redis },
    sentinelsim,
    'sentinelsim/testing': testing,
    'sentinelsim/properties': properties,
    vitest: { expect, test: runTest, vi: { setConfig() {} } },
  };
  const located = code
    .replace(/'(docker-compose.yml|redis)'/, "'examples/ci'")
    .replace(
      /(?<!start\()\{ seed: /g,
      `{ endOnFailure: true, out: ${JSON.stringify(temporaryFolder())}, seed: `,
    );
  new Function('require', transformSync(located, { loader: 'ts', format: 'cjs' }).code)(
    (name) => modules[name],
  );
  await Promise.all(results);
}

test.each(EDITS)('%s %s: fails if %s becomes %s', async (file, titlePart, from, to, error) => {
  const configured = fc.readConfigureGlobal();
  onTestFinished(() => fc.configureGlobal(configured));
  fc.configureGlobal({ endOnFailure: true, includeErrorInReport: true });
  const code = programsOf(file).find((each) => each.replace(from, to) !== each);
  await expect(runTests(code.replace(from, to), titlePart)).rejects.toThrow(error);
});

test.each(['README.md', GUIDE, START])('every program of %s has an edit', (page) => {
  for (const code of programsOf(page))
    expect(
      EDITS.some(([file, , from, to]) => file === page && code.replace(from, to) !== code),
      code,
    ).toBe(true);
});
