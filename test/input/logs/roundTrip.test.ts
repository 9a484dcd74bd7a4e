import fc from 'fast-check';
import { expect, test } from 'vitest';
import { unixUs } from '../../../models/calendar.ts';
import type { RunEvent } from '../../../src/domain/document/runDocument.ts';
import { faultsAround } from '../../../src/experiment/arbitraries/faults.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { importLogs } from '../../../src/input/logs/importLogs.ts';
import { logOf } from '../../../src/simulation/console/logs.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';

const example = prepare('examples/redis-ha');
const { deployment } = example.scenario;
const names = [...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
const KINDS = ['kill-master', 'kill', 'pause', 'isolate', 'cut', 'failover'] as const;

function imported(play: Simulation) {
  const { world, nameByAddress } = play.cluster;
  const files = names.map((name) => ({ path: `${name}.log`, text: logOf(play, name).join('\n') }));
  const zeroMs = unixUs(play.zeroUs + world.state.machines[0]!.clockOffsetUs) / 1000;
  return importLogs(files, {
    given: new Map([...nameByAddress].map(([address, name]) => [`${address}:6379`, name])),
    zoneMin: null,
    offsetsMs: new Map(),
    window: () => ({ zeroMs, from: null, to: null, failover: null }),
  });
}

/** What Redis has no line for, or writes whether or not there was anything to load. */
const UNLOGGED = new Set(['writes-refused', 'writes-accepted', 'loading', 'loaded']);

/**
 * As a log has it: no time is compared closer than a line tells it, and that of a delay not at all. A replica that was added while its
 * name did not resolve is called `:6379`, and the import names it.
 */
function told({ event, message }: RunEvent): string {
  if (event === 'next-failover-delay') return event;
  return `${event} ${message.replace(/^slave (:\d+) (\S+)/, 'slave $2$1 $2')}`;
}

function perNode(events: readonly RunEvent[]): Record<string, string[]> {
  const shown = events.filter(({ t, event }) => t >= 1 && !UNLOGGED.has(event));
  return Object.fromEntries(
    names.map((name) => [
      name,
      shown
        .filter(({ node }) => node === name)
        .map(told)
        .sort(),
    ]),
  );
}

test('1 master, 2 replicas, 3 sentinels: the logs of a run are imported as the same events and failovers', () => {
  const faulty = fc.record({ timeline: faultsAround(deployment, { kinds: KINDS }), seed: fc.nat(1_000_000) });
  let failovers = 0;
  fc.assert(
    fc.property(faulty, ({ timeline, seed }) => {
      const scenario = { ...example.scenario, timeline };
      const play = new Simulation({ ...example, isDeployment: false, scenario }, seed, {
        literalTicks: false,
        keepsLogs: true,
      });
      play.runTo();
      const document = play.document();
      const result = imported(play);
      expect(result.strange).toEqual([]);
      expect(perNode(result.document.events)).toEqual(perNode(document.events));
      const outcomes = (found: typeof document.failovers) =>
        found.map(({ epoch, leader, from, to, outcome }) => ({ epoch, leader, from, to, outcome }));
      expect(outcomes(result.document.failovers)).toEqual(outcomes(document.failovers));
      failovers += document.failovers.length;
    }),
    { numRuns: 30 },
  );
  expect(failovers).toBeGreaterThan(10);
});
