/** Draws, predicts, records and compares a batch. Each step stores its result once, so a batch can be resumed. */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { writeFile } from '../../src/util/files/writeFiles.ts';
import type { RedisBinaries } from '../record/redisBinaries.ts';
import type { Disagreement, InputGenerator } from './generator.ts';

export interface Trial {
  readonly generator: InputGenerator;
  readonly seed: number;
  readonly programs: RedisBinaries;
  readonly folder: string;
}

async function stored(trial: Trial, name: string, compute: () => Promise<unknown>): Promise<unknown> {
  const file = join(trial.folder, `${name}.json`);
  if (!existsSync(file)) writeFile(file, `${JSON.stringify(await compute())}\n`, '--out');
  return JSON.parse(readFileSync(file, 'utf8'));
}

const scenarioFileOf = ({ folder }: Trial): string => join(folder, 'scenario.yaml');
const observationFileOf = ({ folder }: Trial): string => join(folder, 'observation.json');
const inputOf = (trial: Trial) =>
  stored(trial, 'input', () => trial.generator.draw(trial.seed, trial.programs));

/** Returns the stored prediction, or with `isFresh` that of the present code, which is not stored. */
export async function predict(trial: Trial, isFresh = false): Promise<unknown> {
  const { generator, folder } = trial;
  mkdirSync(folder, { recursive: true });
  const input = await inputOf(trial);
  const file = scenarioFileOf(trial);
  if (!existsSync(file)) writeFile(file, stringify(generator.scenarioOf(input)), '--out');
  const compute = () => generator.predict(file, input);
  return isFresh ? compute() : stored(trial, 'prediction', compute);
}

/** Starts no further cluster after `timeMs`. */
export async function record(
  trials: readonly Trial[],
  parallel: number,
  timeMs: number,
  interrupted: AbortSignal,
): Promise<void> {
  const deadline = performance.now() + timeMs;
  const pending = trials.filter((trial) => !existsSync(observationFileOf(trial)));
  const work = async (slot: number): Promise<void> => {
    for (
      let trial = pending.shift();
      trial !== undefined && performance.now() < deadline;
      trial = pending.shift()
    ) {
      const { generator, programs, folder } = trial;
      const log = (_: number, text: string): void =>
        appendFileSync(join(folder, 'recorder.log'), `${text}\n`);
      const [file, input] = [scenarioFileOf(trial), await inputOf(trial)];
      await stored(trial, 'observation', () =>
        generator.observe(file, input, { programs, hasNamespaces: true, interrupted, slot, log }),
      );
    }
  };
  const outcomes = await Promise.allSettled(Array.from({ length: parallel }, (_, slot) => work(slot)));
  for (const outcome of outcomes)
    if (outcome.status === 'rejected' && !interrupted.aborted) throw outcome.reason;
}

/** Null if the trial has not been recorded. */
export async function disagreementsOf(trial: Trial, isFresh: boolean): Promise<Disagreement[] | null> {
  const file = observationFileOf(trial);
  if (!existsSync(file)) return null;
  return trial.generator.compare(await predict(trial, isFresh), JSON.parse(readFileSync(file, 'utf8')));
}
