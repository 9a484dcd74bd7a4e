/** Runs the jobs of a study. A job's result is a pure function of the job. */

import { bitsOf } from '../../../../models/random.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { sampleDurationMs } from '../../../experiment/faults/durationDistributions.ts';
import {
  type AffectedMachines,
  type FaultInjection,
  injectionsOf,
  possibleTargetsOf,
  type TargetGroup,
} from '../../../experiment/faults/studyInjections.ts';
import type { YearlyFault } from '../../../experiment/faults/yearlyRates.ts';
import { deserializeCached } from '../../../experiment/pool/serializeCluster.ts';
import { measureFault } from '../../../experiment/runner/measureFault.ts';
import type { Outcome } from '../../../experiment/runner/outcome.ts';
import { stringifyWithMaps } from '../../../util/text/jsonWithMaps.ts';
import type { Job, JobResult } from './jobs.ts';

/** A fault restricted to the master or to the other nodes. It has no rate: rates weight the results later. */
export interface FaultCase
  extends Pick<YearlyFault, 'name' | 'mishap' | 'per' | 'length' | 'timeline' | 'hitsSite'> {
  readonly part: TargetGroup;
}

export function serializeFaultCase({
  name,
  mishap,
  per,
  length,
  part,
  timeline,
  hitsSite,
}: FaultCase): string {
  return stringifyWithMaps({ name, mishap, per, length, part, timeline, hitsSite });
}

/** The random choices of one run. A given run number has the same seed in every variant. */
export interface SampledRun {
  readonly seed: number;
  readonly forMs: number;
  readonly target: AffectedMachines;
  readonly injections: readonly FaultInjection[];
}

export function sampleRun(scenario: Scenario, faultCase: FaultCase, seed: number, run: number): SampledRun {
  const runSeed = bitsOf(seed, `${faultCase.name}/${faultCase.part}/${run}`) >>> 0;
  const forMs = sampleDurationMs(
    faultCase.length,
    run,
    ((bitsOf(runSeed, 'length') >>> 0) + 0.5) / 0x100000000,
  );
  const targets = possibleTargetsOf(faultCase, faultCase.part, scenario.deployment);
  const target = targets[(bitsOf(runSeed, 'victim') >>> 0) % targets.length]!;
  return {
    seed: runSeed,
    forMs,
    target,
    injections: injectionsOf(faultCase, target, forMs, scenario.deployment),
  };
}

export function runJob({ key, cluster, fault, seed, first, count }: Job): JobResult {
  const scenario = deserializeCached<Scenario>(cluster);
  const faultCase = deserializeCached<FaultCase>(fault);
  const outcomes = Array.from({ length: count }, (_, index): Outcome => {
    const run = sampleRun(scenario, faultCase, seed, first + index);
    return measureFault(scenario, run.injections, run.seed);
  });
  return { key, outcomes };
}
