/** One small call of each built command that mainCommands.test.ts lacks. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { onlyFaults } from '../support/fewFaults.ts';
import { writeFiles } from '../support/inputFiles.ts';

const CLI = resolve('dist/cli.js');
const LOGS_FOLDER = 'test/addons/incidents/logs/fixtures/three-hosts';
const LOGS = readdirSync(LOGS_FOLDER).filter((name) => name.endsWith('.log'));

const FILES = {
  'compose.yaml': `services:
  a: { image: "redis:7", command: redis-server }
  b: { image: "redis:7", command: redis-server --replicaof a 6379 }
  s: { image: "redis:7", command: redis-sentinel /conf/s.conf, volumes: ["./conf:/conf"] }
`,
  'conf/s.conf': `sentinel resolve-hostnames yes
sentinel monitor m a 6379 1
sentinel down-after-milliseconds m 1000
sentinel failover-timeout m 5000
`,
  'crash.yaml': 'deployment: compose.yaml\nduration: 10s\ntimeline: [{ at: 0s, pause: a }]\n',
  'study.yaml': JSON.stringify({
    deployment: 'compose.yaml',
    vary: { 'down-after-milliseconds': ['5s'] },
    faults: onlyFaults('crash'),
  }),
  'rules.yml': 'groups: [{ name: redis, rules: [{ alert: RedisDown, expr: redis_up == 0 }] }]\n',
  'runbook.md': '# Check\n\n```sh\ndocker compose exec a redis-cli ping\n```\n\nExpected: `PONG`\n',
};

let cwd = '';
beforeAll(() => {
  cwd = writeFiles(FILES);
  cpSync(LOGS_FOLDER, cwd, { recursive: true });
});

function call(line, expectedStatus = 0, input = '') {
  const options = { cwd, input, encoding: 'utf8', env: { NO_COLOR: '1' } };
  const { status, stdout, stderr } = spawnSync(process.execPath, [CLI, ...line.split(' ')], options);
  expect(status, stdout + stderr).toBe(expectedStatus);
  return stdout + stderr;
}

test.each([
  ['survive compose.yaml --runs 1', 1, /^FAIL .*single failure/s],
  ['explore study.yaml --runs 1', 1, /current +1 s/],
  ['alerts rules.yml compose.yaml --runs 1', 1, /master crashes.*RedisDown/],
  ['rehearse runbook.md', 0, /^PASS /],
  ['explain --glossary failover', 0, /replica/],
  ['worker --help', 0, /Usage: sentinelsim worker/],
])('%s', (line, status, expected) => {
  expect(call(line, status)).toMatch(expected);
});

test('run, and compare with its results', () => {
  call('run crash.yaml --runs 3 --out runs.jsonl');
  expect(call('compare runs.jsonl crash.yaml --runs 10')).toMatch(/agree/);
});

test('import, and explain its result', () => {
  call(`import ${LOGS.join(' ')} --out incident.json`);
  expect(call('explain incident.json --verbose')).toMatch(/promoted/);
});

test('shell', () => {
  expect(call('shell compose.yaml', 0, 'docker compose exec b redis-cli role\nexit\n')).toContain('slave');
  expect(call('shell compose.yaml', 0, 'save none/run.yaml\n')).toContain('save: cannot write none/run.yaml');
});

test('lab', () => {
  call('lab crash.yaml --export lab.html');
  expect(readFileSync(join(cwd, 'lab.html'), 'utf8').includes('sentinelsimLab.exhibit(')).toBe(true);
});

test('serve, and take a snapshot of it', async () => {
  const server = spawn(process.execPath, [CLI, 'serve', 'compose.yaml', '--json'], { cwd });
  onTestFinished(() => server.kill());
  const [{ port }] = JSON.parse((await once(server.stdout, 'data'))[0]).sentinels;
  call(`snapshot redis://127.0.0.1:${port} --out cluster`);
  expect(readdirSync(join(cwd, 'cluster'))).toContain('snapshot.json');
});
