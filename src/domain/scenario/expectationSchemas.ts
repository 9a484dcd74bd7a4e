/** The Zod schemas of the entries under a scenario's `expect` key. */

import * as z from 'zod';
import { lazy } from '../../util/memoize.ts';
import { CHECK_NAMES } from './checkNames.ts';
import { THRESHOLD_NAMES, THRESHOLDS, type ThresholdName } from './thresholdTable.ts';
import { countSchema, durationSchema } from './valueSchemas.ts';

const text = () => z.string().min(1);
const countBounds = () => ({ atMost: countSchema.optional(), atLeast: countSchema.optional() });
const timeBounds = () => ({ atMost: durationSchema.optional(), atLeast: durationSchema.optional() });
/** The client that an expectation applies to. Default: all clients. */
const clientField = () => ({ client: text().optional() });
const eventFilter = () => ({ node: text().optional(), message: text().optional() });

/** Matches the first event with this name, on this node or role, whose message starts with this text. */
const eventMatcherSchema = lazy(() =>
  z
    .union([text(), z.strictObject({ event: text(), ...eventFilter() })], {
      error: 'expected an event name or { event, node, message }',
    })
    .meta({
      id: 'moment',
      description:
        'An event name, or `{ event, node, message }`. The node can be `@leader`, the Sentinel that led the first failover, or `@voters`, the other Sentinels.',
    }),
);

function thresholdSchemas(): Record<ThresholdName, z.ZodType> {
  const entries = THRESHOLD_NAMES.map((name) => {
    const { bounds, noun, takesClient, description } = THRESHOLDS[name];
    const range = noun === null ? timeBounds() : countBounds();
    const fields = {
      ...(bounds === 'deadline' ? { within: durationSchema } : range),
      ...(takesClient && clientField()),
    };
    return [name, z.strictObject({ [name]: z.strictObject(fields).describe(description) })];
  });
  return Object.fromEntries(entries);
}

/** Expectation name → its schema. */
export const expectationSchemas = lazy(
  () =>
    ({
      ...thresholdSchemas(),
      failover: z.strictObject({
        failover: z
          .union(
            [
              z.boolean(),
              z.strictObject({ within: durationSchema.optional(), happens: z.boolean().optional() }),
            ],
            { error: 'expected true, false or { within: 10s }' },
          )
          .describe(THRESHOLDS.failover.description),
      }),
      refused: z.strictObject({
        refused: z
          .strictObject({ kind: text(), ...timeBounds(), ...clientField() })
          .describe(
            'The time from the first to the last error of this kind, for the worst client. If the error never occurs, this passes only with `atMost` and without `atLeast`.',
          ),
      }),
      keys: z.strictObject({
        keys: z
          .strictObject({ node: text(), ...countBounds() })
          .describe('The number of keys on a node at the end. Fails if the node is not running.'),
      }),
      master: z.strictObject({
        master: z
          .string({ error: 'expected a node name' })
          .min(1)
          .describe('The node that most Sentinels report at the end. It must run as a master.'),
      }),
      event: z.strictObject({
        event: z
          .union(
            [text(), z.strictObject({ name: text(), ...eventFilter(), happens: z.boolean().optional() })],
            {
              error: 'expected an event name or { name, node, message, happens }',
            },
          )
          .describe(
            'An event occurs, or never occurs (`happens: false`). `message` matches the start of its message.',
          ),
      }),
      elapsed: z.strictObject({
        elapsed: z
          .strictObject({ from: eventMatcherSchema(), to: eventMatcherSchema(), ...timeBounds() })
          .describe(
            'The time from the first `from` event to the next `to` event. Fails if either is missing.',
          ),
      }),
      check: z.strictObject({
        check: z
          .enum(CHECK_NAMES)
          .describe(`A built-in check of \`test\` passes: ${CHECK_NAMES.join(', ')}.`),
      }),
    }) as const,
);

export type ExpectationName = keyof ReturnType<typeof expectationSchemas>;
