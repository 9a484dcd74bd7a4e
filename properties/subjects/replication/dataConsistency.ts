/** Property: servers with the same replication id and offset hold the same data. */
import { createStream, drawBelow } from '../../../models/random.ts';
import type { RedisState } from '../../../models/redis/index.ts';
import { type Keyspace, keyspaceSize } from '../../../models/redis/keyspace.ts';
import type { Value } from '../../../models/values.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import { forEachServer } from '../../world/clusterQueries.ts';

/**
 * Key counts are compared every two simulated seconds (one probe per second). Comparing all data is
 * expensive, so that happens only at one random instant and at the end.
 */
const PROBES_PER_SIZE_CHECK = 2;

/** Describes a difference between two data sets. Returns null if it finds none. */
type KeyspaceDiff = (one: Keyspace, other: Keyspace) => string | null;

function sizeDifference(one: Keyspace, other: Keyspace): string | null {
  const [oneCount, otherCount] = [keyspaceSize(one), keyspaceSize(other)];
  return oneCount === otherCount ? null : `the key counts differ (${oneCount} and ${otherCount})`;
}

/**
 * A value as text, for comparison. Omits a stream's consumer groups, of which Redis does not replicate every
 * detail.
 */
function contentOf(value: Value | undefined): string | undefined {
  if (typeof value !== 'object') return value;
  if (Array.isArray(value)) return JSON.stringify(value);
  if (value.type === 'stream')
    return JSON.stringify(value.entries.map(({ id, fields }) => [String(id), fields]));
  return JSON.stringify([
    ...(value.type === 'hash' ? value.fields : value.type === 'set' ? value.members : value.scores),
  ]);
}

/** Describes a difference in size, or a key that is missing or has a different value. */
function dataDifference(one: Keyspace, other: Keyspace): string | null {
  const sizeMismatch = sizeDifference(one, other);
  // If both share one map, as a snapshot and its data set do until the next write, the values cannot differ.
  if (sizeMismatch !== null || one.map === other.map) return sizeMismatch;
  for (const [key, value] of one.map) {
    if (contentOf(other.map.get(key)) !== contentOf(value)) return `the values of ${key} differ`;
  }
  return null;
}

function compareServers(scope: PropertyScope, diff: KeyspaceDiff): void {
  const states: RedisState[] = [];
  const names: string[] = [];
  forEachServer(scope.cluster, (state, { name }) => {
    if (state.load !== null) return;
    const matchIndex = states.findIndex(
      ({ offset, replId }) => offset === state.offset && replId === state.replId,
    );
    if (matchIndex >= 0) {
      scope.markExercised();
      const mismatch = diff(states[matchIndex]!.keyspace, state.keyspace);
      const position = `${state.replId} ${state.offset}`;
      if (mismatch !== null)
        scope.fail(`${names[matchIndex]} and ${name} are both at ${position}, but ${mismatch}`);
    }
    states.push(state);
    names.push(name);
  });
}

export const sameDataAtTheSameOffset = defineProperty({
  name: 'same-data-at-the-same-offset',
  dependsOnSettings: true,
  statement: 'Two servers with the same replication ID and offset have the same data.',
  formula:
    'key counts are compared every 2 s, and all data at one random time and at the end; writes to a writable replica violate it',
  exercisedWhen: 'two servers had the same replication ID and offset',
  rules: ['R-OFF-5', 'R-PROMOTE-1', 'R-PSYNC-1', 'R-FULL-4'],
  check(scope) {
    const { seed, zeroUs, lookAt, cluster } = scope;
    const random = createStream(seed, 'properties/same-data');
    lookAt(zeroUs + drawBelow(random, cluster.scenario.durationUs), () =>
      compareServers(scope, dataDifference),
    );
    let probes = 0;
    scope.everySecond(() => {
      if (probes++ % PROBES_PER_SIZE_CHECK === 0) compareServers(scope, sizeDifference);
    });
    scope.atEnd(() => {
      compareServers(scope, dataDifference);
    });
  },
});
