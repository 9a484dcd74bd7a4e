import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { applyChange } from '../../src/domain/deployment/changes/changes.ts';
import { secretsOf } from '../../src/domain/secrets/secretFields.ts';
import { SECRETS_NOTICE } from '../../src/domain/secrets/secretsNotice.ts';
import { withoutSecrets } from '../../src/domain/secrets/withoutSecrets.ts';
import { applyChanges } from '../../src/lab/changedRun.ts';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { loadDocumentInput } from '../../src/lab/runResultInput.ts';
import { sharedInput } from '../../src/lab/sharedInput.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { stringifyWithMaps } from '../../src/util/text/jsonWithMaps.ts';
import { composeProject } from '../platforms/runtime/clusters.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';

const SCRIPT = 'echo tulip > /tmp/f\nexec redis-server --replicaof r1 6379 --masterauth rosebud\n';
const RESTART = 'kill r3 for 2s';

function project(): string {
  return composeProject(
    { r3: { image: 'redis:7.0', command: 'sh /in/start.sh' } },
    { 'in/start.sh': SCRIPT },
  );
}

const replay = ({ prepared, seed }) => simulate(prepared, seed).document.events;

test('a page is interactive until a script must run, and then says which file it needs', () => {
  const input = sharedInput(createLabInput(prepare(project(), { fault: ['pause r1 for 8s'] })));
  expect(stringifyWithMaps(input)).not.toMatch(/tulip|rosebud/);
  const entries = [{ atUs: 0, verb: { do: 'kill', target: ['r3'], forUs: 1_000_000 } }];
  const restarted = applyChanges(input.prepared, [{ kind: 'entries', entries }]);
  expect(() => simulate(restarted, 1)).toThrow(/r3 needs the scripts of .*compose.yaml.*--with-secrets/);
});

test('a run in which a script runs is shared as a recording', () => {
  const input = sharedInput(createLabInput(prepare(project(), { fault: [RESTART] })));
  expect(input).toMatchObject({
    prepared: null,
    ask: expect.stringContaining('the scripts of compose.yaml'),
  });
  expect(input.told.actions.map((action) => action.do)).toContain('kill');
  expect(stringifyWithMaps(input)).not.toMatch(/tulip|rosebud/);
});

test('the scripts of an example are shared, unless an option gives it a password', () => {
  const shared = (options) => sharedInput(createLabInput(prepare('example:kubernetes', options)));
  expect(shared({}).prepared.scenario.deployment.containerSetup).toBeDefined();
  const changed = shared({ change: [{ name: 'masterauth', value: 'rosebud' }] });
  expect(stringifyWithMaps(changed)).not.toContain('rosebud');
});

test('a run result gets its scripts from the files, while they give the same run', {
  tags: 'long',
}, async () => {
  const cwd = project();
  await runCli(['run', '.', '--fault', RESTART, '--out', 'run.json', '--quiet'], { cwd });
  const open = () => loadDocumentInput(join(cwd, 'run.json'), null, { replay });
  expect(readFileSync(join(cwd, 'run.json'), 'utf8')).not.toMatch(/tulip|rosebud/);
  expect(open().prepared.scenario.deployment.containerSetup).toBeDefined();
  writeFileSync(join(cwd, 'in/start.sh'), `[ -f /tmp/f ] && sleep 3\n${SCRIPT}`);
  expect(open()).toMatchObject({ prepared: null, ask: expect.stringContaining('another run') });
  renameSync(join(cwd, 'compose.yaml'), join(cwd, 'compose.old'));
  expect(open()).toMatchObject({ prepared: null, ask: expect.stringContaining('compose.yaml') });
});

test('with --with-secrets, a run result says so first, and needs no file', async () => {
  const cwd = project();
  await runCli(['run', '.', '--fault', RESTART, '--out', 'run.json', '--with-secrets', '--quiet'], { cwd });
  const text = readFileSync(join(cwd, 'run.json'), 'utf8');
  expect(Object.values(JSON.parse(text))[0]).toBe(SECRETS_NOTICE);
  expect(text).toContain('"masterauth":"rosebud"');
  renameSync(join(cwd, 'compose.yaml'), join(cwd, 'compose.old'));
  expect(loadDocumentInput(join(cwd, 'run.json'), null, { replay }).prepared).not.toBeNull();
});

test.each(['ci', 'kubernetes', 'kubernetes-incidents', 'recommended'])(
  'the stored scripts of examples/%s still log in',
  (name) => {
    const prepared = prepare(`examples/${name}`, { fault: ['restart @master'] });
    const stored = sharedInput(createLabInput(prepared)).prepared;
    expect(stored.scenario.deployment.containerSetup).toBeDefined();
    expect(simulate(stored, 1).document.events).toEqual(simulate(prepared, 1).document.events);
    expect(secretsOf(stored.scenario.deployment)).toEqual(secretsOf(prepared.scenario.deployment));
  },
);

test('a password of the user is replaced, even if it is a word of the scripts of an example', () => {
  const { scenario } = prepare('example:recommended');
  const words = new Set(JSON.stringify(scenario.deployment.containerSetup).match(/[\w-]+/g));
  const [own] = secretsOf(scenario.deployment);
  for (const word of [...words].filter((each) => each !== own)) {
    const deployment = applyChange(scenario.deployment, { name: 'masterauth', value: word }).deployment;
    const stored = withoutSecrets({ scenario: { ...scenario, deployment } }).scenario;
    expect(secretsOf(stored.deployment).sort()).toEqual([own, 'secret-1']);
  }
});

test('so is one that the user has put into the .env of a built-in example', () => {
  const cwd = writeFiles({ 'examples/recommended/.env': 'REDIS_PASSWORD=tulip\n' });
  for (const path of ['package.json', 'dist', 'examples/recommended'])
    cpSync(path, join(cwd, path), { recursive: true });
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'));
  for (const target of ['example:recommended', 'examples/recommended/compose.yaml']) {
    const args = ['dist/cli.js', 'run', target, '--json', '--fail-on', 'never'];
    const json = execFileSync(process.execPath, args, { cwd, encoding: 'utf8', stdio: 'pipe' });
    expect(json).toContain('secret-1');
    expect(json).not.toContain('tulip');
  }
});
