/** Ten false beliefs about the default cluster, each with the faults under which it is tested. */

import type { EventName } from '../../models/events.ts';
import { countResyncs } from '../../src/domain/metrics/resyncs.ts';
import { defineProperty, type PropertyDefinition, type RunConstraints } from '../../src/properties.ts';

type Check = PropertyDefinition['check'];

const never =
  (event: EventName): Check =>
  ({ on, fail }) =>
    on(event, ({ node }) => fail(`${node} logs ${event}`));

const followedBy =
  (first: EventName, second: EventName, withinMs: number): Check =>
  ({ on, at, assert }) => {
    let count = 0;
    on(second, () => void count++);
    on(first, ({ atMs }) => {
      const before = count;
      at(atMs + withinMs, () => assert(count > before, `no ${second} within ${withinMs} ms of ${first}`));
    });
  };

const losesNoWrite: Check = ({ atEnd, assert }) =>
  atEnd(({ summary: { lostWrites } }) => assert(!(lostWrites > 0), `${lostWrites} writes are lost`));

const atMostOneFailover: Check = ({ on, assert }) => {
  let promotions = 0;
  on('+promoted-slave', () => assert(++promotions < 2, 'a second replica is promoted'));
};

const briefDowntime: Check = ({ atEnd, assert }) =>
  atEnd(({ summary: { downtimeMs } }) =>
    assert(downtimeMs <= 10_000, `writes stop for ${Math.round(downtimeMs)} ms`),
  );

const noFullResync: Check = ({ atEnd, assert }) =>
  atEnd(({ result }) => assert(countResyncs(result).full === 0, 'a replica needs a full resync'));

const BELIEFS: Readonly<Record<string, readonly [Check, RunConstraints]>> = {
  'partitions-lose-no-write': [losesNoWrite, { kinds: ['partition'], heals: true }],
  'planned-failovers-lose-no-write': [losesNoWrite, { kinds: ['failover'] }],
  'crashes-cause-one-failover': [atMostOneFailover, { kinds: ['crash'] }],
  'pauses-stop-writes-for-10s-at-most': [briefDowntime, { kinds: ['pause'], heals: true }],
  'shutdowns-need-no-full-resync': [noFullResync, { kinds: ['shutdown'], heals: true }],
  'tilt-needs-a-clock-change': [never('+tilt'), { kinds: ['crash', 'pause'] }],
  'a-leader-finds-a-replica': [never('-failover-abort-no-good-slave'), { kinds: ['crash', 'partition'] }],
  'odown-leads-to-a-leader': [followedBy('+odown', '+elected-leader', 10_000), { kinds: ['crash', 'pause'] }],
  'a-selected-replica-is-promoted': [
    followedBy('+selected-slave', '+promoted-slave', 10_000),
    { kinds: ['crash', 'pause'] },
  ],
  'a-promotion-ends-its-failover': [
    followedBy('+promoted-slave', '+failover-end', 10_000),
    { kinds: ['crash', 'partition'] },
  ],
};

export const falseBeliefs = Object.entries(BELIEFS).map(([name, [check, faults]]) => ({
  ...defineProperty({ name, check }),
  faults,
}));
