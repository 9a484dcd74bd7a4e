import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runMetricsOf } from '../../src/domain/metrics/runMetrics.ts';
import { withoutSecrets } from '../../src/domain/secrets/withoutSecrets.ts';
import { applyChanges } from '../../src/lab/changedRun.ts';
import type { SimulatedInput } from '../../src/lab/labInput.ts';
import { loadLesson } from '../../src/lab/lesson.ts';
import { PARAMETERS, type ParameterName, parameterChoices } from '../../src/lab/parameters.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { parseWithMaps, stringifyWithMaps } from '../../src/util/text/jsonWithMaps.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const FOLDER = 'examples/lessons';
const lessons = readdirSync(FOLDER).filter((name) => name.endsWith('.md') && !name.includes('repair'));

test('there are at least twelve lessons', () => {
  expect(lessons.length).toBeGreaterThanOrEqual(12);
});

test.each(lessons)(
  '%s asks one question with one correct answer, and its scenario passes its expectations',
  (name) => {
    const warnings = [];
    const { title, prediction, prepared, seed } = loadLesson(
      `${FOLDER}/${name}`,
      prepare,
      simulate,
      warnings,
    ) as SimulatedInput;
    expect(warnings).toEqual([]);
    expect(title).toMatch(/\?$/);
    expect(prediction!.choices.filter(({ isTrue }) => isTrue)).toHaveLength(1);
    expect(prediction!.answer).not.toEqual([]);
    const { expectations } = simulate(prepared, seed).document;
    expect(expectations.filter(({ held }) => !held)).toEqual([]);
  },
);

/** Simulates a lesson, and returns the times in seconds of its events and its write downtime. */
function figuresOf(name: string, changes = []) {
  const { prepared, seed } = loadLesson(`${FOLDER}/${name}.md`, prepare) as SimulatedInput;
  const { document } = simulate(applyChanges(prepared, changes), seed);
  const timesOf = (type: string) =>
    document.events.filter(({ event }) => event === type).map(({ t }) => t / 1000);
  return { timesOf, downtimeSec: runMetricsOf(document).downtime! / 1000, clients: document.clients };
}

test('the figures that the lessons state are those of their runs', () => {
  expect(figuresOf('01-six-seconds').downtimeSec).toBeCloseTo(6, 0);
  const { first, last } = figuresOf('05-planned').clients[0]!.lost!;
  expect((last! - first!) / 1000).toBeCloseTo(1, 0);
  expect(figuresOf('06-quick-restart').downtimeSec).toBeCloseTo(7, 0);
  expect(figuresOf('10-tilt').timesOf('+promoted-slave')[0]).toBeCloseTo(30, 0);
  const { timesOf } = figuresOf('11-parallel-syncs');
  expect(timesOf('+slave-reconf-sent').at(-1)! - timesOf('+promoted-slave')[0]!).toBeCloseTo(2, 0);
  expect(figuresOf('12-old-master').timesOf('+convert-to-slave')[0]).toBeCloseTo(40, 0);
  const retry = figuresOf('13-retry');
  expect(retry.timesOf('+try-failover').map(Math.round)).toEqual([5, 25]);
  expect(retry.timesOf('+promoted-slave')[0]).toBeCloseTo(26, 0);
});

test('the lessons on replication describe their runs, and their remedies work', () => {
  const inMegabytes = (dial, count) => [{ kind: 'value', dial, value: count * 1024 ** 2 }];
  const backlog = figuresOf('19-backlog');
  expect(
    ['partial-resync', 'full-resync-started', 'full-resync-done'].flatMap(backlog.timesOf).map(Math.round),
  ).toEqual([14, 39, 43]);
  expect(figuresOf('19-backlog', inMegabytes('backlog', 20)).timesOf('partial-resync')).toHaveLength(2);

  const loop = figuresOf('20-resync-loop');
  expect(loop.timesOf('full-resync-started').map(Math.round)).toEqual([9, 22, 35, 48]);
  expect(loop.timesOf('replica-buffer-overrun').map(Math.round)).toEqual([17, 30, 43, 56]);
  expect(loop.timesOf('full-resync-done')).toEqual([]);
  const { timesOf } = figuresOf('20-resync-loop', inMegabytes('buffer-limit', 256));
  expect(timesOf('loading')[0] - timesOf('full-resync-started')[0]).toBeCloseTo(14, 0);
  expect(timesOf('full-resync-done')[0]).toBeLessThan(55);

  const [{ refusedAt, lost }] = figuresOf('21-wait').clients;
  expect(refusedAt.UNCONFIRMED[0]).toBeLessThan(2900);
  expect(lost.first / 1000).toBeCloseTo(10, 0);
  const waitsForBoth = join(temporaryFolder(), 'wait.yaml');
  writeFileSync(waitsForBoth, readFileSync(`${FOLDER}/wait.yaml`, 'utf8').replace('wait: 1', 'wait: 2'));
  expect(simulate(prepare(waitsForBoth), 1).document.clients[0].lost.count).toBe(0);
});

test('an unknown parameter in a lesson is reported with its position and the valid names', () => {
  const file = join(temporaryFolder(), 'mine.md');
  writeFileSync(file, '---\nscenario: x.yaml\n---\n# Why?\n\nIt waits {down-aftr}.\n');
  expect(() => loadLesson(file, prepare)).toThrow(/mine\.md:6:1: error: unknown setting[\s\S]+down-after/);
});

test('a run is unchanged after serialization for a share link', () => {
  const prepared = prepare('examples/redis-ha');
  const restored = parseWithMaps<typeof prepared>(stringifyWithMaps(prepared));
  expect(simulate(restored, 4).document).toEqual(simulate(prepared, 4).document);
});

test('withoutSecrets removes passwords and leaves the run unchanged', () => {
  const file = join(temporaryFolder(), 'closed.yaml');
  writeFileSync(
    file,
    `topology:
  redis:
    r1: [requirepass hunter2, masterauth hunter2]
    r2: [replicaof r1 6379, requirepass hunter2, masterauth hunter2]
  sentinels:
    s1: ["sentinel resolve-hostnames yes", "sentinel monitor m r1 6379 1", "sentinel auth-pass m hunter2"]
duration: 20s
clients: [{ name: app, discover: sentinel, write: 100ms, password: hunter2 }]
timeline: [{ at: 0s, kill: r1 }]
`,
  );
  const prepared = prepare(file);
  const redacted = withoutSecrets(prepared);
  expect(stringifyWithMaps(prepared)).toContain('hunter2');
  expect(stringifyWithMaps(redacted)).not.toContain('hunter2');
  expect(simulate(redacted, 1).document).toEqual(simulate(prepared, 1).document);
});

test('withoutSecrets also removes the passwords in ACL rules', () => {
  const prepared = prepare('test/deployments/users');
  const redacted = withoutSecrets(prepared);
  expect(stringifyWithMaps(prepared)).toContain('>secret"');
  expect(stringifyWithMaps(redacted)).not.toMatch(/[">]secret"/);
  expect(simulate(redacted, 1).document).toEqual(simulate(prepared, 1).document);
});

test.each(Object.keys(PARAMETERS) as ParameterName[])(
  'parameter %s reads back the value that was set',
  (parameter) => {
    const prepared = prepare('examples/scenarios/master-kill.yaml');
    for (const value of parameterChoices(parameter, prepared.scenario)) {
      const { scenario } = applyChanges(prepared, [{ kind: 'value', dial: parameter, value }]);
      expect(PARAMETERS[parameter].read(scenario)).toBe(value);
    }
  },
);
