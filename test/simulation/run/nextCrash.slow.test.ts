/** The trial of the next crash, against plain runs that have the crash in their timeline. */
import { afterAll, expect, test } from 'vitest';
import { writeDowntimeOf } from '../../../src/domain/metrics/writeOutage.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { nextCrashOfRun } from '../../../src/simulation/run/simulation.ts';
import { shareOf } from '../../support/share.ts';

const ON_SENTINELS = [
  'SENTINEL SET mymaster quorum 4',
  'SENTINEL SET mymaster quorum 1',
  'SENTINEL SET mymaster down-after-milliseconds 900000',
  'SENTINEL SET mymaster down-after-milliseconds 8000',
  'SENTINEL SET mymaster failover-timeout 1',
  'SENTINEL SET mymaster failover-timeout 30000',
  'SENTINEL SET mymaster parallel-syncs 2',
  'SENTINEL SET mymaster auth-pass other',
  'SENTINEL SET mymaster auth-user nobody',
  'SENTINEL SET mymaster rename-command SLAVEOF GONE',
  'SENTINEL REMOVE mymaster',
  'SENTINEL RESET mymaster',
];
const ON_SERVERS = [
  'CONFIG SET replica-priority 0',
  'CONFIG SET replica-priority 50',
  'CONFIG SET masterauth other',
  'CONFIG SET requirepass other',
  'CONFIG SET min-replicas-to-write 2',
  'CONFIG SET min-replicas-to-write 0',
  'CONFIG SET replica-announce-port 1',
  'CONFIG SET repl-backlog-size 2mb',
];
const actionsOn = (commands, targets) =>
  commands.flatMap((command) => targets.map((target) => `command ${target} ${command}`));
const CASES = ['example:basic', 'example:recommended'].flatMap((target) =>
  [
    ...actionsOn(ON_SENTINELS, ['sentinel-1', 'sentinel-1,sentinel-2', '@sentinels']),
    ...actionsOn(ON_SERVERS, ['redis-2', 'redis-2,redis-3', 'redis-1,redis-2,redis-3']),
  ].map((action) => [target, action]),
);

const counts = { cases: 0, spoilt: 0, withoutTrial: 0 };
afterAll(() => {
  if (process.env.SHARE === 'all') process.stdout.write(`${JSON.stringify(counts)}\n`);
});

function plainRun(target, fault) {
  const { document } = simulate(prepare(target, { fault }), 1);
  return { document, downtime: writeDowntimeOf(document) };
}

test.each(shareOf(CASES, 7))('on %s, the trial after "%s" agrees with a plain run', (target, action) => {
  const next = nextCrashOfRun(prepare(target, { fault: [action] }), 1);
  counts.cases++;
  counts.spoilt += Number(next.isSpoilt);
  if (next.trial === null) {
    counts.withoutTrial++;
    expect(plainRun(target, [action, 'command redis-1 PING at 6m']).downtime.isOpen).toBe(true);
    return;
  }

  const { master, atMs } = next.trial;
  const { document, downtime } = plainRun(target, [action, `crash ${master} at ${atMs}ms`]);
  expect(next.survives).toBe(!downtime.isOpen);
  // Both examples survive their first crash.
  expect(next.isSpoilt).toBe(downtime.isOpen);
  const promotion = document.failovers.findLast(({ promotedAt }) => promotedAt > atMs);
  if (next.survives) {
    const [from, to] = downtime.client.gaps.at(-1);
    expect(next).toMatchObject({ downtimeMs: Math.round(to - from), trial: { promoted: promotion.to } });
  }
  // The answer must not rest on the moment that the trial has chosen.
  expect(plainRun(target, [action, 'crash @master at 7m']).downtime.isOpen).toBe(downtime.isOpen);
});
