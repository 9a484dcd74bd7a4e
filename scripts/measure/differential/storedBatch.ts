/** A recorded batch as one file, which can be replayed without servers. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { writeFile } from '../../../src/util/files/writeFiles.ts';
import { configurations } from './configurations.ts';
import { faults } from './faults.ts';
import type { Disagreement, InputGenerator } from './generator.ts';
import { load } from './load.ts';
import { restarts } from './restarts.ts';

export type Kind = 'configurations' | 'faults' | 'load' | 'restarts';

export const GENERATORS: Readonly<Record<Kind, InputGenerator>> = { configurations, faults, load, restarts };

export const COMMITTED_BATCH = 'test/conformance/differential.jsonl';

/** Holds the input itself, because a later generator draws another one from the seed. */
export interface StoredTrial {
  readonly kind: Kind;
  readonly seed: number;
  readonly server: string;
  readonly input: unknown;
  readonly scenario: object;
  /** Made before the recording, and never updated. */
  readonly prediction: unknown;
  readonly observation: unknown;
  /** How that prediction differs from the observation. */
  readonly blind: readonly Disagreement[];
  /** How the last saved replay differs from it. */
  readonly replayed: readonly Disagreement[];
}

export function readBatch(file: string): StoredTrial[] {
  return readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => JSON.parse(line));
}

export function writeBatch(file: string, trials: readonly StoredTrial[]): void {
  writeFile(file, trials.map((trial) => `${JSON.stringify(trial)}\n`).join(''), '--out');
}

/** Compares the prediction of the present code with the observation. */
export async function replay(trial: StoredTrial): Promise<StoredTrial> {
  const generator = GENERATORS[trial.kind];
  const folder = mkdtempSync(join(tmpdir(), 'sentinelsim-'));
  try {
    const file = join(folder, 'scenario.yaml');
    writeFileSync(file, stringify(trial.scenario));
    return {
      ...trial,
      replayed: generator.compare(await generator.predict(file, trial.input), trial.observation),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
