/** Lets our fast-check 4 run a user's property of version 4 or 5. */
import fc from 'fast-check';
import type { FastCheckProperty, SyncProperty } from '../../src/library/fastCheckTypes.ts';

export const isFastCheckProperty = (value: unknown): value is FastCheckProperty<unknown> =>
  ['generate', 'shrink', 'run'].every((method) => typeof Object(value)[method] === 'function');

const asynchronousError = (): TypeError =>
  new TypeError(
    'assertProperty: runs are synchronous, so use fc.property with a predicate that returns no promise.',
  );

/** @throws TypeError if the property is asynchronous. Version 5 shows that only when the predicate returns. */
export function syncPropertyOf(
  property: FastCheckProperty<unknown> & Partial<SyncProperty<unknown>>,
): fc.IProperty<unknown> {
  if (property.isAsync?.()) throw asynchronousError();
  return {
    isAsync: () => false,
    generate: (random, runId) => property.generate(random, runId),
    shrink: (value) => fc.stream(property.shrink(value)),
    run(values) {
      const outcome = property.run(values, {});
      if (typeof outcome?.then === 'function') throw asynchronousError();
      return outcome;
    },
    runBeforeEach: () => property.runBeforeEach?.(),
    runAfterEach: () => property.runAfterEach?.(),
  };
}
