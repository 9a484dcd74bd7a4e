import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { explainDocument, whyNoFailover } from '../../../src/analysis/explain/explain.ts';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import type { RunDocument } from '../../../src/domain/document/runDocument.ts';
import { accountOf, type ReportContext, reportText } from '../../../src/ui/report/run/account.ts';
import { expectGolden } from './golden.ts';
import { recordedDeployment, recording, renamed } from './recordings.ts';

const three = recordedDeployment(3, 3, 2);

const LONG_NAMES = {
  s1: 'redis-sentinel-1',
  s2: 'redis-sentinel-2',
  s3: 'redis-sentinel-3',
  r1: 'redis-master',
  r2: 'redis-replica-1',
  r3: 'redis-replica-2',
};

const STEPS = [
  { text: 'the sentinels name redis-master as master', verdict: true, detail: '' },
  { text: 'failover within 10 s', verdict: true, detail: '6.24 s' },
  { text: 'the old master returns as a replica', verdict: false, detail: 'still a second master at the end' },
  { text: 'the data is intact', verdict: null, detail: 'no data was written' },
];

const TEST = {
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

function context(deployment?: Deployment): ReportContext {
  return {
    ...(deployment === undefined ? {} : { deployment }),
    tests: [],
    replay: 'sentinelsim run scenario.yaml --seed 1',
    speed: '60 s simulated in 2.1 ms (median of 9), 28,000 × real time',
    noFailover: [],
  };
}

const crowd: Deployment = recordedDeployment(9, 5, 5);

const STORIES: Readonly<Record<string, readonly [RunDocument, ReportContext]>> = {
  'master-kill': [recording('master-kill'), { ...context(three), tests: [TEST] }],
  'long-names': [renamed(recording('master-kill'), LONG_NAMES), context()],
  'master-pause-short': [recording('master-pause-short'), context(three)],
  'master-reboot-quick': [recording('master-reboot-quick'), context(three)],
  'manual-failover': [recording('manual-failover'), context(three)],
  'partition-master-with-client': [recording('partition-master-with-client'), context(three)],
  'two-sentinels-down': [recording('two-sentinels-down'), context(three)],
  'overtaken-failover': [recording('overtaken-failover'), context()],
  'four-replicas': [recording('four-replicas-parallel4'), context(recordedDeployment(3, 5, 2))],
  'five-sentinels': [recording('five-sentinels'), context(recordedDeployment(5, 3, 3))],
  crowd: [recording('five-sentinels'), context(crowd)],
};

describe('the account of a run', () => {
  for (const [name, [document, given]] of Object.entries(STORIES)) {
    const run = { ...document, settings: { quorum: null, downAfterMs: null, failoverTimeoutMs: null } };
    const told = { ...given, noFailover: whyNoFailover(explainDocument(run, given.deployment)) };

    it(`tells ${name}`, () => {
      expectGolden(name, reportText(document, told, { colour: false }));
    });

    it(`of ${name} fits 100 columns and is the same text with colour`, () => {
      const text = reportText(document, told, { colour: false });
      expect(text.split('\n').filter((line) => line.length > 100 || line !== line.trimEnd())).toEqual([]);
      expect(stripVTControlCharacters(reportText(document, told, { colour: true }))).toBe(text);
    });
  }

  it('gives the answer before it works out what applications see', () => {
    const asked: string[] = [];
    const applications = () => {
      asked.push('applications');
      return null;
    };
    const given = { ...context(three), tests: [TEST], applications };
    const account = accountOf(recording('master-kill'), given, { colour: false });
    expect(account.next().value).toBe('When r1 dies, r2 takes over after 6.2 s.');
    expect(asked).toEqual([]);
    expect([...account]).not.toHaveLength(0);
    expect(asked).toEqual(['applications']);
  });

  it('tells once of Sentinels that announce one address, though they displace each other at each hello', () => {
    const document = recording('master-kill');
    const first = document.events.find(({ event }) => event === '+sdown')!;
    const displaced = [0, 1, 2, 3].flatMap((turn) =>
      ['+sentinel-invalid-addr', '+sentinel'].map((event) => {
        const message = `sentinel ${turn % 2 === 0 ? 'a' : 'b'} s2 26379 @ mymaster r1 6379`;
        return { ...first, t: first.t + 4000 * turn, node: 's1', event, message };
      }),
    );
    const events = [...document.events, ...displaced].sort((a, b) => a.t - b.t);
    const text = reportText({ ...document, events }, context(three), { colour: false });
    expect(text.match(/several announce one address/g)).toHaveLength(1);
    expect(text).not.toContain('meets');
  });

  it.each([
    [{}, 'reads only · none refused'],
    [{ NOREPLICA: 3 }, 'reads only\n'],
  ])('tells of a client that only reads, refused %j', (refused, words) => {
    const document = recording('master-kill');
    const reader = { ...document.clients[0]!, acked: 0, gaps: [], refused, refusedAt: {}, lost: null };
    expect(reportText({ ...document, clients: [reader] }, context(), { colour: false })).toContain(words);
  });
});
