/** Draws, predicts, records and compares a batch. Each step stores its result once, so a batch can be resumed. */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stringify } from 'yaml';
import { writeFile } from '../../../src/util/files/writeFiles.ts';
import { groupBy } from '../../../src/util/sorted.ts';
import type { RedisBinaries } from '../../record/redisBinaries.ts';
import { GENERATORS, type Kind, type StoredTrial } from './storedBatch.ts';

export interface Trial {
  readonly kind: Kind;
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
  stored(trial, 'input', () => GENERATORS[trial.kind].draw(trial.seed, trial.programs));

export async function predict(trial: Trial): Promise<unknown> {
  const generator = GENERATORS[trial.kind];
  mkdirSync(trial.folder, { recursive: true });
  const input = await inputOf(trial);
  const file = scenarioFileOf(trial);
  if (!existsSync(file)) writeFile(file, stringify(generator.scenarioOf(input)), '--out');
  return stored(trial, 'prediction', () => generator.predict(file, input));
}

/** Clusters that start together can saturate the processors, which puts their Sentinels into TILT. */
const START_INTERVAL_MS = 4000;

/** Starts no further cluster after `timeMs`. */
export async function record(
  trials: readonly Trial[],
  parallel: number,
  timeMs: number,
  interrupted: AbortSignal,
): Promise<void> {
  const deadline = performance.now() + timeMs;
  const unrecorded = trials.filter((trial) => !existsSync(observationFileOf(trial)));
  let nextStartMs = 0;
  const waitForTurn = (): Promise<void> => {
    const nowMs = performance.now();
    const startMs = Math.max(nowMs, nextStartMs);
    nextStartMs = startMs + START_INTERVAL_MS;
    return sleep(startMs - nowMs, undefined, { signal: interrupted });
  };
  const work = async (pending: Trial[], slot: number): Promise<void> => {
    for (
      let trial = pending.shift();
      trial !== undefined && performance.now() < deadline;
      trial = pending.shift()
    ) {
      const { kind, programs, folder } = trial;
      const log = (_: number, text: string): void =>
        appendFileSync(join(folder, 'recorder.log'), `${text}\n`);
      const [file, input] = [scenarioFileOf(trial), await inputOf(trial)];
      await waitForTurn();
      if (performance.now() >= deadline) return;
      await stored(trial, 'observation', () =>
        GENERATORS[kind].observe(file, input, { programs, hasNamespaces: true, interrupted, slot, log }),
      );
    }
  };
  // One kind at a time: a wrong configuration can saturate the processors, as when a refused replica
  // reconnects without a pause. That would distort the times of a scenario beside it.
  for (const pending of groupBy(unrecorded, ({ kind }) => kind).values()) {
    const outcomes = await Promise.allSettled(
      Array.from({ length: parallel }, (_, slot) => work(pending, slot)),
    );
    if (interrupted.aborted) return;
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }
}

/** Null if the trial has not been recorded. Its events and logs are large, and stay in its folder. */
export async function resultOf(trial: Trial): Promise<StoredTrial | null> {
  const file = observationFileOf(trial);
  if (!existsSync(file)) return null;
  const { kind, seed, programs } = trial;
  const { run: _run, logs: _logs, ...observation } = JSON.parse(readFileSync(file, 'utf8'));
  const [input, prediction] = [await inputOf(trial), await predict(trial)];
  const scenario = GENERATORS[kind].scenarioOf(input);
  const blind = GENERATORS[kind].compare(prediction, observation);
  return {
    kind,
    seed,
    server: programs.version,
    blind,
    replayed: blind,
    observation,
    input,
    scenario,
    prediction,
  };
}
