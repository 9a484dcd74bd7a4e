/** HAProxy in scenarios: its health checks, its choice of a server, and what happens to old connections. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const ROLE_CHECK = [
  'option tcp-check',
  'tcp-check send info\\ replication\\r\\n',
  'tcp-check expect string role:master',
];
const SWITCH = [
  { at: '0s', command: ['r2', 'REPLICAOF', 'NO', 'ONE'] },
  { at: '0s', command: ['r1', 'REPLICAOF', 'r2', '6379'] },
];

function run({ settings = '', lines = [], check = ROLE_CHECK, timeline = SWITCH, client = {} }, seed = 1) {
  const servers = ['r1', 'r2'].map((name) => `server ${name} ${name}:6379 check ${settings}`);
  const file = join(temporaryFolder(), 'scenario.yaml');
  const scenario = {
    topology: {
      redis: { r1: [], r2: ['replicaof r1 6379'] },
      sentinels: {},
      proxies: { proxy: { config: ['listen redis', 'bind :6379', ...check, ...lines, ...servers] } },
    },
    duration: '30s',
    clients: [{ name: 'app', connect: 'proxy', write: '100ms', ...client }],
    timeline,
  };
  writeFileSync(file, JSON.stringify(scenario, null, 1));
  const { document } = simulate(prepare(file), seed);
  const markedAt = (state, server) =>
    document.events.find(
      ({ t, event, message }) => t >= 0 && event === `proxy-server-${state}` && message === `${server}:6379`,
    )?.t;
  return { app: document.clients[0], markedAt, document };
}

const refusals = ({ refused }) => Object.keys(refused);

describe.each([1, 2, 3])('health checks, seed %i', (seed) => {
  test('a crashed server is down after `fall` refused checks, `inter` apart', () => {
    const { markedAt } = run({ settings: 'inter 1s fall 3', timeline: [{ at: '0s', kill: 'r1' }] }, seed);
    expect(markedAt('down', 'r1')).toBeGreaterThan(2000);
    expect(markedAt('down', 'r1')).toBeLessThan(3050);
  });

  test('a wrong role fails each check only at its time-out', () => {
    const { markedAt } = run({ settings: 'inter 1s fall 2', lines: ['timeout check 3s'] }, seed);
    expect(markedAt('down', 'r1')).toBeGreaterThan(7000);
    expect(markedAt('down', 'r1')).toBeLessThan(8050);
  });

  test('a negated expectation passes only when the server closes the connection', () => {
    const refusalsWith = (commands) => {
      const check = [ROLE_CHECK[0], `tcp-check send ${commands}`, 'tcp-check expect ! string role:slave'];
      return refusals(run({ settings: 'inter 1s', check, timeline: [] }, seed).app);
    };
    expect(refusalsWith('INFO\\r\\n')).not.toEqual([]);
    expect(refusalsWith('INFO\\r\\nQUIT\\r\\n')).toEqual([]);
  });

  test('a promoted server is up after `rise` passed checks', () => {
    const { markedAt } = run({ settings: 'inter 1s rise 4' }, seed);
    expect(markedAt('up', 'r2')).toBeGreaterThan(3000);
    expect(markedAt('up', 'r2')).toBeLessThan(5050);
  });
});

describe('connections', () => {
  test('an old connection stays with the demoted master, which refuses every write', () => {
    const { app } = run({ settings: 'inter 1s' });
    expect(refusals(app)).toEqual(['READONLY']);
    expect(app.gaps.at(-1)[1]).toBeGreaterThan(29_000);
  });

  test('on-marked-down shutdown-sessions moves the client to the new master', () => {
    const { app, markedAt } = run({ settings: 'inter 1s on-marked-down shutdown-sessions' });
    expect(app.gaps.at(-1)[1] - markedAt('down', 'r1')).toBeGreaterThan(0);
    expect(app.gaps.at(-1)[1] - markedAt('down', 'r1')).toBeLessThan(300);
  });

  test('new connections alternate between two masters', () => {
    const { document } = run({
      settings: 'inter 1s',
      timeline: SWITCH.slice(0, 1),
      client: { rediscover: 'always' },
    });
    const [first, second] = document.final.map(({ keys }) => keys);
    expect(first - second).toBeGreaterThanOrEqual(0);
    expect(first - second).toBeLessThan(35);
  });

  test('a use-server rule takes precedence over balancing', () => {
    const { document } = run({
      settings: 'inter 1s',
      lines: ['use-server r2 if { srv_is_up(r2) } { nbsrv(redis) ge 2 }'],
      timeline: SWITCH.slice(0, 1),
      client: { rediscover: 'always' },
    });
    const [first, second] = document.final.map(({ keys }) => keys);
    expect(second - first).toBeGreaterThan(200);
  });

  test('a lost write is attributed to the server behind the proxy', () => {
    const timeline = [SWITCH[0], { ...SWITCH[1], at: '5s' }];
    const { app } = run({ settings: 'inter 1s on-marked-down shutdown-sessions', timeline });
    expect(Object.keys(app.lost.reasons)).toEqual(['old-master-still-writable']);
    expect(app.lost.count).toBeGreaterThan(45);
  });

  test('the proxy can be the target of an action', () => {
    const timeline = [
      { at: '0s', kill: 'proxy' },
      { at: '10s', start: 'proxy' },
    ];
    const { app } = run({ settings: 'inter 1s on-marked-down shutdown-sessions', timeline });
    expect(app.gaps[0][1]).toBeGreaterThan(10_000);
    expect(app.gaps.at(-1)[1]).toBeLessThan(13_000);
  });
});
