/** Zod schemas for values that occur in several places of a scenario file. */

import * as z from 'zod';
import { LIMITS } from '../../util/limits.ts';
import {
  DURATION_SYNTAX,
  describeInvalidDuration,
  parseDuration,
  parseDurationRange,
} from '../../util/text/durations.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import type { WorkloadKey } from '../deployment/workloadKeys.ts';
import { WORKLOAD_SETTINGS } from './workloadSettings.ts';

/** An optional key with the description and default that editors and docs/reference/scenarios.md show. */
export function optionalKey<Schema extends z.ZodType>(
  schema: Schema,
  description: string,
  defaultValue?: unknown,
) {
  return schema
    .optional()
    .meta(defaultValue === undefined ? { description } : { description, default: defaultValue });
}

export const durationError = (signed: boolean) => (issue: { input?: unknown }) =>
  issue.input === undefined ? 'is missing' : describeInvalidDuration(issue.input, signed);

/** A duration of zero or more. */
export const durationSchema = z
  .string({ error: durationError(false) })
  .refine((text) => !text.startsWith('-') && parseDuration(text) !== null, {
    error: durationError(false),
    abort: true,
  })
  .meta({
    id: 'duration',
    description:
      'Numbers with units, such as `500us`, `20ms`, `1.5s`, `1m30s`, `2d` or `8 seconds`. At most one year.',
    pattern: `^${DURATION_SYNTAX}$`,
  });

/** A duration that may be negative. */
export const signedDurationSchema = z
  .string({ error: durationError(true) })
  .refine((text) => parseDuration(text) !== null, { error: durationError(true), abort: true })
  .meta({
    id: 'signedDuration',
    description: 'A duration that can be negative, such as `-2s`.',
    pattern: `^-?${DURATION_SYNTAX}$`,
  });

const durationRangeError = (issue: { input?: unknown }) => {
  const text = String(issue.input);
  return text.includes('..')
    ? `${shownValue(text)} is not a valid range of durations, such as 15s..25s`
    : describeInvalidDuration(issue.input);
};

/** A duration, or a range from which the run picks one at random. */
export const durationRangeSchema = z
  .string({ error: durationRangeError })
  .refine((text) => parseDurationRange(text) !== null, { error: durationRangeError })
  .meta({
    id: 'durationRange',
    description: 'A duration, or a range such as `15s..25s`.',
    pattern: `^${DURATION_SYNTAX}(?:\\s*\\.\\.\\s*${DURATION_SYNTAX})?$`,
  });

const NAME = /^[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$/;

export const nameSchema = z
  .string({ error: 'expected a name' })
  .regex(NAME, {
    error:
      'a name may contain only letters, digits, dots, dashes and underscores, and must begin and end with a letter or digit',
  })
  .max(253)
  .meta({
    id: 'name',
    description: 'Letters, digits, dots, dashes and underscores. It begins and ends with a letter or digit.',
  });

/** Node names, host groups or roles such as `@master`. */
export const targetSchema = z
  .union([z.string().min(1), z.array(z.string().min(1)).min(1)], {
    error: 'expected a name, a role such as @master, or a list of these',
  })
  .meta({
    id: 'target',
    description: 'A node, a host, a site, a role such as `"@master"`, or a list of these.',
  });

export const groupPairSchema = z
  .tuple([targetSchema, targetSchema], { error: 'expected two groups, such as [[a, b], [c]]' })
  .meta({ id: 'groups', description: 'Two targets, such as `[[a, b], [c]]`.' });

const LOSS_ERROR = { error: 'expected a probability from 0 to 1 or a percentage such as 2%' };

const lossSchema = z
  .union(
    [
      z.number().min(0, LOSS_ERROR).max(1, LOSS_ERROR),
      z.string().regex(/^(100(\.0+)?|\d{1,2}(\.\d+)?)%$/, LOSS_ERROR),
    ],
    LOSS_ERROR,
  )
  .meta({ id: 'loss', description: 'A fraction or percentage, such as `0.02` or `2%`.' });

const BUSY_ERROR = { error: 'expected a percentage from 0% to 95%, or a range such as 0%..60%' };

/**
 * The share of time in which a client's CPU core is busy. At most 95 %, because the queue of a fully busy
 * core grows without bound.
 */
export const busySchema = z
  .string(BUSY_ERROR)
  .regex(/^([1-8]?\d|9[0-5])%(\.\.([1-8]?\d|9[0-5])%)?$/, BUSY_ERROR);

/** Apart from `WORKLOAD_SETTINGS`, which is in the lab's first download. */
const WORKLOAD_MEANINGS: Readonly<Record<WorkloadKey, string>> = {
  data: 'The size of the initial data, such as `2gb`, counting only the values.',
  load: 'The write traffic of other clients, in bytes of the replication stream, such as `5mb/s`.',
  wait: 'Generic clients send `WAIT` after each write, with their timeout, and count the write only if this many replicas confirm it.',
  valueSize: 'The size of each value of `data`. Default: 100 bytes.',
  keyMemory: 'The measured `used_memory` of one key with its value. Default: an estimate for the version.',
  keysExpire:
    'Whether the keys of `data` have an expiry, so that a `volatile-*` policy can evict them: `yes`, `no` or a percentage.',
  compression: 'How many times smaller a value is in a snapshot. `1` is no compression.',
  savingSpeed: 'How fast a server writes a snapshot, such as `100mb/s`.',
  loadingSpeed: 'How fast a server loads a snapshot or an AOF, such as `200mb/s`.',
  bandwidth: 'The most that the link to one replica carries, in bytes, such as `10mb/s`.',
};

export function workloadField(key: WorkloadKey): z.ZodOptional<z.ZodType<string | number | boolean>> {
  const { expected, parse } = WORKLOAD_SETTINGS[key];
  const meaning = WORKLOAD_MEANINGS[key];
  const error = { error: `expected ${expected}` };
  return optionalKey(
    z
      .union([z.string(), key === 'keysExpire' ? z.boolean() : z.number()], error)
      .refine((value) => parse(String(value)) !== null, error),
    meaning,
  );
}

export const conditionFields = {
  latency: optionalKey(durationSchema, 'The one-way delay of a packet.'),
  jitter: optionalKey(durationSchema, 'The maximum random delay that is added to the latency.'),
  loss: optionalKey(lossSchema, 'The share of packets that is lost.'),
  bandwidth: workloadField('bandwidth'),
};

export const wholeNumberSchema = z.number({ error: 'expected a whole number' }).int().min(0);
export const countSchema = wholeNumberSchema.max(LIMITS.datasetCount);
export const argumentSchema = z.union([z.string(), z.number(), z.boolean()], {
  error: 'expected a string, number or boolean',
});
