/** Makes fast-check print a failing run as a scenario file. */

import fc from 'fast-check';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { isAsLoaded } from '../../domain/scenario/preparedRun.ts';
import { counterexampleText } from '../../input/scenarioWriter/counterexampleFile.ts';
import { type CounterexampleOrigin, originOfRun } from '../../input/scenarioWriter/savedSource.ts';

/** All inputs that determine a run. */
export interface ArbitraryRun {
  readonly prepared: PreparedRun;
  readonly seed: number;
}

/** Where the cluster came from, and the entries of `expect` that make the printed scenario fail. */
export type ClusterOrigin = CounterexampleOrigin & { readonly expect?: readonly string[] };

/** A printed scenario refers to the files of a deployment if they describe it, and otherwise lists the nodes. */
export function clusterOriginOf(prepared: PreparedRun): ClusterOrigin {
  return prepared.isDeployment && isAsLoaded(prepared) ? originOfRun(prepared) : { kind: 'arbitrary' };
}

const origins = new WeakMap<PreparedRun, ClusterOrigin>();

export const isDrawnRun = (value: unknown): value is ArbitraryRun => origins.has(Object(value).prepared);

/** A run that a program has changed since it was drawn has no files that describe it. */
export function originOfDrawnRun({ prepared }: ArbitraryRun): ClusterOrigin {
  return origins.get(prepared) ?? { kind: 'arbitrary' };
}

/** Returns a run that fast-check prints as a YAML scenario for `sentinelsim run`. */
export function printableRun(
  prepared: PreparedRun,
  seed: number,
  origin: ClusterOrigin,
): ArbitraryRun & fc.WithToStringMethod {
  origins.set(prepared, origin);
  return {
    prepared,
    seed,
    [fc.toStringMethod]() {
      return `\n${scenarioText(this, origin, 'found by fast-check')}`;
    },
  };
}

/** The scenario file of a run, for the working directory. */
export function scenarioText({ prepared, seed }: ArbitraryRun, origin: ClusterOrigin, about: string): string {
  const head = [`Save as counterexample.yaml, then run: sentinelsim run counterexample.yaml --seed ${seed}`];
  return counterexampleText(prepared.scenario, origin, '.', {
    name: 'counterexample',
    about,
    expect: origin.expect ?? [],
    head,
    seed,
  });
}
