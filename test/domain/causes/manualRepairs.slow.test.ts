/** Plays each repair that the reports advise on a broken cluster with a password, which must then survive a crash. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { KNOWN_CAUSES } from '../../../src/domain/causes/allCauses.ts';
import { withNames } from '../../../src/domain/causes/cause.ts';
import * as table from '../../../src/domain/causes/manualRepairs.ts';
import { defineCluster } from '../../../src/library/defineCluster.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const { stepsText, commandsText, ...REPAIRS } = table;
const PASSWORD = 'fig-and-walnut';
const HOSTS = { r1: '10.0.0.11', r2: '10.0.0.12', r3: '10.0.0.13' };
const SENTINELS = ['s1', 's2', 's3'];
const SOUND = 'sentinel monitor m 10.0.0.11 6379 2';

function start(
  {
    monitors = [SOUND, SOUND, SOUND],
    lines = [],
    serverLines = [],
    clients = [{ name: 'app', write: '1s' }],
  },
  seed,
) {
  const server = [`requirepass ${PASSWORD}`, `masterauth ${PASSWORD}`, 'repl-timeout 15', ...serverLines];
  const replica = [...server, `replicaof ${HOSTS.r1} 6379`];
  const sentinel = (index) => [
    ...monitors[index].split('\n'),
    `sentinel auth-pass m ${PASSWORD}`,
    'sentinel down-after-milliseconds m 3000',
    'sentinel failover-timeout m 10000',
    ...lines,
  ];
  const topology = {
    redis: { r1: server, r2: replica, r3: replica },
    sentinels: Object.fromEntries(SENTINELS.map((name, index) => [name, sentinel(index)])),
    wiring: { addresses: { ...HOSTS, s1: '10.0.0.21', s2: '10.0.0.22', s3: '10.0.0.23' } },
  };
  const scenario = { name: 'broken', topology, duration: '1s', clients };
  const folder = writeFiles({ 'broken.yaml': JSON.stringify(scenario) });
  return defineCluster({ from: join(folder, 'broken.yaml') }).start({ seed });
}

const send = (run, node, command) => run.inject({ command: [node, ...command.split(' ')] });
const runningServers = (run) => run.servers.filter((node) => run.server(node).status === 'running');

/** As a person would type them: one node after the other, with the placeholders filled in. */
function play(run, { steps }, { server = 'r1', master = 'r1', name = 'm', setting = {} }) {
  const values = { HOST: HOSTS[master], PORT: '6379', QUORUM: '2', PASSWORD, VALUE: '3000', ...setting };
  const nodes = {
    'each Sentinel': SENTINELS,
    'one Sentinel': ['s1'],
    'each server': runningServers(run),
    'the server': [server],
    'each other server': runningServers(run).filter((node) => node !== server),
  };
  for (const { on, commands, pauseSec = 3 } of steps) {
    for (const node of nodes[on]) {
      for (const command of commands) {
        send(
          run,
          node,
          withNames(command, { name }).replace(/\w+/g, (word) => values[word] ?? word),
        );
        run.advance('1s');
      }
      run.advance(`${pauseSec}s`);
    }
  }
}

/** The master, if it is the only one, every Sentinel names it, and every other running server follows it. */
function agreedMaster(run) {
  const { master } = run.sentinel('s1', 'm');
  const follows = (node) => {
    const state = run.server(node);
    return node === master ? state.role === 'master' : state.master === master && state.link === 'up';
  };
  const isNamed = SENTINELS.every((node) => run.sentinel(node, 'm').master === master);
  return isNamed && runningServers(run).includes(master) && runningServers(run).every(follows)
    ? master
    : null;
}

/** A Sentinel that monitors anew has the default down-after-milliseconds of 30 s. */
function survivesCrash(run, intended) {
  run.advance('30s');
  const master = intended ?? agreedMaster(run);
  // A master that keeps being demoted can look healthy for a moment.
  for (let sample = 0; sample < 8; sample++) {
    if (master === null || agreedMaster(run) !== master) return false;
    run.advance('5s');
  }
  run.inject({ crash: master });
  run.advance('60s');
  return agreedMaster(run) !== null;
}

const OUTDATED = `sentinel monitor m 10.0.9.11 6379 2\nsentinel config-epoch m 3\nsentinel current-epoch 3`;
const knownPeer = (host, id) => `sentinel known-sentinel m ${host} 26379 ${id.repeat(40)}`;
const outdatedWithPeer = (host, id) => `${OUTDATED}\n${knownPeer(host, id)}`;
const SAVED_ADDRESSES = {
  monitors: [
    outdatedWithPeer('10.0.0.22', 'b'),
    outdatedWithPeer('10.0.0.21', 'a'),
    outdatedWithPeer('10.0.0.21', 'a'),
  ],
};

/** The Sentinels come back too late to end it with a failover. */
function makeCycle(run) {
  run.inject({ crash: [...SENTINELS, 'r1'] });
  run.advance('50ms');
  run.inject({ start: 'r1' });
  run.advance('25ms');
  send(run, 'r1', `REPLICAOF ${HOSTS.r2} 6379`);
  run.advance('60s');
  run.inject({ start: SENTINELS });
}

function restartServers(run) {
  run.inject({ crash: run.servers });
  run.advance('100ms');
  run.inject({ start: run.servers });
  run.advance('500ms');
}

const waitTenMinutes = (run) => {
  for (const node of ['s2', 's3']) send(run, node, 'SENTINEL SET m down-after-milliseconds 600000');
};
const SAME_EPOCH = `${SOUND}\nsentinel config-epoch m 3\nsentinel current-epoch 3`;

/**
 * By repair, the states for which it is advised. `isHarmless` marks one that survives a crash as it is, and `master: null`
 * one after which any server may be the master. `finish` is what the user does next, and returns false if it does harm.
 */
const STATES = {
  START_MONITORING: {
    'no Sentinel monitors the master': {
      damage(run) {
        for (const node of SENTINELS) send(run, node, 'SENTINEL REMOVE m');
      },
    },
  },
  ENABLE_AOF: {
    'only the edited files have appendonly yes, and the servers restart': {
      serverLines: ['appendonly yes'],
      master: null,
      damage(run) {
        for (const node of run.servers) send(run, node, 'CONFIG SET appendonly no');
      },
      finish(run) {
        run.advance('10s');
        const { keys } = run.server('r1');
        for (const key of ['a', 'b', 'c']) send(run, 'r1', `SET ${key} 1`);
        run.advance('3s');
        restartServers(run);
        return run.server('r1').keys >= keys + 3;
      },
    },
  },
  SET_ON_SERVERS: {
    'no server may be promoted, and all restart': {
      serverLines: ['replica-priority 0'],
      setting: { SETTING: 'replica-priority', VALUE: '100' },
      finish: restartServers,
    },
  },
  SET_ON_SENTINELS: {
    'two Sentinels wait ten minutes': {
      damage: waitTenMinutes,
      setting: { SETTING: 'down-after-milliseconds' },
    },
  },
  FAIL_OVER_TO_SERVER: {
    'r2 should be the master': { server: 'r2', master: 'r2', isHarmless: true },
    'r3 should be the master': { server: 'r3', master: 'r3', isHarmless: true },
  },
  MONITOR_ANEW: {
    'all addresses have changed': SAVED_ADDRESSES,
    'two Sentinels name another master': { monitors: [SOUND, OUTDATED, OUTDATED] },
  },
  REPLACE_MASTER: {
    'the master is lost, and no replica was in sync': {
      server: 'r3',
      master: 'r3',
      damage(run) {
        run.inject({ cut: [['r1'], ['r2', 'r3']] });
        run.advance('60s');
        run.inject({ crash: 'r1' });
      },
    },
  },
  PROMOTE_SERVER: {
    'a cycle, and the monitored server has the newest data': { damage: makeCycle },
    'a cycle, and its replica has the newest data': { damage: makeCycle, server: 'r2', master: 'r2' },
  },
  FOLLOW_MASTER: {
    'a second master that no Sentinel knows': {
      server: 'r3',
      damage(run) {
        send(run, 'r3', 'REPLICAOF NO ONE');
        run.advance('1s');
        for (const node of SENTINELS) send(run, node, 'SENTINEL RESET m');
      },
    },
  },
  RESET_SENTINELS: {
    'retired Sentinels raise the majority': {
      lines: ['a', 'b', 'c'].map((id, index) => knownPeer(`10.0.9.${index + 1}`, id)),
    },
  },
  END_SELF_REPLICATION: {
    'the master is listed as its own replica': {
      lines: [`sentinel known-replica m ${HOSTS.r1} 6379`],
      // Otherwise a failover can end it by chance, and the advice is only for a server that still follows itself.
      damage: (run) => send(run, 'r1', 'CONFIG SET replica-priority 1'),
    },
  },
  SET_DOWN_AFTER: { 'two Sentinels wait ten minutes': { damage: waitTenMinutes } },
  STOP_MONITORING: {
    'a replica is monitored under a second name': {
      name: 'spare',
      lines: [`sentinel monitor spare ${HOSTS.r3} 6379 2`, `sentinel auth-pass spare ${PASSWORD}`],
      isHarmless: true,
    },
  },
  FORCE_FAILOVER: {
    'a master that should be replaced': { isHarmless: true },
    'two views have the same epoch': {
      monitors: [
        `${SAME_EPOCH}\n${knownPeer('10.0.0.22', 'b')}\n${knownPeer('10.0.0.23', 'c')}`,
        OUTDATED,
        OUTDATED,
      ],
      master: null,
    },
  },
};

function broken(state, seed) {
  const run = start(state, seed);
  state.damage?.(run);
  run.advance('20s');
  return run;
}

function survivesAfter(repair, state, seed = 1) {
  const run = broken(state, seed);
  play(run, repair, state);
  if (state.finish?.(run) === false) return false;
  // The server whose data the advice means to keep must not be replaced on the way.
  const { master = state.isHarmless ? null : 'r1' } = state;
  return survivesCrash(run, repair.steps.length === 0 ? null : master);
}

test('every repair is played', () => {
  expect(Object.keys(STATES).sort()).toEqual(Object.keys(REPAIRS).sort());
});

const CASES = Object.entries(STATES).flatMap(([id, states]) =>
  Object.entries(states).map(([title, state]) => [id, title, state]),
);

test.each(CASES)('%s repairs this: %s', (id, _, state) => {
  for (const seed of [1, 2, 3]) {
    expect(survivesAfter({ steps: [] }, state, seed), `seed ${seed}, no repair`).toBe(
      state.isHarmless ?? false,
    );
    expect(survivesAfter(REPAIRS[id], state, seed), `seed ${seed}`).toBe(true);
  }
});

const [remove, monitor] = REPAIRS.MONITOR_ANEW.steps;

test('REMOVE and MONITOR without auth-pass leave no failover', () => {
  const commands = monitor.commands.filter((command) => !command.includes('auth-pass'));
  expect(survivesAfter({ steps: [remove, { ...monitor, commands }] }, SAVED_ADDRESSES)).toBe(false);
});

test('REMOVE and MONITOR on one Sentinel after the other let the old address return', () => {
  const commands = [...remove.commands, ...monitor.commands];
  const run = broken(SAVED_ADDRESSES, 1);
  play(run, { steps: [{ ...monitor, commands }] }, {});
  expect(SENTINELS.map((node) => run.sentinel(node).master)).toEqual(Array(3).fill('10.0.9.11'));
});

test('failovers alone do not make every server the master', () => {
  const run = start({ clients: [] }, 1);
  const masters = [];
  for (let count = 0; count < 6; count++) {
    play(run, REPAIRS.FORCE_FAILOVER, {});
    run.advance('40s');
    masters.push(agreedMaster(run));
  }
  expect(masters).not.toContain(null);
  expect(new Set(masters).size).toBe(2);
});

test('a Sentinel can send REPLICAOF to servers that have disabled SLAVEOF', () => {
  const serverLines = ['rename-command SLAVEOF ""'];
  const lines = ['sentinel rename-command m SLAVEOF REPLICAOF'];
  expect(survivesAfter({ steps: [] }, { serverLines })).toBe(false);
  expect(survivesAfter({ steps: [] }, { serverLines, lines })).toBe(true);
});

test('a cause words the repair that it names, and names one for each command with arguments', () => {
  const commands = Object.values(REPAIRS).flatMap(({ steps }) => steps.flatMap((step) => step.commands));
  for (const { id, fix, repair, cautiousFix = '', cautiousRepair } of KNOWN_CAUSES) {
    for (const [text, named] of [
      [fix, repair],
      [cautiousFix, cautiousRepair],
    ]) {
      const advised = new Set(commands.filter((command) => text.includes(command)));
      expect(advised, id).toEqual(new Set(named?.steps.flatMap((step) => step.commands)));
      if (named === undefined)
        expect(text, id).not.toMatch(/REPLICAOF|SENTINEL (?:REMOVE|MONITOR|RESET|SET)/);
    }
  }
});
