import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../../src/input/load/load.ts';

const ALL = '~* &* +@all';
const WATCHES = '+ping +info +subscribe +publish +multi +exec +slaveof +config|rewrite +client|kill';

interface Plan {
  readonly r1?: readonly string[];
  readonly r2?: readonly string[];
  readonly s1?: readonly string[];
  readonly s2?: readonly string[];
}

/** The warnings about 1 master, 1 replica and 2 sentinels, with the lines at which they stand. */
function warnings({ r1 = [], r2 = [], s1 = [], s2 = [] }: Plan): string[] {
  const monitor = ['sentinel resolve-hostnames yes', 'sentinel monitor m r1 6379 2'];
  const topology = {
    redis: { r1, r2: ['replicaof r1 6379', ...r2] },
    sentinels: { s1: [...monitor, ...s1], s2: [...monitor, ...s2] },
  };
  const text = JSON.stringify({ name: 'x', topology, timeline: [], duration: '1s' }, null, 1);
  const { notes } = parseScenario(text, 'x.yaml').deployment;
  const lines = text.split('\n');
  return notes.map(({ at, message }) => `${lines[at.line - 1]!.trim().replace(/,$/, '')} → ${message}`);
}

const AS_S = ['sentinel auth-user m s', 'sentinel auth-pass m pw'];

describe('users that suffice', () => {
  test('are no news', () => {
    const redis = ['user default off', 'user c on >pw +psync +replconf +ping'];
    const server = [...redis, `user s on >pw allchannels ${WATCHES}`, 'masteruser c', 'masterauth pw'];
    expect(warnings({ r1: server, r2: server, s1: AS_S, s2: AS_S })).toEqual([]);
  });

  test('a password for all', () => {
    const server = ['requirepass pw', 'masterauth pw'];
    const sentinel = ['sentinel auth-pass m pw', 'requirepass other'];
    expect(warnings({ r1: server, r2: server, s1: sentinel, s2: sentinel })).toEqual([]);
  });
});

describe('who cannot log in', () => {
  const named = ['user default off', `user all on >pw ${ALL}`, 'masteruser all', 'masterauth pw'];
  const ok = ['sentinel auth-user m all', 'sentinel auth-pass m pw'];

  test('a sentinel without credentials, told at its monitor line', () => {
    expect(warnings({ r1: named, r2: named, s1: ok })).toEqual([
      '"sentinel monitor m r1 6379 2" → r1 asks for a password, and s2 has no auth-pass: it takes the master for dead (missing-auth-pass)',
    ]);
  });

  test.each([
    [['sentinel auth-pass m pw'], 's2 has no auth-user, but r1 lets in only users with a name'],
    [['sentinel auth-user m x', 'sentinel auth-pass m pw'], 's2 logs in as x, whom r1 does not know'],
    [['sentinel auth-user m all', 'sentinel auth-pass m x'], 's2 has another auth-pass than r1 asks for'],
    [['sentinel auth-user m all'], 's2 has no auth-pass'],
  ])('a sentinel with %j', (s2, why) => {
    expect(warnings({ r1: named, r2: named, s1: ok, s2 }).join()).toContain(why);
  });

  test('a replica with the wrong password; one that has a password where none is asked for', () => {
    const sentinel = ['sentinel auth-pass m pw'];
    const r1 = ['requirepass pw', 'masterauth pw'];
    const both = { r1, s1: sentinel, s2: sentinel };
    expect(warnings({ ...both, r2: ['requirepass pw', 'masterauth x'] })).toEqual([
      '"masterauth x" → r2 has another masterauth than r1 asks for: it never gets any data (passwords-differ)',
    ]);
    expect(warnings({ r2: ['masterauth x'] })).toEqual([
      '"masterauth x" → r2 has a masterauth, but r1 has no password: it never gets any data (passwords-differ)',
    ]);
  });

  test('sentinels at each other', () => {
    expect(warnings({ s1: ['requirepass a'] })).toEqual([
      '"s2": [ → s2 cannot log in at s1: it takes that one for dead, and gets no votes there (passwords-differ)',
    ]);
    const s2 = ['sentinel sentinel-pass a'];
    expect(warnings({ s1: ['requirepass a'], s2 })).toEqual([]);
  });
});

describe('who may not do enough, told at the line of the user', () => {
  const redis = (copy: string, watch: string) => [
    'user default off',
    `user c on >pw ${copy}`,
    `user s on >pw ${watch}`,
    'masteruser c',
    'masterauth pw',
  ];

  test('a sentinel that may not rewrite the configuration', () => {
    const server = redis('+psync +replconf', `allchannels ${WATCHES} -config`);
    const [first] = warnings({ r1: server, r2: server, s1: AS_S, s2: AS_S });
    expect(first).toBe(
      `"user s on >pw allchannels ${WATCHES} -config" → Sentinels log in at r1 as s, who may not do all that they need: they never promote anybody (command-renamed)`,
    );
  });

  test('a sentinel without the hello channel', () => {
    const server = redis('+psync +replconf', WATCHES);
    expect(warnings({ r1: server, r2: server, s1: AS_S, s2: AS_S })[0]).toContain('do not find each other');
  });

  test('a replica without psync', () => {
    const server = redis('+ping', `allchannels ${WATCHES}`);
    const [first] = warnings({ r1: server, r2: server, s1: AS_S, s2: AS_S });
    expect(first).toMatch(/^"user c .*Replicas log in at r1 as c.*they never have any data/);
  });
});
