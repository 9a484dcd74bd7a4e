/** What ACL SAVE and ACL LOAD do with the ACL files of deployments. */

import { describe, expect, test } from 'vitest';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { counterexampleText } from '../../../src/input/scenarioWriter/counterexampleFile.ts';
import { withOnlyFaults } from '../../../src/load/faultOptions.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { runCli } from '../../support/cli.ts';
import { namedProject } from '../../support/inputFiles.ts';

const USERS = 'user default on nopass ~* &* +@all\n';
const SENTINEL = 'sentinel resolve-hostnames yes\nsentinel monitor m db 6379 1\n';

function composeProject(command: string, volume: string, files = {}, image = 'redis:7.0.15'): string {
  const services = {
    db: { image, container_name: 'db', command, volumes: [volume] },
    watch: { image: 'redis:7.0.15', command: 'redis-sentinel /s/sentinel.conf', volumes: ['./s:/s'] },
  };
  return namedProject({
    'compose.yaml': JSON.stringify({ services }),
    'conf/users.acl': USERS,
    'conf/redis.conf': 'aclfile /conf/users.acl\n',
    's/sentinel.conf': SENTINEL,
    ...files,
  });
}

const PLAIN = 'redis-server /conf/redis.conf';
const SCRIPTED = "sh -c 'echo starting; exec redis-server /conf/redis.conf'";
const COPIED = "sh -c 'cp /conf/users.acl /data/; exec redis-server --aclfile /data/users.acl'";
const ALONE = 'redis-server --aclfile /conf/users.acl';

describe('a user survives a restart only in a saved ACL file (R-ACL-3)', () => {
  test.each([
    [PLAIN, './conf:/conf', 'ACL SAVE', true, true],
    [PLAIN, './conf:/conf', 'CONFIG REWRITE', true, false],
    [SCRIPTED, './conf:/conf', 'ACL SAVE', true, true],
    [SCRIPTED, './conf:/conf', 'CONFIG REWRITE', true, false],
    [COPIED, './conf:/conf:ro', 'ACL SAVE', true, false],
    [ALONE, './conf:/conf', 'ACL SAVE', true, true],
    [ALONE, './conf:/conf:ro', 'ACL SAVE', false, false],
    [ALONE, './conf/users.acl:/conf/users.acl', 'ACL SAVE', false, false],
  ])('%s with %s, after %s', (command, volume, save, isAccepted, isKept) => {
    const base = prepare(composeProject(command, volume));
    const scenario = withOnlyFaults(base.scenario, [
      'command db ACL SETUSER app on >Velvet92otter',
      `command db ${save} at 1s`,
      'crash db at 2s for 1s',
      'command db ACL USERS at 8s',
    ]);
    const metadata = { name: 'saved', about: '', expect: [], head: [] };
    const text = counterexampleText(scenario, { kind: 'arbitrary' }, '.', metadata);
    const saved = prepareScenario(parseScenario(text, 'saved.yaml'));
    for (const prepared of [{ ...base, scenario }, saved]) {
      const { actions } = simulate(prepared, 1).document;
      expect(actions[1]!.reply === 'OK').toBe(isAccepted);
      expect(actions.at(-1)!.reply).toEqual(isKept ? ['app', 'default'] : ['default']);
    }
  });
});

test.each([
  ['ACL SAVE', 'aclfile /conf/users.acl'],
  ['CONFIG REWRITE', 'appendonly yes'],
])('Redis 6.0, which has no rules on channels, restarts from what %s has written', (save, line) => {
  const files = { 'conf/users.acl': '', 'conf/redis.conf': `${line}\n` };
  const base = prepare(composeProject(SCRIPTED, './conf:/conf', files, 'redis:6.0.20'));
  const scenario = withOnlyFaults(base.scenario, [
    'command db ACL SETUSER app on nopass',
    `command db ${save} at 1s`,
    'crash db at 2s for 1s',
    'command db ACL USERS at 8s',
  ]);
  expect(simulate({ ...base, scenario }, 1).document.actions.at(-1)!.reply).toEqual(['app', 'default']);
});

describe('the shell of runbooks (R-ACL-4)', () => {
  const rehearse = async (project: string, lines: readonly string[]) =>
    (await runCli(['shell', project], { input: `${lines.join('\n')}\n` })).out;

  test.each([PLAIN, SCRIPTED])(
    'loads the file that it has edited, and reads what was saved: %s',
    async (command) => {
      const out = await rehearse(composeProject(command, './conf:/conf'), [
        "echo 'user edited on nopass' >> conf/users.acl",
        'docker exec db redis-cli ACL LOAD',
        'docker exec db redis-cli ACL SETUSER added',
        'docker exec db redis-cli ACL SAVE',
        'docker compose restart db',
        'sleep 3',
        'echo running: $(docker exec db redis-cli ACL USERS)',
        'echo saved: $(cut -d" " -f2 conf/users.acl | sort)',
      ]);
      expect(out).toContain('running: added default edited');
      expect(out).toContain('saved: added default edited');
    },
  );

  test('loads the edited file of a server that runs on a host', async () => {
    const project = namedProject({
      'db.conf': 'protected-mode no\naclfile users.acl\n',
      'users.acl': USERS,
      'sentinel.conf': SENTINEL,
    });
    const out = await rehearse(project, [
      "echo 'user edited on nopass' >> users.acl",
      'redis-cli -h db ACL LOAD',
      'echo running: $(redis-cli -h db ACL USERS)',
    ]);
    expect(out).toContain('running: default edited');
  });
});
