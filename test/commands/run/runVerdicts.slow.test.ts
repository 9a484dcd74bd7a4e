import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { prepare, simulate } from '../../../src/index.ts';
import { FORMS } from '../../mutations/forms.ts';
import { soundLayout, targetsOf } from '../../mutations/layout.ts';
import { DEFECTS } from '../../mutations/mutations.ts';
import { runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const SENTINEL = ['sentinel monitor m 10.5.0.1 6379 2', 'sentinel down-after-milliseconds m 3000'];
const UNRELATED_RULES = ['roles-not-kept', 'no-data-volume'];

function project({ flags = '--appendonly yes', servers = [1, 2, 3], proxy = '', allow = UNRELATED_RULES }) {
  const folder = temporaryFolder();
  const services = {};
  for (const n of servers)
    services[`db${n}`] = {
      image: 'redis:7.0',
      restart: 'always',
      command: `redis-server ${flags} ${n === 1 ? '' : '--replicaof 10.5.0.1 6379'}`,
      networks: { default: { ipv4_address: `10.5.0.${n}` } },
    };
  const script = `test -f /data/s.conf || printf '${SENTINEL.join('\\n')}\\n' > /data/s.conf; exec redis-sentinel /data/s.conf`;
  for (const n of [1, 2, 3]) services[`watch${n}`] = { image: 'redis:7.0', command: ['sh', '-c', script] };
  if (proxy !== '') {
    Object.assign(services, {
      lb: { image: 'haproxy:2.6', volumes: ['./lb.cfg:/usr/local/etc/haproxy/haproxy.cfg'] },
    });
    writeFileSync(join(folder, 'lb.cfg'), `defaults\n mode tcp\n timeout connect 2s\n${proxy}\n`);
  }
  const networks = { default: { ipam: { config: [{ subnet: '10.5.0.0/24', gateway: '10.5.0.254' }] } } };
  writeFileSync(
    join(folder, 'compose.yaml'),
    JSON.stringify({ services, networks, 'x-sentinelsim': { allow } }),
  );
  return folder;
}

function scenario(fields) {
  const file = join(temporaryFolder(), 'scenario.yaml');
  writeFileSync(file, JSON.stringify({ deployment: project({}), duration: '20s', ...fields }));
  return file;
}

const runOf = (path) => simulate(prepare(path), 1);
const writer = { name: 'app', write: '100ms' };
const shortDowntime = [{ downtime: { atMost: '1s' } }];

describe('expectations', () => {
  test.each([
    [
      'writes that fail before the first one succeeds',
      'FAIL',
      {
        clients: [{ ...writer, from: '500ms' }],
        timeline: [{ at: '0s', kill: 'db1' }],
        expect: shortDowntime,
      },
    ],
    [
      'a late client of a healthy cluster',
      'PASS',
      { clients: [{ ...writer, from: '5s' }], expect: shortDowntime },
    ],
    [
      'lost writes if none was acknowledged',
      'INCONCLUSIVE',
      { clients: [{ ...writer, connect: 'db2' }], expect: [{ lostWrites: { atMost: 0 } }] },
    ],
    [
      'an error in lower case',
      'FAIL',
      { clients: [{ ...writer, connect: 'db2' }], expect: [{ refused: { kind: 'readonly', atMost: '1s' } }] },
    ],
    [
      'a reported master that is down',
      'FAIL',
      { timeline: [{ at: '19s', kill: 'db1' }], expect: [{ master: 'db1' }] },
    ],
    [
      'a fault after the end',
      'INCONCLUSIVE',
      { clients: [writer], timeline: [{ at: '30s', kill: 'db1' }], expect: shortDowntime },
    ],
    [
      'a misspelt error',
      'INCONCLUSIVE',
      {
        clients: [{ ...writer, connect: 'db2' }],
        expect: [{ refused: { kind: 'READ_ONLY', atMost: '1s' } }],
      },
    ],
    [
      'the writes of a client whose host is down',
      'INCONCLUSIVE',
      {
        clients: [writer, { ...writer, name: 'near', at: 'db2' }],
        timeline: [{ at: '5s', 'power-off': 'db2' }],
        expect: [{ lostWrites: { atMost: 0 } }],
      },
    ],
    [
      'an unfinished failover test',
      'INCONCLUSIVE',
      { failoverTest: true, timeline: [{ at: '0s', kill: 'db1' }] },
    ],
    ['no expectation', null, {}],
  ])('%s: %s', (_, verdict, fields) => {
    expect(runOf(scenario(fields)).verdict).toBe(verdict);
  });

  test('during a split brain, the master is the promoted replica', () => {
    const names = ['db1', 'db2', 'db3'];
    const { document } = runOf(
      scenario({
        timeline: [{ at: '0s', isolate: ['db1', 'watch1'] }],
        expect: names.map((master) => ({ master })),
      }),
    );
    expect(names.filter((_, index) => document.expectations[index]!.held)).toEqual([
      document.failovers[0]!.to,
    ]);
  });
});

describe('the failover test', () => {
  const ROLE_CHECK =
    ' option tcp-check\n tcp-check send info\\ replication\\r\\n\n tcp-check expect string role:master\n';
  const listen = (name, check, servers) =>
    `listen ${name}\n bind *:6379\n${check}${servers.map((n) => ` server db${n} db${n}:6379 check inter 1s\n`).join('')}`;

  test.each([
    ['follows the master', 'PASS', listen('redis', ROLE_CHECK, [1, 2, 3])],
    ['knows only the first master', 'FAIL', listen('redis', ROLE_CHECK, [1])],
    ['finds no master', 'FAIL', listen('redis', ROLE_CHECK.replace('replication', 'server'), [1, 2, 3])],
    ['checks no role', 'FAIL', listen('redis', ' balance first\n', [1, 2, 3])],
    ['is meant for reads', 'PASS', listen('redis_read', '', [2, 3])],
  ])('with a proxy that %s: %s', (_, verdict, proxy) => {
    expect(runOf(project({ proxy })).verdict).toBe(verdict);
  });

  test('fails if the new master refuses writes until the old one is back', () => {
    const { verdict, tests } = runOf(
      project({ servers: [1, 2], flags: '--appendonly yes --min-replicas-to-write 1' }),
    );
    expect([verdict, tests[0].steps.at(-1)!.detail]).toEqual(['FAIL', 'writes fail until db1 is back']);
  });
});

describe.each(['1', '2'])('run --runs %s', (runs) => {
  test('is inconclusive if no client writes, and says what is missing', async () => {
    const { status, out } = await runCli(['run', scenario({ expect: shortDowntime }), '--runs', runs]);
    expect(out).toMatch(/^INCONCLUSIVE .*needs a client that writes/s);
    expect(status).toBe(1);
  });

  test('warns of an error of check, unless it is allowed', async () => {
    const { status, out } = await runCli(['run', project({ flags: '' }), '--runs', runs]);
    expect(out).toMatch(/^WARN .*\n.*data-loss-on-restart/);
    expect(status).toBe(1);
    const cache = project({ flags: '', allow: ['data-loss-on-restart'] });
    const allowed = await runCli(['run', cache, '--runs', runs, '--json']);
    expect(JSON.parse(allowed.out)).toMatchObject({ verdict: 'PASS', knownFailures: [] });
  });

  test.each([[[]], [['--fault', 'crash @master']]])(
    'a finding of check that has no part in the run does not decide it: %j',
    async (faults) => {
      const layout = soundLayout();
      DEFECTS['no persistence on one server'].plant(targetsOf(layout, 0));
      const options = [...faults, '--require', 'downtime within 30s', '--runs', runs, '--json'];
      const { out } = await runCli(['run', FORMS.topology(layout), ...options]);
      expect(JSON.parse(out)).toMatchObject({
        verdict: 'PASS',
        knownFailures: [],
      });
    },
  );
});

test('`test` is inconclusive if no run exercises the requested property', async () => {
  const options = '--change quorum=4 --property election-needs-majority --runs 1 --workers 1'.split(' ');
  const { status, out } = await runCli(['test', project({}), ...options, '--out', temporaryFolder()]);
  expect(out).toContain('INCONCLUSIVE');
  expect(status).not.toBe(0);
});
