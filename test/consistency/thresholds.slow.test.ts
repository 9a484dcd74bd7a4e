import { expect, test } from 'vitest';
import { buildSearchPlan } from '../../src/cli/testPlan.ts';
import { writeDowntimeOf } from '../../src/domain/metrics/writeOutage.ts';
import { prepare } from '../../src/load/prepare.ts';
import { judgeRun } from '../../src/verdict/search/judgeRun.ts';
import { runCli } from '../support/cli.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const PARTITION = 'partition @master for 30s';

function judge(fault, ...require) {
  const { space, requirements } = buildSearchPlan(
    { property: [], require, seed: 1 },
    prepare('example:basic', { fault: [fault] }),
  );
  return judgeRun({ prepared: space.base, seed: 1 }, { questions: [], properties: [], requirements });
}

test('all spellings skip the client beside the master, unless they name it', () => {
  const spellings = [
    'downtime within 20s',
    'Write downtime at most 20s',
    'downtime of app at most 20s',
    '{ downtime: { atMost: 20s } }',
  ];
  const { verdicts, document } = judge(PARTITION, ...spellings, 'downtime within 20s of app-beside-master');
  expect(verdicts).toMatchObject([
    ...spellings.map(() => ({ violation: null, value: writeDowntimeOf(document).ms })),
    { violation: expect.stringContaining('observed') },
  ]);
});

test('under a timeline, test fails a missing failover as run does', () => {
  expect(judge('pause @master for 1s', 'failover within 10s').verdicts).toMatchObject([
    { violation: 'observed no failover' },
  ]);
});

test('only a year has yearly thresholds', () => {
  expect(() => judge(PARTITION, 'downtime within 1m Per Year')).toThrow('no year is simulated');
});

test.each([
  ['downtime within 20s', ' of app'],
  ['p99 downtime atMost 20s', ' of app'],
  ['downtime atLeast 1s', ' of app'],
  ['downtime at most 20s', ''],
  ['Downtime within 20s', ''],
  ['{ downtime: { atMost: 20s } }', ''],
])('the check of %s has its name of 0.5.0', (text, suffix) => {
  const settings = { property: [], require: [text], seed: 1, faults: 'crash' };
  expect(buildSearchPlan(settings, prepare('example:basic')).requirements).toMatchObject([
    { text: text + suffix },
  ]);
});

test('a yearly study shows a threshold that only a partition breaks as missed, and fails', async () => {
  const { status, out } = await runCli([
    'explore',
    'example:basic',
    ...[
      '--change',
      'min-replicas-to-write=0',
      '--vary',
      'appendfsync=always',
      '--require',
      'lostWrites atMost 50',
    ],
    ...[...onlyFaultsArgs('crash'), '--runs', '1', '--workers', '1', '--out', temporaryFolder()],
  ]);
  expect(status).toBe(1);
  expect(out).toMatch(/^FAIL +None of the 2 variants meets the threshold\./);
  expect(out.match(/ \d{3,} ✗$/gm), out).toHaveLength(2);
  expect(out).toContain('fails sentinelsim test');
});
