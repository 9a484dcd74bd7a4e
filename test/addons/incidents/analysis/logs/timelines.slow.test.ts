import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { prepare } from '../../../../../src/load/prepare.ts';
import { groupBy } from '../../../../../src/util/sorted.ts';
import { formatDowntime, formatRoughTime } from '../../../../../src/util/text/format.ts';
import { writeFiles } from '../../../../support/inputFiles.ts';
import { simulateWithLogs } from '../causes/diagnoseLogs.ts';
import { explainPastes } from '../diagnosis/explainPastes.ts';

const logsIn = (folder) =>
  readdirSync(folder, { recursive: true })
    .filter((name) => name.endsWith('.log'))
    .map((name) => join(folder, name));
const read = (paths) => Object.fromEntries(paths.map((path) => [path, readFileSync(path, 'utf8')]));
const FIXTURES = 'test/addons/incidents/logs/fixtures';
const RECORDED = [
  ...groupBy(logsIn(FIXTURES), (path) => path.split('/')[4]).values(),
  ...groupBy(
    logsIn('test/addons/incidents/analysis/causes/realLogs'),
    (path) => dirname(path) + basename(path).split('.')[0],
  ).values(),
].map(read);

function logsOf(...actions) {
  const timeline = actions.map((action) => `{ at: ${action} }`);
  const text = `deployment: example:basic\nduration: 80s\ntimeline: [${timeline}]\n`;
  return simulateWithLogs(prepare(`${writeFiles({ 's.yaml': text })}/s.yaml`), 1).logs;
}

/** All logs, each alone, and all but one. */
function subsetsOf(logs) {
  const all = Object.entries(logs);
  return [all, ...all.flatMap((one) => [[one], all.filter((each) => each !== one)])].map(Object.fromEntries);
}

/** Returns the number of headlines with a duration. */
function expectDurationsOfTimeline(logs) {
  const timed = explainPastes(logs).findings.filter(({ title }) => /\d (?:s|min) after /.test(title));
  for (const { title, steps } of timed) {
    const [, duration, event, node] = /^Failover of \S+ (.+?) after (.+?)(?: on (.+?))?: /.exec(title);
    const pattern = event.endsWith('SDOWN') ? /^marks \S+ as down/ : /^starts a|SENTINEL FAILOVER/;
    const starts = steps.filter((each) => pattern.test(each.what) && (node ?? each.node) === each.node);
    const start = starts.at(event.includes('last') ? -1 : 0);
    const ends = steps.filter(({ what }) => /\+switch-master|^confirms that \S+ is a master/.test(what));
    expect(
      ends.flatMap(({ at }) => [formatDowntime(at - start.at), formatRoughTime(at - start.at)]),
      title,
    ).toContain(duration);
  }
  return timed.length;
}

test('over all recorded logs, each duration in a headline is that between two steps of its timeline', () => {
  expect(RECORDED.flatMap(subsetsOf).filter(expectDurationsOfTimeline).length).toBeGreaterThan(10);
});

test.each([
  'crash: redis-1',
  'stop: redis-1',
  'pause: redis-1',
  'command: [sentinel-1, SENTINEL, FAILOVER, mymaster]',
])('so it is after %s', (action) => {
  expect(subsetsOf(logsOf(`0s, ${action}`)).filter(expectDurationsOfTimeline)).not.toEqual([]);
});

test.each(['[redis-1, FAILOVER]', '[redis-3, REPLICAOF, "NO", ONE]'])(
  'each promotion after the command %s is a step',
  (command) => {
    const logs = logsOf(`0s, command: ${command}`, '50s, crash: "@master"');
    const steps = explainPastes(logs).findings.flatMap((each) => each.steps);
    for (const [node, text] of Object.entries(logs)) {
      const told = steps.filter(
        (each) => each.node === node && /becomes a master|promoted to master|MASTER MODE/.test(each.what),
      );
      expect(new Set(told.map(({ at }) => at)).size, node).toBe(text.split('MASTER MODE enabled').length - 1);
    }
  },
);

test('FAILOVER is the cause of the SDOWN that follows, and leaves no second master', () => {
  const { findings } = explainPastes(logsOf('0s, command: [redis-1, FAILOVER]'));
  expect(findings[0].causes).toEqual(['outside-control']);
  expect(findings.flatMap(({ steps }) => steps).filter(({ numbers }) => 'secondMasterMs' in numbers)).toEqual(
    [],
  );
});

test.each([
  ['02', []],
  ['41', [40_000]],
])('a leader that switches at second %s', (second, lateMs) => {
  const replica = (host) => `slave ${host}:6379 ${host} 6379 @ shop 10.1.0.1 6379`;
  const lines = [
    ['00', '+sdown master shop 10.1.0.1 6379'],
    ['01', `+promoted-slave ${replica('10.1.0.2')}`],
    ['01', `+slave-reconf-sent ${replica('10.1.0.3')}`],
    [second, `+slave-reconf-done ${replica('10.1.0.3')}`],
    [second, '+failover-end master shop 10.1.0.1 6379'],
    [second, '+switch-master shop 10.1.0.1 6379 10.1.0.2 6379'],
  ].map(([at, text]) => `1:X 02 Mar 2026 10:00:${at}.000 # ${text}\n`);
  const [{ steps }] = explainPastes({ 's1.log': lines.join('') }).findings;
  const late = steps.filter(({ because }) => because.includes('10.1.0.3'));
  expect(late.map(({ numbers }) => numbers.afterPromotionMs)).toEqual(lateMs);
});

test('the time as a second master counts from the step of the promotion', () => {
  const { findings } = explainPastes(logsOf('0s, command: [sentinel-1, SENTINEL, FAILOVER, mymaster]'));
  const steps = findings.flatMap((each) => each.steps);
  const promotion = steps.find(({ what }) => what === 'is promoted to master');
  const demotion = steps.find(({ numbers }) => 'secondMasterMs' in numbers);
  expect(demotion.numbers.secondMasterMs).toBeCloseTo(demotion.at - promotion.at);
});
