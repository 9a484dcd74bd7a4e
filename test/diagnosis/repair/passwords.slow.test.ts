import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { revertRepairs } from '../../../src/lint/repairs/reverts.ts';
import { commandProject, SENTINEL_CONF } from './projects.ts';
import { withAllRepairs } from './repairedFiles.ts';

const PASSWORD = 'Heron4417copy';
const USERS = '--user copy on ">$COPY" +psync +replconf +ping --user watch on ">Wren9921" allchannels +@all';
const DEFAULT_USERS = ['--requirepass Stork5520', '--user default on ">Stork5520" allkeys +@all'];
const MASTER_LOGINS = ['', '--masteruser copy', '--masteruser gone --masterauth x', '--masterauth $COPY'];

function repaired(defaultUser, masterLogin, replicaPassword, replicaUser = 'copy') {
  const folder = commandProject({
    options: ` ${USERS} ${defaultUser}`,
    masterOptions: masterLogin && ` ${masterLogin}`,
    files: {
      'sentinel.conf': `${SENTINEL_CONF}sentinel auth-user main watch\nsentinel auth-pass main Wren9921\n`,
      '.env': `COPY=${PASSWORD}\n`,
    },
  });
  const file = join(folder, 'compose.yaml');
  const login = `db 6379 --masteruser ${replicaUser} --masterauth ${replicaPassword}`;
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll('db 6379', login));
  return withAllRepairs(folder, {}, { ids: ['masterauth'] });
}

const loginFixesOf = (revision) =>
  revision
    .findings()
    .filter(({ rule }) => ['passwords-differ', 'master-without-masterauth'].includes(rule.id))
    .map(({ fix }) => fix);

test.each(DEFAULT_USERS.flatMap((user) => MASTER_LOGINS.map((login) => [user, login])))(
  'with %s and "%s" on the master, the repair gives it the login of the replicas',
  (defaultUser, masterLogin) => {
    const { before, after } = repaired(defaultUser, masterLogin, '$COPY');
    expect(loginFixesOf(before)).toEqual([expect.stringMatching(/^Set master\w+ to copy.* on db\.$/)]);
    expect(loginFixesOf(after)).toEqual([]);
    const text = [...after.files.values()].join('');
    expect(text.match(/--masterauth \$COPY/g)).toHaveLength(3);
    expect(text).not.toContain(PASSWORD);
  },
);

test.each(DEFAULT_USERS)('with %s, a login that the servers reject is not copied', (defaultUser) => {
  const { before, after } = repaired(defaultUser, '', 'wrong');
  expect(loginFixesOf(before)[0]).toMatch(/^Set masteruser to copy and masterauth to copy's password on/);
  expect(after.files.size).toBe(0);
});

test('a user that may not replicate is not copied', () => {
  const { before } = repaired(`${DEFAULT_USERS[0]} --user idle on ">$COPY" +ping`, '', '$COPY', 'idle');
  expect(loginFixesOf(before)).toEqual(["Set masterauth to the servers' password on db."]);
});

test('a server keeps a user of its own', () => {
  const { after } = repaired(DEFAULT_USERS[0], '--masteruser watch --masterauth typo', '$COPY');
  expect(after.files.size).toBe(0);
});

test.each([
  ['--masterauth Stork5520', 0],
  ['--masteruser copy --masterauth typo', 2],
])('with "%s" on the master, %i reverts copy a password between it and the replicas', (login, count) => {
  const { context } = repaired(DEFAULT_USERS[0], login, '$COPY').before;
  const texts = revertRepairs(context).map(({ plan }) => plan(context)?.text ?? '');
  expect(texts.filter((text) => text.includes('set masterauth as on'))).toHaveLength(count);
});

test('a revert takes masteruser default for no masteruser', () => {
  const { context } = repaired(DEFAULT_USERS[1], '--masterauth typo', 'Stork5520', 'default').before;
  const texts = revertRepairs(context).map(({ plan }) => plan(context)?.text);
  expect(texts).toContain('On db, set masterauth as on db-1');
});
