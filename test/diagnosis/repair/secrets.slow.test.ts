import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diffText } from '../../../src/commands/check/report/diffText.ts';
import { withoutSecrets } from '../../../src/domain/secrets/withoutSecrets.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { runCli } from '../../support/cli.ts';
import { soundProject } from '../../support/soundProject.ts';
import { commandProject } from './projects.ts';
import { withAllRepairs } from './repairedFiles.ts';

const SECRETS = /tulip|orchid|jasmine|violet|lilac|48213977/;

function diffOf(path) {
  const { after } = withAllRepairs(path);
  const files = [...after.files].map(([file, text]) => ({
    file,
    before: readFileSync(file, 'utf8'),
    after: text,
  }));
  return diffText(files, ['main'], createPaint(false));
}

test.each([undefined, 'redis-sentinel /seed.conf'])(
  'the diff hides what a saved run leaves out (%s)',
  (sentinelCommand) => {
    const options = ` --loadmodule /m/auth.so key tulip 48213977 # was orchid
    labels: { owner: jasmine }
    environment: [LICENCE=violet]
    healthcheck: { test: "curl -u ops:lilac localhost" }`;
    const diff = diffOf(commandProject({ options, replicas: 1, sentinelCommand }));
    expect(diff).not.toMatch(SECRETS);
    expect(diff).toContain('+ appendonly yes');
  },
);

test('the diff of a project without secrets has no mask', () => {
  expect(diffOf(commandProject({ replicas: 1, sentinels: 1 }))).not.toContain('***');
});

const scripted = (script) =>
  soundProject({
    edit: ({ services }) => {
      const service = services['redis-1'];
      service.environment = { LICENCE: 'violet' };
      service.command = ['sh', '-c', `sleep 0; exec ${[service.command].flat().join(' ')} ${script}`];
    },
  });

test.each([
  [
    'a file',
    () => soundProject({ servers: ['loadmodule /m/a.so tulip "orchid jasmine" redis-1 writable 48213977'] }),
  ],
  ['a command', () => commandProject({ options: ' --loadmodule /m/a.so url=ldap://ops:tulip@db/x' })],
  ['a script', () => scripted('--loadmodule /m/a.so $$LICENCE tulip\\&orchid')],
])('the arguments of a module in %s reach no output, and the run stays the same', async (_, create) => {
  const path = create();
  for (const args of [
    ['run', path, '--json'],
    ['check', path, '--verbose'],
  ]) {
    const { out, err } = await runCli(args);
    expect(out).toContain('loadmodule');
    expect(out + err).not.toMatch(SECRETS);
  }
  const prepared = prepare(path);
  expect(simulate(withoutSecrets(prepared), 1).document.events).toEqual(
    simulate(prepared, 1).document.events,
  );
});
