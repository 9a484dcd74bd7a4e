/** Lets our fast-check 4 run a user's property of version 4 or 5. */
import fc from 'fast-check';
import type { FastCheckProperty } from '../fastCheckTypes.ts';
import type { PredicateOutcome } from './drawnFailure.ts';

/** Version 5 lacks the optional methods of `fc.IRawProperty`. */
type UserProperty = FastCheckProperty<unknown> &
  Partial<Pick<fc.IRawProperty<unknown>, 'isAsync' | 'runBeforeEach' | 'runAfterEach'>> & {
    predicate?: (values: unknown) => unknown;
  };

export const isFastCheckProperty = (value: unknown): value is FastCheckProperty<unknown> =>
  ['generate', 'shrink', 'run'].every((method) => typeof Object(value)[method] === 'function');

export const asynchronousError = (): TypeError =>
  new TypeError(
    'assertProperty takes only a predicate that returns no promise.\nFix: write await assertAsyncProperty(fc.asyncProperty(…)).',
  );

function drawingOf(property: UserProperty): Pick<fc.IRawProperty<unknown>, 'generate' | 'shrink'> {
  return {
    generate: (random, runId) => property.generate(random, runId),
    shrink: (value) => fc.stream(property.shrink(value)),
  };
}

const isPromise = (value: unknown): boolean => typeof Object(value).then === 'function';

/** Version 4 reports a promise as "returning false", so this watches what its predicate returns. */
function runOfVersion4(property: UserProperty, values: unknown): PredicateOutcome {
  let returned: unknown;
  const watched: UserProperty = Object.create(property);
  watched.predicate = (each) => {
    returned = property.predicate!(each);
    return returned;
  };
  const outcome = watched.run(values);
  if (isPromise(returned)) throw asynchronousError();
  return outcome;
}

/** @throws TypeError if the property is asynchronous. That may show only when the predicate returns. */
export function syncPropertyOf(property: UserProperty): fc.IProperty<unknown> {
  if (property.isAsync?.()) throw asynchronousError();
  return {
    ...drawingOf(property),
    isAsync: () => false,
    run(values) {
      if (property.isAsync && property.predicate) return runOfVersion4(property, values);
      const outcome = property.run(values, {});
      if (isPromise(outcome)) throw asynchronousError();
      return outcome;
    },
    runBeforeEach: () => void property.runBeforeEach?.(),
    runAfterEach: () => void property.runAfterEach?.(),
  };
}

/** @throws TypeError for `fc.property` of version 4, which takes the promise of a predicate for a failure. */
export function asyncPropertyOf(property: UserProperty): fc.IAsyncProperty<unknown> {
  if (property.isAsync?.() === false)
    throw new TypeError('assertAsyncProperty takes fc.asyncProperty. For fc.property, use assertProperty.');
  return {
    ...drawingOf(property),
    isAsync: () => true,
    run: async (values) => property.run(values, {}),
    runBeforeEach: async () => property.runBeforeEach?.(),
    runAfterEach: async () => property.runAfterEach?.(),
  };
}
