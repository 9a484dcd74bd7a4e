/** Runs every command on the examples, at fixed seeds, and compares all output with a saved copy. */
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { runInFormats } from '../support/stages.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { exampleSurvival, SURVIVE_CALL } from './exampleSurvival.ts';
import { expectScreen } from './savedOutput.ts';

const EXAMPLE = 'examples/redis-ha';
const SCENARIO = 'examples/scenarios/master-kill.yaml';
const SHELL_INPUT = 'docker ps\nsleep 20\ndocker stop odoo19_redis_master\nsleep 10\nexit\n';
const LOGS = readdirSync('test/addons/incidents/logs/fixtures/three-hosts')
  .filter((name) => name.endsWith('.log'))
  .sort()
  .map((name) => `logs/${name}`);

/** Each of these is saved as text and as JSON. */
const WITH_JSON = {
  run: `run ${EXAMPLE} --seed 1`,
  'run-scenario': `run ${SCENARIO} --seed 2`,
  check: `check ${EXAMPLE}`,
  'check-invalid': 'check examples/redis-ha-as-written',
  test: `test ${EXAMPLE} --runs 40 --workers 1`,
  survive: SURVIVE_CALL,
  explore: `explore ${EXAMPLE} --vary down-after-milliseconds=2s --runs 1 --workers 1`,
  alerts: `alerts examples/alerts/six-triggers.yml ${EXAMPLE} --runs 1`,
  explain: 'explain examples/scenarios/sentinels-lost-quorum.yaml',
  compare: `compare runs.jsonl ${SCENARIO} --runs 10 --seed 11`,
  import: `import ${LOGS.join(' ')}`,
  rehearse: `rehearse ${EXAMPLE}/RUNBOOK.md`,
};

const CALLS = [
  ...Object.entries(WITH_JSON),
  ['run-many', `run ${EXAMPLE} --runs 5`],
  ['run-invalid', 'run examples/redis-ha-as-written'],
  ['shell-drill', `shell ${EXAMPLE} --drill --seed 1`],
  ['help', '--help'],
  ['lab-help', 'lab --help'],
  ['worker-help', 'worker --help'],
];

let folder = '';

beforeAll(async () => {
  folder = temporaryFolder();
  cpSync('examples', join(folder, 'examples'), { recursive: true });
  cpSync('test/addons/incidents/logs/fixtures/three-hosts', join(folder, 'logs'), { recursive: true });
  expect(
    (await runCli(['run', SCENARIO, '--runs', '3', '--out', 'runs.jsonl'], { cwd: folder })).status,
  ).toBe(0);
});

test.each(CALLS)('the output of %s equals the saved one', async (name, line) => {
  const formats = name in WITH_JSON ? [[], ['--json']] : [[]];
  const outputs =
    line === SURVIVE_CALL
      ? (await exampleSurvival()).outputs
      : await runInFormats(line.split(' '), formats, { cwd: folder, input: SHELL_INPUT });
  for (const [index, output] of outputs.entries())
    expectScreen(index === 0 ? name : `${name}-json`, [line, ...formats[index]], output);
});
