// biome-ignore-all lint/suspicious/noExplicitAny: these stand for the classes of any build of fast-check
/**
 * Structural types for the properties and arbitraries that pass between the user's fast-check and ours. TypeScript
 * rejects the classes of version 4 for those of version 5, and those of the ESM build for those of the CommonJS build.
 */
import type * as fc from 'fast-check';

/** A property of fast-check 4 or 5. */
export interface FastCheckProperty<Values> {
  generate(random: any, runId?: number): any;
  shrink(value: any): any;
  run(values: Values, context?: any): any;
}

/** A property that `fc.assert` of either version accepts. Version 4 runs it synchronously. */
export interface SyncProperty<Values> extends FastCheckProperty<Values> {
  isAsync(): false;
  runBeforeEach: () => void;
  runAfterEach: () => void;
}

/** An arbitrary of fast-check 4 or 5. */
export interface FastCheckArbitrary<Value> {
  generate(random: any, biasFactor: number | undefined): { readonly value: Value };
  canShrinkWithoutContext(value: unknown): boolean;
  shrink(value: any, context: unknown): unknown;
}

/** An arbitrary that either version accepts. */
export interface Arbitrary<Value> {
  generate(random: any, biasFactor: number | undefined): fc.Value<Value>;
  canShrinkWithoutContext(value: unknown): value is Value;
  shrink(value: Value, context: unknown): fc.Stream<fc.Value<Value>>;
  /** Calls resolve to the first signature. This one makes the type assignable to that of any build. */
  shrink(value: Value, context: unknown): any;
  filter<Subset extends Value>(refinement: (value: Value) => value is Subset): Arbitrary<Subset>;
  filter(predicate: (value: Value) => boolean): Arbitrary<Value>;
  map<Mapped>(mapper: (value: Value) => Mapped, unmapper?: (mapped: unknown) => Value): Arbitrary<Mapped>;
  chain<Next>(chainer: (value: Value) => FastCheckArbitrary<Next>): Arbitrary<Next>;
}
