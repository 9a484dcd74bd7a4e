/** What real clusters of each version wrote goes through the commands. `scripts/record/recordVersions.ts` records it. */
import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { parseOutput, runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { shareOf } from '../../support/share.ts';

const FOLDER = 'test/conformance/versions/recordings';
const RECORDINGS = readdirSync(FOLDER).map((name) =>
  JSON.parse(gunzipSync(readFileSync(`${FOLDER}/${name}`))),
);
const STAGES = RECORDINGS.flatMap(({ version, stages }) =>
  stages.map((stage, index) => ({ ...stage, version, history: stages.slice(0, index + 1) })),
);

/** The oldest version that knows each word. Valkey 9.1 writes `alldbs` at once, and 9.0 `primaryauth` at a change of role. */
function toldVersionOf({ version, name }) {
  if (version.startsWith('valkey 9.1')) return 'Valkey 9.1';
  return version.startsWith('valkey') && name !== 'started' ? 'Valkey 8.0' : 'Redis 7.0';
}

/** The recorder needs bind-source-addr for three hosts on one machine, and sets no min-replicas-to-write. */
const TRUE_RULES = [
  'not-checked',
  'no-write-fence',
  'default-password',
  'old-down-reports-count',
  'ports-published',
];
/** The pauses between the recorder's action, its log line and a demotion vary by less than this. */
const SLACK_MS = 1500;
const DOWN_AFTER_MS = 3000;

const namesOf = ({ files }, extension) => Object.keys(files).filter((name) => name.endsWith(extension));

async function run(stage, names, ...args) {
  const cwd = writeFiles(Object.fromEntries(names.map((name) => [name, stage.files[name]])));
  const printed = await runCli(args, { cwd });
  expect(printed.out + printed.err).not.toContain('recorded-Pa55word');
  return printed;
}

const explain = async (stage, names) => parseOutput(await run(stage, names, 'explain', ...names, '--json'));

function expectStory({ findings, logs }, { history }) {
  expect(logs.notUnderstood).toBe(0);
  const changes = history.slice(1, 3);
  const failovers = findings.filter(({ kind }) => kind === 'failover');
  expect(failovers).toHaveLength(changes.length);
  for (const [index, { name, master, atMs }] of changes.entries()) {
    const { title, at, causes = [], harm } = failovers[index];
    expect(title).toContain(`${master} replaced ${history[index].master}`);
    // A killed master accepts no write that could be lost. One that is replaced by command does.
    expect(causes).toEqual(name === 'killed' ? [] : ['forced-failover-loss']);
    expect(harm?.lostMs !== undefined).toBe(name !== 'killed');
    const expectedMs = name === 'killed' ? atMs + DOWN_AFTER_MS : atMs;
    expect(Math.abs(logs.zeroLocalMs + at - expectedMs)).toBeLessThan(SLACK_MS);
  }
}

/** Nothing was wrong with these clusters, except while a server was dead. */
function expectNoInventedProblem({ findings }, { name }) {
  const told = ['failover', 'replication', 'observation', ...(name === 'killed' ? ['state'] : [])];
  expect(findings.filter(({ kind }) => !told.includes(kind))).toEqual([]);
  if (name !== 'killed') return;
  const fixes = findings.flatMap(({ toChange }) => toChange);
  expect(fixes).toContainEqual(expect.stringMatching(/^if a node is down/));
}

test('the recordings cover the versions, and have no path of the machine that made them', () => {
  expect(RECORDINGS.map(({ version }) => version.replace(/\.\d+$/, ''))).toEqual([
    ...['7.0', '7.2', '7.4', '8.10', '8.12', '8.6', '8.8'].map((line) => `redis ${line}`),
    ...['9.0', '9.1', '9.2'].map((line) => `valkey ${line}`),
  ]);
  expect(JSON.stringify(RECORDINGS)).not.toMatch(/\/(?:opt|tmp|home|root|Users)\//);
});

// Ten versions with four stages each: a step of five takes every stage, and both products.
describe.each(shareOf(STAGES, 5))('$version, $name', (stage) => {
  const configs = namesOf(stage, '.conf');

  test('the logs tell what the recorder did', async () => {
    expectStory(await explain(stage, namesOf(stage, '.log')), stage);
  });

  test('the replies show no problem that was not there', async () => {
    const explanation = await explain(stage, ['replies.txt']);
    expectNoInventedProblem(explanation, stage);
    expect(explanation.replies.nodes).toEqual(
      expect.arrayContaining([`10.0.0.1${stage.master.at(-1)}:6379`]),
    );
  });

  test('logs, replies and files together tell the same', async () => {
    const explanation = await explain(stage, Object.keys(stage.files));
    expectStory(explanation, stage);
    expectNoInventedProblem(explanation, stage);
  });

  test('check finds only what is true of the files', async () => {
    const { findings } = parseOutput(await run(stage, configs, 'check', '.', '--json'));
    expect(
      findings.filter(({ rule, severity }) => severity === 'error' || !TRUE_RULES.includes(rule)),
    ).toEqual([]);
  });

  test('run starts with the recorded master, and replaces it', async () => {
    const { status, out } = await run(
      stage,
      configs,
      'run',
      '.',
      '--fault',
      'crash @master',
      '--set',
      'allow=not-checked/bind-source-addr',
    );
    expect(status, out).toBe(0);
    expect(out).toContain(`${stage.master} crashes`);
    expect(out).toMatch(/none was lost\. Failover in/);
    expect(out).toContain(toldVersionOf(stage));
  });

  test('test gives no FAIL for the crash that the cluster survived', async () => {
    const { out } = await run(stage, configs, 'test', '.', '--faults', 'crash', '--runs', '1');
    expect(out).toMatch(/^(?:PASS|WARN) /);
  });
});
