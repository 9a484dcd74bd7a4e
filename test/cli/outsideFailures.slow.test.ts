/** Closed pipes, full disks, interruptions and bad requests, through the built command line. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { ProcessPool } from '../../src/experiment/pool/processPool.ts';
import { runBuiltCli, runCli } from '../support/cli.ts';
import { writeDeployment } from '../support/composeDeployment.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const CLI = resolve('dist/cli.js');
const SCENARIO = `topology:
  redis: {r1: [], r2: [replicaof r1 6379]}
  sentinels: {s1: [sentinel resolve-hostnames yes, sentinel monitor m r1 6379 1]}
`;
const FAILING = 'expect: [{failover: {within: 1s}}]';

function folderWithScenario(rest = '') {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 's.yaml'), SCENARIO + rest);
  return folder;
}

/** Runs a shell script in which `sim` is the command line. */
function shell(cwd, script) {
  const args = ['-c', `sim() { "$0" $FLAGS "$CLI" "$@"; }; ${script}`, process.execPath];
  return spawnSync('sh', args, { cwd, encoding: 'utf8', env: { PATH: process.env.PATH, CLI } });
}

const start = (cwd, ...args) => spawn(process.execPath, [CLI, ...args], { cwd });

test.each([
  [FAILING, [], 1],
  ['', [], 0],
  [FAILING, ['--runs', '1000', '--json'], 1],
  ['', ['--runs', '1000', '--json'], 141],
  ['unknown: 1', [], 2],
])('closed pipes keep the exit status (%#)', async (rest, args, status) => {
  const child = start(folderWithScenario(rest), 'run', 's.yaml', ...args);
  child.stdout.destroy();
  child.stderr.destroy();
  expect((await once(child, 'exit'))[0]).toBe(status);
});

test.skipIf(!existsSync('/dev/full'))('a full device exits with 2, as stdout and as --out', () => {
  const { stdout, stderr } = shell(
    folderWithScenario(),
    'sim run s.yaml >/dev/full; echo $?; sim run s.yaml --out /dev/full; echo $?',
  );
  expect(stdout).toBe('2\n2\n');
  expect(stderr).toMatch(/cannot write to stdout: the disk is full\n.*cannot write --out \/dev\/full/);
});

test('a file that stops growing halfway exits with 2, and --out keeps the old file', () => {
  const folder = folderWithScenario();
  const script =
    'echo old >r.json; ulimit -f 1; sim run s.yaml --json >cut; echo $?; sim run s.yaml --out r.json; echo $?';
  expect(shell(folder, script).stdout).toBe('2\n2\n');
  expect(readFileSync(join(folder, 'r.json'), 'utf8')).toBe('old\n');
  expect(readdirSync(folder).sort()).toEqual(['cut', 'r.json', 's.yaml']);
});

test('--out /dev/stdout adds to a redirected stdout', () => {
  const { stdout } = shell(
    folderWithScenario(),
    '(echo first; sim run s.yaml --quiet --out /dev/stdout) >all; cat all',
  );
  expect(JSON.parse(stdout.replace(/^first\n/, '')).seed).toBe(1);
});

test.each([
  ['SIGINT', 'survive', resolve('examples/redis-ha'), '--runs', '10000', '--html'],
  ['SIGKILL', 'run', 's.yaml', '--runs', '1000000', '--out'],
])('long work says so at the start, and %s leaves no file', async (signal, ...args) => {
  const folder = folderWithScenario('duration: 1h');
  const child = start(folder, ...args, 'report');
  const [note] = await once(child.stderr, 'data');
  child.kill(signal);
  await once(child, 'exit');
  expect(String(note)).toMatch(/^note: this is long work/);
  expect(readdirSync(folder)).toEqual(['s.yaml']);
});

test('a run that fills the heap is announced, and ends with a message', () => {
  const folder = folderWithScenario('duration: 1h\nclients: [{name: app, write: 1ms}]');
  const { status, stderr } = shell(folder, 'FLAGS=--max-old-space-size=96 sim run s.yaml');
  expect(stderr).toMatch(/note: .*more than Node's heap.*error: out of memory.*96 MB/s);
  expect(status).toBe(2);
});

test.each([
  ['a long list', `x:\n${'  - a\n'.repeat(390_000)}`],
  ['a long quoted text', `x: "${'word '.repeat(1_500_000)}"\n`],
])('YAML that would fill the heap is refused: %s', (_, text) => {
  const { status, stderr } = shell(folderWithScenario(text), 'FLAGS=--max-old-space-size=128 sim run s.yaml');
  expect(stderr).toMatch(/too large for Node's heap.*max-old-space-size=1024/s);
  expect(status).toBe(2);
});

test('the lab replays a run result only if its scenario is intact', async () => {
  const folder = folderWithScenario('duration: 45s\ntimeline: [{at: 1s, kill: r1}]');
  const json = shell(folder, 'sim run s.yaml --json').stdout;
  const open = async (text) => {
    writeFileSync(join(folder, 'run.json'), text);
    const { status, err } = await runCli(['lab', 'run.json', '--export', 'lab.html'], { cwd: folder });
    if (status !== 0) return `${status} ${err}`;
    return readFileSync(join(folder, 'lab.html'), 'utf8').includes('wrote it. This run is shown')
      ? 'recorded'
      : 'replayed';
  };
  expect(await open(json)).toBe('replayed');
  expect(await open(json.replace(/"downAfterMs":\d+/g, '"downAfterMs":7000'))).toBe('recorded');
  expect(await open(json.replaceAll('"do":"kill"', '"do":"kil"'))).toMatch(
    /^2 run.json:1:\d+: .* is damaged/,
  );
  expect(await open(json.replace('"durationUs"', '"duration"'))).toMatch(/^2 run.json:1:\d+: .* is damaged/);
});

test('--from says that a part is of an earlier build', () => {
  const stored = resolve('test/compatibility/fixtures/d069b8ea');
  const script = `sim explore "${stored}/study.yaml" --from "${stored}/part-1-of-16.jsonl"`;
  const { status, stderr } = shell(temporaryFolder(), script);
  expect(stderr).toContain('another build of sentinelsim (an earlier one;');
  expect(status).toBe(2);
});

test('a killed worker is a failure of the machine', async () => {
  const file = join(temporaryFolder(), 'worker.mjs');
  writeFileSync(file, "process.kill(process.pid, 'SIGKILL');");
  const pool = new ProcessPool(pathToFileURL(file), 1);
  const setup = { name: '', data: null };
  const outcomes = await Promise.allSettled([pool.run(setup, 1), pool.run(setup, 2)]);
  expect(outcomes).toMatchObject(Array(2).fill({ reason: { name: 'EnvironmentError' } }));
});

test('no request ends the lab, and its port is reported as in use', async () => {
  const lab = start('.', 'lab');
  try {
    const url = /http:\S+/.exec(String(await once(lab.stdout, 'data')))[0];
    const { port } = new URL(url);
    const requests = [
      'GET //',
      'GET //[',
      'GET /%',
      'GET http://[',
      'OPTIONS *',
      'CONNECT a:1',
      'BREW /',
      'POST /',
      `GET /${'a'.repeat(5000)}.js`,
      `GET /${'a'.repeat(70_000)}`,
    ];
    for (const line of requests) {
      const socket = connect(Number(port), '127.0.0.1').on('error', () => {});
      socket.end(`${line} HTTP/1.1\r\nHost: localhost\r\n\r\n`).resume();
      await new Promise((done) => socket.on('close', done));
    }
    const aborted = connect(Number(port), '127.0.0.1');
    aborted.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n');
    await once(aborted, 'data');
    aborted.resetAndDestroy();
    expect((await fetch(`${url}/`)).status).toBe(200);
    expect(await runBuiltCli(['lab', '--port', port])).toMatchObject({
      status: 2,
      err: expect.stringContaining('is in use'),
    });
  } finally {
    lab.kill();
  }
});

test.each(['check --save', 'explore --vary quorum=1 --runs 1 --workers 1 --out'])(
  '%s below a file exits with 2',
  async (call) => {
    const [command, ...options] = call.split(' ');
    const { status, err } = await runCli([command, 'example:basic', ...options, 'package.json/runs']);
    expect(err).toContain(`cannot write ${options.at(-1)}`);
    expect(status).toBe(2);
  },
);

test('--fix changes nothing if one file is read-only', () => {
  // The servers cannot start, so the repair of the Sentinels needs no simulation.
  const folder = writeDeployment(temporaryFolder(), { replicas: 2, sentinels: 3, lines: ['hz often'] });
  const files = ['s1', 's2', 's3'].map((name) => join(folder, name, 'node.conf'));
  for (const file of files) writeFileSync(file, 'sentinel monitor m a1 6379 2\n');
  const texts = () => files.map((file) => readFileSync(file, 'utf8'));
  const before = texts();
  chmodSync(files[1], 0o444);
  // With this capability, root ignores file modes.
  const prefix =
    process.getuid() === 0 ? 'setpriv --bounding-set=-dac_override --inh-caps=-dac_override' : '';
  const { status, stderr } = shell(folder, `${prefix} "$0" "$CLI" check . --fix --yes`);
  expect(stderr).toMatch(/cannot write .*s2\/node\.conf/);
  expect([status, texts()]).toEqual([2, before]);
});
