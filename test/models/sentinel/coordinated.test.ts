/** Valkey 9's failovers on 1 master, 2 replicas and 3 Sentinels. Except for 9.0.0, the outcomes are those of a real 9.1.0. */

import { describe, expect, test } from 'vitest';
import { catalogue } from '../../../properties/subjects/catalogue.ts';
import { actionFixes } from '../../../src/diagnosis/fixes/actionFixes.ts';
import { replay } from '../../../src/diagnosis/replay.ts';
import { knownViolationOf } from '../../../src/domain/deployment/versions/versions.ts';
import { explainRun } from '../../../src/explain/explain.ts';
import { checkRun } from '../../../src/library/properties/checkRun.ts';
import {
  eventsNamed,
  finalViewOf,
  prepareTimeline,
  simulateTimeline,
  type TimelinePlan,
} from '../../support/simulateTimeline.ts';

const failover = (at: string, ...options: string[]) => ({
  at,
  command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster', ...options],
});
const COORDINATED = failover('1s', 'COORDINATED');
const VALKEY = { server: 'valkey:9.1', r3: ['replica-priority 200'] };

const play = (timeline: object[], plan: Partial<TimelinePlan> = {}) =>
  simulateTimeline({ ...VALKEY, timeline, ...plan });
const explain = (timeline: object[], plan: Partial<TimelinePlan> = {}) =>
  JSON.stringify(explainRun(prepareTimeline({ ...VALKEY, timeline, ...plan }), 1));

/** The rules that were enough before Valkey 9, plus `rules`. */
const withRights = (rules: string) => ({
  redis: [
    `user watcher on >pw allchannels +ping +info +role +subscribe +publish +multi +exec +slaveof +config|rewrite +client|setname +client|kill +script|kill ${rules}`,
  ],
  sentinel: ['sentinel auth-user mymaster watcher', 'sentinel auth-pass mymaster pw'],
});

describe('SENTINEL FAILOVER COORDINATED', () => {
  test.each([1, 2, 3])(
    'seed %i: holds an election, hands over and loses nothing (S-COORD-2, S-COORD-3, S-COORD-4, S-COORD-6)',
    (seed) => {
      const run = play([COORDINATED], { seed, durationS: 8 });
      expect(run.failovers).toMatchObject([
        { outcome: 'completed', coordinated: true, to: 'r2', odownAt: null },
      ]);
      expect(eventsNamed(run, '+vote-for-leader')).toHaveLength(3);
      expect([eventsNamed(run, '+sdown'), eventsNamed(run, '-sdown')]).toMatchObject([[], [{ node: 's1' }]]);
      expect(eventsNamed(run, 'role-changed').slice(0, 2)).toMatchObject([
        { node: 'r1', message: 'replica r2' },
        { node: 'r2', message: 'master' },
      ]);
      expect(eventsNamed(run, 'full-resync-started')).toEqual([]);
      expect(run.clients[0]!.lost!.count).toBe(0);
    },
  );

  test.each([
    ['redis:8.8', ['COORDINATED'], 'wrong number of arguments'],
    ['valkey:8.1', ['COORDINATED'], 'wrong number of arguments'],
    ['valkey:9.1', ['COORDINATED', 'x'], 'wrong number of arguments'],
    ['valkey:9.1', ['SAFE'], 'Unknown failover option'],
    [{ r1: 'redis:6.0', s1: 'valkey:9.1' }, ['COORDINATED'], 'NOGOODPRIMARY'],
  ])('%j refuses %j (S-COORD-1)', (server, options, error) => {
    const run = play([failover('0s', ...options)], { server, durationS: 1 });
    expect(JSON.stringify(run.actions[0]!.reply)).toContain(error);
    expect(run.failovers).toEqual([]);
  });

  test('needs a majority (S-COORD-2)', () => {
    const run = play([{ at: '0s', pause: ['s2', 's3'] }, COORDINATED], { durationS: 15 });
    expect(run.failovers).toMatchObject([{ outcome: 'not-elected', coordinated: true }]);
  });

  test('needs a second of failover-timeout (S-COORD-5)', () => {
    const plan = { sentinel: ['sentinel failover-timeout mymaster 1000'], durationS: 4 };
    expect(play([COORDINATED], plan).failovers).toMatchObject([{ outcome: 'master-timeout' }]);
    expect(explain([COORDINATED], plan)).toContain('less than 1 s of failover-timeout');
  });

  test('a replica that does not catch up stops writes for failover-timeout', () => {
    const run = play([{ at: '0.5s', pause: 'r2' }, COORDINATED], { durationS: 15 });
    expect(run.failovers).toMatchObject([{ outcome: 'replica-timeout' }]);
    expect(eventsNamed(run, 'handover-aborted')).toMatchObject([{ node: 'r1' }]);
    const [from, until] = run.clients[0]!.gaps[0]!;
    expect(until - from).toBeCloseTo(10_000, -3);
  });

  test('a handover to a replica that stays silent ends with an ordinary failover (S-COORD-7)', () => {
    // The master hands over only if no hello has reached it since the replica's last acknowledgement.
    const runs = [1, 2, 3, 4, 5, 6, 7, 8].map((seed) =>
      play([{ at: '0.999s', pause: 'r2' }, COORDINATED], { clients: [], durationS: 70, seed }),
    );
    const stuck = runs.filter((run) => eventsNamed(run, 'role-changed')[0]?.message === 'replica r2');
    expect(stuck).not.toEqual([]);
    for (const run of stuck) {
      expect(run.failovers[0]).toMatchObject({ outcome: 'replica-timeout' });
      expect(eventsNamed(run, 'handover-aborted').filter(({ t }) => t < 25_000)).toEqual([]);
      expect(finalViewOf(run, 'r3')).toMatchObject({ role: 'master' });
    }
  });

  test('names the ACL rights that it lacks', () => {
    const plan = { ...withRights(''), durationS: 15 };
    const run = play([COORDINATED], plan);
    expect(run.failovers).toMatchObject([{ outcome: 'replica-timeout' }]);
    expect(run.clients[0]!.gaps).toEqual([]);
    expect(explain([COORDINATED], plan)).toContain(
      'to the user watcher on every server: +failover +client|pause +client|unpause',
    );
  });

  test.each(['-multi', '-exec', '-failover', '-client|pause', '-multi -client|pause', '-multi -failover'])(
    'blames the ACL for a timeout only if %s prevents a handover on its own',
    (rules) => {
      const plan = { ...withRights(`+failover +client|pause +client|unpause ${rules}`), durationS: 15 };
      const isPrevented = play([COORDINATED], plan).failovers[0].promotedAt === null;
      const timeline = [{ at: '0.5s', pause: ['r2', 'r3'] }, COORDINATED];
      expect(play(timeline, plan).failovers).toMatchObject([{ outcome: 'replica-timeout' }]);
      expect(explain(timeline, plan).includes('The ACL user watcher lacks')).toBe(isPrevented);
    },
  );

  test.each([
    ['no fault', []],
    [
      'a crash of the master',
      [
        { at: '1.3s', kill: 'r1' },
        { at: '20s', start: 'r1' },
      ],
    ],
    [
      'a crash of the leader',
      [
        { at: '1.3s', kill: 's1' },
        { at: '20s', start: 's1' },
      ],
    ],
    ['an isolated replica', [{ at: '1.2s', isolate: 'r2', for: '40s' }]],
  ])('the protocol properties hold with %s', (_, faults) => {
    const prepared = prepareTimeline({ ...VALKEY, timeline: [COORDINATED, ...faults], durationS: 250 });
    const { judgements } = checkRun(
      prepared,
      1,
      catalogue.filter(({ holds, name }) => holds && !knownViolationOf(name, prepared.scenario.deployment)),
    );
    expect(judgements.flatMap(({ verdict }) => verdict.violation ?? [])).toEqual([]);
  });
});

describe('a plain failover', () => {
  test.each([
    ['valkey:9.0.0', '', 'replica-timeout'],
    ['valkey:9.0.0', '+failover', 'completed'],
    ['valkey:9.0.1', '', 'completed'],
    ['valkey:9.0', '', 'completed'],
  ])('on %s with the old ACL rules and "%s" ends as %s (S-COORD-8)', (server, rules, outcome) => {
    const plan = { server, ...withRights(rules), timeline: [failover('0s')], clients: [], durationS: 12 };
    expect(simulateTimeline(plan).failovers).toMatchObject([{ outcome }]);
    const { notes } = prepareTimeline(plan).scenario.deployment;
    expect(notes.some(({ hint }) => hint?.includes('+failover'))).toBe(outcome !== 'completed');
  });

  test('after a crash on 9.0.0, explain names the missing right', () => {
    const text = explain([{ at: '0s', kill: 'r1' }], { server: 'valkey:9.0.0', ...withRights('') });
    expect(text).toContain('which lacks +failover');
  });

  test.each([
    ['valkey:9.1', true],
    ['valkey:8.1', false],
    ['redis:8.8', false],
  ])('that loses writes on %s gets the advice to coordinate: %s', (server, isAdvised) => {
    const plan = { server, timeline: [failover('0s')], durationS: 20 };
    const fixes = [...actionFixes(replay(prepareTimeline(plan), 1))];
    expect(fixes.some(({ text }) => text.includes('COORDINATED'))).toBe(isAdvised);
  });
});
