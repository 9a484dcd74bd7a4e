/** A report tells of SENTINEL FAILOVER only if someone has sent it. */
import { describe, expect, test } from 'vitest';
import { storySection } from '../../../src/cli/runScreen/story.ts';
import { failoversOf } from '../../../src/domain/runResult/failovers.ts';
import { createEventContext } from '../../../src/explain/eventContext.ts';
import { explainDocument, explainRun } from '../../../src/explain/explain.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { prepareTimeline, simulateTimeline } from '../../support/simulateTimeline.ts';

const SENTINELS = ['s1', 's2', 's3'];
const SETTINGS = { quorum: null, downAfterMs: null, failoverTimeoutMs: null };
const TOLD_COMMAND = /SENTINEL FAILOVER|forced failover|manual command/;

const crash = { at: '5s', kill: 'r1' };
const lostNames = { at: '0s', names: { unresolvable: ['r1', 'r2', 'r3'] } };
const request = (at) => ({ at, command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster'] });

const TIMELINES = {
  'a crash': [crash],
  'a crash while no name resolves': [lostNames, crash],
  'a crash before time zero': [{ at: '-6s', kill: 'r1' }],
  'a pause': [{ at: '5s', pause: 'r1', for: '20s' }],
  'a partition and a restart of a Sentinel': [
    { at: '0s', isolate: 'r1' },
    { at: '5s', kill: 's1', for: '1s' },
  ],
  'a request': [request('5s')],
  'a request, and then a crash of the new master': [request('0s'), { at: '25s', kill: '@master' }],
  'a request after a lost election': [
    { at: '0s', kill: 'r1' },
    { at: '0s', command: ['s1', 'SENTINEL', 'SET', 'mymaster', 'quorum', '1'] },
    { at: '0s', kill: ['s2', 's3'] },
    request('17s'),
  ],
};

/** The Sentinels know each node by its name. */
function runOf(timeline) {
  const [r1, r2, r3] = ['r1', 'r2', 'r3'].map((name) => [`replica-announce-ip ${name}`]);
  const sentinel = ['sentinel announce-hostnames yes'];
  return prepareTimeline({ timeline, r1, r2, r3, sentinel, clients: [], durationS: 60 });
}

function storyOf(document, deployment) {
  const { entries } = storySection(createEventContext(document, deployment), [], false);
  return entries.flatMap(({ lines }) => lines).join(' ');
}

describe.each(Object.entries(TIMELINES))('%s', (_, timeline) => {
  test.each([1, 2, 3])('has a requested failover for each accepted command, with seed %i', (seed) => {
    const prepared = runOf(timeline);
    const { document } = simulate(prepared, seed);
    const sent = document.actions.filter(({ args, reply }) => args[2] === 'FAILOVER' && reply === 'OK');
    expect(sent).toHaveLength(timeline.filter(({ command }) => command?.[2] === 'FAILOVER').length);
    expect(document.failovers.filter(({ requested }) => requested)).toHaveLength(sent.length);
    expect(TOLD_COMMAND.test(storyOf(document, prepared.scenario.deployment))).toBe(sent.length > 0);
    expect(TOLD_COMMAND.test(JSON.stringify(explainRun(prepared, seed)))).toBe(sent.length > 0);
  });
});

test('a Sentinel that cannot resolve the new master keeps its ODOWN, and retries (S-SWITCH-2)', () => {
  const prepared = runOf([lostNames, crash]);
  const { document } = simulate(prepared, 1);
  const [first, retry] = document.failovers;
  expect(storyOf(document)).toContain(`${retry.leader} could not resolve ${first.to}`);
  expect(retry.from).toBe(first.from);
  expect(retry.odownAt).toBeGreaterThanOrEqual(first.odownAt);
  const steps = explainRun(prepared, 1).findings.flatMap((finding) => finding.steps);
  const rules = steps.filter(({ node }) => node === retry.leader).map(({ rule }) => rule);
  expect(rules).toEqual(expect.arrayContaining(['S-SWITCH-2', 'S-START-2']));
});

test('an excerpt without +odown shows no request', () => {
  const whole = simulateTimeline({ timeline: [crash], clients: [] });
  const events = whole.events.filter(({ t, event }) => t >= whole.failovers[0].tryAt && event !== '+odown');
  const excerpt = { ...whole, events, actions: [], failovers: failoversOf(events, SENTINELS) };
  expect(excerpt.failovers[0].odownAt).toBeNull();
  expect(storyOf(excerpt)).not.toMatch(TOLD_COMMAND);
  expect(JSON.stringify(explainDocument({ ...excerpt, settings: SETTINGS }))).not.toMatch(TOLD_COMMAND);
});
