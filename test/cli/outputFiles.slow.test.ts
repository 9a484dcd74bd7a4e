/** Laws of every output option: it replaces no input, and a command that refuses its input writes nothing. */
import { execFileSync, spawnSync } from 'node:child_process';
import { linkSync, openSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, test, vi } from 'vitest';
import { defineCommands } from '../../src/cli/parseArguments.ts';
import { DEFAULT_PRESET, PRESETS } from '../../src/experiment/faults/yearlyRates.ts';
import { COMMANDS } from '../../src/main.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { HELM, hasProgram } from '../support/programs.ts';
import { call } from './everyOutput.ts';

const CLI = resolve('dist/cli.js');

const PROJECT = {
  'shop/.env': 'TAG=7.0\n',
  'shop/compose.yaml': `services:
  master:
    image: redis:\${TAG}
    command: redis-server /etc/redis/master.conf
    volumes: ["./conf:/etc/redis"]
  replica:
    image: redis:\${TAG}
    command: sh /scripts/start.sh
    volumes: ["./scripts:/scripts"]
  sentinel:
    image: redis:\${TAG}
    command: redis-sentinel /data/sentinel.conf
    volumes: ["./sentinel:/data"]
`,
  'shop/conf/master.conf': 'include /etc/redis/empty.conf\nappendonly yes\n',
  'shop/conf/empty.conf': '',
  'shop/scripts/start.sh': `. /scripts/options
if [ -e /data/started ]; then . /scripts/later; fi
touch /data/started
exec redis-server $OPTIONS
`,
  'shop/scripts/options': 'OPTIONS="--replicaof master 6379"\n',
  'shop/sentinel/sentinel.conf': `sentinel resolve-hostnames yes
sentinel monitor mymaster master 6379 1
sentinel down-after-milliseconds mymaster 1000
`,
};

const NO_FAULTS = Object.fromEntries(PRESETS[DEFAULT_PRESET].map(({ name }) => [name, 0]));

const FILES = {
  ...PROJECT,
  'shop/scripts/later': 'OPTIONS="$OPTIONS --maxclients 100"\n',
  'shop/RUNBOOK.md': '# Check\n\n```sh\nsh ping.sh\n```\n',
  'shop/ping.sh': 'docker compose exec master redis-cli ping\n',
  'scenario.yaml': 'deployment: ./shop\nduration: 5s\ntimeline: [{ at: 1s, kill: master }]\n',
  'faults.yaml': JSON.stringify({ ...NO_FAULTS, crash: { perYear: 4, length: '10s' } }),
  'rules.yml': 'groups: [{ name: g, rules: [{ alert: Down, expr: redis_up == 0 }] }]\n',
  'prometheus.yml': 'rule_files: [rules.yml]\n',
  'sentinel.log': '1:X 05 Jan 2026 10:00:00.000 # +sdown master mymaster 10.0.0.1 6379\n',
  'names.yaml': '10.0.0.1:6379: first\n',
  'notes.md': 'No commands.\n',
};

const DEPLOYMENT = Object.keys(PROJECT);

/** For each command: its output options, a call that succeeds, and the files that this call reads. */
const CALLS = {
  run: [['--out'], 'scenario.yaml', ['scenario.yaml', ...DEPLOYMENT]],
  check: [['--save'], 'shop', DEPLOYMENT],
  test: [
    ['--junit', '--out'],
    'scenario.yaml --faults none --runs 1 --workers 1',
    ['scenario.yaml', ...DEPLOYMENT],
  ],
  explore: [
    ['--html', '--out'],
    'shop --faults faults.yaml --runs 1 --workers 1',
    ['faults.yaml', ...DEPLOYMENT],
  ],
  lab: [['--export'], 'scenario.yaml', ['scenario.yaml', ...DEPLOYMENT]],
  survive: [['--html'], 'shop --runs 1', DEPLOYMENT],
  alerts: [
    ['--metrics'],
    'prometheus.yml scenario.yaml --runs 1',
    ['prometheus.yml', 'rules.yml', ...DEPLOYMENT],
  ],
  rehearse: [['--html'], 'shop/RUNBOOK.md', ['shop/RUNBOOK.md', 'shop/ping.sh', ...DEPLOYMENT]],
  import: [['--out'], 'sentinel.log --names names.yaml', ['sentinel.log', 'names.yaml']],
  snapshot: [['--out'], 'rediss://127.0.0.1:1 --cacert notes.md', ['notes.md']],
};

const INPUT_OPTIONS = [
  '--file',
  '--baseline',
  '--faults',
  '--from',
  '--names',
  '--cacert',
  '--cert',
  '--key',
];

const OPTIONS = Object.entries(CALLS).flatMap(([command, [options, line, inputs]]) =>
  options.map((option) => ({ command, option, args: [command, ...line.split(' ')], inputs })),
);

const contentOf = (folder) =>
  readdirSync(folder, { recursive: true })
    .sort()
    .map((name) => [name, statSync(join(folder, name)).isFile() && readFileSync(join(folder, name), 'utf8')]);

async function expectRefusal(cwd, args, reason = /is an input of this command|it is a file/) {
  const before = contentOf(cwd);
  const { status, err } = await runCli(args, { cwd });
  expect({ status, err }, args.join(' ')).toEqual({ status: 2, err: expect.stringMatching(reason) });
  expect(contentOf(cwd), args.join(' ')).toEqual(before);
}

test('the table has each option that takes a path, unless it is an input', () => {
  const found = defineCommands(COMMANDS).program.commands.flatMap((command) =>
    command.options
      .filter(
        ({ flags, long }) => /<[^>]*(?:file|folder|path|dir)/.test(flags) && !INPUT_OPTIONS.includes(long),
      )
      .map(({ long }) => `${command.name()} ${long}`),
  );
  expect(found.sort()).toEqual(OPTIONS.map(({ command, option }) => `${command} ${option}`).sort());
});

test.each(OPTIONS)('$command $option replaces no input', async ({ args, option, inputs }) => {
  const cwd = writeFiles(FILES);
  for (const [index, input] of inputs.entries()) {
    // The name of a page must end in .html.
    symlinkSync(input, join(cwd, `${index}.html`));
    await expectRefusal(cwd, [...args, option, option === '--export' ? `${index}.html` : input]);
  }
});

test.each(OPTIONS)('$command writes no $option if it refuses its input', async ({ command, option }) => {
  const cwd = writeFiles({ ...FILES, 'shop/compose.yaml': 'services: [' });
  const target =
    { check: 'missing', import: 'missing.log', rehearse: 'shop/RUNBOOK.md' }[command] ?? 'scenario.yaml';
  await expectRefusal(cwd, [command, target, option, 'new.html'], /error/);
});

test('a document without commands gets no report, as after swapped arguments', async () => {
  const args = ['rehearse', '--html', 'shop/RUNBOOK.md', 'shop/compose.yaml'];
  await expectRefusal(writeFiles(FILES), args, /(?:)/);
});

test('a link to an input, and an input on standard input, are inputs', async () => {
  const cwd = writeFiles(FILES);
  symlinkSync('shop/.env', join(cwd, 'soft'));
  linkSync(join(cwd, 'shop/.env'), join(cwd, 'hard'));
  for (const path of ['soft', 'hard', join(cwd, 'shop/../shop/.env')])
    await expectRefusal(cwd, ['run', 'shop', '--out', path]);
  const stdio = [openSync(join(cwd, 'shop/compose.yaml'), 'r')];
  const piped = spawnSync(process.execPath, [CLI, 'run', '-', '--out', 'shop/compose.yaml'], { cwd, stdio });
  expect([piped.status, String(piped.stderr)]).toEqual([2, expect.stringContaining('is an input')]);
});

test('an earlier output is an input once the arguments name it', async () => {
  const cwd = writeFiles(FILES);
  await runCli(['import', 'sentinel.log', '--out', 'run.json'], { cwd });
  await expectRefusal(cwd, ['import', 'sentinel.log', 'run.json', '--out', 'run.json']);
});

test('a file that a script reads only at a later start is an input', async () => {
  const args = ['run', 'shop', '--fault', 'restart replica', '--out', 'shop/scripts/later'];
  await expectRefusal(writeFiles(FILES), args);
});

test.runIf(hasProgram(HELM, '', 'version'))('the files that Helm reads are inputs', async () => {
  const chart = {
    'chart/Chart.yaml': 'apiVersion: v2\nname: redis\nversion: 1.0.0\n',
    'chart/values.yaml': 'quorum: 2\n',
    'chart/files/sentinel.txt': 'sentinel monitor m redis 6379 2\n',
    'chart/templates/config.yaml':
      'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: sentinel }\ndata: {{ (.Files.Glob "files/*").AsConfig | nindent 2 }}\n',
  };
  const cwd = writeFiles(chart);
  vi.stubEnv('PATH', `${dirname(HELM)}:${process.env.PATH}`);
  try {
    for (const input of Object.keys(chart)) await expectRefusal(cwd, ['run', 'chart', '--out', input]);
  } finally {
    vi.unstubAllEnvs();
  }
});

test.each([
  'run . --fault crash_master --out result.json',
  'run . --fault crash_master --with-secrets --out result.json',
  'test . --faults none --runs 1 --workers 1 --junit result.txt',
  'alerts ../rules.yml ../scenario.yaml --runs 1 --metrics result.txt',
  'rehearse RUNBOOK.md --html result.txt',
])('%s replaces an empty file, and then its own, although the search opens them', async (line) => {
  const cwd = join(writeFiles(FILES), 'shop');
  const args = line.split(' ').map((word) => word.replace('_', ' '));
  writeFileSync(join(cwd, args.at(-1)), '');
  for (const _ of ['first', 'second']) {
    const { status, err } = await runCli(args, { cwd });
    expect(status, err).toBeLessThan(2);
    expect(statSync(join(cwd, args.at(-1))).size).toBeGreaterThan(0);
  }
});

test('output to standard output may go into the folder of the deployment', () => {
  const cwd = join(writeFiles(FILES), 'shop');
  const stdio = ['ignore', openSync(join(cwd, 'screen.txt'), 'w'), 'ignore'];
  execFileSync(
    process.execPath,
    [CLI, 'rehearse', 'RUNBOOK.md', '--html', '/dev/stdout', '--fail-on', 'never'],
    { cwd, stdio },
  );
  expect(readFileSync(join(cwd, 'screen.txt'), 'utf8')).toContain('</html>');
});

test('save in the shell replaces an earlier session, but no input', async () => {
  const cwd = join(writeFiles(FILES), 'shop');
  const before = contentOf(cwd);
  const refused = await call(cwd, ['shell'], 'save compose.yaml\nsave scripts/options\n');
  expect(refused.out.match(/is an input of this command/g)).toHaveLength(2);
  expect(contentOf(cwd)).toEqual(before);
  for (const _ of ['first', 'second'])
    expect((await call(cwd, ['shell'], 'save session.yaml\n')).out).toContain('Saved.');
});
