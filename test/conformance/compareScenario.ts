/** Compares the recordings of a scenario with simulations of the same scenario. */
import { readdirSync } from 'node:fs';
import { comparedDocumentSchema, RunNormalizer } from '../../src/addons/compare/comparedDocument.ts';
import { type ComparedMeasure, compareRuns } from '../../src/addons/compare/compareRuns.ts';
import type { RunObservations } from '../../src/addons/compare/observedRun.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { outagesOf, type RunOutages } from './compareOutages.ts';
import { failoverSequences, type SentinelRole } from './failoverOrder.ts';
import { LIBRARY_SCENARIOS, RECORDED_CLUSTERS, readRecordings, scenarioOf } from './recordings.ts';

/**
 * The scenarios that are compared measure by measure. The other fixtures have a few runs of client libraries
 * and no server events; their outages have tests of their own.
 */
export const SCENARIOS = readdirSync(new URL('./fixtures/', import.meta.url))
  .map((file) => file.replace('.json', ''))
  .filter(
    (name) =>
      RECORDED_CLUSTERS.includes(name) ||
      LIBRARY_SCENARIOS.includes(name) ||
      scenarioOf(name).clients.every(({ library }) => library === undefined),
  )
  .sort();

type Sequences = Record<SentinelRole, string[][]>;

export interface ScenarioComparison {
  readonly name: string;
  readonly recordings: number;
  readonly measures: readonly ComparedMeasure[];
  /** The failover event sequences of each run. */
  readonly recordedSequences: readonly Sequences[];
  readonly simulatedSequences: readonly Sequences[];
  readonly simulatedOutages: readonly RunOutages[];
}

/** Simulates a scenario with seeds 1 to `seeds` and compares the runs with its recordings. */
export function compareScenario(name: string, seeds: number): ScenarioComparison {
  const recordings = readRecordings(name);
  const scenario = scenarioOf(name);
  const observer = new RunNormalizer(scenario);
  const prepared = { scenario, isDeployment: false, path: name };
  const observe = (document: unknown) => observer.normalize(comparedDocumentSchema.parse(document));
  const recorded = recordings.map(observe);
  const hasOnlyClients = recorded.every(({ events, finalFacts }) => events.length + finalFacts.length === 0);
  const asRecorded = (run: RunObservations) =>
    hasOnlyClients ? { ...run, events: [], finalFacts: [] } : run;
  const runs = Array.from({ length: seeds }, (_, index) => {
    const { document } = simulate(prepared, index + 1);
    return { observed: asRecorded(observe(document)), outages: outagesOf(document) };
  });
  const simulated = runs.map(({ observed }) => observed);
  return {
    name,
    recordings: recordings.length,
    simulatedOutages: runs.map(({ outages }) => outages),
    measures: compareRuns(recorded, simulated),
    recordedSequences: recorded.map(({ events }) => failoverSequences(events)),
    simulatedSequences: simulated.map(({ events }) => failoverSequences(events)),
  };
}

/** Returns the recorded sequences of a role across all scenarios. */
export function recordedSequences(role: SentinelRole): string[][] {
  return SCENARIOS.flatMap(readRecordings).flatMap(({ events }) => failoverSequences(events)[role]);
}
