/** `test` prints its verdict and the Cause before it searches for a Fix. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { testCommand } from '../../../src/commands/test/command.ts';
import { explainTest } from '../../../src/commands/test/explainTest.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { parseArguments } from '../../../src/main.ts';
import { commandProject } from '../../diagnosis/repair/projects.ts';
import { runBuiltCli, withHost, withOutputs } from '../../support/cli.ts';
import { commandHost } from '../../support/commandHost.ts';
import { writeFleet } from '../../support/fleet.ts';
import { judgeTest, setupOf } from '../../support/judging.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const QUORUM = ['example:basic', '--change', 'quorum=3', '--runs', '6'];
/** A failure with short runs, for tests of a format. */
const DATA_LOSS = [
  'example:basic',
  '--change',
  'appendonly=no',
  '--fault',
  'crash redis-1 for 1s',
  '--runs',
  '1',
];
const OPERATION = [resolve('test/conformance/docker/projects/sentinel-config-overwritten'), '--runs', '1'];

const filesIn = (folder) =>
  Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));

/** Each write to stdout, with the runs that were saved by then. `stops` aborts at the first write. */
async function writesOf(args, { stops = false, isTTY = false, out = temporaryFolder() } = {}) {
  const [writes, controller] = [[], new AbortController()];
  const onOut = (text) => {
    writes.push({ text, files: filesIn(out) });
    if (stops) controller.abort();
  };
  const host = commandHost({ signal: controller.signal, isTTY, onOut });
  const request = parseArguments(['test', ...args, '--workers', '1', '--out', out]);
  const { status } = await withHost(() => withOutputs(request, () => testCommand(request, host)));
  return { status, writes, ...host.printed };
}

const ENDS_WITH_CAUSE = /(^|\n)Cause .*\n( {9}.*\n)*$/;

test('the runs are saved, and the Cause is told, before the first trial of a repair', async () => {
  const change = [{ name: 'quorum', value: '3' }];
  const [prepared, folder, events] = [prepare('example:basic', { change }), temporaryFolder(), []];
  const setup = { ...setupOf({ runs: 6 }), progress: (runs) => runs > 0 && events.push('trial') };
  const onCause = ({ diagnosis, advice }) =>
    events.push({ rule: diagnosis.cause.defects[0].rule, advice, files: readdirSync(folder) });
  const judged = await judgeTest(prepared, { runs: 6 });
  const { advice } = await explainTest(prepared, judged, setup, { require: [] }, { folder, onCause });
  expect(events[0]).toEqual({ rule: 'quorum-needs-all', advice: undefined, files: readdirSync(folder) });
  expect(events[0].files).toContain('counterexample-takes-over.yaml');
  expect(new Set(events.slice(1))).toEqual(new Set(['trial']));
  expect(advice.repairs).toHaveLength(1);
});

test.each([
  ['a failed check', QUORUM, 1, 1],
  ['--verbose', [...DATA_LOSS, '--verbose'], 1, 1],
  ['--quiet', [...DATA_LOSS, '--quiet'], 1, 1],
  ['a failed operation', OPERATION, 1, 130],
  ['a required operation', [...OPERATION, '--require', 'survives restarts', '--quiet'], 1, 130],
])(
  'with %s, the Cause is out before the Fix, and an interruption loses only the Fix',
  async (_, args, status, stoppedStatus) => {
    const out = temporaryFolder();
    const stopped = await writesOf(args, { stops: true, out });
    const whole = await writesOf(args, { out });
    const [start, rest] = whole.writes;
    expect([whole.status, whole.writes.length]).toEqual([status, 2]);
    expect(start.text).toMatch(ENDS_WITH_CAUSE);
    expect(rest.text).toMatch(/^Fix .*Tried/s);
    expect(Object.keys(start.files).join()).toContain('counterexample-');
    expect(rest.files).toEqual(start.files);

    expect(stopped.status).toBe(stoppedStatus);
    expect(stopped.writes[0]).toEqual(start);
    expect(stopped.out).toMatch(/Replay +sentinelsim run/);
    expect(stopped.out).not.toMatch(/Tried: (no check fails|it survives)|None was found/);
  },
);

test('a node that cannot start gets its Cause first too', async () => {
  const { status, writes } = await writesOf([
    writeFleet(1, { 'sentinel-1': 'sentinel monitor other db 6379 2' }),
    ...['--fault', 'crash redis-1-1 for 30s', '--runs', '1', '--change', 'server=redis:7.0'],
  ]);
  expect(status).toBe(1);
  expect(writes.map(({ text }) => ENDS_WITH_CAUSE.test(text))).toEqual([true, false]);
});

test('the text is the same in a terminal, and in a pipe with two workers', { tags: 'long' }, async () => {
  const out = temporaryFolder();
  const terminal = await writesOf(QUORUM, { isTTY: true, out });
  const piped = await runBuiltCli(['test', ...QUORUM, '--workers', '2', '--out', out]);
  expect(piped.out).toBe(terminal.out);
  expect((piped.out + piped.err).trimEnd().split('\n').length).toBeLessThanOrEqual(30);
});

test('the Fix of many defects fits the lines that the start has left', async () => {
  const args = [commandProject({ sentinels: 1 }), '--fault', 'kill db for 34s', '--runs', '1'];
  const { out, err } = await writesOf(args);
  expect(out).toMatch(/ fault +kill db.*^Fix .*Tried:.*^Cost .*^Replay /ms);
  expect((out + err).trimEnd().split('\n').length).toBeLessThanOrEqual(30);
});

test('JSON and JUnit are one document each, with the Fix', async () => {
  const junit = join(temporaryFolder(), 'junit.xml');
  const { writes } = await writesOf([...DATA_LOSS, '--json', '--junit', junit]);
  expect(writes.map(({ text }) => JSON.parse(text).advice.repairs.length)).toEqual([1]);
  expect(readFileSync(junit, 'utf8')).toMatch(/^<\?xml.*Cause: .*Fix: .*<\/testsuite>\n?$/s);
});

test('without a baseline to compare with, the report has two parts, and Markdown one', async () => {
  const args = [...QUORUM, '--baseline', temporaryFolder()];
  const [text, markdown] = [await writesOf(args), await writesOf([...args, '--md'])];
  expect(text.writes[0].text).toMatch(ENDS_WITH_CAUSE);
  expect(text.writes[1].text).toMatch(/^Fix .*^Baseline /ms);
  expect((text.out + text.err).trimEnd().split('\n').length).toBeLessThanOrEqual(30);
  expect(markdown.writes.map(({ text }) => /Cause .*Fix /s.test(text))).toEqual([true]);
});
