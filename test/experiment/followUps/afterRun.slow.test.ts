import { join } from 'node:path';
import { expect, test } from 'vitest';
import { afterOptions, afterText } from '../../../src/domain/runResult/followUpText.ts';
import { longFaultMs } from '../../../src/domain/scenario/timeSpans.ts';
import { afterRunOf } from '../../../src/experiment/followUps/afterRun.ts';
import { worseFollowUpsOf } from '../../../src/experiment/followUps/compareStates.ts';
import { followUpsOf } from '../../../src/experiment/followUps/followUpTable.ts';
import { conditionNamed } from '../../../src/simulation/conditions/writeConditions.ts';
import { copyOfRun } from '../../../src/simulation/run/referenceRun.ts';
import { simulatorFor } from '../../../src/simulation/run/simulation.ts';
import { afterRunsOf, followUpFailures } from '../../../src/verdict/followUpFailures.ts';
import { preparedRunOf } from '../../support/diagnosis.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const runOf = (faults, flags = [], target = 'example:basic') =>
  preparedRunOf([target, ...faults.flatMap((each) => ['--fault', each]), ...flags]);
const after = (...args) => afterRunOf(runOf(...args), 1);
const changed = (...settings) => settings.flatMap((each) => ['--change', each]);

const NO_AOF = 'command redis-1 CONFIG SET appendonly no';
const UNFENCED = changed('min-replicas-to-write=0');

test.each([
  ['host-loss', 'writes-stop', ['remove-node sentinel-2']],
  ['host-loss', 'writes-stop', ['command sentinel-3 SENTINEL REMOVE mymaster']],
  ['quick-restart', 'lost-writes', [NO_AOF]],
  ['power-loss', 'lost-writes', ['command redis-1 CONFIG SET appendfsync no']],
  ['power-loss-after-failover', 'lost-writes', ['command @replicas CONFIG SET appendfsync no']],
  ['pause', 'false-failover', ['command @sentinels SENTINEL SET mymaster down-after-milliseconds 100']],
  [
    'other-restarts',
    'downtime',
    ['command redis-1 CONFIG SET repl-diskless-sync-delay 50', 'command redis-1 CONFIG REWRITE at 1s'],
  ],
  ['partition', 'lost-writes', ['command redis-1 CONFIG SET min-replicas-max-lag 0']],
  ['quick-restart-after-failover', 'lost-writes', ['command redis-3 CONFIG SET appendonly no']],
  ['partition-after-failover', 'lost-writes', ['command @replicas CONFIG SET min-replicas-to-write 0']],
  ['host-loss-after-failover', 'writes-stop', ['command sentinel-1 SENTINEL REMOVE mymaster']],
  [
    'rejoin',
    'out-of-sync',
    ['SET masterauth old', 'REWRITE at 1s', 'SET masterauth "" at 2s'].map(
      (each) => `command redis-1 CONFIG ${each}`,
    ),
  ],
  ['crash-after-failover', 'writes-stop', ['command redis-1 CONFIG SET masterauth old']],
  [
    'other-restarts',
    'writes-stop',
    ['SET masterauth old', 'REWRITE at 1s', 'SET masterauth "" at 2s'].map(
      (each) => `command @replicas CONFIG ${each}`,
    ),
  ],
  [
    'crash-after-restarts',
    'writes-stop',
    ['SET replica-priority 0', 'REWRITE at 1s', 'SET replica-priority 100 at 2s'].map(
      (each) => `command @replicas CONFIG ${each}`,
    ),
  ],
])('%s shows %s, which the next crash hides: %j', (name, harm, faults) => {
  expect(after(faults)).toMatchObject({
    nextCrash: { survives: true, isSpoilt: false },
    followUp: { name, harm },
  });
});

test('where no write waits for a replica, one that stays out of sync is the harm', () => {
  expect(after(['command redis-1 CONFIG SET masterauth old'], UNFENCED).followUp).toMatchObject({
    harm: 'out-of-sync',
    trial: { outOfSync: ['redis-1'] },
  });
});

test('on pods, the quick restart is that of the container', () => {
  const result = after(['command redis-0 CONFIG SET appendonly no'], [], 'example:kubernetes');
  expect(afterOptions(result)).toEqual(['--fault', expect.stringMatching(/^crash-container redis-0 at /)]);
});

test('what is bad without the actions too is no warning, and hides nothing', () => {
  const forgetful = changed('appendonly=no', 'save=""');
  expect(after(['command redis-1 PING at 5m'], forgetful).followUp).toBeUndefined();
  expect(after(['command redis-1 CONFIG SET min-replicas-max-lag 0'], forgetful).followUp.name).toBe(
    'partition',
  );
});

test('an outage that has ended is not in the reference, whatever has ended it', () => {
  const restarted = ['crash sentinel-3', 'restart sentinel-3 at 10s'];
  expect(after(restarted).followUp).toBeUndefined();
  const removal = 'command sentinel-2 SENTINEL REMOVE mymaster at 60s';
  expect(after([...restarted, removal]).followUp.name).toBe('host-loss');
});

test('an outage that is left open stays in the reference', () => {
  expect(after(['crash sentinel-3', 'command redis-1 PING']).followUp).toBeUndefined();
  expect(after(['crash sentinel-3', NO_AOF]).followUp.name).toBe('quick-restart');
});

test('a spoilt crash is told alone, and to allow it hides no other harm', () => {
  const faults = ['command @sentinels SENTINEL SET mymaster quorum 4', NO_AOF];
  expect(after(faults).nextCrash.isSpoilt).toBe(true);
  expect(after(faults).followUps.map(({ name }) => name)).toContain('quick-restart');
  expect(after(faults).followUp).toBeUndefined();
  expect(after(faults, ['--set', 'allow=survives-next-crash']).followUp.name).toBe('quick-restart');
});

test('each id accepts only its own fault, and all of them together leave nothing', { tags: 'long' }, () => {
  const faults = [
    NO_AOF,
    'command redis-1 CONFIG SET min-replicas-max-lag 0',
    'command @sentinels SENTINEL SET mymaster quorum 4',
  ];
  const idsWith = (allowed) => {
    const prepared = runOf(faults, allowed.length === 0 ? [] : ['--set', `allow=${allowed}`]);
    const runs = [1, 2].map((seed) => ({ seed, endState: '' }));
    return followUpFailures(afterRunsOf(prepared, runs), prepared.scenario.deployment)
      .flatMap(({ allow }) => allow.split(','))
      .sort();
  };
  const ids = idsWith([]);
  expect(ids).toEqual(
    expect.arrayContaining(['follow-up-faults/quick-restart/lost-writes', 'survives-next-crash/no-master']),
  );
  for (const id of ids) expect(idsWith([id])).toEqual(ids.filter((each) => each !== id));
  expect(idsWith(ids)).toEqual([]);
  expect(idsWith(['follow-up-faults'])).toEqual(ids.filter((id) => id.startsWith('survives-next-crash/')));
});

test('the row tells the worst fault that is not allowed', () => {
  const faults = [NO_AOF, 'remove-node sentinel-2'];
  expect(after(faults).followUp.name).toBe('host-loss');
  expect(after(faults, ['--set', 'allow=follow-up-faults/host-loss']).followUp.name).toBe('quick-restart');
});

test('a fault after a failover does not repeat the harm that it has without one', () => {
  const { followUps } = after(['command redis-1,redis-2,redis-3 CONFIG SET appendonly no']);
  expect(followUps.map(({ name }) => name)).toEqual(['quick-restart']);
});

test('any two states can be compared', () => {
  const stateOf = (flags) => copyOfRun(runOf(['command redis-1 PING'], flags), simulatorFor(1));
  const compare = (flags, referenceFlags) => {
    const state = stateOf(flags);
    const states = { changed: state, reference: () => stateOf(referenceFlags), masterName: 'mymaster' };
    return worseFollowUpsOf(states, followUpsOf(longFaultMs(state.cluster.scenario.deployment, false))).next()
      .value;
  };
  expect(compare(changed('quorum=3'), [])).toMatchObject({ name: 'host-loss', harm: 'writes-stop' });
  expect(compare([], changed('quorum=3'))).toBeUndefined();
});

test.each([
  [['crash @master'], 'min-replicas-to-write 1'],
  [
    ['command @sentinels SENTINEL SET mymaster down-after-milliseconds 900000'],
    'down-after-milliseconds 900000',
  ],
  [['command @sentinels SENTINEL SET mymaster quorum 3'], 'quorum 3'],
])('after %j, the row says why writes would not resume', (faults, setting) => {
  expect(afterText(after(faults), false)).toMatch(new RegExp(`because .*\\(${setting}\\)`));
});

test("a client on the master's host goes down with it, and a stand-in shows the harm", () => {
  const scenario = {
    deployment: 'example:basic',
    clients: [{ name: 'local', write: '100ms', at: 'redis-1' }],
    timeline: [{ at: '0s', 'remove-node': 'sentinel-3' }],
  };
  const { followUp } = after([], [], join(writeFiles({ 's.yaml': JSON.stringify(scenario) }), 's.yaml'));
  expect(followUp).toMatchObject({
    name: 'host-loss',
    trial: { clients: [{ isStandIn: true, downtimeMs: null }] },
  });
});

test.each(['@replicas', '@master,@replicas'])(
  'the obstacle is no timer if %s deny INFO to the Sentinels',
  (target) => {
    const { nextCrash } = after([`command ${target} ACL SETUSER default -@dangerous`], UNFENCED);
    expect(nextCrash.trial.obstacle).toBe(conditionNamed('no-eligible-replica').text);
  },
);

test('after a late promotion, the obstacle is that of the new master, and not the wait for it', () => {
  const slower = 'command @sentinels SENTINEL SET mymaster down-after-milliseconds 100000';
  const { trial } = after(['crash redis-3', slower]).nextCrash;
  expect(trial).toMatchObject({
    promoted: 'redis-2',
    obstacle: expect.stringContaining('min-replicas-to-write'),
  });
});
