import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commandNames } from '../../../models/renaming.ts';
import type { PreparedRun } from '../../../src/domain/scenario/preparedRun.ts';
import { withoutSecrets } from '../../../src/domain/secrets/withoutSecrets.ts';
import { redactCommand } from '../../../src/domain/shown/redactCommands.ts';
import { createLabInput } from '../../../src/lab/createLabInput.ts';
import { embedScenario, runResultJson } from '../../../src/lab/embeddedScenario.ts';
import { scenarioText } from '../../../src/lab/filesBundle.ts';
import { loadDocumentInput } from '../../../src/lab/runResultInput.ts';
import { sharedInput } from '../../../src/lab/sharedInput.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { stringifyWithMaps } from '../../../src/util/text/jsonWithMaps.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const SECRET = /hunter|7f2/;

/** Returns a scenario with a password in every place that can hold one. */
function scenarioWithSecrets(): PreparedRun {
  const file = join(temporaryFolder(), 'secrets.yaml');
  writeFileSync(
    file,
    `name: secrets
topology:
  redis:
    r1: [requirepass hunter2, masterauth hunter2, user audit on >hunter4 ~* +@all, syslog-ident hunter11]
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
  - { at: 7s, redis-cli: { at: r1, input: "AUTH 'hunter7\\nvault.open a b hunter8\\n" } }
  - { at: 7s, command: [r1, MODULE, LOAD, /m.so, hunter9] }
  - { at: 7s, command: [r1, CONFIG, SET, proc-title-template, hunter10] }
  - { at: 8s, kill: r1 }
`,
  );
  return prepare(file);
}

test('no password appears in a shared lab input, an exported scenario or a loaded run result', () => {
  const run = scenarioWithSecrets();
  expect(stringifyWithMaps(run)).toMatch(SECRET);
  const input = sharedInput(createLabInput(run, 1));
  expect(stringifyWithMaps(input)).not.toMatch(SECRET);
  expect(scenarioText(input.prepared, 1)).not.toMatch(SECRET);
  const text = runResultJson(simulate(run, 1).document, embedScenario(run));
  const old = text.replace(/"source":"sentinelsim [^"]+"/, '"source":"sentinelsim 0.0.1"');
  const file = join(temporaryFolder(), 'run.json');
  for (const document of [text, old]) {
    writeFileSync(file, document);
    expect(stringifyWithMaps(sharedInput(loadDocumentInput(file, null)))).not.toMatch(SECRET);
  }
});

test('redaction preserves every authentication outcome, so the run is unchanged', () => {
  const run = scenarioWithSecrets();
  const redacted = withoutSecrets(run);
  const { actions, ...before } = simulate(run, 1).document;
  const { actions: redactedActions, ...after } = simulate(redacted, 1).document;
  expect(after).toEqual(before);
  expect(redactedActions).toHaveLength(actions.length);
  expect(redactedActions.filter(({ reply }) => reply === 'OK')).toHaveLength(
    actions.filter(({ reply }) => reply === 'OK').length,
  );
  expect(stringifyWithMaps(redactedActions)).not.toMatch(SECRET);
  expect(stringifyWithMaps(withoutSecrets(redacted))).toBe(stringifyWithMaps(redacted));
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
  // A command renamed in a configuration that is not available here.
  ['k3y pw', 'k3y *'],
  ['k3y app pw', 'k3y app *'],
])('redacts only the passwords in %s', (command, expected) => {
  const names = commandNames([
    ['CONFIG', 'cfg'],
    ['AUTH', 'set-me-free'],
    ['KEYS', 'list'],
  ]);
  expect(redactCommand(command.split(' '), () => '*', names).join(' ')).toBe(expected);
});
