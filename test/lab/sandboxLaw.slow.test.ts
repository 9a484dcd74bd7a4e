/** Over random actions of the sandbox's menus, what it shows at an instant equals what `run` shows if it ends there. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { MIN_GAP_US } from '../../src/domain/runResult/measureClient.ts';
import { MIN_SAMPLE_INTERVAL_US } from '../../src/explain/trace/recordTrace.ts';
import { LiveRun } from '../../src/lab/liveRun.ts';
import { liveStatusAt } from '../../src/lab/liveSentence.ts';
import { EVENT_SHOWN_MS, endingAt, stepAt } from '../../src/lab/sandbox.ts';
import { quorumAndMajorityAt } from '../../src/lab/tallies.ts';
import { breakdownOf, STEP_MS, unmetConditionAt } from '../../src/simulation/conditions/breakdown.ts';
import { findClientLostWrites } from '../../src/simulation/run/clientLostWrites.ts';
import { nextCrashOfRun, Simulation } from '../../src/simulation/run/simulation.ts';
import { requestAt, sandbox } from '../support/lecture.ts';

/** `LECTURES=100` tries more, and prints how often each condition was compared. */
const LECTURES = Number(process.env.LECTURES ?? 4);
const [SERVERS, SENTINELS] = [
  ['r1', 'r2', 'r3'],
  ['s1', 's2', 's3'],
];
const NODES = [...SERVERS, ...SENTINELS];
const ALL = [...NODES, 'app'];
const [APP] = sandbox.prepared.scenario.clients;
/** The sandbox and `run` read the state at different instants, so a reason that began in this time may differ. */
const RESOLUTION_MS = MIN_SAMPLE_INTERVAL_US / 1000 + STEP_MS;

const oneOf = (...values) => fc.constantFrom(...values);
const node = oneOf(...NODES).map((name) => [name]);
const forUs = oneOf(null, 20e6);
const command = (target, ...words) => fc.record({ do: oneOf('command'), target, words: oneOf(...words) });
const set = (name, values) => values.map((value) => ['SENTINEL', 'SET', 'mymaster', name, String(value)]);
const groups = fc
  .subarray(ALL, { minLength: 1, maxLength: 4 })
  .map((side) => [side, ALL.filter((name) => !side.includes(name))]);
const link = fc.subarray(NODES, { minLength: 2, maxLength: 2 }).map((pair) => pair.map((name) => [name]));
const action = fc.oneof(
  fc.record({ do: oneOf('kill', 'kill', 'stop'), target: node }),
  fc.record({ do: oneOf('start', 'resume', 'rejoin'), target: oneOf(NODES, SERVERS, SENTINELS) }),
  fc.record({ do: oneOf('pause', 'isolate'), target: node, forUs }),
  fc.record({ do: oneOf('isolate'), target: oneOf(['@master', 'app']), forUs: oneOf(20e6) }),
  fc.record({ do: oneOf('cut'), groups: fc.oneof(groups, link), forUs }),
  oneOf({ do: 'heal', groups: null }),
  fc.record({
    do: oneOf('network'),
    between: link,
    conditions: oneOf({ latencyUs: 1e5 }, { latencyUs: 2e6 }),
    forUs: oneOf(null),
  }),
  command(
    oneOf(SENTINELS),
    ...set('quorum', [1, 3]),
    ...set('down-after-milliseconds', [1000, 10_000]),
    ...set('failover-timeout', [1000, 60_000]),
  ),
  command(oneOf(['s1'], ['s2']), ['SENTINEL', 'FAILOVER', 'mymaster'], ['SENTINEL', 'RESET', 'mymaster']),
  command(oneOf(['@master']), ['DEBUG', 'SLEEP', '8']),
);
const masterFault = fc.oneof(
  fc.record({ do: oneOf('kill'), target: oneOf(['@master']) }),
  fc.record({ do: oneOf('pause', 'isolate'), target: oneOf(['@master']), forUs }),
);
/** The user takes a few actions in a row, waits, and looks. */
const turn = fc.tuple(
  fc.array(fc.oneof({ arbitrary: action, weight: 4 }, masterFault), { minLength: 1, maxLength: 3 }),
  fc.integer({ min: 100, max: 25_000 }),
);
const lecture = fc.array(turn, { minLength: 5, maxLength: 5 });

function runUntil(prepared, endMs) {
  const ended = endingAt(prepared, endMs);
  const simulation = new Simulation(ended, sandbox.seed);
  simulation.runTo();
  const { cluster, zeroUs } = simulation;
  const document = simulation.document();
  const lostAt = (findClientLostWrites(cluster, zeroUs, document, APP) ?? []).map(({ t }) => t);
  return { ended, cluster, document, lostAt };
}

const reasonOf = ({ cluster, document }) =>
  unmetConditionAt({ cluster, document, nowMs: document.durationMs, omitsOrigins: true }, APP).reason;

/** Returns the condition that was compared. */
function expectSameOutage({ stopped }, run, t) {
  const { ended, document } = run;
  const [{ gaps, hasOpenOutage }] = document.clients;
  if (!hasOpenOutage) {
    // The sandbox has simulated ahead, so it knows of an outage before `run` can.
    for (const { downtimeMs } of stopped)
      expect(downtimeMs).toBeLessThanOrEqual((APP.writeUs + MIN_GAP_US) / 1000);
    return 'none';
  }
  expect(stopped).toHaveLength(1);
  expect(stopped[0].downtimeMs).toBeCloseTo(gaps.at(-1)[1] - gaps.at(-1)[0], 1);
  const part = breakdownOf(ended, document).parts.find(({ spans }) => spans.at(-1)[1] === t);
  if (t - part.spans.at(-1)[0] < RESOLUTION_MS) return 'just begun';
  expect(stopped[0]).toMatchObject({ condition: part.condition, text: part.text });
  const reason = reasonOf(run);
  if (stopped[0].reason !== reason && reason !== reasonOf(runUntil(ended, t - RESOLUTION_MS)))
    return 'just begun';
  expect(stopped[0].reason).toBe(reason);
  return part.condition;
}

function checkLecture(steps, count) {
  const live = new LiveRun();
  const entries = [];
  const lostAt = new Set();
  const comparedMs = new Set();
  let t = 0;
  for (const [verbs, waitMs] of steps) {
    entries.push(...verbs.map((verb, index) => ({ atUs: 1000 * (t + 10 * index) + 1, verb })));
    t += waitMs;
    const [prepared, seed, fromMs] = requestAt(t, entries);
    const view = live.view(prepared, seed, fromMs);
    const status = liveStatusAt(view, t);
    const run = runUntil(prepared, t);
    count(expectSameOutage(status, run, t));

    const hasEnded = ([, to]) => to < t;
    expect(view.trace.document.clients[0].gaps.filter(hasEnded)).toEqual(
      run.document.clients[0].gaps.filter(hasEnded),
    );

    const foundMs = view.trace.losses
      .map(({ foundAt }) => foundAt)
      .filter((at) => at <= t && !comparedMs.has(at));
    for (const at of new Set(foundMs)) {
      comparedMs.add(at);
      // Times are rounded to 0.01 ms.
      for (const ackedAt of runUntil(prepared, at + 0.01).lostAt) lostAt.add(ackedAt);
    }
    for (const ackedAt of run.lostAt) lostAt.add(ackedAt);
    expect(status.lostWrites + status.returnedWrites).toBe(lostAt.size);
    if (run.document.clients[0].lost !== null) expect(status.lostWrites).toBe(run.lostAt.length);
    if (lostAt.size > 0) count(lostAt.size === run.lostAt.length ? 'loss' : 'loss that run no longer shows');

    const [agreement] = quorumAndMajorityAt(view.trace, t);
    if (agreement?.isIdle) expect(agreement.count).toBe(0);

    if (!status.isCalm) continue;
    // The page asks once, when the calm begins.
    const calmMs = Math.ceil(stepAt(view.narration, t).t + EVENT_SHOWN_MS);
    const askedMs = calmMs >= fromMs && liveStatusAt(view, calmMs).isCalm ? calmMs : t;
    const forecast = live.forecast(endingAt(prepared, askedMs), seed);
    if (forecast === null) {
      expect(nextCrashOfRun(endingAt(prepared, askedMs), seed)?.trial ?? null).toBeNull();
      continue;
    }
    const { survives, trial } = nextCrashOfRun(run.ended, seed);
    expect(forecast).toMatchObject({ survives, master: trial?.master });
    count(survives ? 'survives' : 'does not survive');
  }
}

test(
  'the reason, the downtime, the lost writes and the next crash are those of run',
  () => {
    const counts = {};
    const count = (kind) => {
      counts[kind] = (counts[kind] ?? 0) + 1;
    };
    fc.assert(
      fc.property(lecture, (steps) => checkLecture(steps, count)),
      { numRuns: LECTURES, unbiased: true },
    );
    if (process.env.LECTURES) process.stdout.write(`${JSON.stringify(counts)}\n`);
    expect(Object.keys(counts).length).toBeGreaterThan(2);
  },
  60_000 * LECTURES,
);
