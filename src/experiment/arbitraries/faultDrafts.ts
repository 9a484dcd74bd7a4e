import fc from 'fast-check';
import { RANDOM_FAULT_MS } from '../../domain/scenario/timeSpans.ts';
import type { FaultKind } from './faultKinds.ts';

/**
 * The numbers that define one fault; all shrink towards 0. `pick` selects the kind, `node` and `other` the
 * targets, and `extra` any further parameter.
 */
export interface FaultDraft {
  readonly pick: number;
  readonly atMs: number;
  readonly forMs: number;
  readonly node: number;
  readonly other: number;
  readonly extra: number;
  readonly staysDown: boolean;
}

const MAX_PICK = 9999;
/** Most properties concern what follows a master crash, and the other kinds each stand for many commands. */
const KIND_FACTORS: Readonly<Record<string, number>> = {
  'kill-master': 4,
  'config-set': 4,
  set: 3,
  replicaof: 2,
  wait: 2,
  handover: 2,
} satisfies Partial<Record<FaultKind, number>>;

/** A time from 0 to `maxMs` that shrinks to whole seconds, then to zero. */
function timeMsArbitrary(maxMs: number): fc.Arbitrary<number> {
  return fc
    .tuple(fc.oneof(fc.constant(0), fc.nat(999)), fc.nat(Math.floor(maxMs / 1000)))
    .map(([ms, seconds]) => Math.min(maxMs, seconds * 1000 + ms));
}

export function faultDraftArbitrary(untilMs: number): fc.Arbitrary<FaultDraft> {
  // After each successful shrink, fast-check retries the earlier fields, so the fields that are hardest to
  // shrink come last.
  return fc.record({
    staysDown: fc.boolean(),
    other: fc.nat(999),
    extra: fc.nat(999),
    node: fc.nat(999),
    pick: fc.nat(MAX_PICK),
    forMs: timeMsArbitrary(RANDOM_FAULT_MS),
    atMs: timeMsArbitrary(untilMs),
  });
}

/**
 * Selects the fault kind of a draft by weight. A smaller `pick` never gives a later entry of `kinds`, so
 * shrinking leads to simpler kinds.
 */
export function faultKindOf<Kind extends string>(
  { pick }: FaultDraft,
  weights: readonly number[],
  kinds: readonly Kind[],
): Kind {
  const kindWeights = kinds.map(
    (kind, index) => weights[index % weights.length]! * (KIND_FACTORS[kind] ?? 1),
  );
  const sum = kindWeights.reduce((all, weight) => all + weight, 0);
  if (sum === 0) return kinds[Math.floor((pick * kinds.length) / (MAX_PICK + 1))]!;
  let rest = (pick * sum) / (MAX_PICK + 1);
  const index = kindWeights.findIndex((weight) => {
    rest -= weight;
    return rest < 0;
  });
  return kinds[index]!;
}
