import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import type { ReportContext } from '../../../../src/cli/runScreen/reportContext.ts';
import { reportParagraphs } from '../../../../src/commands/run/report/runReport.ts';
import type { Deployment } from '../../../../src/domain/deployment/deployment.ts';
import type { RunDocument } from '../../../../src/domain/runResult/runDocument.ts';
import { explainDocument, whyNoFailover } from '../../../../src/explain/explain.ts';
import { expectGolden } from './golden.ts';
import { loadRecording, recordedDeployment, renameNodes } from './recordings.ts';
import { reportText } from './reportText.ts';

const threeSentinels = recordedDeployment(3, 3, 2);

const LONG_NAMES = {
  s1: 'redis-sentinel-1',
  s2: 'redis-sentinel-2',
  s3: 'redis-sentinel-3',
  r1: 'redis-master',
  r2: 'redis-replica-1',
  r3: 'redis-replica-2',
};

const STEPS = [
  { text: 'the Sentinels report redis-master as master', verdict: true, detail: '' },
  { text: 'failover within 10 s', verdict: true, detail: '6.24 s' },
  { text: 'the old master rejoins as a replica', verdict: false, detail: 'still a second master at the end' },
  { text: 'the data is intact', verdict: null, detail: 'no data was written' },
];

const FAILOVER_TEST = {
  name: 'mymaster',
  master: 'r1',
  isWatched: true,
  servers: ['r1', 'r2', 'r3'],
  client: 'app',
  crashAt: 0,
  backAt: 30_000,
  endAt: 50_000,
  heir: 'r2',
  tookMs: 6241,
  isWritable: true,
  missing: 0,
  steps: STEPS,
};

function reportContext(deployment?: Deployment): ReportContext {
  return {
    ...(deployment === undefined ? {} : { deployment }),
    tests: [],
    replay: 'sentinelsim run scenario.yaml --seed 1',
    speed: '60 s simulated in 2.1 ms (median of 9), 28,000 × real time',
    noFailover: [],
  };
}

const largeDeployment: Deployment = recordedDeployment(9, 5, 5);

const CASES: Readonly<Record<string, readonly [RunDocument, ReportContext]>> = {
  'master-kill': [loadRecording('master-kill'), { ...reportContext(threeSentinels), tests: [FAILOVER_TEST] }],
  'long-names': [renameNodes(loadRecording('master-kill'), LONG_NAMES), reportContext()],
  'master-pause-short': [loadRecording('master-pause-short'), reportContext(threeSentinels)],
  'master-reboot-quick': [loadRecording('master-reboot-quick'), reportContext(threeSentinels)],
  'manual-failover': [loadRecording('manual-failover'), reportContext(threeSentinels)],
  'partition-master-with-client': [
    loadRecording('partition-master-with-client'),
    reportContext(threeSentinels),
  ],
  'two-sentinels-down': [loadRecording('two-sentinels-down'), reportContext(threeSentinels)],
  'overtaken-failover': [loadRecording('overtaken-failover'), reportContext()],
  'four-replicas': [loadRecording('four-replicas-parallel4'), reportContext(recordedDeployment(3, 5, 2))],
  'five-sentinels': [loadRecording('five-sentinels'), reportContext(recordedDeployment(5, 3, 3))],
  crowd: [loadRecording('five-sentinels'), reportContext(largeDeployment)],
};

describe('the run report', () => {
  it('does not call a former master that restarts as a replica a second master', () => {
    const recorded = loadRecording('master-kill');
    const { t } = recorded.actions.find((action) => action.do === 'start')!;
    const connecting = {
      t: t + 5,
      node: 'r1',
      event: 'replica-connecting',
      level: 'notice',
      message: 'r2',
    } as const;
    const events = [...recorded.events, connecting].sort((a, b) => a.t - b.t);
    const text = reportText({ ...recorded, events }, reportContext(threeSentinels), { colour: false });
    expect(text).toContain('restarts as a replica');
    expect(text).not.toContain('second master');
  });

  for (const [name, [document, baseContext]] of Object.entries(CASES)) {
    const run = { ...document, settings: { quorum: null, downAfterMs: null, failoverTimeoutMs: null } };
    const fullContext = {
      ...baseContext,
      noFailover: whyNoFailover(explainDocument(run, baseContext.deployment)),
    };

    it(`matches the golden file for ${name}`, () => {
      expectGolden(name, reportText(document, fullContext, { colour: false }));
    });

    it(`for ${name} fits in 100 columns and has the same text with colour`, () => {
      const text = reportText(document, fullContext, { colour: false });
      expect(text.split('\n').filter((line) => line.length > 100 || line !== line.trimEnd())).toEqual([]);
      expect(stripVTControlCharacters(reportText(document, fullContext, { colour: true }))).toBe(text);
    });
  }

  it('yields the verdict before computing the client library forecasts', () => {
    const calls: string[] = [];
    const applications = () => {
      calls.push('applications');
      return null;
    };
    const baseContext = { ...reportContext(threeSentinels), tests: [FAILOVER_TEST], applications };
    const paragraphs = reportParagraphs(loadRecording('master-kill'), baseContext, { colour: false });
    expect(paragraphs.next().value).toMatch(
      /^FAIL {2}Failover in 6\.2 s from r1 to r2, but 1 of 4 test steps failed\./,
    );
    expect(calls).toEqual([]);
    expect([...paragraphs]).not.toHaveLength(0);
    expect(calls).toEqual(['applications']);
  });

  it('shows each of two Sentinels with the same address only once, although they replace each other at every hello', () => {
    const document = loadRecording('master-kill');
    const first = document.events.find(({ event }) => event === '+sdown')!;
    const replacements = [0, 1, 2, 3].flatMap((round) =>
      ['+sentinel-invalid-addr', '+sentinel'].map((event) => {
        const message = `sentinel ${round % 2 === 0 ? 'a' : 'b'} s2 26379 @ mymaster r1 6379`;
        return { ...first, t: first.t + 4000 * round, node: 's1', event, message };
      }),
    );
    const events = [...document.events, ...replacements].sort((a, b) => a.t - b.t);
    const text = reportText({ ...document, events }, reportContext(threeSentinels), { colour: false });
    expect(text.match(/ s {2}address /g)).toHaveLength(2);
    expect(text.match(/ s {2}\+peer /g)).toHaveLength(2);
  });

  it.each([
    [{}, 'reads only · none refused'],
    [{ NOREPLICA: 3 }, 'reads only\n'],
  ])('describes a read-only client with refusals %j', (refused, expected) => {
    const document = loadRecording('master-kill');
    const reader = { ...document.clients[0]!, acked: 0, gaps: [], refused, refusedAt: {}, lost: null };
    expect(reportText({ ...document, clients: [reader] }, reportContext(), { colour: false })).toContain(
      expected,
    );
  });
});
