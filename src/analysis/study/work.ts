/** Creates and runs the jobs of a study. A job's result is a pure function of the job. */

import { createHash } from 'node:crypto';
import { bitsOf } from '../../../models/random.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import {
  type FaultInjection,
  injectionsOf,
  type Part,
  type Victim,
  victimsOf,
} from '../../experiment/faults/injections.ts';
import { drawnMs } from '../../experiment/faults/lengths.ts';
import type { Fault } from '../../experiment/faults/yearlyRates.ts';
import { readOnce } from '../../experiment/pool/clusterText.ts';
import { measureFault } from '../../experiment/runner/measureFault.ts';
import type { Outcome } from '../../experiment/runner/outcome.ts';
import { plainText } from '../../util/text/plainText.ts';
import { VERSION } from '../../util/version.ts';
import type { Job, JobResult } from './jobs.ts';

/** A fault restricted to the master or to the other nodes. It has no rate: rates weight the results later. */
export interface Trial extends Pick<Fault, 'name' | 'mishap' | 'per' | 'length' | 'timeline'> {
  readonly part: Part;
}

export function trialText({ name, mishap, per, length, part, timeline }: Trial): string {
  return plainText({ name, mishap, per, length, part, timeline });
}

export function jobOf(fields: Omit<Job, 'key'>, build: string): Job {
  const { cluster, fault, seed, first, count } = fields;
  const hash = createHash('sha256').update([VERSION, build, cluster, fault, seed, first, count].join('\n'));
  return { key: hash.digest('hex').slice(0, 32), ...fields };
}

/** The random choices of one run. A given run number has the same seed in every variant. */
export interface Drawn {
  readonly seed: number;
  readonly forMs: number;
  readonly target: Victim;
  readonly injections: readonly FaultInjection[];
}

export function drawn(scenario: Scenario, faultCase: Trial, seed: number, run: number): Drawn {
  const runSeed = bitsOf(seed, `${faultCase.name}/${faultCase.part}/${run}`) >>> 0;
  const forMs = drawnMs(faultCase.length, run, ((bitsOf(runSeed, 'length') >>> 0) + 0.5) / 0x100000000);
  const targets = victimsOf(faultCase, faultCase.part, scenario.deployment);
  const target = targets[(bitsOf(runSeed, 'victim') >>> 0) % targets.length]!;
  return {
    seed: runSeed,
    forMs,
    target,
    injections: injectionsOf(faultCase, target, forMs, scenario.deployment),
  };
}

export function runJob({ key, cluster, fault, seed, first, count }: Job): JobResult {
  const scenario = readOnce<Scenario>(cluster);
  const faultCase = readOnce<Trial>(fault);
  const outcomes = Array.from({ length: count }, (_, index): Outcome => {
    const run = drawn(scenario, faultCase, seed, first + index);
    return measureFault(scenario, run.injections, run.seed);
  });
  return { key, outcomes };
}
