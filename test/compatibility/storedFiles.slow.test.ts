/** Files that earlier releases wrote must keep opening. Each folder of `fixtures` is the output of that release. */

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { shownAction } from '../../src/domain/runResult/shownRecords.ts';
import { changedRunOf } from '../../src/lab/changedRun.ts';
import { lessonKey, positionOf, workOf } from '../../src/lab/page/work.ts';
import { loadDocumentInput } from '../../src/lab/runResultInput.ts';
import { decodeShareLink, encodeShareLink } from '../../src/lab/shareLink.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { runCli } from '../support/cli.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const FIXTURES = 'test/compatibility/fixtures';
const stored = (path) => JSON.parse(readFileSync(path, 'utf8').split('\n')[0]);

async function json(args, status = 0) {
  const result = await runCli([...args, '--json']);
  expect(result.status, result.err).toBe(status);
  return JSON.parse(result.out);
}

describe.each(['507a323', 'd069b8ea', '9d72ddfb'])('stored by %s', (release) => {
  const file = (name) => join(FIXTURES, release, name);

  test('a scenario runs, and its result has every key of the stored one', async () => {
    const run = await json(['run', file('scenario.yaml')]);
    expect(run.failovers[0].to).toBe('cache-b');
    expect(Object.keys(run)).toEqual(expect.arrayContaining(Object.keys(stored(file('run.json')))));
  });

  test('a run result is explained from its own events', async () => {
    const { findings } = await json(['explain', file('run.json')]);
    const failover = findings.find(({ kind }) => kind === 'failover');
    expect(failover.until).toBe(stored(file('run.json')).failovers[0].switchAt);
  });

  test('imported logs are explained', async () => {
    const { status, out } = await runCli(['explain', file('incident.json')]);
    expect(status).toBe(0);
    expect(out).toContain('10.0.0.1');
  });
});

describe('stored by 507a323 only', () => {
  test('a run in a file of several is explained', async () => {
    const { seed, findings } = await json(['explain', join(FIXTURES, '507a323/runs.jsonl'), '--seed', '2']);
    expect(seed).toBe(2);
    expect(findings.map(({ kind }) => kind)).toContain('failover');
  });

  test('a counterexample still fails', async () => {
    const run = await json(['run', join(FIXTURES, '507a323/counterexample-no-failover.yaml')], 1);
    expect(run.expectations).toMatchObject([{ held: false }]);
  });
});

test.each([
  ['d069b8ea', '0.1.0'],
  ['3be7f8dc', '0.2.0'],
  ['7a4169c9', '0.3.0'],
  ['9d72ddfb', '0.4.0'],
  ['7af41dee', '0.5.0'],
  ['9287edf9', '0.6.0'],
  ['78c52bbd', '0.9.0'],
])('the scenario in a run result of %s gives the stored events again in the lab', (release, version) => {
  const file = join(FIXTURES, release, 'run.json');
  const { prepared, seed, ask } = loadDocumentInput(file, null);
  expect(ask).toContain(`saved by sentinelsim ${version}`);
  expect(prepared.scenario.deployment.redis[0].config.replRdbChannel).toBe(true);
  expect(simulate(prepared, seed).document.events).toEqual(stored(file).events);
});

test.each([
  ['78c52bbd', 'saved/counterexample-ae3d2101.yaml', 0],
  ['0.10.0', 'saved/counterexample-failover-within-5s.yaml', 1],
  ['0.11.0', 'saved/counterexample-survives-the-next-crash.yaml', 1],
  ['0.12.0', 'saved/worst-lost-writes.yaml', 1],
])('a scenario of %s and its run result give the stored events', async (release, name, status) => {
  const file = join(FIXTURES, release, 'run.json');
  const { actions, events } = stored(file);
  expect(await json(['run', join(FIXTURES, release, name)], status)).toMatchObject({
    actions: actions.map(shownAction),
    events,
  });
  const { prepared, seed } = loadDocumentInput(file, null);
  expect(simulate(prepared, seed).document.events).toEqual(events);
});

test('a run result of 0.12.0 with zones and a command that is not simulated gives the stored events', () => {
  const file = join(FIXTURES, '0.12.0/zones-run.json');
  const { prepared, seed } = loadDocumentInput(file, null);
  expect(prepared.scenario.deployment.kubernetes.zones).toMatchObject({ count: 3 });
  expect(simulate(prepared, seed).document.events).toEqual(stored(file).events);
});

describe('stored by 0.13.0, which leaves out scripts', () => {
  const file = (name) => join(FIXTURES, '0.13.0', name);
  const { events } = stored(file('run.json'));
  const replay = ({ prepared, seed }) => simulate(prepared, seed).document.events;

  function copyWithoutDeployment(name) {
    const copy = join(temporaryFolder(), name);
    cpSync(file(name), copy);
    return copy;
  }

  test('a scenario that refers to its deployment gives the stored events', async () => {
    const run = await json(['run', file('saved/counterexample-downtime-within-1s.yaml')], 1);
    expect(run.events).toEqual(events);
  });

  test('a run result is simulated again beside its deployment, and is a recording elsewhere', () => {
    expect(replay(loadDocumentInput(file('run.json'), null, { replay }))).toEqual(events);
    const recorded = loadDocumentInput(copyWithoutDeployment('run.json'), null, { replay });
    expect(recorded).toMatchObject({ prepared: null, told: { events } });
  });

  test('a run result with secrets is simulated again without its deployment', () => {
    const copy = copyWithoutDeployment('run-with-secrets.json');
    expect(replay(loadDocumentInput(copy, null, { replay }))).toEqual(events);
  });

  test('imported logs are explained', async () => {
    const { findings } = await json(['explain', file('incident.json')]);
    expect(findings.find(({ kind }) => kind === 'failover').until).toBe(1300);
  });

  test("a link and the browser's storage have a student's answer and edit", async () => {
    const items = JSON.parse(readFileSync(file('localStorage.json'), 'utf8'));
    vi.stubGlobal('localStorage', { getItem: (key) => items[key] ?? null });
    onTestFinished(() => {
      vi.unstubAllGlobals();
    });
    const lesson = await decodeShareLink(readFileSync(file('lesson.link'), 'utf8').trim());
    const work = workOf(lessonKey(lesson));
    expect(lesson).toMatchObject({ quizChoice: 0, stepIndex: 1, changes: work.edits });
    expect(work).toMatchObject({ isDone: true, choice: 'They promote a replica' });
    expect(positionOf(lessonKey(lesson))).toMatchObject({ stepIndex: 1 });
    const { prepared, seed } = changedRunOf(lesson, work.edits);
    const { gaps } = simulate(prepared, seed).document.clients[0];
    expect(gaps).toHaveLength(1);
    expect(gaps[0][1] - gaps[0][0]).toBeLessThan(3000);
  });
});

describe('stored by d069b8ea only', () => {
  test('a study is simulated again beside its results, and its part is refused with the reason', async () => {
    const folder = temporaryFolder();
    cpSync(join(FIXTURES, 'd069b8ea'), folder, { recursive: true });
    const file = (name) => join(folder, name);
    expect((await json(['run', file('results/worst-1-s.yaml')])).schema).toBe('sentinelsim/run/1');

    const study = ['explore', file('study.yaml'), '--runs', '1', '--workers', '1', '--out', file('results')];
    const merged = await runCli([...study, '--from', file('part-1-of-16.jsonl')]);
    expect(merged.status).toBe(2);
    expect(merged.err).toMatch(/version/);
    expect((await json([...study, ...onlyFaultsArgs('crash')], 1)).schema).toBe('sentinelsim/study/1');
  });
});

describe('TLS behind HAProxy, stored by 7a4169c9', () => {
  test('a run result gives the stored events and writes again', () => {
    const file = join(FIXTURES, '7a4169c9/tls-run.json');
    const { prepared, seed } = loadDocumentInput(file, null);
    const { events, clients } = simulate(prepared, seed).document;
    expect(events).toEqual(stored(file).events);
    expect(clients.map(({ acked }) => acked)).toEqual(stored(file).clients.map(({ acked }) => acked));
  });

  test('a scenario serves its clients', async () => {
    const { failovers, clients } = await json(['run', join(FIXTURES, '7a4169c9/tls-scenario.yaml')]);
    expect(failovers).toHaveLength(1);
    expect(clients).toHaveLength(2);
    expect(clients.filter(({ hasOpenOutage }) => hasOpenOutage)).toEqual([]);
  });
});

// The counts are those that the release itself simulates.
test.each([
  ['7a4169c9/tls.link', [1, 51, 586]],
  ['9d72ddfb/tls.link', [1, 51, 586]],
  ['9d72ddfb/sentinels-without-tls.link', [0, 39, 319]],
])('%s shows its run, also if it is copied again', async (name, counts) => {
  const input = await decodeShareLink(readFileSync(join(FIXTURES, name), 'utf8').trim());
  const { failovers, events, clients } = simulate(input.prepared, input.seed).document;
  expect([failovers.length, events.length, clients[0].acked]).toEqual(counts);
  expect(await decodeShareLink(await encodeShareLink(input))).toEqual(input);
});
