import fc from 'fast-check';
import { expect, test } from 'vitest';
import { unixUs } from '../../../../models/calendar.ts';
import { importLogs } from '../../../../src/addons/incidents/logs/importLogs.ts';
import { nodeLogOf } from '../../../../src/addons/runbooks/console/nodeLog.ts';
import type { RunEvent } from '../../../../src/domain/runResult/runDocument.ts';
import { faultsAround } from '../../../../src/experiment/arbitraries/faultTimelines.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { Simulation } from '../../../../src/simulation/run/simulation.ts';

const example = prepare('examples/redis-ha');
// An import gives each address one name, so the containers keep theirs.
const { dynamicAddresses, ...wiring } = example.scenario.deployment.wiring;
const deployment = { ...example.scenario.deployment, wiring };
const names = [...deployment.redis, ...deployment.sentinels].map(({ name }) => name);
const KINDS = ['kill-master', 'kill', 'pause', 'isolate', 'cut', 'failover'] as const;

function importSimulationLogs(simulation: Simulation) {
  const { world, nameByAddress } = simulation.cluster;
  const files = names.map((name) => ({ path: `${name}.log`, text: nodeLogOf(simulation, name).join('\n') }));
  const zeroMs = unixUs(simulation.zeroUs + world.state.machines[0]!.clockOffsetUs) / 1000;
  return importLogs(files, {
    userNames: new Map([...nameByAddress].map(([address, name]) => [`${address}:6379`, name])),
    zoneMin: null,
    offsetsMs: new Map(),
    window: () => ({ zeroMs, from: null, to: null, failover: null }),
  });
}

/** Events that Redis does not log, or logs whether or not there was anything to load. */
const UNLOGGED = new Set(['writes-refused', 'writes-accepted', 'loading', 'loaded']);

/**
 * Normalises an event for comparison, dropping the time of a failover delay, which the log only has in whole
 * seconds. A replica that was added while its hostname did not resolve is called `:6379` in the simulation,
 * but gets its name on import.
 */
function comparableText({ event, message }: RunEvent): string {
  if (event === 'next-failover-delay') return event;
  return `${event} ${message.replace(/^slave (:\d+) (\S+)/, 'slave $2$1 $2')}`;
}

function eventsByNode(events: readonly RunEvent[]): Record<string, string[]> {
  // A process that refuses its config file exits before it logs anything with a time.
  const refusals = events.filter(({ event }) => event === 'fatal-config');
  const compared = events.filter(
    ({ t, node, event }) =>
      t >= 1 && !UNLOGGED.has(event) && !refusals.some((each) => each.node === node && each.t === t),
  );
  return Object.fromEntries(
    names.map((name) => [
      name,
      compared
        .filter(({ node }) => node === name)
        .map(comparableText)
        .sort(),
    ]),
  );
}

test('1 master, 2 replicas, 3 Sentinels: importing the logs of a run reproduces its events and failovers', () => {
  const faultsAndSeed = fc.record({
    timeline: faultsAround(deployment, { kinds: KINDS }),
    seed: fc.nat(1_000_000),
  });
  let failovers = 0;
  fc.assert(
    fc.property(faultsAndSeed, ({ timeline, seed }) => {
      const scenario = { ...example.scenario, deployment, timeline };
      const simulation = new Simulation({ ...example, isDeployment: false, scenario }, seed, {
        literalTicks: false,
        keepsLogs: true,
      });
      simulation.runTo();
      const document = simulation.document();
      const result = importSimulationLogs(simulation);
      expect(result.unrecognised).toEqual([]);
      expect(eventsByNode(result.document.events)).toEqual(eventsByNode(document.events));
      // Logs do not tell the order of attempts that begin in the same millisecond.
      const outcomes = (attempts: typeof document.failovers) =>
        attempts
          .map(({ epoch, leader, from, to, outcome }) => ({ epoch, leader, from, to, outcome }))
          .sort((a, b) => a.epoch - b.epoch || a.leader.localeCompare(b.leader));
      expect(outcomes(result.document.failovers)).toEqual(outcomes(document.failovers));
      failovers += document.failovers.length;
    }),
    { numRuns: 30 },
  );
  expect(failovers).toBeGreaterThan(10);
});
