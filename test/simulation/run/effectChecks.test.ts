import { describe, expect, test } from 'vitest';
import { intendedActionsOf, markAsDrawn } from '../../../src/domain/runResult/actions/ineffectiveActions.ts';
import { defineCluster } from '../../../src/library/defineCluster.ts';
import { withOnlyFaults } from '../../../src/load/faultOptions.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';

function simulationOf(faults, settings = {}) {
  const { prepared } = defineCluster({ settings: { data: '1mb', ...settings } });
  return new Simulation(
    { ...prepared, isDeployment: false, scenario: withOnlyFaults(prepared.scenario, faults) },
    1,
  );
}

function reasonsIn(simulation) {
  simulation.runTo();
  return (simulation.document().ineffectiveActions ?? []).map(({ reason }) => reason);
}

describe('a restore', () => {
  const RDB = { appendonly: 'no', save: '3600 1' };
  const SERVERS = 'redis-1,redis-2,redis-3';
  const STOP = `shutdown ${SERVERS} for 3s`;
  const RESTORE = 'at: 2s, restore: { node: redis-1, backup: 1 }';

  test.each([
    [[STOP, RESTORE], []],
    [[STOP, `restore ${SERVERS} at 2s`], []],
    [[STOP, RESTORE, 'crash @master at 40s'], []],
    [[RESTORE.replace('1 }', '0 }'), 'crash redis-1 at 3s for 1s'], []],
    [['shutdown redis-1 for 30s', RESTORE], ['other-master']],
    [['shutdown redis-2 for 3s', 'restore redis-2 at 2s'], ['other-master']],
    [[STOP, RESTORE, 'shutdown redis-1 at 40s for 30s', 'restore redis-1 at 45s'], ['other-master']],
    [['restore redis-1'], ['not-loaded']],
    [['restore redis-1', 'shutdown redis-1 at 1s for 2s'], ['file-replaced']],
    [[STOP, RESTORE.replace('1 }', '7 }')], ['no-backup']],
  ])('%j gives %j', (faults, reasons) => {
    expect(reasonsIn(simulationOf(faults, RDB))).toEqual(reasons);
  });

  test('is not loaded beside an AOF', () => {
    expect(reasonsIn(simulationOf([STOP, RESTORE], { ...RDB, appendonly: 'yes' }))).toEqual(['aof-loaded']);
  });

  test('is judged anew after a rewind', () => {
    const simulation = simulationOf([STOP, RESTORE], RDB);
    simulation.runTo(2_500_000);
    const rewind = simulation.checkpoint();
    expect(reasonsIn(simulation)).toEqual([]);
    rewind();
    expect(simulation.document().ineffectiveActions).toMatchObject([{ t: 2000, reason: 'not-loaded' }]);
  });
});

describe('a planned failover', () => {
  const UNWANTED = [
    'at: 0s, command: [redis-2, CONFIG, SET, replica-priority, 0]',
    'at: 15s, command: [redis-1, FAILOVER, TO, redis-2, 6379]',
  ];

  test.each([
    [['failover'], []],
    [['failover', 'failover at 60s'], []],
    [['failover', 'crash @master at 30s'], []],
    [['failover', 'crash sentinel-1 at 10ms'], []],
    [['crash redis-2,redis-3', 'failover at 20s'], ['rejected']],
    [['crash @sentinels', 'failover at 2s', 'crash redis-3 at 20s'], ['no-promotion']],
    [UNWANTED, ['demoted']],
    [[...UNWANTED, 'at: 16s, command: [redis-2, INFO]'], ['demoted']],
  ])('%j gives %j', (faults, reasons) => {
    expect(reasonsIn(simulationOf(faults))).toEqual(reasons);
  });
});

test('a random fault does not hide an action of the user at the same instant', () => {
  const simulation = simulationOf(['restore redis-1 at 1s', 'pause redis-3 at 1s for 1s']);
  const { scenario } = simulation.cluster;
  simulation.runTo(3_000_000);
  markAsDrawn(scenario.timeline.slice(1));
  expect(intendedActionsOf(simulation.document(), scenario)).toHaveLength(1);
  markAsDrawn(scenario.timeline);
  expect(intendedActionsOf(simulation.document(), scenario)).toEqual([]);
});
