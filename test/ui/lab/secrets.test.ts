import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commandNames } from '../../../models/renaming.ts';
import type { PreparedRun } from '../../../src/domain/scenario/preparedRun.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { documentExhibit } from '../../../src/ui/lab/documentExhibit.ts';
import { scenarioText } from '../../../src/ui/lab/files.ts';
import { ownExhibit } from '../../../src/ui/lab/ownExhibit.ts';
import { documentText, playedText } from '../../../src/ui/lab/played.ts';
import { commandWithout } from '../../../src/ui/lab/secretWords.ts';
import { withoutSecrets } from '../../../src/ui/lab/withoutSecrets.ts';
import { plainText } from '../../../src/util/text/plainText.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const SECRET = /hunter/;

/** Every way in which a scenario can hold a password. */
function prepared(): PreparedRun {
  const file = join(temporaryFolder(), 'secrets.yaml');
  writeFileSync(
    file,
    `name: secrets
topology:
  redis:
    r1: [requirepass hunter2, masterauth hunter2, user audit on >hunter4 ~* +@all]
    r2: [requirepass hunter2, masterauth hunter2, replicaof r1 6379, rename-command CONFIG cfg-7f2, rename-command ACL acl-7f2, rename-command AUTH auth-7f2, rename-command KEYS keys-7f2]
  sentinels:
    s1: ["sentinel resolve-hostnames yes", "sentinel monitor m r1 6379 1", "sentinel auth-pass m hunter2"]
duration: 20s
clients: [{ name: app, discover: sentinel, write: 100ms, password: hunter2 }]
timeline:
  - { at: 1s, command: [r1, AUTH, wrong-hunter] }
  - { at: 1s, command: [r1, CONFIG, GET, requirepass] }
  - { at: 2s, command: [r2, cfg-7f2, SET, masterauth, hunter3, requirepass, hunter3] }
  - { at: 2s, command: [r2, acl-7f2, SETUSER, other, on, ">hunter6", "~*", "+@all"] }
  - { at: 2s, command: [r2, auth-7f2, hunter2] }
  - { at: 2s, command: [r2, auth-7f2, default, hunter3] }
  - { at: 2s, redis-cli: { at: r2, input: "auth-7f2 hunter3\\nkeys-7f2 key*\\n" } }
  - { at: 2s, command: [r2, AUTH, hunter3] }
  - { at: 3s, command: [r1, CONFIG, SET, requirepass, hunter3, masterauth, hunter3] }
  - { at: 4s, command: [s1, SENTINEL, SET, m, auth-pass, hunter3] }
  - { at: 5s, command: [r1, ACL, SETUSER, late, on, ">hunter5", "~*", "+@all"] }
  - { at: 6s, redis-cli: [r1, -a, hunter3, SET, a, b] }
  - { at: 6s, redis-cli: [r1, -u, "redis://audit:hunter4@r1:6379", GET, a] }
  - { at: 7s, redis-cli: { at: r1, input: "AUTH hunter3\\nGET a\\n" } }
  - { at: 8s, kill: r1 }
`,
  );
  return prepare(file);
}

test('no password reaches the page, its link, its files, or a run document that it is shown', () => {
  const run = prepared();
  expect(plainText(run)).toMatch(SECRET);
  const exhibit = ownExhibit(run, 1);
  expect(plainText(exhibit)).not.toMatch(SECRET);
  expect(scenarioText(exhibit.prepared, 1)).not.toMatch(SECRET);
  const text = documentText(simulate(run, 1).document, playedText(run));
  const old = text.replace(/"source":"sentinelsim [^"]+"/, '"source":"sentinelsim 0.0.1"');
  const file = join(temporaryFolder(), 'run.json');
  for (const document of [text, old]) {
    writeFileSync(file, document);
    expect(plainText(documentExhibit(file, null))).not.toMatch(SECRET);
  }
});

test('whoever could log in still can, and nobody else: the run is the same', () => {
  const run = prepared();
  const open = withoutSecrets(run);
  const { actions, ...before } = simulate(run, 1).document;
  const { actions: others, ...after } = simulate(open, 1).document;
  expect(after).toEqual(before);
  expect(others).toHaveLength(actions.length);
  expect(others.filter(({ reply }) => reply === 'OK')).toHaveLength(
    actions.filter(({ reply }) => reply === 'OK').length,
  );
  expect(plainText(others)).not.toMatch(SECRET);
  expect(plainText(withoutSecrets(open))).toBe(plainText(open));
});

test.each([
  ['AUTH app pw', 'AUTH app *'],
  ['HELLO 3 AUTH app pw SETNAME me', 'HELLO 3 AUTH app * SETNAME me'],
  ['MIGRATE h 6379 k 0 100 AUTH2 app pw KEYS a', 'MIGRATE h 6379 k 0 100 AUTH2 app * KEYS a'],
  ['config set MasterAuth pw maxmemory 1g', 'config set MasterAuth * maxmemory 1g'],
  ['SENTINEL CONFIG SET sentinel-pass pw', 'SENTINEL CONFIG SET sentinel-pass *'],
  ['ACL SETUSER app on >pw ~* +get', 'ACL SETUSER app on >* ~* +get'],
  ['SET auth pw', 'SET auth pw'],
  ['set-me-free pw', 'set-me-free *'],
  ['Set-Me-Free set pw', 'Set-Me-Free set *'],
  ['cfg get requirepass', 'cfg get requirepass'],
  ['list app:*', 'list app:*'],
  // A name from a configuration that is not known here.
  ['k3y pw', 'k3y *'],
  ['k3y app pw', 'k3y app *'],
])('%s', (typed, shown) => {
  const names = commandNames([
    ['CONFIG', 'cfg'],
    ['AUTH', 'set-me-free'],
    ['KEYS', 'list'],
  ]);
  expect(commandWithout(typed.split(' '), () => '*', names).join(' ')).toBe(shown);
});
