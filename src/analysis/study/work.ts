/** What a job is made of, and how it is played: a pure function from a job to its result. */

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

/** What is played of a fault: rates weigh the results later. */
export interface Trial extends Pick<Fault, 'name' | 'mishap' | 'per' | 'length' | 'timeline'> {
  readonly part: Part;
}

export function trialText({ name, mishap, per, length, part, timeline }: Trial): string {
  return plainText({ name, mishap, per, length, part, timeline });
}

export function jobOf(work: Omit<Job, 'key'>, build: string): Job {
  const { cluster, fault, seed, first, count } = work;
  const hash = createHash('sha256').update([VERSION, build, cluster, fault, seed, first, count].join('\n'));
  return { key: hash.digest('hex').slice(0, 32), ...work };
}

/** One run, ready to be played; the same number has the same luck in every variant. */
export interface Drawn {
  readonly seed: number;
  readonly forMs: number;
  readonly victim: Victim;
  readonly blows: readonly FaultInjection[];
}

export function drawn(scenario: Scenario, trial: Trial, seed: number, run: number): Drawn {
  const luck = bitsOf(seed, `${trial.name}/${trial.part}/${run}`) >>> 0;
  const forMs = drawnMs(trial.length, run, ((bitsOf(luck, 'length') >>> 0) + 0.5) / 0x100000000);
  const victims = victimsOf(trial, trial.part, scenario.deployment);
  const victim = victims[(bitsOf(luck, 'victim') >>> 0) % victims.length]!;
  return { seed: luck, forMs, victim, blows: injectionsOf(trial, victim, forMs, scenario.deployment) };
}

export function runJob({ key, cluster, fault, seed, first, count }: Job): JobResult {
  const scenario = readOnce<Scenario>(cluster);
  const trial = readOnce<Trial>(fault);
  const outcomes = Array.from({ length: count }, (_, place): Outcome => {
    const run = drawn(scenario, trial, seed, first + place);
    return measureFault(scenario, run.blows, run.seed);
  });
  return { key, outcomes };
}
