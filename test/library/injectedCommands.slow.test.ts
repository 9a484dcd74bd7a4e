import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isWrongCommand } from '../../src/domain/runResult/actions/wrongCommands.ts';
import { defineCluster, Simulation, simulate } from '../../src/index.ts';
import { assertProperty, runOf } from '../../src/properties.ts';
import { forAllFaults, withCluster } from '../../src/testing.ts';

const commands = (...lines) => lines.map((line) => ({ command: line.split(' ') }));

/** Each way to inject entries, one each second. */
const DRIVERS = {
  advance(cluster, entries) {
    const run = cluster.start();
    for (const entry of entries) {
      run.inject(entry);
      run.advance('1s');
    }
  },
  Simulation(cluster, entries) {
    const { scenario } = cluster.prepared;
    const simulation = new Simulation({ ...scenario, failoverTest: undefined, timeline: [] }, 1);
    for (const [index, entry] of entries.entries()) simulation.inject({ ...entry, at: `${index + 1}ms` });
    simulation.runTo(100_000);
  },
  withCluster: (cluster, entries) =>
    withCluster(cluster, async ({ inject, sleep }) => {
      for (const entry of entries) {
        inject(entry);
        await sleep('1s');
      }
    }),
  'the last act of a body': (cluster, entries) =>
    withCluster(cluster, ({ inject }) => {
      for (const entry of entries) inject(entry);
    }),
  'a time after the end of a body': (cluster, entries) =>
    withCluster(cluster, { timeline: entries.map((entry) => ({ ...entry, at: '1h' })) }, () => {}),
  'the last act of a predicate': (cluster, entries) =>
    assertProperty(
      fc.property(fc.constant(1), (seed) => {
        const run = cluster.start({ seed });
        for (const entry of entries) run.inject(entry);
      }),
      { numRuns: 1 },
    ),
  'the timeline of withCluster': (cluster, timeline) =>
    withCluster(cluster, { timeline }, ({ sleep }) => sleep('1s')),
};

describe.each(Object.entries(DRIVERS))('%s', (_, drive) => {
  const outcomeOf = async (entries, options = {}) => drive(defineCluster(options), entries);

  test.each([
    ['redis-3 CONFIG SET apendonly no', 'redis-3 rejected the command CONFIG SET'],
    ['redis-3 CONFIG SET appendonly maybe', 'redis-3 rejected the command CONFIG SET'],
    ['redis-3 REPLICAOF redis-1', 'wrong number of arguments'],
    ['redis-3 AUHT a-password', /unknown command 'AUHT'\n/],
    ['redis-1 SENTINEL FAILOVER mymaster', 'unknown command'],
    ['sentinel-1 SENTINEL SET mymaster quorum none', 'Invalid argument'],
    ['sentinel-1 SENTINEL FAILOVER mymastr', 'No such master'],
    ['redis-1 PFADD visitors a', 'does not simulate PFADD'],
    ['redis-1 CONFIG SET port 7000', "allow: ['not-checked/port']"],
  ])('fails for %s', (line, text) => expect(outcomeOf(commands(line))).rejects.toThrow(text));

  test.each([
    [['redis-2 SET a b']],
    [['redis-2 FAILOVER']],
    [['redis-1 FAILOVER ABORT']],
    [['sentinel-1 SENTINEL REMOVE mymaster', 'sentinel-1 SENTINEL FAILOVER mymaster']],
    [['sentinel-1 SENTINEL MONITOR other 10.9.9.9 6379 2', 'sentinel-2 SENTINEL REMOVE other']],
    [['sentinel-1 SENTINEL MONITOR other 10.9.9.9 6379 2', 'sentinel-1 SENTINEL FAILOVER other']],
  ])('goes on after the refusal of %j', (lines) => outcomeOf(commands(...lines)));

  test('goes on without a command that is allowed', () =>
    outcomeOf(commands('redis-1 PFADD visitors a'), { allow: ['not-checked/pfadd'] }));
});

test('waitFor names the wrong command, and not the event that it prevents', () => {
  const run = defineCluster().start();
  run.inject({ command: ['sentinel-1', 'SENTINEL', 'FAILOVER', 'cache'] });
  expect(() => run.waitFor('+switch-master')).toThrow('No such master');
});

test('forAllFaults reports a wrong command as such, and not as a counterexample', async () => {
  const search = forAllFaults({ numRuns: 1 }, ({ inject, sleep }) => {
    inject({ command: ['r1', 'CONFIG', 'SET', 'apendonly', 'no'] });
    return sleep('1s');
  });
  await expect(search).rejects.toThrow(/^r1 rejected the command/);
});

test('no drawn command is wrong, so a drawn timeline can be injected again', () => {
  const runs = fc.sample(runOf(defineCluster(), { kinds: ['operator', 'crash'], minFaults: 4 }), {
    seed: 1,
    numRuns: 20,
  });
  const sent = runs
    .flatMap(({ prepared, seed }) => simulate(prepared, seed).document.actions)
    .filter(({ reply }) => reply);
  expect(sent.length).toBeGreaterThan(runs.length);
  expect(sent.filter((action) => isWrongCommand(action, ['mymaster']))).toEqual([]);
});
