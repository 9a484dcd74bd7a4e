/**
 * Measures the downtime and lost writes of each client configuration under each fault, as medians over seeds.
 */

import { median } from '../../../src/domain/metrics/quantile.ts';
import { runMetricsOf } from '../../../src/domain/metrics/runMetrics.ts';
import { longestOutageMs } from '../../../src/domain/metrics/writeOutage.ts';
import type { RunClient } from '../../../src/domain/runResult/runDocument.ts';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import type { Scenario } from '../../../src/domain/scenario/scenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import type { Configuration } from './configurations.ts';
import { FAULT_NAMES, type FaultName, scenarioOf } from './faults.ts';

export const SEEDS = 11;

export interface Outcome {
  /** The longest time without an acknowledged write. */
  readonly waitMs: number;
  /** The number of acknowledged writes that the master lacks at the end. */
  readonly lost: number;
  /** True if a run ended before writes resumed. */
  readonly isOpen?: boolean;
  /** The shortest and the longest wait of all runs. */
  readonly rangeMs?: readonly [number, number];
}

export interface FaultResult {
  /** The time from the fault until the first Sentinel reports the new master. Null if no failover happens. */
  readonly switchMs: number | null;
  /** The outcomes by client name. */
  readonly outcomes: ReadonlyMap<string, Outcome>;
}

export function medianOutcome(outcomes: readonly Outcome[]): Outcome {
  const waits = outcomes.map(({ waitMs }) => waitMs);
  return {
    waitMs: median(waits),
    rangeMs: [Math.min(...waits), Math.max(...waits)],
    lost: median(outcomes.map(({ lost }) => lost)),
  };
}

const FIRST_PART_US = 120_000_000;

/** A long scenario runs to its end only with the clients that are still waiting after its first part. */
function runClients(scenario: Scenario, seed: number): { clients: RunClient[]; switchMs: number | null } {
  const run = (part: Partial<Scenario>) => simulate(prepareScenario({ ...scenario, ...part }), seed).document;
  const first = run({ durationUs: Math.min(scenario.durationUs, FIRST_PART_US) });
  const waiting = scenario.clients.filter((_, index) => first.clients[index]!.hasOpenOutage);
  const later = scenario.durationUs > FIRST_PART_US ? run({ clients: waiting }).clients : [];
  return {
    clients: first.clients.map((client) => later.find(({ name }) => name === client.name) ?? client),
    switchMs: runMetricsOf(first).switch,
  };
}

export function measureClients(
  name: FaultName,
  configurations: readonly Configuration[],
  serverLines: readonly string[] = [],
): FaultResult {
  const scenario = scenarioOf(name, configurations, serverLines);
  const runs = Array.from({ length: SEEDS }, (_, index) => runClients(scenario, index + 1));
  const switches = runs.flatMap(({ switchMs }) => (switchMs === null ? [] : [switchMs]));
  const outcomes = configurations.map(({ client }, index) => {
    const clientRuns = runs.map(({ clients }) => clients[index]!);
    const perSeed = clientRuns.map((run) => ({
      waitMs: longestOutageMs.wholeGap(run.gaps),
      lost: run.lost!.count,
    }));
    return [
      client,
      { ...medianOutcome(perSeed), isOpen: clientRuns.some((run) => run.hasOpenOutage) },
    ] as const;
  });
  return { switchMs: switches.length === 0 ? null : median(switches), outcomes: new Map(outcomes) };
}

export type FaultResults = Readonly<Record<FaultName, FaultResult>>;

export function measureAll(configurations: readonly Configuration[]): FaultResults {
  return Object.fromEntries(
    FAULT_NAMES.map((name) => [name, measureClients(name, configurations)]),
  ) as FaultResults;
}
