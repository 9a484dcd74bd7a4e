/** What a refusal suggests leads to an answer. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { UNSUPPORTED_RULE } from '../../src/util/parsing/problems.ts';
import { INVENTORY, project } from '../input/ansible/project.ts';
import { CHART } from '../input/helm/chart.ts';
import { runCli } from '../support/cli.ts';
import { diagnosticsOf, type Files, writeFiles } from '../support/inputFiles.ts';
import { hasProgram } from '../support/programs.ts';

const hasHelm = hasProgram('helm', '', 'version');
const SERVICES = `one: { image: "redis:7.2" }
two: { image: "redis:7.2", command: redis-server --replicaof one 6379 }
watch: { image: "bitnami/redis-sentinel:7.2", environment: [REDIS_MASTER_HOST=one] }
`;
const COMPOSE = `services:\n${SERVICES.replace(/^(?=.)/gm, '  ')}`;
const OPERATOR =
  'apiVersion: databases.spotahome.com/v1\nkind: RedisFailover\nmetadata: { name: kv }\nspec: { sentinel: { replicas: 3 } }\n';
const ENABLED = 'redis:\n  sentinel:\n    enabled: true\n';
const umbrella = (repository = 'https://charts.bitnami.com/bitnami') => ({
  'app/Chart.yaml': `apiVersion: v2\nname: app\nversion: 1.0.0\ndependencies:\n  - name: redis\n    version: 23.1.1\n    repository: ${repository}\n`,
  'app/values.yaml': 'redis:\n  replica:\n    replicaCount: 2\n',
});
const REQUIRING = {
  ...CHART,
  'chart/templates/more.yaml':
    '# {{ required "a" .Values.region }} {{ .Values.tier | required "b" }}\n{{ if false }}{{ required "c" .Values.unused }}{{ end }}\n',
};

async function suggestionsIn(cwd: string) {
  const { status, err } = await runCli(['check', '.'], { cwd });
  const commands = [...err.matchAll(/(?<!\| )sentinelsim check ([^\n,;]+)$/gm)].map(([, args]) => args!);
  return { status, err, commands };
}

describe('a command that a refusal suggests gets an answer', () => {
  const PARTS: Record<string, Files> = {
    compose: { 'compose.yaml': COMPOSE },
    'broken compose': { 'compose.yaml': `${COMPOSE}nonsense: 1\n` },
    operator: { 'kv.yaml': OPERATOR },
    'values of another chart': { 'values.yaml': 'sentinel:\n  enabled: true\n  masterName: m\n' },
    environment: { ...umbrella(), 'live/values.yaml': ENABLED },
    ...(hasHelm && { 'chart that lacks values': REQUIRING }),
  };
  const names = Object.keys(PARTS);
  const below = (folder: string, name: string) =>
    Object.entries(PARTS[name]!).map(([path, text]) => [join(folder, path), text]);
  const pairs = names.flatMap((a, index) => names.slice(index + 1).map((b) => [a, b]));

  async function expectAnswers(cwd: string): Promise<string[]> {
    const { status, commands } = await suggestionsIn(cwd);
    for (const args of status === 2 ? commands : []) {
      const followed = await runCli(['check', ...args.split(' ')], { cwd });
      expect(followed.status, `${cwd}: ${args}\n${followed.err}`).toBeLessThan(2);
    }
    return commands;
  }

  test.each(pairs)('in a repository with %s and %s', async (a, b) => {
    const commands = await expectAnswers(
      writeFiles(Object.fromEntries([...below('a', a), ...below('b', b)])),
    );
    if (/compose/.test(a) && /compose|operator|another/.test(b)) expect(commands).toContain('a/compose.yaml');
  });

  test('in the fixtures that do not load', async () => {
    const folders = readdirSync('test/deployments').map((name) => join('test/deployments', name));
    const commands: string[] = [];
    for (const folder of folders)
      if (/^error:/m.test(readFileSync(join(folder, 'expected.yaml'), 'utf8')))
        commands.push(...(await expectAnswers(folder)));
    expect(commands).not.toEqual([]);
  });

  test('it names both an inventory and a playbook, if each needs a choice', async () => {
    const play = (patience: number) =>
      `- hosts: cache\n  vars: { patience: ${patience} }\n  roles: [redis]\n`;
    const files = { 'site.yml': null, 'a.yml': play(1000), 'b.yml': play(2000), 'live/hosts': INVENTORY };
    const { commands } = await suggestionsIn(project({ files }));
    expect(commands).toHaveLength(4);
    expect(commands).toContain('. --file live/hosts --file b.yml');
  });
});

test('if no candidate loads, the refusal is that of the likeliest', async () => {
  const { err, commands } = await suggestionsIn(
    writeFiles({ 'a/kv.yaml': OPERATOR, 'prod/kv.yaml': OPERATOR }),
  );
  expect(commands).toEqual([]);
  expect(err).toMatch(/^prod\/kv\.yaml:\d+:\d+: error/);
});

describe("an environment's values", () => {
  const sentinelCountOf = (files: Files) => loadDeployment(writeFiles(files)).sentinels.length;

  test('are read over their chart', () => {
    expect(sentinelCountOf({ ...umbrella(), 'live/values.yaml': ENABLED })).toBe(2);
  });

  test('are not read over a chart that lacks their keys', () => {
    expect(sentinelCountOf({ ...umbrella(), 'live/values.yaml': `${ENABLED}core: {}\nportal: {}\n` })).toBe(
      3,
    );
  });

  test('are read over a chart that depends on a copy of a Bitnami chart', () => {
    const copy = { 'redis/Chart.yaml': 'name: redis\nhome: https://bitnami.com\n' };
    const files = { ...umbrella('file://../redis'), ...copy, 'live/values.yaml': ENABLED };
    const { sentinels, notes } = loadDeployment(writeFiles(files));
    expect(sentinels).toHaveLength(2);
    expect(notes.map(({ notChecked }) => notChecked)).toContain('templates');
  });

  test.skipIf(!hasHelm)(
    'are rendered with a chart that has templates, also when they are loaded again',
    () => {
      const values = `${CHART['chart/values.yaml']}sentinel: { enabled: false }\n`;
      const root = writeFiles({
        ...CHART,
        'chart/values.yaml': values,
        'live/values.yaml': 'sentinel:\n  enabled: true\n',
      });
      const { source } = loadDeployment(root);
      expect(source).toMatchObject({
        path: join(root, 'chart'),
        reading: { file: [join(root, 'live/values.yaml')] },
      });
    },
  );

  test.skipIf(!hasHelm)('are suggested if the chart needs them', async () => {
    const files = { ...REQUIRING, 'chart/values-live.yaml': 'region: a\ntier: b\n' };
    expect((await suggestionsIn(writeFiles(files))).commands).toEqual([
      'chart --file chart/values-live.yaml',
    ]);
  });
});

describe('a file with services or images', () => {
  const errorOf = (name: string, text: string) =>
    diagnosticsOf(() => loadDeployment(join(writeFiles({ [name]: text }), name)))[0];
  const VALUES = 'watcher:\n  image: redis-sentinel\n  tag: "7"\n  size: 3\n';

  test.each([VALUES, 'global: {}\nservices:\n  redis: { image: { tag: "7" }, replicas: 3 }\n'])(
    'is no Compose file if its keys are of another kind',
    (text) => expect(errorOf('live.yaml', text)!.rule).toBe(UNSUPPORTED_RULE),
  );

  test.each([
    ['live.yaml', SERVICES],
    ['compose.yaml', VALUES],
  ])('is one by its keys or its name: %s', (name, text) => {
    expect(errorOf(name, text)!.code).toBe('compose-format-1');
  });
});

describe('all missing variables are asked for at once', () => {
  const hintOf = (path: string) => diagnosticsOf(() => loadDeployment(path))[0]!.hint;

  test.each(['', ':?'])('in Compose, but not those of an application', (mark) => {
    const [tag, data] = ['TAG', 'DATA'].map((name) => `\${${name}${mark}}`);
    const text = `${COMPOSE}  redis: { image: "redis:${tag}", volumes: ["${data}:/data"] }\n  web: { image: "web:$WEB" }\n`;
    expect(hintOf(writeFiles({ 'compose.yaml': text })).match(/\w+(?==)/g)).toEqual(['TAG', 'DATA']);
  });

  test('in Ansible', () => {
    const root = project({
      redis: 'port {{ own }}',
      sentinel: 'sentinel monitor n {{ other }} 6379 {{ votes }}',
    });
    expect(hintOf(root).match(/\w+(?==)/g)).toEqual(['own', 'other', 'votes']);
  });

  test.skipIf(!hasHelm)('in a chart', () => {
    expect(hintOf(join(writeFiles(REQUIRING), 'chart')).match(/region|tier|unused/g)).toEqual([
      'region',
      'tier',
    ]);
  });

  test('in a template of manifests', () => {
    const text =
      'apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: redis-$STAGE\nspec:\n  replicas: $COUNT\n';
    expect(hintOf(join(writeFiles({ 'a.yaml': text }), 'a.yaml')).match(/\w+(?==)/g)).toEqual([
      'STAGE',
      'COUNT',
    ]);
  });
});

describe('an Ansible project', () => {
  const refusalIn = (files: Record<string, string>) => suggestionsIn(project({ files }));

  test('is refused for the play about Redis that has no hosts, and not for another', async () => {
    const other = '- hosts: all\n  tasks:\n    - include_vars: "{{ ansible_product_name }}.yml"\n';
    const { err } = await refusalIn({
      'site.yml': `${other}- hosts: mail\n  roles: []\n- hosts: kv\n  roles: [redis]\n`,
    });
    expect(err).toMatch(/^site\.yml:6:3: error.*\n.*--hosts /);
  });

  test.each([
    [
      'acme.redis',
      { 'requirements.yml': '- name: acme.redis\n' },
      'role install -r requirements.yml -p roles',
    ],
    ['acme.redis', {}, 'role install acme.redis -p roles'],
    ['acme.stores.valkey', {}, 'collection install acme.stores -p collections'],
  ])('that lacks the role %s gets a whole command', async (role, files, command) => {
    const { err } = await refusalIn({ ...files, 'site.yml': `- hosts: cache\n  roles: [${role}]\n` });
    expect(err).toContain(`ansible-galaxy ${command}\n`);
  });
});
