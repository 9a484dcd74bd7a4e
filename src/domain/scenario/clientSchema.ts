/** The Zod schema of one entry under a scenario's `clients` key. */

import * as z from 'zod';
import { LIMITS } from '../../util/limits.ts';
import { lazy } from '../../util/memoize.ts';
import { durationText } from '../../util/text/durations.ts';
import { DEFAULT_CLIENT } from './defaults.ts';
import {
  busySchema,
  durationError,
  durationSchema,
  nameSchema,
  optionalKey,
  signedDurationSchema,
} from './valueSchemas.ts';

const text = () => z.string().min(1);

const connectionFields = () => ({
  at: optionalKey(text(), 'The node whose network address the client shares. Default: a separate host.'),
  followsMaster: optionalKey(
    z.boolean(),
    'When a fault begins, move from `at` to the server that is then the master, and go on there as the generic client. For a writer with one connection and `discover`.',
    false,
  ),
  discover: optionalKey(
    z.union([z.literal('sentinel'), z.array(text()).min(1)], {
      error: 'expected the word sentinel or a list of Sentinel names',
    }),
    'The Sentinels to query for the master, in order. `sentinel` means all of them.',
    DEFAULT_CLIENT.discover,
  ),
  master: optionalKey(
    text(),
    'The master name to query. Default: the first one that the first Sentinel monitors.',
  ),
  connect: optionalKey(
    z.string({ error: 'expected a node name' }).min(1),
    'Connect to this Redis node or HAProxy instead of using `discover`. Generic client only.',
  ),
  rediscover: optionalKey(
    z.enum(['on-error', 'always']),
    'Look up the master again after an error, or before every write. Generic client only.',
    DEFAULT_CLIENT.rediscover,
  ),
});

const workloadFields = () => ({
  write: optionalKey(durationSchema, 'The interval between writes. Default: no writes.'),
  reads: optionalKey(durationSchema, 'The interval between reads from a replica. Default: no reads.'),
  connections: optionalKey(
    z
      .int({ error: `expected a number of connections from 1 to ${LIMITS.connectionsPerClient}` })
      .min(1)
      .max(LIMITS.connectionsPerClient),
    `The number of parallel connections (1 to ${LIMITS.connectionsPerClient}). Each runs the same workload.`,
    1,
  ),
  rpush: optionalKey(text(), 'Push each write to this queue with RPUSH. Requires `write`.'),
  blpop: optionalKey(
    z.union([text(), z.strictObject({ queue: text(), timeout: durationSchema.optional() })], {
      error: 'expected a queue name or { queue, timeout }',
    }),
    'Wait for jobs in this queue with BLPOP. Without `timeout`, BLPOP blocks indefinitely.',
  ),
  publish: optionalKey(text(), 'Publish each write on this channel. Requires `write`.'),
  listen: optionalKey(text(), 'Subscribe to this channel.'),
});

const perSentinel = () => {
  const value = z.union([z.string(), z.number()]);
  return z.union([value, z.record(z.string(), value)], {
    error: 'expected a string, or one for each Sentinel name',
  });
};

const credentialFields = () => ({
  user: optionalKey(z.string(), 'The ACL user for the Redis nodes.'),
  password: optionalKey(
    z.union([z.string(), z.number()]),
    'The password for the Redis nodes; `""` for none. Default: that of a `deployment`, none with a `topology`.',
  ),
  sentinelUser: optionalKey(
    perSentinel(),
    'The ACL user for the Sentinels, or a mapping from Sentinel names to users.',
  ),
  sentinelPassword: optionalKey(
    perSentinel(),
    'The password for the Sentinels, or a mapping from their names to passwords. Default: as for `password`.',
  ),
});

const libraryFields = () => ({
  like: optionalKey(
    z.string({ error: 'expected the name of a client library' }).min(1),
    'The client library to simulate, such as `redis-py@7.4`, or a framework such as `celery`. Default: the generic client.',
  ),
  framework: optionalKey(
    text(),
    'The framework that uses the library of `like`. It sets its own options and the form of the advice.',
  ),
  options: optionalKey(
    z.record(z.string(), z.unknown(), { error: 'expected a mapping of client library options' }),
    'Options of that library, under the names that the library uses. Requires `like`.',
  ),
  busy: optionalKey(
    busySchema,
    'CPU load on the core of the application, such as `30%` or `0%..60%` (at most 95%). Requires `like`. Default: the seed picks a light or a heavy load.',
  ),
});

export const clientSchema = lazy(() =>
  z.strictObject({
    name: nameSchema.describe('A unique name. Actions and expectations can refer to it.'),
    ...connectionFields(),
    ...workloadFields(),
    timeout: optionalKey(
      z.union([z.literal('none'), durationSchema], { error: durationError(false) }),
      'How long to wait for a reply. Generic client only.',
      durationText(DEFAULT_CLIENT.timeoutUs!),
    ),
    subscribe: optionalKey(
      z.boolean(),
      'If true, the generic client subscribes to `+switch-master` on every Sentinel. On that event it closes an idle connection, and connects again for its next write. A client that is waiting for a reply ignores the event, so this does not shorten its wait for a paused or unreachable master.',
      DEFAULT_CLIENT.subscribe,
    ),
    ...credentialFields(),
    from: optionalKey(
      signedDurationSchema,
      'When the client starts, relative to time zero.',
      durationText(DEFAULT_CLIENT.fromUs),
    ),
    measuresLossOnly: optionalKey(
      z.boolean(),
      'Count its lost writes in place of those of the other clients if it loses more, and its downtime and errors only where it is named. For a client that is partitioned with the master on purpose.',
      false,
    ),
    ...libraryFields(),
  }),
);
