/** Checks the statements of explanations against the runs themselves, over many seeds. */
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { compareCandidates } from '../../models/sentinel/selection.ts';
import { findFinalReplicationCycle } from '../../src/domain/metrics/replicationCycle.ts';
import { findSentinelDisagreement } from '../../src/domain/metrics/sentinelDisagreement.ts';
import type { PreparedRun } from '../../src/domain/scenario/preparedRun.ts';
import { explainRun } from '../../src/explain/explain.ts';
import type { Explanation, Finding, Step } from '../../src/explain/explanation.ts';
import { observeRun } from '../../src/explain/observeRun.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { Simulation } from '../../src/simulation/run/simulation.ts';
import { OBSTACLE_SCENARIOS, scenario } from './explainScenarios.ts';

const obstacle = fc.constantFrom(...Object.keys(OBSTACLE_SCENARIOS));
const seed = fc.integer({ min: 1, max: 1_000_000 });
const RUNS = { numRuns: 8 };

const plainKill = () => scenario([{ at: '0s', kill: 'r1' }], { sentinels: 5, quorum: 3, durationS: 20 });

function stepsWith(explanation: Explanation, text: string): Step[] {
  return explanation.findings.flatMap(({ steps }) => steps.filter(({ what }) => what.includes(text)));
}

function extendRun(prepared: PreparedRun, untilMs: number): PreparedRun {
  return { ...prepared, scenario: { ...prepared.scenario, durationUs: Math.ceil(untilMs * 1000) } };
}

it('any obstacle: observing a run does not change its run result', () => {
  fc.assert(
    fc.property(obstacle, seed, (name, n) => {
      const prepared = OBSTACLE_SCENARIOS[name]!();
      expect(observeRun(prepared, n).document).toEqual(simulate(prepared, n).document);
    }),
    { numRuns: 6 },
  );
});

it('S-ELECT-2 five sentinels: the reported votes are those that reached the leader, plus its own', () => {
  fc.assert(
    fc.property(seed, (n) => {
      const prepared = plainKill();
      const { events } = simulate(prepared, n).document;
      const elected = stepsWith(explainRun(prepared, n), 'is elected');
      expect(elected.length).toBeGreaterThan(0);
      for (const { node, at, numbers } of elected) {
        const voted = events.filter(
          ({ t, node: who, event, message }) =>
            event === 'vote-received' &&
            who === node &&
            t <= at! &&
            message.endsWith(`voted for ${node} ${numbers.epoch}`),
        );
        expect(numbers.votes).toBe(voted.length + 1);
        expect(numbers.votes).toBeGreaterThanOrEqual(numbers.needed!);
        expect(numbers.needed).toBe(3);
      }
    }),
    RUNS,
  );
});

it('S-FSM-3 five sentinels, three dead: a lost election reports 2 votes of the 3 needed', () => {
  fc.assert(
    fc.property(seed, (n) => {
      const lostElections = stepsWith(
        explainRun(OBSTACLE_SCENARIOS['two of five votes']!(), n),
        'loses the election',
      );
      expect(lostElections.length).toBeGreaterThan(0);
      for (const { numbers } of lostElections)
        expect([numbers.votes, numbers.needed, numbers.voters]).toEqual([2, 3, 5]);
    }),
    { numRuns: 4 },
  );
});

it('no quorum, sentinels dead: no attempt is predicted, and none happens', () => {
  const prepared = OBSTACLE_SCENARIOS['no quorum, sentinels dead']!();
  const finding = explainRun(prepared, 3).findings.find(({ kind }) => kind === 'no-failover')!;
  expect(finding.ahead!.moments.attempt).toBeNull();
  const { events } = simulate(extendRun(prepared, 300_000), 3).document;
  expect(events.filter(({ event }) => event === '+try-failover')).toEqual([]);
});

it('S-SELECT-2, S-SELECT-3: the leader selects the best of the replicas reported as eligible', () => {
  fc.assert(
    fc.property(obstacle, seed, (name, n) => {
      const { observations, document } = observeRun(OBSTACLE_SCENARIOS[name]!(), n);
      for (const { event, view, t } of observations) {
        const fit = view.replicas.filter(({ ineligibility }) => ineligibility === null);
        if (event === '-failover-abort-no-good-slave') expect(fit).toEqual([]);
        if (event !== '+selected-slave') continue;
        const [best] = fit.sort(compareCandidates);
        const chosen = document.events.find((each) => each.event === '+selected-slave' && each.t === t)!;
        expect(chosen.message.split(' ')[2]).toBe(best!.name);
      }
    }),
    RUNS,
  );
});

it('S-SELECT-2 long replica partition: the reported link-down time exceeds the limit and matches the partition', () => {
  const explanation = explainRun(OBSTACLE_SCENARIOS['replica cut off from the master for long']!(), 1);
  const [rejected] = stepsWith(explanation, 'is not selected');
  const { forMs, limitMs } = rejected!.numbers;
  expect(rejected!.node).toBe('r2');
  expect(rejected!.because).toMatch(
    /^its link to the master has been down for [\d.]+ s \(the limit is [\d.]+ s\)$/,
  );
  expect(forMs).toBeGreaterThan(limitMs!);
  // r2 drops its link repl-timeout (60 s) after the partition starts, and INFO counts whole seconds.
  expect(forMs).toBeGreaterThan(60_000);
  expect(forMs).toBeLessThan(66_500);
});

it('S-SELECT-2 paused replica: the reported age of its INFO exceeds the limit', () => {
  const [rejected] = stepsWith(explainRun(OBSTACLE_SCENARIOS['paused replica']!(), 1), 'is not selected');
  expect(rejected!.node).toBe('r2');
  expect(rejected!.because).toMatch(/^its last INFO reply is [\d.]+ s old \(the limit is 5 s\)$/);
  expect(rejected!.numbers.forMs).toBeGreaterThan(rejected!.numbers.limitMs!);
});

it('any obstacle: the observed refused and lost writes add up to the counts in the run result', () => {
  fc.assert(
    fc.property(obstacle, seed, (name, n) => {
      const { document, clients } = observeRun(OBSTACLE_SCENARIOS[name]!(), n);
      document.clients.forEach((client, index) => {
        const refused = Object.values(client.refused).reduce((sum, count) => sum + count, 0);
        const inSpans = clients[index]!.spans.reduce((sum, { writes }) => sum + writes, 0);
        expect(inSpans).toBe(refused);
        expect(clients[index]!.lost?.length ?? null).toBe(client.lost?.count ?? null);
      });
    }),
    RUNS,
  );
});

it('S-SDOWN-5: the reported silence exceeds down-after exactly where SDOWN happened', () => {
  const checked = { down: 0, notDown: 0 };
  fc.assert(
    fc.property(obstacle, seed, (name, n) => {
      const explanation = explainRun(OBSTACLE_SCENARIOS[name]!(), n);
      for (const { numbers } of stepsWith(explanation, 'as down (SDOWN)')) {
        if (numbers.silenceMs === undefined) continue;
        checked.down++;
        expect(numbers.silenceMs).toBeGreaterThan(numbers.downAfterMs!);
      }
      for (const { numbers } of stepsWith(explanation, 'did not mark r1 as down')) {
        checked.notDown++;
        expect(numbers.silenceMs).toBeLessThanOrEqual(numbers.downAfterMs!);
      }
    }),
    {
      numRuns: RUNS.numRuns + 2,
      examples: [
        ['no quorum', 1],
        ['reboot within down-after', 1],
      ],
    },
  );
  // A reworded step must not escape the checks above.
  expect(checked.down).toBeGreaterThan(0);
  expect(checked.notDown).toBeGreaterThan(0);
});

it('R-MINREP-3 min-replicas-to-write too high: the reported good replicas match the count of the master', () => {
  const prepared = prepare('examples/surprises/one-replica-too-many.yaml');
  fc.assert(
    fc.property(seed, (n) => {
      const [refused] = stepsWith(explainRun(prepared, n), 'gets NOREPLICAS');
      const { good, needed } = refused!.numbers;
      const { events } = simulate(prepared, n).document;
      const fenced = events.findLast(({ t, event }) => event === 'writes-refused' && t <= refused!.at!)!;
      expect(fenced.message).toBe(`good replicas: ${good} of ${needed}`);
      expect(refused!.because).toContain(`${fenced.node} has ${good} good replica`);
    }),
    RUNS,
  );
});

it('S-PERIOD-3: the promotion is noticed when the next INFO is reported to be due', () => {
  fc.assert(
    fc.property(seed, (n) => {
      const [noticed] = stepsWith(explainRun(plainKill(), n), 'confirms the promotion of r');
      const { lastInfoAtMs, dueAtMs } = noticed!.numbers;
      expect(dueAtMs! - lastInfoAtMs!).toBeCloseTo(1000, 3);
      expect(noticed!.at).toBeGreaterThanOrEqual(dueAtMs!);
      expect(noticed!.at! - dueAtMs!).toBeLessThan(150);
    }),
    RUNS,
  );
});

it.each<[string, RegExp]>([
  ['two of five votes', /\(2 of 3 required votes\)/],
  ['quorum 1 and one vote', /\(1 of 2 required votes, its own\)/],
  [
    'no quorum',
    /quorum \(1 of 2 required Sentinels\): s2 and s3 did not report the master as down when last asked/,
  ],
  ['no quorum, sentinels dead', /quorum \(1 of 2 required Sentinels\): s1 and s2 are unreachable/],
  ['master loads', /Sentinel accepts -LOADING as a valid reply/],
  ['reboot within down-after', /the longest wait for r1 was [23]\.\d s, and down-after-milliseconds is 5 s/],
  ['no replica up', /every replica fails an eligibility check/],
  ['priority 0', /replica-priority 0 excludes it from promotion/],
  ['tilt', /s1, s2 and s3 took no action in TILT mode/],
  ['sleeping master', /r1 was blocked by DEBUG SLEEP 3/],
])('%s: reports the unmet condition', (name, text) => {
  const finding = explainRun(OBSTACLE_SCENARIOS[name]!(), 5).findings.find(
    ({ kind }) => kind === 'no-failover',
  )!;
  expect(sentencesOf(finding)).toMatch(text);
});

function sentencesOf({ title, steps }: Finding): string {
  return [title, ...steps.map(({ what, because }) => `${what}: ${because}`)].join('\n');
}

it('S-SELECT-2 all replica links down too long: REPLICAOF NO ONE lets the next attempt succeed', () => {
  const prepared = prepare('examples/surprises/sentinels-start-late.yaml');
  const simulation = new Simulation(extendRun(prepared, 150_000), 1);
  const verb = { do: 'command', target: ['r2'], words: ['REPLICAOF', 'NO', 'ONE'] } as const;
  simulation.add({ atUs: prepared.scenario.durationUs, verb });
  simulation.runTo();
  expect(simulation.document().failovers.filter(({ promotedAt }) => promotedAt !== null)).toMatchObject([
    { to: 'r2' },
  ]);
});

it('R-RSM-5 two replicas of each other: REPLICAOF NO ONE breaks the cycle', () => {
  const file = 'examples/surprises/ring-of-replicas.yaml';
  const text = readFileSync(file, 'utf8');
  const replicaofLine = '  - { at: 75ms, command: [r1, REPLICAOF, r2, "6379"] }\n';
  const withFix = `${replicaofLine}  - { at: 40s, command: [r2, REPLICAOF, "NO", ONE] }\n`;
  const [broken, fixed] = [text, text.replace(replicaofLine, withFix)].map(
    (each) => simulate({ scenario: parseScenario(each, file), isDeployment: false, path: file }, 1).document,
  );
  expect(findFinalReplicationCycle(broken!)).toEqual(['r1', 'r2']);
  expect(findFinalReplicationCycle(fixed!)).toBeNull();
  const masters = fixed!.final.flatMap((view) =>
    'role' in view && view.role === 'master' ? [view.node] : [],
  );
  expect(masters).toEqual(['r2']);
});

it('S-HELLO-10 two masters under one epoch: SENTINEL FAILOVER makes all Sentinels agree', () => {
  const file = 'examples/surprises/overtaken-failover.yaml';
  const text = readFileSync(file, 'utf8');
  const start = '  - { at: 7s, start: r1 }\n';
  const withFix = `${start}  - { at: 70s, command: [s2, SENTINEL, FAILOVER, mymaster] }\n`;
  const [broken, fixed] = [text, text.replace(start, withFix)].map(
    (each) => simulate({ scenario: parseScenario(each, file), isDeployment: false, path: file }, 1).document,
  );
  expect(findSentinelDisagreement(broken!)).toEqual({
    name: 'mymaster',
    configEpoch: 2,
    sides: [
      { master: 'r2', sentinels: ['s1'] },
      { master: 'r1', sentinels: ['s2', 's3'] },
    ],
  });
  expect(findSentinelDisagreement(fixed!)).toBeNull();
  const names = fixed!.final.flatMap((view) => ('configEpoch' in view ? [view.master] : []));
  expect(new Set(names)).toEqual(new Set(['r2']));
});
