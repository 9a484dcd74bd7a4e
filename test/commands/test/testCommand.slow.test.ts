import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import type { TestRequest } from '../../../src/commands/test/arguments.ts';
import { testCommand } from '../../../src/commands/test/command.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { parseArguments } from '../../../src/main.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { parseOutput, runCli, withOutputs } from '../../support/cli.ts';
import { commandHost } from '../../support/commandHost.ts';
import { soundProject } from '../../support/soundProject.ts';
import { runWithoutFix } from '../../support/stages.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const folder = temporaryFolder();
const out = join(folder, 'out');
const worker = pathToFileURL(resolve('dist/worker.js'));
const DEPLOYMENT = 'example:basic';
/** It has warnings, so a failing test also tries their many repairs. */
const WITH_WARNINGS = 'examples/redis-ha';

beforeEach(() => rmSync(out, { recursive: true, force: true }));

/** Runs `sentinelsim test` with a space-separated line or a list of arguments. */
async function outcomeOf(line: string | readonly string[], { environment = {}, ...options } = {}) {
  const args = typeof line === 'string' ? line.split(' ') : line;
  const { printed, ...host } = commandHost(options);
  // Each worker process would warm up for seconds.
  const defaults = [
    ['--out', out],
    ['--workers', '1'],
  ].filter(([flag]) => !args.includes(flag));
  const request = parseArguments(['test', ...args, ...defaults.flat()]) as TestRequest;
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  const status = await withOutputs(request, () => testCommand(request, { ...host, worker })).finally(
    vi.unstubAllEnvs,
  );
  return { text: printed.out, err: printed.err, status };
}

it('1 master, 2 replicas, 3 sentinels: output and saved files are identical with one and two workers', {
  tags: 'long',
}, async () => {
  const line = `${DEPLOYMENT} --change min-replicas-to-write=0 --faults crash,isolate --max-faults 1 --runs 27 --property odown-needs-quorum --property one-writable-master --json`;
  const one = await outcomeOf(`${line} --workers 1`);
  const [file] = readdirSync(out);
  const saved = readFileSync(join(out, file!), 'utf8');
  const two = await outcomeOf(`${line} --workers 2`);
  expect(two.text).toBe(one.text);
  expect(readFileSync(join(out, file!), 'utf8')).toBe(saved);
  expect(JSON.parse(one.text)).toMatchObject({ schema: 'sentinelsim/test/1', seed: 1, runs: 27 });
});

it('1 master, 2 replicas, 3 sentinels: saves a counterexample, and the replay command reproduces it', async () => {
  const junit = join(folder, 'report.xml');
  const args = [DEPLOYMENT, '--runs', '16', '--faults', 'crash', '--require', 'failover within 1s'];
  const { text, err, status } = await outcomeOf([...args, '--junit', junit], {
    environment: { GITHUB_ACTIONS: 'true' },
  });
  expect(status).toBe(1);
  expect(err).toMatch(
    /^::error file=\S+\.yaml,line=1,title=sentinelsim test%3A failover within 1s::observed /m,
  );
  expect(readFileSync(junit, 'utf8')).toContain('<failure message="observed ');
  const [, file, seed] = /^Replay +sentinelsim run (\S+) --seed (\d+)$/m.exec(text)!;
  const [expectation] = simulate(prepare(file!), Number(seed)).document.expectations;
  expect(expectation).toMatchObject({ expect: 'failover within 1s', held: false });
  expect(text).toMatch(new RegExp(`observed\\s+${expectation!.observed.split(' ')[0]}`));
  // The counterexample is shrunk to one crash at a whole second.
  expect(prepare(file!).scenario.timeline.map(({ atUs }) => atUs % 1_000_000)).toEqual([0]);
});

it('a counterexample of a scenario file keeps its content but no comment, and fails again with --faults none', async () => {
  const scenario = join(folder, 'mine.yaml');
  const from = relative(folder, WITH_WARNINGS);
  writeFileSync(
    scenario,
    `# own\nname: mine\ndeployment: ${from}\nduration: 60s\nclients:\n  - { name: web, write: 100ms, password: odoo19_redis_pass }\n`,
  );
  const args = [scenario, '--runs', '4', '--faults', 'isolate', '--property', 'one-writable-master'];
  const { text, status } = await outcomeOf([...args, '--json']);
  const { file, replay } = JSON.parse(text).laws[0].counterexample;
  const saved = readFileSync(file, 'utf8');
  expect([status, file]).toEqual([1, join(out, 'counterexample-one-writable-master.yaml')]);
  expect(saved).not.toContain('# own');
  expect(parse(saved).clients[0].name).toBe('web');
  const rerun = parseOutput(await runWithoutFix([...replay.split(' ').slice(1), '--json']));
  expect(rerun).toMatchObject({ status: 1, runs: 1, laws: [{ verdict: 'falsified', violations: 1 }] });
});

it('a failed percentile requirement yields a counterexample that exceeds the limit', async () => {
  const args = [DEPLOYMENT, '--runs', '24', '--faults', 'crash', '--require', 'p90 downtime within 2s'];
  const { text, status } = await outcomeOf([...args, '--json']);
  const { percentile, counterexample } = JSON.parse(text).laws.find(({ kind }) => kind === 'requirement');
  expect([status, percentile.percent]).toEqual([1, 90]);
  expect(simulate(prepare(counterexample.file), counterexample.seed).document.expectations[0].held).toBe(
    false,
  );
});

it('an interrupted search keeps its finished runs and counterexamples, and exits 130', async () => {
  const controller = new AbortController();
  const { text, err, status } = await outcomeOf(
    `${WITH_WARNINGS} --runs 4000 --property one-writable-master --workers 2`,
    {
      signal: controller.signal,
      isTTY: true,
      onError: (chunk) => {
        if (chunk.includes('1 failed')) controller.abort();
      },
    },
  );
  expect(status).toBe(130);
  expect(err).toMatch(/Interrupted after \d+ runs/);
  expect(text).toContain('not shrunk');
  expect(text).toMatch(/sentinelsim test \S+ --property one-writable-master .* --seed \d+$/m);
  expect(readdirSync(out)).toEqual(['counterexample-one-writable-master.yaml']);
});

it.each(['', '--verbose', '--json', '--all-properties'])(
  'an interrupted test in which no check has failed is INCONCLUSIVE: %s',
  async (option) => {
    const controller = new AbortController();
    const { text, status } = await outcomeOf(`${DEPLOYMENT} --runs 100000 --workers 1 ${option}`.trim(), {
      signal: controller.signal,
      isTTY: true,
      onError: (chunk) => {
        if (/ [1-9]\d* of 100,?000 runs/.test(chunk)) controller.abort();
      },
    });
    expect(status).toBe(130);
    expect(text).toContain('INCONCLUSIVE');
    expect(text).not.toMatch(/PASS|WARN/);
  },
);

it('a search interrupted before it starts reports that nothing was run', async () => {
  const { text, err, status } = await outcomeOf(`${DEPLOYMENT} --runs 5`, {
    signal: AbortSignal.abort(),
  });
  expect(status).toBe(130);
  expect(err).toContain('Interrupted after 0 runs');
  expect(text).toContain('No run finished');
});

it('the progress bar appears on a terminal, but not with --quiet', async () => {
  const line = `${DEPLOYMENT} --runs 40 --property sdown-within --workers 1`;
  expect((await outcomeOf(line, { isTTY: true })).err).toMatch(/█.* of 40 runs, \d+ s left/);
  const quiet = await outcomeOf(`${line} --quiet`, { isTTY: true });
  expect(quiet).toEqual({ text: '', err: '', status: 0 });
});

it('a passing test adds nothing to its screen on stderr', async () => {
  expect(await outcomeOf(`${DEPLOYMENT} --runs 1`)).toMatchObject({ err: '', status: 0 });
});

it('--quiet prints nothing for a passing deployment, but still saves its worst runs', async () => {
  expect(await outcomeOf(`${DEPLOYMENT} --runs 5 --quiet`)).toEqual({ text: '', err: '', status: 0 });
  expect(readdirSync(out)).toContain('worst-takes-over.yaml');
});

it('--all-properties summarizes config warnings on stderr, and ends with a command for the next seeds', async () => {
  const { text, err } = await outcomeOf(`${WITH_WARNINGS} --runs 2 --all-properties`);
  expect(err).toMatch(/^The configuration has warnings\. See: sentinelsim check examples\/redis-ha$/m);
  expect(text).toMatch(
    /Next +--verbose · sentinelsim test examples\/redis-ha --all-properties --seed 3 --time 60s\n$/,
  );
});

it('--about describes a property and needs no deployment', async () => {
  const { text, status } = await outcomeOf('--property epochs-grow --about');
  expect(status).toBe(0);
  expect(text).toMatch(/^epochs-grow\n/);
});

it('the saved runs of two deployments do not overwrite each other', async () => {
  const fileOf = async (target: string) => {
    const { laws } = JSON.parse((await outcomeOf(`${target} --runs 1 --json`)).text);
    return laws.find(({ counterexample }) => counterexample).counterexample.file;
  };
  const first = await fileOf('examples/ci');
  const text = readFileSync(first, 'utf8');
  expect(first).toBe(join(out, 'worst-takes-over.yaml'));
  expect(await fileOf('examples/basic')).toBe(join(out, 'worst-takes-over-basic.yaml'));
  expect(await fileOf('examples/basic')).toBe(join(out, 'worst-takes-over-basic.yaml'));
  expect(readFileSync(first, 'utf8')).toBe(text);
  expect(await fileOf('examples/ci/docker-compose.yml')).toBe(first);
});

it.each([
  [
    'ioredis',
    /^WARN .*\s+With ioredis 6\.2 \(assumed\) and its default options \(\S+ \S+\), writes\s+stop.*yours were not read/s,
  ],
  [
    'redis',
    /^PASS .*Your project uses node-redis \S+ \(assumed\)\. With its default options this test passes too/s,
  ],
])('says under the verdict how the test ends with the detected library %s', async (name, verdict) => {
  const project = join(folder, `uses-${name}`);
  cpSync('examples/ci', project, { recursive: true });
  const compose = join(project, 'docker-compose.yml');
  writeFileSync(
    compose,
    readFileSync(compose, 'utf8').replace(/^services:\n/m, '$&  app:\n    build: ./app\n'),
  );
  mkdirSync(join(project, 'app'));
  writeFileSync(join(project, 'app/Dockerfile'), 'FROM node:22\nCOPY . .\nCMD ["node", "main.js"]\n');
  writeFileSync(join(project, 'app/package.json'), JSON.stringify({ dependencies: { [name]: '*' } }));
  const { text, status } = await outcomeOf(`${project} --runs 5`);
  expect(status).toBe(text.startsWith('PASS') ? 0 : 1);
  expect(text).toMatch(verdict);
});

describe('invalid input is rejected before anything is run or written', () => {
  it.each([
    ['--property no-lost-writ', /unknown property no-lost-writ\n[\s\S]*try {7}did you mean no-lost-write\?/],
    ['--faults crsh', /unknown fault crsh\n[\s\S]*try {7}did you mean crash\?/],
    ['--faults crash,,pause', /unknown fault \(empty\)/],
    ['--faults none,pause', /none cannot be combined/],
    ['--time 5', /5 has no unit/],
    ['--time 0s', /above zero/],
    ['--runs 0', /whole number from 1/],
    ['--workers 0', /whole number from 1/],
    ['--seed -1', /whole number from 0/],
    ['--junit /nowhere/x.xml', /cannot write --junit \/nowhere\/x\.xml/],
    ['--out /nowhere/x/y', /cannot write --out \/nowhere\/x\/y/],
    ['--out package.json', /cannot write --out package\.json: it is a file/],
  ])('%s', async (options, message) => {
    const junit = join(folder, 'never.xml');
    const more = options.startsWith('--junit') ? '' : ` --junit ${junit}`;
    const outcome = outcomeOf(`${DEPLOYMENT} ${options}${more}`);
    await expect(outcome).rejects.toThrow(message);
    expect(existsSync(junit)).toBe(false);
    expect(existsSync(out)).toBe(false);
  });

  it('an invalid requirement, with the column of the error', async () => {
    await expect(outcomeOf([DEPLOYMENT, '--require', 'failover within 4'])).rejects.toMatchObject({
      diagnostics: [{ at: { file: '--require "failover within 4"', line: 1, column: 17 } }],
    });
  });

  it('a deployment that Redis would reject', async () => {
    await expect(outcomeOf([soundProject({ replica: ['apendonly yes'] })])).rejects.toThrow(/Bad directive/);
    expect(existsSync(out)).toBe(false);
  });
});

it('fails a deployment whose servers lack their config file', async () => {
  expect(await outcomeOf('examples/redis-ha-as-written')).toMatchObject({
    status: 1,
    text: expect.stringMatching(/^FAIL {2}Redis does not start/),
  });
});

it('names the measuring client whose loss misses a limit', async () => {
  const flags = ['--fault', 'isolate @master for 20s', '--require', 'lostWrites atMost 0', '--runs', '2'];
  const { out } = await runCli(['test', 'example:basic', ...flags], { cwd: temporaryFolder() });
  expect(out.replace(/\s+/g, ' ')).toMatch(
    /is not met in 2 of 2 runs: \d+ in the worst run \(writes of app-beside-master\)/,
  );
});
