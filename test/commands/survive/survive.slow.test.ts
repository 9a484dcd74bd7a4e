import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { surviveJson } from '../../../src/commands/survive/report/json.ts';
import { survivePage } from '../../../src/commands/survive/report/page.ts';
import { surviveText } from '../../../src/commands/survive/report/text.ts';
import { type Survival, surviveSingleFailures } from '../../../src/commands/survive/survive.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { lazy } from '../../../src/util/memoize.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { editedExample } from '../../support/editedExample.ts';
import { surviveOptions } from '../../support/judging.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

async function survivalOf(path: string, options = {}): Promise<Survival> {
  const [first] = await surviveSingleFailures(prepare(path), { ...surviveOptions(), ...options });
  return first.finish();
}

const exampleSurvival = lazy(() => survivalOf('examples/redis-ha'));

describe('1 master, 2 replicas, 3 Sentinels on 3 machines', () => {
  test('survives every single failure, but not the failure of two machines', async () => {
    const survival = await exampleSurvival();
    expect(survival.one.survived).toBe(survival.one.all);
    expect(survival.two.survived).toBeLessThan(survival.two.all);
    const machines = survival.lines.find(({ what }) => what.includes('the master’s host + another host'));
    expect(machines).toMatchObject({ isSurvived: false, isMasterLost: true });
  });

  test('each kind of failure that is not survived has a Cause', async () => {
    for (const { isSurvived, kinds } of (await exampleSurvival()).lines)
      for (const { name, why } of kinds) expect(why?.() === undefined, name).toBe(isSurvived);
  });

  test('every failure is in exactly one row, and fatal rows come first', async () => {
    const { lines, one, two } = await exampleSurvival();
    expect(lines.flatMap(({ failures }) => failures)).toHaveLength(one.all + two.all);
    const marks = lines.map(({ isSurvived }) => isSurvived);
    expect(marks).toEqual([...marks].sort((a, b) => Number(a) - Number(b)));
  });

  test('suggests moving the Sentinel off the master’s machine', async () => {
    const { change, two } = await exampleSurvival();
    expect(change!.text).toBe('Move redis-sentinel-1 from redis-master’s host to its own');
    expect(change!.two.all - change!.two.survived).toBeLessThan(two.all - two.survived);
  });

  test('the map shows every node, and marks the machine pairs whose failure is fatal', async () => {
    const page = survivePage([await exampleSurvival()]);
    const [, svg = ''] = /<svg class="wide"(.*?)<\/svg>/s.exec(page) ?? [];
    for (const name of ['redis-master', 'redis-replica-2', 'redis-sentinel-3'])
      expect(svg).toContain(`>${name}</text>`);
    expect(svg.match(/>✗</g)).toHaveLength(3);
    expect(page).not.toContain('<script');
  });

  test('a PASS shows its single failures first, one kind in each row', async () => {
    const text = surviveText([await exampleSurvival()], { next: '', maxLines: 30 }, createPaint(false));
    const [singles] = text.split('Double failure');
    for (const name of ['the master', 'the master’s host', 'another host', 'a replica', 'a Sentinel'])
      expect(singles).toContain(`✓ ${name}  `);
    expect(text).toMatch(/^PASS/);
  });

  test('a known failure makes it a WARN in every format', async () => {
    const survivals = [await exampleSurvival()];
    const knownFailures = [{ source: 'check', code: 'a-rule', allow: 'a-rule', text: 'Broken.' } as const];
    const text = surviveText(survivals, { next: '', maxLines: 30, knownFailures }, createPaint(false));
    expect(text).toMatch(/^WARN {2}.*\sBroken\./s);
    expect(survivePage(survivals, knownFailures)).toMatch(/WARN: .* Broken\./);
    expect(JSON.parse(surviveJson(survivals, knownFailures))).toMatchObject({
      verdict: 'WARN',
      knownFailures,
    });
  });
});

test('1 master, 1 replica, 1 Sentinel with quorum 2: no failover happens, and the config line to fix is named', async () => {
  const survival = await survivalOf('test/deployments/one-sentinel');
  const [first] = survival.lines;
  expect(first!.isSurvived).toBe(false);
  expect(first!.kinds[0].why()).toContain('quorum is 2, but only one Sentinel');
  expect(first!.kinds[0].why()).toContain('sentinel.conf:3');
  expect(survival.change!.text).toBe('Set the quorum to 1');
});

test('1 master without masterauth, 1 replica, 3 Sentinels: the old master cannot rejoin, and setting masterauth is suggested', {
  tags: 'long',
}, async () => {
  const sentinel = [
    'sentinel resolve-hostnames yes',
    'sentinel monitor mymaster r1 6379 2',
    'sentinel down-after-milliseconds mymaster 5000',
    'sentinel auth-pass mymaster secret',
  ];
  const redis = {
    r1: ['requirepass secret'],
    r2: ['replicaof r1 6379', 'requirepass secret', 'masterauth secret'],
  };
  const file = join(temporaryFolder(), 'locked.yaml');
  const topology = { redis, sentinels: { s1: sentinel, s2: sentinel, s3: sentinel } };
  writeFileSync(file, JSON.stringify({ name: 'locked', topology, duration: '10s' }));
  const { lines, change } = await survivalOf(file);
  const master = lines.find(({ what }) => what.includes('the master'))!;
  // Double failures that include the master do not count towards the row's figures.
  expect(master.summary.runs).toBeLessThan(master.failures.length);
  expect(master.summary).toMatchObject({ replaced: master.summary.runs, stuck: master.summary.runs });
  expect(change!.text).toBe("Set masterauth to the servers' password on r1");
});

test('ioredis with default options: a paused master is fatal, and a lost quorum stays fatal', {
  tags: 'long',
}, async () => {
  const generic = await exampleSurvival();
  const survival = await survivalOf('examples/redis-ha', { library: { like: 'ioredis', options: {} } });
  const fatalOf = ({ lines }: Survival) =>
    lines.flatMap(({ isSurvived, failures }) =>
      isSurvived ? [] : failures.map((each) => JSON.stringify(each)),
    );
  expect(fatalOf(survival)).toEqual(expect.arrayContaining(fatalOf(generic)));
  expect(survival.lines[0].what).toEqual(['the master (paused)']);
  expect(survival.lines[0].kinds[0].why()).toContain('app still waits for redis-master, which is paused');
  const text = surviveText([survival], { next: 'sentinelsim test .', maxLines: 12 }, createPaint(false));
  expect(text).toMatch(/^FAIL .*\n +Automatic recovery can mean 1\d min of write downtime/);
  expect(text).toContain('ioredis 6.2, default options');
  expect(text).toMatch(/and \d+ more rows \(--verbose\)/);
});

test('a fatal single failure has its Cause and Fix above the table', async () => {
  const folder = editedExample('basic', (text) => text.replace('6379 2', '6379 3'));
  const survival = await survivalOf(folder, { runs: 1 });
  const text = surviveText([survival], { next: '', maxLines: 30 }, createPaint(false));
  expect(text).toMatch(/\nCause +redis-1 is down.*quorum 3.*\nFix +Set the quorum to 2.*Single failure/s);
  expect(text).not.toContain('Improve');
});
