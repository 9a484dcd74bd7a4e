import { expect, test } from 'vitest';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { LiveRun } from '../../src/lab/liveRun.ts';
import { liveSentenceAt, liveStatusAt } from '../../src/lab/liveSentence.ts';
import { repairsOf } from '../../src/lab/repairs.ts';
import { sandboxOf } from '../../src/lab/sandbox.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { LECTURE, LECTURE_MS, requestAt } from '../support/lecture.ts';

function expectSameAsInOneGo(live, [prepared, seed, fromMs]) {
  const view = live.view(prepared, seed, fromMs);
  expect(view.trace.document).toEqual(simulate(prepared, seed).document);
  return view;
}

test('the sandbox runs for 30 simulated minutes with 20 actions', () => {
  const live = new LiveRun();
  for (const [index, { atUs, verb }] of LECTURE.entries()) {
    const atMs = atUs / 1000;
    live.view(...requestAt(atMs - 5000, LECTURE.slice(0, index)));
    const view = live.view(...requestAt(atMs, LECTURE.slice(0, index + 1)));
    expect(liveSentenceAt(view, atMs).detail).toContain(verb.target[0]);
    const offered = repairsOf(verb.target[0], LECTURE, atUs - 1).map(({ action }) => action);
    expect(offered).toEqual(['resume', 'rejoin'].includes(verb.do) ? [verb] : []);
  }
  const view = expectSameAsInOneGo(live, requestAt(LECTURE_MS, LECTURE));
  expect(view.trace.document.actions).toHaveLength(20);
  expect(liveStatusAt(view, LECTURE_MS)).toMatchObject({ isCalm: true, writing: ['app'] });
  expect(
    view.trace.document.failovers.filter(({ promotedAt }) => promotedAt !== null).length,
  ).toBeGreaterThan(1);
  for (const [name, track] of Object.entries(view.trace.servers))
    expect(track.map(({ snapshot }) => snapshot.master)).not.toContain(name);
  expect(view.trace.messages.sentAt[0]).toBeGreaterThan(LECTURE_MS - 30_000);
  expect(view.trace.servers.r1.find(({ snapshot }) => snapshot.status === 'down').t).toBeCloseTo(30_000);
});

test('Undo, a step back and a new seed leave nothing of the run that they replace', () => {
  const live = new LiveRun();
  const pause = { atUs: 33_000_001, verb: { do: 'pause', target: ['s1'], forUs: 20_000_000 } };
  for (const [atMs, entries] of [
    [30_000, [LECTURE[0]]],
    [50_000, [LECTURE[0], pause]],
    [70_000, [LECTURE[0], pause]],
    [70_000, [pause]],
    [0, [pause]],
    [20_000, []],
  ])
    expectSameAsInOneGo(live, requestAt(atMs, entries));
  expectSameAsInOneGo(live, requestAt(30_000, [LECTURE[0]]).with(1, 2));
});

test('the writes between two losses are not marked as lost', () => {
  const verb = { do: 'isolate', target: ['@master', 'app'], forUs: 20_000_000 };
  const entries = [10e6, 100e6].map((atUs) => ({ atUs, verb }));
  const { losses, document } = new LiveRun().view(...requestAt(150_000, entries)).trace;
  expect(losses.map(({ first }) => Math.round(first / 1000))).toEqual([10, 100]);
  expect(losses[0].count + losses[1].count).toBe(document.clients[0].lost.count);
});

test('pods with start scripts go on from a checkpoint too', () => {
  const input = sandboxOf(createLabInput(prepare('examples/kubernetes'), 1));
  const entries = [20e6, 40e6].map((atUs) => ({ atUs, verb: { do: 'delete-pod', target: ['@master'] } }));
  const live = new LiveRun();
  for (const count of [1, 2, 1]) expectSameAsInOneGo(live, requestAt(35_000, entries.slice(0, count), input));
});

test('the sentence names every node that is cut off, and those that are down', () => {
  const entries = [
    { do: 'isolate', target: ['r2'], forUs: null },
    { do: 'isolate', target: ['r3'], forUs: null },
    { do: 'kill', target: ['s3'] },
  ].map((verb) => ({ atUs: 1, verb }));
  const view = new LiveRun().view(...requestAt(20_000, entries));
  expect(liveSentenceAt(view, 20_000).detail).toMatch(/cuts off r2 and r3; s3 is down\.$/);
});
