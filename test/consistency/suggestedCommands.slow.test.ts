/** A printed Replay, Try or Next command runs, keeps the thresholds, and shows the figure beside which it stands. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { lostWritesOf } from '../../src/domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../src/domain/metrics/writeOutage.ts';
import { prepare } from '../../src/load/prepare.ts';
import { formatDowntime } from '../../src/util/text/format.ts';
import { saveCounterexamples } from '../../src/verdict/search/saveCounterexamples.ts';
import { searchTest } from '../support/judging.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import {
  cli,
  deployments,
  faults,
  jsonOf,
  law,
  seeds,
  soundDeployments,
  thresholds,
  writeDeployment,
} from './laws.ts';

const wordsOf = (line) =>
  line
    .replace(/^sentinelsim /, '')
    .match(/'[^']*'|\S+/g)
    .map((word) => word.replaceAll("'", ''));
const downtimeOf = (run) => writeDowntimeOf(run)?.ms ?? 0;

/** Fills in the options that a command names as "(add your --fault and --seed)", from those that were typed. */
function completed(line, typed) {
  const [command, named = ''] = line.split(' (add your ');
  const flags = named.match(/--[a-z-]+/g) ?? [];
  return [...wordsOf(command), ...flags.flatMap((flag) => [flag, typed[typed.indexOf(flag) + 1]])];
}

/** The commands of the last row that take a threshold. */
const nextCommandsOn = (screen, typed) =>
  (screen.slice(screen.search(/^Next /m)).match(/sentinelsim (run|test|explain) [^·\n]*/g) ?? []).map(
    (line) => completed(line, typed),
  );

law(
  'of run, explain and explore',
  fc.record({ deployment: soundDeployments, fault: faults, threshold: thresholds, seed: seeds }),
  3,
  async ({ deployment, fault, threshold, seed }) => {
    const args = [writeDeployment(deployment), '--fault', fault, '--require', threshold, '--seed', seed];
    const [{ observed }] = (await jsonOf(['run', ...args])).expectations;
    const [explain] = nextCommandsOn((await cli(['run', ...args])).out, args);
    const { out } = await cli(explain);
    expect(out.replace(/\s+/g, ' ')).toContain(`observed ${observed}.`);

    for (const [, effect, options] of out.matchAll(/^Fix:((?:.|\n {9})*?)Try (--.*)/gm)) {
      const downtimeMs = downtimeOf(await jsonOf(['run', ...args, ...wordsOf(options)]));
      if (downtimeMs > 0) expect(effect.replace(/\s+/g, ' ')).toContain(formatDowntime(downtimeMs));
    }

    const batch = (await cli(['run', ...args, '--runs', 3])).out;
    const worst = await jsonOf(nextCommandsOn(batch, args)[0]);
    expect(worst.expectations).toMatchObject([{ expect: threshold }]);
    if (downtimeOf(worst) > 0) expect(batch).toContain(formatDowntime(downtimeOf(worst)));

    const study = ['explore', ...args, '--vary', 'hz=10', '--runs', 1, '--workers', 1];
    const [{ command, verdict, figures }] = (await jsonOf(study, temporaryFolder())).variants;
    const shown = await jsonOf(wordsOf(command));
    expect(shown.expectations).toMatchObject([{ expect: threshold, held: verdict === 'PASS' }]);
    expect([downtimeOf(shown), lostWritesOf(shown.clients)]).toEqual(figures.map(({ value }) => value));
  },
);

law(
  'of test',
  fc.record({
    deployment: deployments,
    fault: fc.option(faults, { freq: 2 }),
    threshold: thresholds,
    seed: seeds,
  }),
  2,
  async ({ deployment, fault, threshold, seed }) => {
    const prepared = prepare(writeDeployment(deployment), fault ? { fault: [fault] } : {});
    const settings = { require: [threshold], seed, ...(fault && { runs: 5 }) };
    const options = {
      skipsShrinking: false,
      omitsWorstRuns: false,
      stopsAtFirstFailure: ({ requirement }) => !requirement,
    };
    const { summary, plan } = await searchTest(prepared, settings, options);
    for (const { finding, counterexample, file, replayArgs } of saveCounterexamples(
      summary.findings,
      plan,
      temporaryFolder(),
    )) {
      const { check, verdict, worst } = finding;
      const run = await jsonOf(replayArgs.slice(1));
      if (file === null) expect(replayArgs.join()).toContain(threshold);
      if (verdict === 'falsified') {
        const failures = run.expectations.flatMap(({ held, observed }) => (held ? [] : observed));
        expect(failures, check.name).toContain(counterexample.violation.replace(/^observed /, ''));
      } else if (check.name === 'takes-over') expect(downtimeOf(run)).toBeCloseTo(worst.value);
      else if (check.name === 'lost-writes') expect(lostWritesOf(run.clients)).toBe(worst.value);
    }
  },
);

test('a saved run lasts as long as its open outage has made it', async () => {
  const prepared = prepare('example:basic', {
    change: [{ name: 'quorum', value: '4' }],
    fault: ['crash @master'],
  });
  const { summary, plan } = await searchTest(prepared, { runs: 1 });
  const [{ replayArgs }] = saveCounterexamples(summary.findings, plan, temporaryFolder());
  expect(downtimeOf(await jsonOf(replayArgs.slice(1)))).toBe(
    summary.findings.find(({ check }) => check.name === 'takes-over').worst.value,
  );
});

test('with any threshold, run gives a topology the clients of test', async () => {
  const path = writeDeployment({ change: 'no passwords', form: 'topology', turn: 0, downAfterMs: 1000 });
  const run = await jsonOf(['run', path, '--fault', 'crash @master', '--require', 'failover within 9s']);
  expect(downtimeOf(run)).toBeGreaterThan(1000);
});
