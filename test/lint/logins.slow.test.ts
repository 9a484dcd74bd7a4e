import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { promotionsOf } from '../../src/domain/metrics/runMetrics.ts';
import { prepare, simulate } from '../../src/index.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';

const ALL_PERMISSIONS = '~* &* +@all';
const SENTINEL_PERMISSIONS =
  '+ping +info +subscribe +publish +multi +exec +slaveof +config|rewrite +client|kill';

interface ExtraLines {
  readonly version?: string;
  readonly r1?: readonly string[];
  readonly r2?: readonly string[];
  readonly s1?: readonly string[];
  readonly s2?: readonly string[];
}

/** Returns the warnings for 1 master, 1 replica and 2 Sentinels, each prefixed with its source line. */
function warnings({ version, r1 = [], r2 = [], s1 = [], s2 = [] }: ExtraLines): string[] {
  const monitor = ['sentinel resolve-hostnames yes', 'sentinel monitor m r1 6379 2'];
  const topology = {
    server: version,
    redis: { r1, r2: ['replicaof r1 6379', ...r2] },
    sentinels: { s1: [...monitor, ...s1], s2: [...monitor, ...s2] },
  };
  const text = JSON.stringify({ name: 'x', topology, timeline: [], duration: '1s' }, null, 1);
  const { notes } = parseScenario(text, 'x.yaml').deployment;
  const lines = text.split('\n');
  return notes.map(
    ({ at, message, rule }) => `${lines[at.line - 1]!.trim().replace(/,$/, '')} → ${message} (${rule})`,
  );
}

const LOGIN_AS_S = ['sentinel auth-user m s', 'sentinel auth-pass m pw'];

describe('valid credentials', () => {
  test('ACL users with sufficient permissions cause no warning', () => {
    const redis = ['user default off', 'user c on >pw +psync +replconf +ping'];
    const server = [
      ...redis,
      `user s on >pw allchannels ${SENTINEL_PERMISSIONS}`,
      'masteruser c',
      'masterauth pw',
    ];
    expect(warnings({ r1: server, r2: server, s1: LOGIN_AS_S, s2: LOGIN_AS_S })).toEqual([]);
  });

  test('one shared password causes no warning', () => {
    const server = ['requirepass pw', 'masterauth pw'];
    const sentinel = ['sentinel auth-pass m pw', 'requirepass other'];
    expect(warnings({ r1: server, r2: server, s1: sentinel, s2: sentinel })).toEqual([]);
  });
});

describe('failed logins', () => {
  const withNamedUser = [
    'user default off',
    `user all on >pw ${ALL_PERMISSIONS}`,
    'masteruser all',
    'masterauth pw',
  ];
  const ok = ['sentinel auth-user m all', 'sentinel auth-pass m pw'];

  test('a Sentinel without credentials is reported at its monitor line', () => {
    expect(warnings({ r1: withNamedUser, r2: withNamedUser, s1: ok })).toEqual([
      '"sentinel monitor m r1 6379 2" → r1 requires a password, but s2 has no auth-pass. It marks the master as down (missing-auth-pass)',
    ]);
  });

  test.each([
    [['sentinel auth-pass m pw'], 's2 has no auth-user, but r1 accepts only named ACL users'],
    [['sentinel auth-user m x', 'sentinel auth-pass m pw'], 's2 logs in as x, but r1 has no such user'],
    [['sentinel auth-user m all', 'sentinel auth-pass m x'], 's2 has the wrong auth-pass for r1'],
    [['sentinel auth-user m all'], 's2 has no auth-pass'],
  ])('a Sentinel with %j is reported with the reason', (s2, why) => {
    expect(warnings({ r1: withNamedUser, r2: withNamedUser, s1: ok, s2 }).join()).toContain(why);
  });

  test('a replica with a wrong or unneeded masterauth is reported', () => {
    const sentinel = ['sentinel auth-pass m pw'];
    const r1 = ['requirepass pw', 'masterauth pw'];
    const both = { r1, s1: sentinel, s2: sentinel };
    expect(warnings({ ...both, r2: ['requirepass pw', 'masterauth x'] })).toEqual([
      '"masterauth x" → r2 has the wrong masterauth for r1. It cannot sync (passwords-differ)',
    ]);
    expect(warnings({ r2: ['masterauth x'] })).toEqual([
      '"masterauth x" → r2 has masterauth set, but r1 has no password. It cannot sync (passwords-differ)',
    ]);
  });

  test('Sentinels that cannot log in to each other are reported', () => {
    expect(warnings({ s1: ['requirepass a'] })).toEqual([
      '"s2": [ → s2 cannot authenticate to s1. It marks that Sentinel as down and cannot get its vote (passwords-differ)',
    ]);
    const s2 = ['sentinel sentinel-pass a'];
    expect(warnings({ s1: ['requirepass a'], s2 })).toEqual([]);
  });
});

describe('missing ACL permissions, reported at the user line', () => {
  const redis = (replicaRules: string, sentinelRules: string) => [
    'user default off',
    `user c on >pw ${replicaRules}`,
    `user s on >pw ${sentinelRules}`,
    'masteruser c',
    'masterauth pw',
  ];

  test('a Sentinel that may not run CONFIG REWRITE never promotes a replica', () => {
    const server = redis('+psync +replconf', `allchannels ${SENTINEL_PERMISSIONS} -config`);
    const [first] = warnings({ r1: server, r2: server, s1: LOGIN_AS_S, s2: LOGIN_AS_S });
    expect(first).toBe(
      `"user s on >pw allchannels ${SENTINEL_PERMISSIONS} -config" → Sentinels log in to r1 as s, which lacks +config|rewrite. They cannot promote a replica (command-renamed)`,
    );
  });

  test('Sentinels without the hello channel do not discover each other', () => {
    const server = redis('+psync +replconf', SENTINEL_PERMISSIONS);
    expect(warnings({ r1: server, r2: server, s1: LOGIN_AS_S, s2: LOGIN_AS_S })[0]).toContain(
      'cannot discover each other',
    );
    const [onLatest] = warnings({
      version: 'valkey:9',
      r1: server,
      r2: server,
      s1: LOGIN_AS_S,
      s2: LOGIN_AS_S,
    });
    expect(onLatest).toMatch(/Valkey 9\.\d+ is assumed/);
  });

  test('a replica with dual-channel replication also needs SYNC (R-DUAL-6)', () => {
    const single = redis('+psync +replconf +ping', ALL_PERMISSIONS);
    const dual = [...single, 'dual-channel-replication-enabled yes'];
    const onValkey = (lines: readonly string[]) =>
      warnings({ version: 'valkey:8.1', r1: lines, r2: lines, s1: LOGIN_AS_S, s2: LOGIN_AS_S }).join();
    expect(onValkey(dual)).toContain('They cannot do a full resync with dual-channel replication');
    expect(onValkey(single)).not.toContain('which lacks');
  });

  test('a replica that may not run PSYNC gets no data', () => {
    const server = redis('+ping', `allchannels ${SENTINEL_PERMISSIONS}`);
    const [first] = warnings({ r1: server, r2: server, s1: LOGIN_AS_S, s2: LOGIN_AS_S });
    expect(first).toMatch(/^"user c .*Replicas log in to r1 as c.*They cannot sync/);
  });
});

test.each([
  ['', '', undefined],
  ['-multi', '-multi', 'warning'],
  ['-multi -exec', '-multi -exec', 'warning'],
  ['-exec', '-exec', 'error'],
  ['-slaveof', '-slaveof', 'error'],
  ['-multi -slaveof', '-multi -slaveof', 'error'],
  ['-multi -config -client', '-multi -config -client', 'error'],
  ['-multi', '-config', 'error'],
  ['-config', '', 'error'],
  ['-slaveof', '-multi', 'error'],
  ['-multi', '-multi -client', 'error'],
])('the ACL rules "%s" on the master and "%s" on the replicas give %s', async (master, replica, severity) => {
  const user = (rules) => `"user watch on >example &* +@all ${rules}"`;
  const text = readFileSync('examples/causes/sentinel-rights.yaml', 'utf8')
    .replace(user('-slaveof'), user(master))
    .replace('*all', user(replica));
  const target = join(writeFiles({ 's.yaml': text }), 's.yaml');
  const { findings } = JSON.parse((await runCli(['check', target, '--json'])).out);
  const finding = findings.find(({ rule }) => rule === 'command-renamed');
  expect(finding?.severity).toBe(severity);
  const isPromoted = promotionsOf(simulate(prepare(target), 1).document).length > 0;
  expect(/cannot promote a replica/.test(JSON.stringify(finding))).toBe(!isPromoted);
});

test('the fix names each ACL user of the Sentinels that lacks a rule', async () => {
  const text = readFileSync('examples/causes/sentinel-rights.yaml', 'utf8')
    .replace(/"user watch.*"/, (line) => `${line}\n        - "user other on >example &* +@all -info"`)
    .replace(
      's3: *sentinel',
      's3: [sentinel monitor mymaster 10.0.0.11 6379 2, sentinel auth-user mymaster other, sentinel auth-pass mymaster example]',
    );
  const { out } = await runCli(['check', join(writeFiles({ 's.yaml': text }), 's.yaml'), '--json']);
  expect(out).toMatch(/user watch on every server: \+slaveof and to the user other on every server: \+info"/);
});

test.each([/.*sentinel auth-.*\n/g, /.*sentinel auth-user.*\n/g, /.*sentinel auth-pass.*\n/g])(
  'without %s, Sentinels are the user default, and the fix says that every client is',
  async (omitted) => {
    const text = readFileSync('examples/causes/sentinel-rights.yaml', 'utf8')
      .replace('user watch on >example', 'user default on nopass ~*')
      .replaceAll(omitted, '');
    const { out } = await runCli(['check', join(writeFiles({ 's.yaml': text }), 's.yaml'), '--json']);
    expect(out).toMatch(/"The user default needs no password[^"]*user default on every server: \+slaveof"/);
  },
);

const DENIALS = ['', '-slaveof', '-subscribe', 'resetchannels'];

test.each(DENIALS.flatMap((r1) => DENIALS.flatMap((r2) => ['', '-exec'].map((r3) => [r1, r2, r3]))).slice(1))(
  'the fix for the ACL rules "%s", "%s" and "%s" leaves no denial',
  async (...denials) => {
    const findingWith = async (added) => {
      const [r1, r2, r3] = denials.map(
        (rules, index) => `"user watch on >example &* +@all ${rules} ${added(`r${index + 1}`)}"`,
      );
      const text = readFileSync('examples/causes/sentinel-rights.yaml', 'utf8')
        .replace(/"user watch.*"/, r1)
        .replace('*all', r2)
        .replace('*replica', `[${r3}, replicaof 10.0.0.11 6379]`);
      const { out } = await runCli(['check', join(writeFiles({ 's.yaml': text }), 's.yaml'), '--json']);
      return JSON.parse(out).findings.find(({ rule }) => rule === 'command-renamed');
    };
    const { mend } = await findingWith(() => '');
    const rulesFor = (server) =>
      new RegExp(`(?:${server}|every server)[^:]*: (.+?)( and |$)`).exec(mend)?.[1] ?? '';
    expect(await findingWith(rulesFor)).toBeUndefined();
  },
);

test.each([
  ['-multi -client', false],
  ['-client', true],
])(
  'with the ACL rules "%s", explain blames them for an attempt that times out: %s',
  async (rules, blames) => {
    const text = readFileSync('examples/causes/sentinel-rights.yaml', 'utf8').replace('-slaveof', rules);
    const target = join(writeFiles({ 's.yaml': text }), 's.yaml');
    const { out } = await runCli(['explain', target, '--change', 'failover-timeout=200', '--json']);
    expect(out).toMatch(/as a master within failover-timeout/);
    expect(/discards the leader|"lasting":\{/.test(out)).toBe(blames);
  },
);
