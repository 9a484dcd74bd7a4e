/** Tells an exception in a property's own code from a violation, and names the property. */

import fc from 'fast-check';
import type { CheckContext, Checker, Property } from '../../../properties/definition/property.ts';
import type { Failure } from '../../experiment/shrinking/failingRun.ts';

/** A failed `expect` or `node:assert` in a check. */
export interface ThrownViolation extends Failure {
  readonly property: Property;
}

const violations = new WeakMap<object, ThrownViolation>();
const checkErrors = new WeakSet<object>();

export const isCheckError = (error: unknown): boolean => checkErrors.has(Object(error));

/** What `fc.pre` throws. Unlike `instanceof`, this recognizes every copy and version of fast-check. */
export const isSkip = (error: unknown): boolean => fc.PreconditionFailure.isFailure(error);

/**
 * Recognizes a failed assertion. Chai, vitest and Node name it `AssertionError`, and Jest adds
 * `matcherResult`.
 */
const isAssertionError = (error: unknown): error is Error =>
  Object(error).name === 'AssertionError' || 'matcherResult' in Object(error);

function namedError(error: unknown, property: Property, { cluster, zeroUs, seed }: CheckContext): unknown {
  const { name } = property;
  if (isCheckError(error) || isSkip(error)) return error;
  if (isAssertionError(error)) {
    const violatedAtMs = (cluster.world.nowUs - zeroUs) / 1000;
    violations.set(error, {
      property,
      violation: error.message.trim().split('\n')[0]!,
      violatedAtMs,
      cause: error,
    });
    return error;
  }
  const { message = String(error), stack } = Object(error) as Partial<Error>;
  // The helpers of `defineProperty` name the property themselves.
  if (error instanceof Error && message.startsWith(`${name}: `)) {
    checkErrors.add(error);
    return error;
  }
  // Keep the error's class, for callers that catch a TypeError or a RangeError.
  const ErrorClass = [TypeError, RangeError].find((each) => error instanceof each) ?? Error;
  const named = new ErrorClass(
    `The check of ${name} threw an exception in a run with seed ${seed}. This is an error in the check, and no counterexample: ${message}`,
    { cause: error },
  );
  const frames = stack?.match(/^\s+at .*/gm) ?? [];
  if (frames.length > 0) named.stack = [`${named.name}: ${named.message}`, ...frames].join('\n');
  checkErrors.add(named);
  return named;
}

/** Wraps a property so that the exceptions of its checker name the property and the seed. */
export function withNamedErrors(property: Property): Property {
  const begin = (context: CheckContext): Checker => {
    const guarded =
      <Argument, Result>(call: (argument: Argument) => Result) =>
      (argument: Argument): Result => {
        try {
          return call(argument);
        } catch (error) {
          throw namedError(error, property, context);
        }
      };
    const checker = guarded((own: CheckContext) => property.begin(own))({
      ...context,
      lookAt: (atUs, callback) => context.lookAt(atUs, guarded<void, void>(callback)),
    });
    return {
      announced: guarded(checker.announced.bind(checker)),
      ...(checker.probed && { probed: guarded(checker.probed.bind(checker)) }),
      ...(checker.acted && { acted: guarded(checker.acted.bind(checker)) }),
      end: guarded(checker.end.bind(checker)),
    };
  };
  return { ...property, begin };
}

/** Returns a failed assertion of a check instead of throwing it. */
export function orViolation<Result>(evaluate: () => Result): Result | ThrownViolation {
  try {
    return evaluate();
  } catch (error) {
    const violation = violations.get(Object(error));
    if (violation === undefined) throw error;
    return violation;
  }
}
