import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { buildSearchPlan } from '../../../src/cli/testPlan.ts';
import { DEFAULT_TEST } from '../../../src/cli/testSetup.ts';
import { acceptanceOf } from '../../../src/commands/test/baseline/acceptance.ts';
import { repeaterOf } from '../../../src/commands/test/baseline/repeatRun.ts';
import { baselineText } from '../../../src/commands/test/baseline/report.ts';
import { assumptionsOfRun } from '../../../src/experiment/assumptions.ts';
import { prepare } from '../../../src/index.ts';
import { lazy } from '../../../src/util/memoize.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { expectScreen } from '../../cli/savedOutput.ts';
import { rowOf, unwrapped } from '../../diagnosis/screenRows.ts';
import { parseOutput, runCli } from '../../support/cli.ts';
import { editedExample } from '../../support/editedExample.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { compareTests, judgeTest } from '../../support/judging.ts';
import { shareOf } from '../../support/share.ts';
import { soundProject } from '../../support/soundProject.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const basicWith = (...edits: [string, string][]) =>
  editedExample('basic', (text) => edits.reduce((each, [from, to]) => each.replaceAll(from, to), text));
const compared = (target: string, baseline: string, ...args: string[]) =>
  runCli(['test', target, '--baseline', baseline, '--runs', '12', '--out', temporaryFolder(), ...args]);
async function comparisonOf(...args) {
  const { status, verdict, baseline } = parseOutput(await compared(...args, '--json'));
  return { status, verdict, ...baseline };
}
const QUORUM_3: [string, string] = ['6379 2', '6379 3'];
const SLOWER: [string, string] = ['mymaster 5000', 'mymaster 9000'];

test('leads with the worse figure and its edit, and accepts that change alone', async () => {
  const change = basicWith(['mymaster 20000', 'mymaster 19000'], SLOWER);
  const gate = (baseline, ...args) =>
    compared(change, baseline, '--runs', '1', '--fail-on', 'warning', ...args);
  const args = ['test', '.', '--baseline', 'example:basic', '--runs', '1'];
  const output = await runCli(args, { cwd: change });
  expect(output.status).toBe(1);
  expectScreen('test-baseline', args, output);
  const [line, id] = /# sentinelsim: accept (\w+)/.exec(output.out);
  appendFileSync(join(change, 'redis-2.conf'), `${line}\n`);
  expect(await gate('example:basic')).toMatchObject({
    status: 0,
    err: expect.not.stringContaining('comment'),
    out: expect.stringMatching(/^WARN.*accepted/),
  });
  expect((await gate(basicWith(['mymaster 5000', 'mymaster 4000']), '--accept', id)).status).toBe(1);
});

test('leads with the larger harm, and shows the advice on the next and every figure', async () => {
  const change = basicWith(SLOWER, ['min-replicas-to-write 1', 'min-replicas-to-write 0']);
  const args = ['--baseline', 'example:basic', '--runs', '1', '--fault', 'isolate @master for 40s'];
  const { out } = await runCli(['test', '.', ...args], { cwd: change });
  expect(out).toMatch(
    /^FAIL .*Lost writes: .*master-side client.*\nFinding +Write downtime.*\nCause +The edit of sentinel down-after.*✗ Lost writes/s,
  );
  expect(out).toMatch(/✗ Lost writes .*\d \(writes of app-beside-master\) +worse/);
});

test('says what an edit costs that played no part in the runs', async () => {
  const { status, out } = await compared(
    'example:basic',
    basicWith(['mymaster 20000', 'mymaster 60000']),
    '--runs',
    '1',
    '--md',
  );
  expect([status, out]).toEqual([
    0,
    expect.stringMatching(/failover-timeout played no part.* 40 s if set to 20000, and 2 min/),
  ]);
});

test('marks no figure as better in a cluster that cannot fail over', async () => {
  const unprotected: [string, string] = ['min-replicas-to-write 1', 'min-replicas-to-write 0'];
  const testOf = (path) => judgeTest(prepare(path, { fault: ['isolate @master for 20s'] }), { runs: 1 });
  const before = await testOf(basicWith(unprotected));
  const statusesOf = async (change) =>
    compareTests(before, await testOf(change)).differences.map(({ status }) => status);
  expect(await statusesOf(basicWith())).toContain('better');
  expect(await statusesOf(basicWith(unprotected, ['6379 2', '6379 4']))).not.toContain('better');
});

test('a line that the baseline has too accepts nothing', () => {
  const pairOf = (now, old) => [[now, old].map((text) => join(writeFiles({ 'a.conf': text }), 'a.conf'))];
  const { id } = acceptanceOf(pairOf('hz 2', 'hz 1'), []);
  const used = pairOf(...['hz 2', 'hz 1'].map((text) => `${text}\n# sentinelsim: accept ${id}\n`));
  expect([acceptanceOf(used, []), acceptanceOf(used, [], [id])]).toEqual([
    { id, isAccepted: false },
    { id, isAccepted: true },
  ]);
});

test('a failure that both have is shown, and passes even with --fail-on warning', async () => {
  const { status, out } = await compared(
    basicWith(QUORUM_3, ['mymaster 20000', 'mymaster 19000']),
    basicWith(QUORUM_3),
    '--md',
    '--fail-on',
    'warning',
  );
  expect(status).toBe(0);
  const [shown, folded] = out.split('<details>');
  expect(shown!.trim().split('\n\n')).toEqual([
    expect.stringMatching(/^\*\*WARN: Nothing is worse.*In both: .*quorum-needs-all/),
    'Changed:',
    expect.stringContaining('failover-timeout'),
    expect.stringMatching(/^\| Worst run/),
  ]);
  expect(folded).toMatch(/In both: No failover.*\nAssumes: .*<\/details>\s*$/s);
});

const testWithQuorum3 = (...edits) => judgeTest(prepare(basicWith(QUORUM_3, ...edits)), { runs: 12 });
const failingBaseline = lazy(testWithQuorum3);

test.each([
  ['worse', SLOWER],
  ['newly-fails', ['appendonly yes', 'appendonly yes\nreplica-priority 0'] as [string, string]],
])('a shared failure does not hide that the same check is %s under another fault', async (wanted, edit) => {
  const { verdict, differences } = compareTests(await failingBaseline(), await testWithQuorum3(edit));
  expect(verdict).toBe('FAIL');
  expect(differences).toContainEqual(expect.objectContaining({ label: 'Write downtime', status: wanted }));
});

test('a failure that spreads to a second replica is new', async () => {
  const withoutAof = (address: RegExp) =>
    editedExample('basic', (text) => (address.test(text) ? text.replace('appendonly yes', '') : text));
  const testOf = (address: RegExp) => judgeTest(prepare(withoutAof(address)), { runs: 16 });
  const { verdict, differences } = compareTests(
    await testOf(/^bind 10.0.0.2$/m),
    await testOf(/^bind 10.0.0.[23]$/m),
  );
  expect(verdict).toBe('FAIL');
  expect(differences[0]).toMatchObject({ status: 'newly-fails', text: expect.stringContaining('redis-3') });
});

test('a rare failure that becomes certain is new', async () => {
  const { status, differences } = await comparisonOf(
    basicWith(['mymaster 5000', 'mymaster 1500']),
    basicWith(['mymaster 5000', 'mymaster 2800']),
    ...['--require', 'no failover when pause @master for 3s', '--runs', '30'],
  );
  expect(status).toBe(1);
  expect(differences[0]).toMatchObject({
    label: expect.stringMatching(/^no failover/),
    status: 'newly-fails',
  });
});

test('a repair passes', async () => {
  const { status, differences } = await comparisonOf('example:basic', basicWith(QUORUM_3));
  expect([status, differences[0].status]).toEqual([0, 'fixed']);
});

test('a --file that only the target has is part of the change, and its passwords stay hidden', async () => {
  const compose = readFileSync(
    'test/conformance/docker/projects/sentinel-config-overwritten/compose.yaml',
    'utf8',
  );
  const target = writeFiles({
    'compose.yaml': compose,
    'new.yaml': 'services: { r1: { entrypoint: [redis-server], command: --requirepass hunter2 } }',
  });
  const files = ['compose.yaml', 'new.yaml'].flatMap((name) => ['--file', join(target, name)]);
  const { status, out, err } = await compared(
    target,
    writeFiles({ 'compose.yaml': compose }),
    ...files,
    // The password breaks the cluster without any fault, so a brief one is enough.
    ...['--fault', 'pause s1 for 1s', '--runs', '1', '--md'],
  );
  expect([status, out]).toEqual([1, expect.stringContaining('requirepass: added')]);
  expect(out + err).not.toContain('hunter2');
});

describe('a git revision', () => {
  /** A repository whose branch main has the project, checked out on a branch of its own. */
  function repositoryOf(folder) {
    const git = (...args) =>
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], { cwd: folder });
    git('init', '-qb', 'main');
    git('add', '.');
    git('commit', '-qm', 'first', '--allow-empty');
    git('checkout', '-qb', 'change');
    return git;
  }
  const edit = (file, from, to) => writeFileSync(file, readFileSync(file, 'utf8').replaceAll(from, to));

  test('an unchanged deployment is not simulated, although the base branch has moved on', async () => {
    const folder = basicWith();
    const git = repositoryOf(folder);
    git('checkout', '-q', 'main');
    edit(join(folder, 'sentinel-1.conf'), 'mymaster 5000', 'mymaster 1000');
    git('commit', '-qam', 'later');
    git('checkout', '-q', 'change');
    edit(join(folder, 'sentinel-2.conf'), 'port', '# a comment\nport');
    writeFileSync(join(folder, 'README.md'), 'New');
    const { status, out } = await compared(folder, 'main');
    expect([status, out]).toEqual([0, expect.stringMatching(/^PASS .* nothing was simulated/)]);
  });

  test('a threshold that the change removes is counted, and its text is not shown', async () => {
    const folder = editedExample('ci', String);
    const file = join(folder, 'docker-compose.yml');
    const removed = '"downtime within 25s when command @master CONFIG SET requirepass hunter2", ';
    appendFileSync(file, `x-sentinelsim: { require: [${removed}failover within 20s] }\n`);
    repositoryOf(folder);
    edit(file, removed, '');
    const { out, err } = await compared(folder, 'main', '--runs', '1');
    expect(unwrapped(out)).toContain('The change removes or edits 1 threshold.');
    expect(out + err).not.toContain('hunter2');
  });

  test('an ignored .env comes from the working tree, and a new error of check fails', async () => {
    const folder = soundProject({
      edit({ services }) {
        services['redis-1'].environment = { NOTE: `\${NOTE:?}` };
        services.web = {
          image: 'shop:1',
          networks: Object.keys(services['redis-0'].networks),
          environment: { REDIS_SENTINELS: 'sentinel-0:26379,sentinel-1:26379,sentinel-2:26379' },
        };
      },
    });
    writeFileSync(join(folder, '.gitignore'), '.env');
    writeFileSync(join(folder, '.env'), 'NOTE=a');
    repositoryOf(folder);
    edit(join(folder, 'compose.yaml'), /REDIS_SENTINELS: .*/g, 'REDIS_URL: redis://redis-0:6379');
    edit(join(folder, 'compose.yaml'), 'shop:1', 'shop:2');
    const { status, differences, changedLines } = await comparisonOf(folder, 'main', '--runs', '1');
    expect(status).toBe(1);
    expect(differences[0]).toMatchObject({ label: 'client-not-following', status: 'newly-fails' });
    expect(changedLines.map(({ text }) => text).join()).toContain('image: shop:1 → shop:2');
  });

  test('a first deployment is tested alone', async () => {
    const folder = writeFiles({ 'notes.txt': '' });
    repositoryOf(folder);
    cpSync(basicWith(QUORUM_3), folder, { recursive: true });
    expect(await comparisonOf(folder, 'main')).toMatchObject({
      status: 1,
      notCompared: expect.stringContaining('tested alone'),
    });
  });
});

test('a missing baseline is bad input', async () => {
  expect((await compared('example:basic', 'no-such-folder')).status).toBe(2);
});

test.each([
  ['an untried fix', [QUORUM_3, ['appendonly yes', 'appendonly no']], 'up to 60 min of writes are lost'],
  ['a tried fix', [QUORUM_3], 'requires all 3 Sentinels'],
])(
  'states an error of check once, and its edit as the Cause, with %s',
  { tags: 'long' },
  async (_, edits, defect) => {
    const args = ['--baseline', 'example:basic', '--runs', '1', '--fault', 'down host-1 for 60s'];
    const { out } = await runCli(['test', '.', ...args], { cwd: basicWith(...edits) });
    expect(unwrapped(out).split(defect), out).toHaveLength(2);
    expect(rowOf(out, 'Cause')).toContain('The edit of');
  },
);

test('a screen of any height has each paragraph whole, or not at all', () => {
  const paragraph = (words) => `Begin ${'word '.repeat(words)}end.`;
  const comparison = {
    verdict: 'PASS',
    result: 'Nothing is worse.',
    differences: [],
    unusedSettings: [20, 50].map(paragraph),
    changedLines: [20, 20, 40].map((words) => ({ text: paragraph(words), at: [] })),
    rollout: [paragraph(40)],
    assumptions: assumptionsOfRun(prepare('example:basic')),
    method: '1 run',
    next: 'sentinelsim test',
  };
  for (let maxLines = 10; maxLines <= 30; maxLines++) {
    const text = baselineText(comparison, createPaint(false), maxLines);
    expect(text.match(/end\./g), text).toHaveLength(text.match(/Begin/g).length);
    expect(text.split('\n').length).toBeLessThanOrEqual(maxLines);
  }
});

test('each repetition of a fault after a failover has its own seed', () => {
  const plan = { ...buildSearchPlan(DEFAULT_TEST, prepare('example:basic')), properties: [] };
  const repeat = repeaterOf(
    plan,
    plan,
    plan.space.cases.findIndex(({ isAfterFailover }) => isAfterFailover),
  );
  expect(new Set([0, 1, 2].map((count) => repeat(count).run.seed)).size).toBe(3);
});

test('a baseline that does not start gives no PASS, and fails the job until the change is accepted', async () => {
  const baseline = editedExample('ci', (text) =>
    text.replace(/^ {2}sentinel-[12]:\n/gm, '$&    command: redis-sentinel /etc/redis/sentinel.conf\n'),
  );
  const { status, out } = await compared('examples/ci', baseline);
  expect(status).toBe(1);
  expect(out).toMatch(/^WARN {2}Nothing was compared.*--accept /s);
});

test.each(shareOf(['kill @master for 2s'], 4))('a new probe is the cause under %s', async (fault) => {
  const probe = `livenessProbe:
            exec:
              command: [sh, -c, "redis-cli info replication | grep -Eq 'role:master|master_link_status:up'"]
            initialDelaySeconds: 40
            periodSeconds: 1
          readinessProbe:`;
  const change = editedExample('kubernetes', (text) => text.replace('readinessProbe:', probe));
  const { differences } = await comparisonOf(change, 'examples/kubernetes', '--fault', fault, '--runs', '1');
  // The defect, the trigger, and the reason with its time in the baseline.
  expect(differences[0].cause).toMatch(
    /^The livenessProbe.*redis\.yaml:93\)\. At 0\.0 s, redis-0: pod is killed.*failover-timeout.*\(baseline: never\)\.$/,
  );
});

test('leads with a lower memory limit, and not with a rollout that is as slow without it', async () => {
  const [change, baseline] = ['512m', '3g'].map((limit) => {
    const server = (index) => ({
      image: 'redis:7.4.1',
      command: `redis-server --appendonly yes --maxmemory 1gb ${index === 1 ? '' : '--replicaof 10.5.0.11 6379'}`,
      mem_limit: limit,
      volumes: [`./data-${index}:/data`],
    });
    const sentinel = (index) => ({
      image: 'redis:7.4.1',
      command: 'redis-sentinel /data/sentinel.conf',
      volumes: [`./node-${index}:/data`],
    });
    const services = [1, 2, 3, 4, 5, 6].map((index) => [
      `node-${index}`,
      {
        ...(index <= 3 ? server : sentinel)(index),
        restart: 'always',
        networks: { default: { ipv4_address: `10.5.0.1${index}` } },
      },
    ]);
    const networks = { default: { ipam: { config: [{ subnet: '10.5.0.0/24' }] } } };
    const config =
      'sentinel monitor m 10.5.0.11 6379 2\nsentinel down-after-milliseconds m 5000\nsentinel failover-timeout m 10000\n';
    return writeFiles({
      'compose.yaml': JSON.stringify({ services: Object.fromEntries(services), networks }, null, 2),
      ...Object.fromEntries([4, 5, 6].map((index) => [`node-${index}/sentinel.conf`, config])),
    });
  });
  const { differences } = await comparisonOf(change, baseline, '--runs', '1');
  expect(differences[0]).toMatchObject({ label: 'memory-limit', fix: expect.stringContaining('Raise') });
  expect(differences).toContainEqual(
    expect.objectContaining({
      label: 'survives-rollout',
      status: 'still-fails',
      cause: expect.stringContaining('replica'),
    }),
  );
});
