/** Nothing that `explain` says of a part of a run's logs contradicts the full run. LOG_RUNS=300 searches longer. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { FAULT_KINDS, faultsAround } from '../../../../../src/experiment/arbitraries/faultTimelines.ts';
import { prepare } from '../../../../../src/load/prepare.ts';
import { explainTexts } from '../../../../support/pastedLogs.ts';
import { contradictions } from './contradictions.ts';
import { type ExcerptPlan, excerptOf, excerptPlans, simulateWithLogs } from './fullRun.ts';

const RUNS = Number(process.env.LOG_RUNS ?? 20);
const EXCERPTS_PER_RUN = 20;

const example = prepare('examples/redis-ha');
// After a clock fault, the times in a log are not those of the run. The check assumes right passwords.
const kinds = FAULT_KINDS.filter((kind) => kind !== 'clock' && kind !== 'bad-auth');

// The check knows a node by its first address, so the containers keep theirs.
const { dynamicAddresses: _, ...wiring } = example.scenario.deployment.wiring;
const deployment = { ...example.scenario.deployment, wiring };

function runOf(timeline, seed: number) {
  return simulateWithLogs(
    { ...example, isDeployment: false, scenario: { ...example.scenario, deployment, timeline } },
    seed,
  );
}

test('a random subset of nodes and a random window: no statement contradicts the full run', {
  timeout: 30_000 * RUNS,
}, () => {
  const checked = new Set<RegExp>();
  const seenKinds = new Set<string>();
  const cases = fc.record({
    timeline: faultsAround(deployment, { kinds }),
    seed: fc.nat(1_000_000),
    plans: fc.array(excerptPlans, { minLength: EXCERPTS_PER_RUN, maxLength: EXCERPTS_PER_RUN }),
  });
  fc.assert(
    fc.property(cases, ({ timeline, seed, plans }) => {
      const run = runOf(timeline, seed);
      for (const plan of plans) {
        const files = excerptOf(run, plan);
        if (Object.keys(files).length === 0) continue;
        const explanation = explainTexts(files);
        for (const { kind } of explanation.findings) seenKinds.add(kind);
        expect(contradictions(explanation, run, checked), Object.values(files).join('\n\n')).toEqual([]);
      }
    }),
    { numRuns: RUNS, endOnFailure: true },
  );
  expect([...seenKinds]).toEqual(expect.arrayContaining(['failover', 'master-down', 'replication']));
  expect(checked.size).toBeGreaterThan(8);
});

describe('the check can fail', () => {
  const kill = (atS: number, node: string) => ({ atUs: atS * 1e6, verb: { do: 'kill', target: [node] } });
  const run = runOf([kill(0, 'redis-master'), kill(20, 'redis-replica-2')], 1);
  const everything: ExcerptPlan = {
    nodes: [0, 1, 2, 3, 4, 5],
    window: [0, 1],
    hasOwnWindows: false,
    gap: null,
    form: 'files',
  };
  const leader = run.events.find(({ event }) => event === '+promoted-slave')!.node;
  const { alias } = run.logs.find(({ node }) => node === leader)!;
  const log = excerptOf(run, everything)[`${alias}.log`]!;
  const contradictionsOf = (name: string, text: string) =>
    contradictions(explainTexts({ [`${name}.log`]: text }), run);

  test('and does not for the log as it is', () => {
    expect(contradictionsOf(alias, log)).toEqual([]);
  });

  test('for a failover that is credited to the wrong Sentinel', () => {
    const other = run.logs.findLast(({ node }) => node !== leader)!.alias;
    expect(contradictionsOf(other, log)).toContainEqual(expect.stringContaining(`led by ${other}`));
  });

  test('for a conclusion from lines that were removed without a trace', () => {
    const lines = log.split('\n');
    const down = lines.findIndex((line) => line.includes('+sdown master'));
    const filtered = [...lines.slice(0, down + 1), lines.at(-1)];
    expect(contradictionsOf(alias, filtered.join('\n'))).toEqual([
      expect.stringContaining('did not reach the quorum'),
    ]);
    expect(contradictionsOf(alias, filtered.toSpliced(-1, 0, '...').join('\n'))).toEqual([]);
  });
});
