/** What the sandbox says and draws, as data. */
import { expect, test } from 'vitest';
import { LiveRun } from '../../src/lab/liveRun.ts';
import { liveSentenceAt, liveStatusAt } from '../../src/lab/liveSentence.ts';
import { layoutOf } from '../../src/lab/page/diagram/diagramLayout.ts';
import { isOnSideOf, messageRoute, sideAreasOf } from '../../src/lab/page/diagram/partitionAreas.ts';
import { lanesOf, lanesUntil } from '../../src/lab/page/timeline/timelineLanes.ts';
import { endingAt } from '../../src/lab/sandbox.ts';
import { messageRoundsOf } from '../../src/lab/stepMessages.ts';
import { quorumAndMajorityAt } from '../../src/lab/tallies.ts';
import { requestAt, sandbox } from '../support/lecture.ts';

const at = (sec, verb) => ({ atUs: 1e6 * sec + 1, verb });
const crash = (sec, ...target) => at(sec, { do: 'kill', target });
const start = (sec, ...target) => at(sec, { do: 'start', target });
const viewAt = (ms, entries) => new LiveRun().view(...requestAt(ms, entries));
const writesUntil = (view, t) =>
  lanesUntil(lanesOf(view, null, 'mymaster', 0), t, true)
    .find(({ kind }) => kind === 'writes')
    .spans.flatMap(({ text }) => text || []);

test('with two Sentinels down, first the quorum and then the majority is missed', () => {
  const words = ['SENTINEL', 'SET', 'mymaster', 'quorum', '1'];
  const view = viewAt(10_000, [crash(0, 's2', 's3', 'r1'), at(12, { do: 'command', target: ['s1'], words })]);
  const missedAt = (t) =>
    quorumAndMajorityAt(view.trace, t)
      .filter(({ isIdle }) => !isIdle)
      .flatMap(({ count, thresholds }) => thresholds.filter((each) => count < each.count))
      .map(({ name }) => name);
  expect([-1000, 11_000, 18_000].map(missedAt)).toEqual([[], ['quorum'], ['majority']]);
  for (const t of [3, 11_000, 18_000])
    expect(liveStatusAt(view, t).stopped).toMatchObject([{ condition: 'too-few-sentinels' }]);
  const namesQuorumAt = (t) => /no election begins while quorum 2/i.test(liveSentenceAt(view, t).detail);
  expect([11_000, 18_000].map(namesQuorumAt)).toEqual([true, false]);
  expect(liveSentenceAt(view, 12_003).detail).toMatch(/quorum is now 1; it was 2/i);
  expect(writesUntil(view, 18_000)).toEqual([expect.stringMatching(/ 18\.\d s$/)]);
});

test('lost writes are told when run finds them, and stay when no master is left', () => {
  const partition = at(0, { do: 'isolate', target: ['r1', 'app'], forUs: 20e6 });
  const view = viewAt(60_000, [partition, crash(45, 's2', 's3', '@master')]);
  const [{ count, foundAt }] = view.trace.losses;
  expect(count).toBeGreaterThan(100);
  expect(view.trace.document.clients[0].lost).toBeNull();
  expect([foundAt - 1, foundAt, 60_000].map((t) => liveStatusAt(view, t).lostWrites)).toEqual([
    0,
    count,
    count,
  ]);
  for (const text of ['verdict', 'detail']) expect(liveSentenceAt(view, foundAt)[text]).toContain(count);
  expect(writesUntil(view, foundAt - 1)).toEqual([]);
  expect(writesUntil(view, 60_000)).toContain(`${count} lost writes`);
});

test('writes that a paused master still has are no longer called lost once it is the only master', () => {
  const pause = at(15, { do: 'pause', target: ['@master'], forUs: 3e6 });
  const view = viewAt(60_000, [crash(1, 'r1'), pause, start(16, 'r1')]);
  const { lostWrites, returnedWrites } = liveStatusAt(view, 60_000);
  expect(view.trace.document.clients[0].lost.count).toBe(0);
  expect(lostWrites).toBe(0);
  expect(returnedWrites).toBeGreaterThan(0);
  expect(liveSentenceAt(view, 60_000).isHarmed).toBe(false);
});

test('writes that return in part are counted as run counts them', () => {
  const before = [crash(1, 'r1'), crash(12, 'r3'), crash(15, 'r2'), start(16, 'r1'), crash(17, 'r1')];
  const view = viewAt(50_000, [...before, start(18, 'r3')]);
  const { lostWrites, returnedWrites } = liveStatusAt(view, 50_000);
  expect(returnedWrites).toBeGreaterThan(0);
  expect(lostWrites).toBe(view.trace.document.clients[0].lost.count);
});

test('a later fault does not change what was said of returned writes', () => {
  const pause = at(15, { do: 'pause', target: ['r2'], forUs: 3e6 });
  const before = [crash(1, 'r1'), pause, start(16, 'r1'), crash(19, 'r1')];
  const [without, withFault] = [[], [crash(40, 'r2'), start(41, 'r1')]].map((later) =>
    liveStatusAt(viewAt(30_000, [...before, ...later]), 30_000),
  );
  expect(without.returnedWrites).toBeGreaterThan(0);
  expect(withFault).toEqual(without);
});

test('no Sentinel is shown to agree that the new master is down', () => {
  const { trace } = viewAt(0, [crash(1, 'r1'), start(7, 'r1')]);
  const agreements = Array.from({ length: 200 }, (_, step) => quorumAndMajorityAt(trace, 50 * step)[0]);
  expect(new Set(agreements.map(({ label }) => label)).size).toBe(2);
  const aboutNewMaster = agreements.filter(({ label }) => label !== agreements[0].label);
  expect(aboutNewMaster.filter(({ count }) => count > 0)).toEqual([]);
});

test('an outage before the recorded part is still an outage', () => {
  expect(liveStatusAt(viewAt(60_000, [crash(10, 'r1')]), 14_000).stopped).toHaveLength(1);
});

test('the quorum stays met until the leader has finished', () => {
  const { trace } = viewAt(0, [at(1, { do: 'pause', target: ['r1'] })]);
  const [tryAt, endAt] = ['+try-failover', '+failover-end'].map(
    (name) => trace.document.events.find(({ event }) => event === name).t,
  );
  const counts = [];
  for (let t = tryAt + 1; t < endAt; t += 25) counts.push(quorumAndMajorityAt(trace, t)[0]);
  expect(counts.length).toBeGreaterThan(10);
  expect(counts.filter(({ isIdle, count }) => !isIdle && count < 2)).toEqual([]);
});

test('each step of a failover is told once, and has its messages until the next', () => {
  const { narration, trace } = viewAt(0, [crash(1, 'r1')]);
  const rules = narration.flatMap(({ sentences }) => sentences.flatMap(({ rule }) => rule ?? []));
  expect(rules).toEqual([...new Set(rules)]);
  const topics = narration.slice(0, -1).flatMap(({ arrows = [] }, index) => {
    const rounds = messageRoundsOf(trace, { arrows, t: narration[index + 1].t - 0.1 });
    expect(rounds).toHaveLength(arrows.length);
    return rounds.flat().map(({ label }) => label.topic);
  });
  expect([...new Set(topics)].sort()).toEqual([
    'REPLICAOF',
    'is-master-down',
    'new-master',
    'promotion',
    'vote',
  ]);
});

test.each([
  [['s3'], { survives: true }],
  [['s2', 's3'], { survives: false, obstacle: expect.stringContaining('Sentinels') }],
  [['r2', 'r3'], { survives: false, obstacle: expect.stringContaining('replica') }],
])('without %s, the forecast of a crash is %o', (down, expected) => {
  const [prepared, seed] = requestAt(5000, [crash(0, ...down)]);
  expect(new LiveRun().forecast(endingAt(prepared, 5000), seed)).toMatchObject({ master: 'r1', ...expected });
});

test.each([370, 980])(
  'at %i px, a link between two servers or to the client avoids a node that is cut off',
  (width) => {
    const options = { maxScale: 2, hasFrames: true, hasArrows: true, isShown: () => true };
    const layout = layoutOf(sandbox.prepared.scenario, [width, 500], options);
    const names = [...layout.places.keys()];
    for (const side of [...names.map((name) => [name]), ['r2', 'app'], ['r1', 'r3'], ['r1', 'r2']]) {
      const sides = [names.filter((name) => !side.includes(name)), side];
      const areas = sideAreasOf({ sides, sharedClients: [] }, layout);
      for (const nodes of sides) {
        const cards = nodes.map((name) => layout.places.get(name)).filter(({ kind }) => kind !== 'sentinel');
        for (const [a, b] of cards.flatMap((one, index) =>
          cards.slice(0, index).map((other) => [one, other]),
        )) {
          const outside = messageRoute(a, b, layout, areas).filter(
            (point) => !isOnSideOf(a.name, point, areas),
          );
          expect.soft(outside, `${a.name} to ${b.name}, with ${side} cut off`).toEqual([]);
        }
      }
    }
  },
);
