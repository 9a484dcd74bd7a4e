/** Zod schemas for values that occur in several places of a scenario file. */
import * as z from 'zod';
import {
  DURATION,
  DURATION_RANGE,
  explainDuration,
  parseDuration,
  parseDurationRange,
  SIGNED_DURATION,
} from '../../util/text/durations.ts';

export const explain = (signed: boolean) => (issue: { input?: unknown }) =>
  issue.input === undefined ? 'is missing' : explainDuration(issue.input, signed);

/** A duration of zero or more. */
export const duration = z
  .string({ error: explain(false) })
  .regex(DURATION, { error: explain(false), abort: true })
  .refine((text) => parseDuration(text) !== null, { error: explain(false) })
  .meta({ id: 'duration', description: 'a number with a unit: 500us, 20ms, 5s, 3m, 1h' });

/** A duration that may be negative. */
export const signedDuration = z
  .string({ error: explain(true) })
  .regex(SIGNED_DURATION, { error: explain(true), abort: true })
  .refine((text) => parseDuration(text) !== null, { error: explain(true) })
  .meta({ id: 'signedDuration', description: 'a duration that may be negative: -2s' });

const durationRangeError = (issue: { input?: unknown }) => {
  const text = String(issue.input);
  return text.includes('..')
    ? `${text} is no range of durations such as 15s..25s`
    : explainDuration(issue.input);
};

/** A duration, or a range from which the run picks one at random. */
export const durationRange = z
  .string({ error: durationRangeError })
  .refine((text) => parseDurationRange(text) !== null, { error: durationRangeError })
  .meta({
    id: 'durationRange',
    description: 'a duration or a range: 15s..25s',
    pattern: `${DURATION.source}|${DURATION_RANGE.source}`,
  });

const NAME = /^[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$/;

export const name = z
  .string({ error: 'a name is expected' })
  .regex(NAME, {
    error: 'a name begins and ends with a letter or a digit; dots, dashes and underscores may stand between',
  })
  .max(253)
  .meta({ id: 'name' });

/** Node names, host groups or roles such as `@master`. */
export const target = z
  .union([z.string().min(1), z.array(z.string().min(1)).min(1)], {
    error: 'a name, a box, a role such as @master, or a list of these is expected',
  })
  .meta({ id: 'target', description: 'a name, a box, a role such as @master, or a list of these' });

export const groups = z
  .tuple([target, target], { error: 'two groups are expected: [[a, b], [c]]' })
  .meta({ id: 'groups', description: 'two groups: [[a, b], [c]]' });

const LOSS_ERROR = { error: 'a probability from 0 to 1 or a percentage such as 2% is expected' };

const lossSchema = z
  .union(
    [
      z.number().min(0, LOSS_ERROR).max(1, LOSS_ERROR),
      z.string().regex(/^(100(\.0+)?|\d{1,2}(\.\d+)?)%$/, LOSS_ERROR),
    ],
    LOSS_ERROR,
  )
  .meta({ id: 'loss', description: 'part of the packets that is lost: 0.02 or 2%' });

const BUSY_ERROR = { error: 'a percentage from 0% to 95%, or a range such as 0%..60% is expected' };

/**
 * The share of time in which a client's CPU core is busy. At most 95 %, because the queue of a fully busy
 * core grows without bound.
 */
export const busy = z
  .string(BUSY_ERROR)
  .regex(/^([1-8]?\d|9[0-5])%(\.\.([1-8]?\d|9[0-5])%)?$/, BUSY_ERROR)
  .meta({ description: "for so much of its time the application's core has other work: 30%, or 0%..60%" });

export const conditions = {
  latency: duration.optional(),
  jitter: duration.optional(),
  loss: lossSchema.optional(),
};

export const count = z.number({ error: 'a whole number is expected' }).int().min(0).max(1_000_000_000);
export const word = z.union([z.string(), z.number(), z.boolean()], { error: 'a word is expected' });
