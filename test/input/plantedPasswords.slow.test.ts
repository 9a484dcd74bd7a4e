/** A password in any place of a chart, an Ansible project or their options reaches no output, even from a line with an error. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { unpacked } from '../support/everyFormat.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { hasProgram } from '../support/programs.ts';
import { CHART, PODS, SECRET } from './helm/chart.ts';

/** It does not look random, and each use gets its own, so that one place does not teach the masking another. */
const STEM = 'Quince';
let planted = 0;
const plant = (text) => text.replaceAll('PW', () => `${STEM}${1000 + planted++}`);

/** Runs the calls on the files, and returns their exit statuses and the lines of all outputs that have a password. */
async function leaksOf(files, calls) {
  const given = Object.fromEntries(Object.entries(files).map(([name, text]) => [name, plant(text)]));
  const cwd = writeFiles(given);
  const results = [];
  for (const call of calls) results.push(await runCli(plant(call).split(' '), { cwd }));
  const written = readdirSync(cwd, { recursive: true })
    .filter((file) => !Object.hasOwn(given, file) && statSync(join(cwd, file)).isFile())
    .map((file) => readFileSync(join(cwd, file), 'utf8'));
  const texts = [...results.flatMap(({ out, err }) => [out, err]), ...written, ...written.flatMap(unpacked)];
  const pattern = new RegExp(`.{0,90}(?:${STEM}|${btoa(STEM)}).{0,20}`, 'gi');
  return { statuses: results.map(({ status }) => status), leaks: texts.join('\n').match(pattern) ?? [] };
}

async function expectNoLeakWithoutError(files, target, baseline) {
  const { statuses, leaks } = await leaksOf(files, [
    `run ${target} --verbose --out run.json`,
    `check ${target} --verbose --save saved`,
    `test ${target} --baseline ${baseline} --faults none --runs 1 --workers 1 --json --junit junit.xml`,
    `lab ${target} --export lab.html`,
    'explain run.json --json',
  ]);
  expect(leaks).toEqual([]);
  expect(Math.max(...statuses)).toBeLessThan(2);
}

async function expectNoLeakInError(files, target) {
  const { statuses, leaks } = await leaksOf(files, [`run ${target}`, `check ${target} --verbose`]);
  expect(leaks).toEqual([]);
  expect(statuses[0]).toBe(2);
}

const withBaseline = (files) => ({
  ...files,
  ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`old/${name}`, text])),
});

/** `KEY` is a variable with a password, whose name does not tell. */
const REFUSED_REDIS_LINES = [
  'requirepass KEY KEY',
  'requirepas KEY',
  'KEY',
  'maxmemory KEY',
  'appendonly KEY',
  'replicaof 10.0.0.1 KEY',
  'bind KEY!',
  'user app on KEY',
  'user app on -KEY',
  'rename-command KEY CONFIG',
];
const REFUSED_SENTINEL_LINES = [
  'sentinel auth-pass KEY m',
  'sentinel auth-pass KEY',
  'sentinel auth-user KEY m',
  'sentinel authpass m KEY',
  'sentinel KEY',
  'sentinel failover-timeout m KEY',
  'sentinel monitor n 10.0.0.1 KEY 2',
  'sentinel myid KEY',
  'auth-pass KEY m',
];

describe.skipIf(!hasProgram('helm', '', 'version'))('a chart', () => {
  const values = CHART['chart/values.yaml'];

  test('that loads', () => {
    const files = {
      ...CHART,
      'chart/Chart.yaml': `${CHART['chart/Chart.yaml']}description: PW\nannotations: { a: PW }\n`,
      'chart/values.yaml': `${values}# PW\npassword: PW\nkey: PW\nurl: redis://a:PW@b\nlist: [PW]\nodd: { key:PW }\n`,
      'chart/prod.yaml': 'password: PW\nother: PW\n',
      'chart/files/login': 'PW',
      'chart/templates/NOTES.txt': 'Log in with {{ .Values.password }} or PW',
      'chart/templates/_a.tpl': '{{ define "a" }}PW{{ end }}',
      'chart/templates/secret.yaml': `${CHART['chart/templates/secret.yaml']}  A: {{ b64enc .Values.key }}\nstringData: { B: {{ include "a" . }}, C: {{ .Files.Get "files/login" }} }\n`,
      'chart/templates/job.yaml': `kind: Job\nmetadata: { name: a }\nspec: { template: { spec: { containers: [{ name: a, args: [redis-cli, -h, kv, -a, PW, flushall] }] } } }`,
      'chart/templates/pods.yaml': PODS.replace('checksum:', 'a.example/b: PW\n        checksum:')
        .replace(
          '  command:',
          '  env: [{ name: URL, value: "{{ .Values.url }}" }, { name: D, value: PW }]\n          command:',
        )
        .replace('exec redis-server', '# PW\n              exec redis-server')
        .replace('END\n', 'END\n              user app on >PW +@all\n'),
    };
    return expectNoLeakWithoutError(withBaseline(files), 'chart -f chart/prod.yaml', 'old/chart');
  });

  test.each([
    ['values.yaml', `${values}a: *PW`],
    ['values.yaml', `${values}a: "PW`],
    ['values.yaml', `${values}a: !!int PW`],
    ['values.yaml', `${values}a: { { b: PW }: 1 }`],
    ['values.yaml', 'PW'],
    ['Chart.yaml', 'apiVersion: v2\nname: kv\nversion: PW'],
    ['.helmignore', '[PW'],
    ['templates/a.yaml', 'a: *{{ .Values.key }}'],
    ['templates/a.yaml', 'a: {{ PW }}'],
    ['templates/a.yaml', '{{ range .Values.key }}{{ end }}'],
    ['templates/a.yaml', '{{ default "PW" .Values.a 1 | first }}'],
    ['templates/a.yaml', '{{ fail (printf "the key %s is short" (default "PW" .Values.a)) }}'],
    ['templates/a.yaml', '{{ fail (toYaml .Values) }}'],
    ['templates/a.yaml', '{{ tpl (printf "{{ %s }}" .Values.key) . }}'],
    ['templates/secret.yaml', `${SECRET}{{ .Values.key }}!`],
    ['templates/pods.yaml', PODS.replace('replicas: 3', 'replicas: {{ .Values.key }}')],
    ['templates/pods.yaml', PODS.replace('auth-pass m $PASSWORD', 'auth-pass {{ .Values.key }} m')],
    ['templates/pods.yaml', PODS.replace('--masterauth', '--maxmemory {{ .Values.key }} --masterauth')],
  ])('with an error in %s (%#)', (name, text) =>
    expectNoLeakInError({ ...CHART, 'prod.yaml': 'key: PW', [`chart/${name}`]: text }, 'chart -f prod.yaml'),
  );

  test.each(['-f prod.yaml', '--set key=PW', '--set upgrade=PW', '--set kube-version=PW'])(
    'with %s',
    (option) => expectNoLeakInError({ ...CHART, 'prod.yaml': 'a: *PW' }, `chart ${option}`),
  );
});

describe('an Ansible project', () => {
  const PLAY = `- hosts: kv
  tasks:
    - template: { src: "{{ item }}.j2", dest: "/etc/redis/{{ item }}" }
      loop: [redis.conf, sentinel.conf]
`;
  const HOSTS = '[kv]\na ansible_host=10.0.0.1\nb ansible_host=10.0.0.2\nc ansible_host=10.0.0.3\n';
  const REDIS =
    'protected-mode no\n{% if inventory_hostname != "a" %}\nreplicaof 10.0.0.1 6379\n{% endif %}\n';
  const SENTINEL = 'sentinel monitor m 10.0.0.1 6379 2\nsentinel down-after-milliseconds m 1000\n';
  const projectWith = (files) =>
    Object.fromEntries(
      Object.entries({
        'site.yml': PLAY,
        hosts: HOSTS,
        'group_vars/kv.yml': 'key: PW\n',
        'templates/redis.conf.j2': REDIS,
        'templates/sentinel.conf.j2': SENTINEL,
        ...files,
      }).map(([name, text]) => [`deploy/${name}`, text]),
    );

  test('that loads', () => {
    const tasks = [
      'command: redis-cli -a PW config set masterauth {{ key }}',
      'shell: echo PW | tool --login PW >>/etc/redis/notes',
      'lineinfile: { path: /etc/redis/redis.conf, line: "user a on >PW +@all" }',
      'user: { name: redis, password: PW }',
      'service: { name: redis, state: started, arguments: PW }\n      environment: { A: PW }',
      'uri: { url: "https://a:PW@b.example" }',
      'file: { path: /etc/redis/redis.conf, owner: redis, unknown: PW }\n      when: other.a == "PW"',
      'set_fact: { a: PW }',
    ];
    const files = projectWith({
      'site.yml': `${PLAY}${tasks.map((task) => `    - ${task}\n`).join('')}  vars: { own: PW }\n`,
      hosts: `${HOSTS}[kv:vars]\nansible_become_pass=PW\nlogin=PW\n`.replace(
        '0.2',
        '0.2 ansible_password=PW b=PW',
      ),
      'ansible.cfg': '[defaults]\n# PW\n[galaxy_server.a]\ntoken = PW\n',
      'host_vars/a.yml': '# PW\nlist: [PW]\nodd: { key:PW }\n',
      'extra.yml': 'peer: PW\n',
      'templates/redis.conf.j2': `${REDIS}# {{ url }} {{ unused }}\nrequirepass {{ key }}\nmasterauth {{ key }}\nuser b on >{{ login }} +@all\ntls-key-file-pass {{ own }}\n`,
      'templates/sentinel.conf.j2': `${SENTINEL}sentinel auth-pass m {{ key }}\nrequirepass {{ peer }}\n`,
    });
    const options =
      '--set key=PW --set url=postgres://a:PW@db/a --set unused=PW --set list=["PW"] --file deploy/extra.yml';
    return expectNoLeakWithoutError(withBaseline(files), `deploy ${options}`, 'old/deploy');
  });

  test.each([
    ['redis', REDIS, REFUSED_REDIS_LINES],
    ['sentinel', SENTINEL, REFUSED_SENTINEL_LINES],
  ])('with refused lines in %s.conf', (name, start, lines) => {
    const files = {
      'group_vars/kv.yml': lines.map((_, index) => `key${index}: PW\n`).join(''),
      [`templates/${name}.conf.j2`]:
        start + lines.map((line, index) => `${line.replaceAll('KEY', `{{ key${index} }}`)}\n`).join(''),
    };
    return expectNoLeakInError(projectWith(files), 'deploy');
  });

  test.each([
    ['templates/redis.conf.j2', 'requirepass {{ "PW" | }}', REDIS],
    ['templates/redis.conf.j2', 'requirepass {{ "PW }}', REDIS],
    ['templates/redis.conf.j2', 'masterauth "{{ key }}', REDIS],
    ['templates/redis.conf.j2', '{% if key == "PW" PW %}', REDIS],
    ['templates/redis.conf.j2', 'port {{ {"a": 1}[key] }}', REDIS],
    ['templates/redis.conf.j2', 'port {{ lookup("pipe", "tool PW") }}', REDIS],
    ['group_vars/kv.yml', 'key: *PW', ''],
    ['group_vars/kv.yml', 'key: "PW', ''],
    ['group_vars/kv.yml', 'key: PW: a', ''],
    ['hosts', 'd ansible_password PW', HOSTS],
    ['site.yml', '    - command: a: PW', PLAY],
    ['site.yml', '    - template: src={{ key }} dest=/etc/redis/redis.conf', PLAY],
    ['templates/redis.conf.j2', '{% include key %}', REDIS],
  ])('with an error in %s: %j', (name, text, start) =>
    expectNoLeakInError(projectWith({ [name]: start + text }), 'deploy'),
  );

  test.each(['--set PW', '--set =PW', '--set port=PW'])('with %s', (option) =>
    expectNoLeakInError(
      projectWith({
        'templates/redis.conf.j2': `${REDIS}requirepass {{ key }}\nport {{ port | default(6379) }}\n`,
      }),
      `deploy ${option}`,
    ),
  );
});
