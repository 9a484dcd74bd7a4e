import { inspect } from 'node:util';

/** A value as one line of JavaScript, which a user can paste into a test. */
export const literal = (value: unknown): string =>
  inspect(value, { depth: null, breakLength: Number.POSITIVE_INFINITY, compact: true });
