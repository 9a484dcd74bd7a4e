/** The trials of the follow-up faults, against plain runs that have these faults in their timeline. */

import { afterAll, expect, test } from 'vitest';
import { writeDowntimeOf } from '../../../src/domain/metrics/writeOutage.ts';
import { afterOptions } from '../../../src/domain/runResult/followUpText.ts';
import { longFaultMs } from '../../../src/domain/scenario/timeSpans.ts';
import { afterRunOf } from '../../../src/experiment/followUps/afterRun.ts';
import { followUpsOf } from '../../../src/experiment/followUps/followUpTable.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { parseArguments } from '../../../src/main.ts';
import { trialPlanOf, tryFaults } from '../../../src/simulation/run/faultTrial.ts';
import { masterGroupOf } from '../../../src/simulation/run/masterGroups.ts';
import { copyOfRun } from '../../../src/simulation/run/referenceRun.ts';
import { settle } from '../../../src/simulation/run/settling.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { simulatorFor } from '../../../src/simulation/run/simulation.ts';
import { shareOf } from '../../support/share.ts';

const ON_SENTINELS = [
  'SENTINEL SET mymaster quorum 4',
  'SENTINEL SET mymaster quorum 1',
  'SENTINEL SET mymaster down-after-milliseconds 900000',
  'SENTINEL SET mymaster down-after-milliseconds 8000',
  'SENTINEL SET mymaster failover-timeout 1',
  'SENTINEL SET mymaster failover-timeout 30000',
  'SENTINEL SET mymaster parallel-syncs 2',
  'SENTINEL SET mymaster auth-pass other',
  'SENTINEL SET mymaster auth-user nobody',
  'SENTINEL SET mymaster rename-command SLAVEOF GONE',
  'SENTINEL REMOVE mymaster',
  'SENTINEL RESET mymaster',
];
const ON_SERVERS = [
  'CONFIG SET replica-priority 0',
  'CONFIG SET replica-priority 50',
  'CONFIG SET masterauth other',
  'CONFIG SET requirepass other',
  'CONFIG SET min-replicas-to-write 2',
  'CONFIG SET min-replicas-to-write 0',
  'CONFIG SET replica-announce-port 1',
  'CONFIG SET repl-backlog-size 2mb',
  'CONFIG SET appendonly no',
];
const actionsOn = (commands, targets) =>
  commands.flatMap((command) => targets.map((target) => [target, command]));
const asFault = ([target, command]) => `command ${target} ${command}`;

/** A Sentinel saves each change by itself. */
const TIMELINES = [
  ...actionsOn(ON_SENTINELS, ['sentinel-1', 'sentinel-1,sentinel-2', '@sentinels']).map((each) => [
    asFault(each),
  ]),
  ...actionsOn(ON_SERVERS, ['redis-1', 'redis-2', 'redis-2,redis-3', 'redis-1,redis-2,redis-3']).flatMap(
    (each) => [[asFault(each)], [asFault(each), `command ${each[0]} CONFIG REWRITE at 1s`]],
  ),
];
const CASES = ['example:basic', 'example:recommended'].flatMap((target) =>
  TIMELINES.map((actions) => [target, actions]),
);

/** Several times as long as an ordinary failover of either example. */
const SLOW_FAILOVER_MS = 30_000;

const counts = { cases: 0, trials: 0, spoilt: 0, followUps: 0, otherSeeds: 0, withoutTrial: 0 };
afterAll(() => {
  if (process.env.SHARE === 'all') process.stdout.write(`${JSON.stringify(counts)}\n`);
});

const plainRun = (target, fault, seed = 1) => simulate(prepare(target, { fault }), seed).document;

/** What the client `app` and the servers show in a plain run. */
function resultOf(document, { atMs }) {
  const { gaps, hasOpenOutage, lost } = document.clients.find(({ name }) => name === 'app');
  const lengths = gaps.filter(([, to]) => to > atMs).map(([from, to]) => Math.round(to - from));
  const masters = document.final.filter(({ role }) => role === 'master');
  const isInSync = ({ role, link, master, flags }) => {
    if (role === 'master') return masters.length === 1;
    return link !== 'down' && !flags?.includes('s_down') && masters.some(({ node }) => node === master);
  };
  return {
    downtimeMs: hasOpenOutage ? null : Math.max(0, ...lengths),
    lostWrites: lost?.count ?? null,
    master: masters.length === 1 ? masters[0].node : null,
    outOfSync: document.final.filter((view) => !isInSync(view)).map(({ node }) => node),
  };
}

/** A plain run ends once no recovery is in sight. If the trial recovers later, a PING makes the run last until then. */
function runAsLongAs(trial, target, faults, seed) {
  const document = plainRun(target, faults, seed);
  const recoveryMs = trial.atMs + trial.clients[0].downtimeMs;
  if (recoveryMs <= document.durationMs) return document;
  return plainRun(target, [...faults, `command sentinel-1 PING at ${Math.ceil(recoveryMs)}ms`], seed);
}

function expectSameResult(trial, ...run) {
  const { downtimeMs, lostWrites, master, outOfSync } = resultOf(runAsLongAs(trial, ...run), trial);
  const about = trial.faults.join('; ');
  expect({ downtimeMs: trial.clients[0].downtimeMs, lostWrites: trial.lostWrites }, about).toEqual({
    downtimeMs,
    lostWrites,
  });
  if (trial.promoted !== null) expect(master, about).toBe(trial.promoted);
  expect(outOfSync, about).toEqual(expect.arrayContaining(trial.outOfSync ?? []));
  counts.trials++;
}

function expectEachTrialToAgree(target, actions) {
  const simulation = copyOfRun(prepare(target, { fault: actions }), simulatorFor(1));
  const { cluster } = simulation;
  const group = masterGroupOf(cluster.scenario.deployment);
  settle(simulation, group);
  for (const { faults } of followUpsOf(longFaultMs(cluster.scenario.deployment, false))) {
    const trial = tryFaults(simulation, trialPlanOf(cluster, group, faults));
    if (trial !== null) expectSameResult(trial, target, [...actions, ...trial.faults]);
  }
}

test.each(shareOf(CASES, 17))('on %s, the trials after %j agree with plain runs', (target, actions) => {
  const after = afterRunOf(prepare(target, { fault: actions }), 1);
  const { nextCrash, followUp } = after;
  counts.cases++;
  if (nextCrash.trial === null) {
    counts.withoutTrial++;
    expect(writeDowntimeOf(plainRun(target, [...actions, 'command redis-1 PING at 6m'])).isOpen).toBe(true);
    return;
  }
  expectEachTrialToAgree(target, actions);

  // Both examples survive their first crash. The answer must not rest on the moment that the trial has chosen.
  const later = plainRun(target, [...actions, 'crash @master at 7m'], nextCrash.trial.seed);
  expect(nextCrash.survives).toBe(!writeDowntimeOf(later).isOpen);
  expect(nextCrash.isSpoilt).toBe(!nextCrash.survives || nextCrash.downtimeMs > SLOW_FAILOVER_MS);
  const worse = followUp ?? (nextCrash.isSpoilt ? nextCrash : undefined);
  if (worse === undefined) {
    expect(afterOptions(after)).toEqual([]);
    return;
  }

  const { fault, seed } = parseArguments(['run', target, ...afterOptions(after)]);
  expectSameResult(worse.trial, target, [...actions, ...fault], seed);
  if (worse.reference.preferred === undefined)
    expectSameResult(worse.reference, target, worse.reference.faults);
  counts[followUp ? 'followUps' : 'spoilt']++;
  counts.otherSeeds += Number(seed !== 1);
});

test('each trial on pods agrees with a plain run', () => {
  expectEachTrialToAgree('example:kubernetes', ['command redis-0 CONFIG SET appendonly no']);
});
