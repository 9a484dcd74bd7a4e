/**
 * `tsx scripts/measure/podConformance.ts [--charts FOLDER] [NAME...]` counts the recordings of a real Kubernetes that some
 * seed reproduces with the default assumptions. It exits with 1 if an outcome is missing, or if `test` misses a loss.
 * With `--predict`, it takes `NAME:FAULT` and prints what the seeds give on the recorder's cluster
 * (docs/contributing/conformance.md).
 */
import { parseArgs } from 'node:util';
import {
  hasSameOutcome,
  isClose,
  manifestOf,
  outcomeOf,
  RECORDED_DEPLOYMENTS,
  recordedTiming,
  recordingsOf,
  SEEDS,
  scenarioOf,
  simulateFault,
  unmatchedOf,
  unnoticedLossesOf,
} from '../../test/conformance/kubernetes/podRecordings.ts';
import { POD_FAULTS } from '../record/kubernetes/plan.ts';

const { values, positionals } = parseArgs({
  options: { charts: { type: 'string' }, predict: { type: 'boolean' } },
  allowPositionals: true,
});
const print = (line: string) => process.stdout.write(`${line}\n`);

function compare(name: string): void {
  const manifest = manifestOf(name, values.charts);
  if (manifest === null) {
    print(`${name}: skipped, because --charts has no ${name}.yaml`);
    return;
  }
  const [base, recordings] = [scenarioOf(manifest), recordingsOf(name)];
  const distant = unmatchedOf(base, recordings, isClose);
  const missed = unmatchedOf(base, distant, hasSameOutcome);
  const { length } = recordings;
  print(
    `${name}: ${length - missed.length} of ${length} outcomes, ${length - distant.length} also with the downtime`,
  );
  for (const real of distant) {
    const what = missed.includes(real) ? 'outcome' : 'downtime';
    print(`  missing ${what}: ${real.fault}, ${outcomeOf(real)}, ${real.downtimeS} s`);
  }
  const { always, unnoticed } = unnoticedLossesOf(manifest, recordings);
  for (const fault of always)
    print(`  ${fault} always lost earlier data: test ${unnoticed.includes(fault) ? 'misses it' : 'fails'}`);
  if (missed.length + unnoticed.length > 0) process.exitCode = 1;
}

function predict(argument: string): void {
  const [name = '', faultName] = argument.split(':');
  const [manifest, fault] = [manifestOf(name, values.charts), POD_FAULTS.find((each) => each === faultName)];
  if (manifest === null || fault === undefined) throw new Error(`${argument} is not NAME:FAULT`);
  const base = scenarioOf(manifest, recordedTiming(0));
  const runs = Array.from({ length: SEEDS }, (_, index) => simulateFault(base, fault, index + 1));
  for (const outcome of new Set(runs.map(outcomeOf))) {
    const timesS = runs.filter((run) => outcomeOf(run) === outcome).map(({ downtimeS }) => downtimeS);
    const downtimeS = [Math.min(...timesS), Math.max(...timesS)].map((time) => Number(time.toFixed(1)));
    print(JSON.stringify({ name, fault, outcome, seeds: timesS.length, downtimeS }));
  }
}

if (values.predict) positionals.forEach(predict);
else (positionals.length > 0 ? positionals : RECORDED_DEPLOYMENTS).forEach(compare);
