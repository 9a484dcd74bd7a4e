/** Simulates the step from the baseline to the change, before and after a failover. */

import { failedOperationsOf } from '../../../../analysis/verdict/operationFailures.ts';
import { settingChangesOf } from '../../../../domain/deployment/config/nodeSettings.ts';
import type { Deployment, RedisNode, SentinelNode } from '../../../../domain/deployment/deployment.ts';
import type { NextVersion } from '../../../../domain/scenario/nextVersion.ts';
import type { PreparedRun } from '../../../../domain/scenario/preparedRun.ts';
import type { Experiment } from '../../../../experiment/runner/experiment.ts';
import type { OperationFailure } from '../../../../experiment/runner/operationOutcome.ts';
import {
  type OperationCase,
  type OperationResult,
  type OperationResults,
  operationCasesOf,
  RACE_SEED_OFFSETS,
  runOperations,
} from '../../../../experiment/runner/operationRuns.ts';
import type { Cluster } from '../../../../simulation/run/cluster.ts';
import { savedConfigOf } from '../../../../simulation/run/nodeFiles.ts';
import { SECOND_US } from '../../../../util/time.ts';
import type { RolloutPlan } from './rolloutPlan.ts';

export interface SimulatedRollout {
  /** The longest of the runs that came back. Null if none did. */
  readonly downtimeMs: number | null;
  /** The worst failure, preferably one that the change itself causes. */
  readonly failed: (OperationResult & { readonly isDueToChange: boolean }) | null;
  /** The failed run, or else the first one. Null if the baseline never works. */
  readonly run: OperationFailure['run'] | null;
  /** Node → the changed settings that keep their old value. */
  readonly unapplied: ReadonlyMap<string, readonly string[]>;
  /** True if the failure is gone once the AOF has been turned on at run time. */
  readonly needsAofFirst: boolean;
  readonly scriptAssumptions: readonly string[];
}

export interface RolloutOptions {
  readonly seed: number;
  /** Those that a test of the baseline has found. */
  readonly failovers?: OperationResults['failovers'] | undefined;
}

/** For the first rewrite of the AOF. */
const AOF_REWRITE_US = 10 * SECOND_US;

function unappliedSettingsOf(cluster: Cluster, nodes: readonly string[]): Map<string, string[]> {
  const { deployment, next } = cluster.scenario;
  const find = ({ redis, sentinels }: Deployment, node: string) =>
    [...redis, ...sentinels].find(({ name }) => name === node);
  const namesOf = (before: RedisNode | SentinelNode, after: RedisNode | SentinelNode) =>
    settingChangesOf(before, after).map(({ name }) => name);
  return new Map(
    nodes.flatMap((name): [string, string[]][] => {
      const [old, wanted] = [find(deployment, name), find(next!.deployment, name)];
      const config = old && savedConfigOf(cluster, name);
      if (!old || !wanted || !config) return [];
      const differing = namesOf(old, { ...old, config } as typeof old);
      const missed = namesOf(old, wanted).filter((setting) => !differing.includes(setting));
      return missed.length === 0 ? [] : [[name, missed]];
    }),
  );
}

function turnOnAof(servers: readonly string[], { simulation }: Experiment): void {
  const { nowUs } = simulation;
  simulation.endAt(nowUs + 2 * AOF_REWRITE_US);
  simulation.add({
    atUs: nowUs + 1,
    verb: { do: 'command', target: servers, words: ['CONFIG', 'SET', 'appendonly', 'yes'] },
  });
  simulation.runTo(nowUs + AOF_REWRITE_US);
}

export function simulateRollout(
  old: PreparedRun,
  next: Deployment,
  { replacements, withoutChange = {} }: RolloutPlan,
  { seed, failovers }: RolloutOptions,
): SimulatedRollout {
  const { allow: _, ...baseline } = old.scenario.deployment;
  const deployment = { ...baseline, ...(next.allow && { allow: next.allow }) };
  const deployed = Object.keys(replacements);
  const [change, control] = [
    { deployment: next, replacements },
    { deployment, replacements: withoutChange },
  ];
  const run = (version: NextVersion, ownSeed: number, options: Parameters<typeof runOperations>[2]) =>
    runOperations({ ...old, scenario: { ...old.scenario, deployment, next: version } }, ownSeed, {
      deployed,
      ...(ownSeed === seed && { failovers }),
      ...options,
    });
  const cases = operationCasesOf(deployment)
    .filter(({ operation }) => operation === 'restart')
    .map(({ isAfterFailover }): OperationCase => ({ operation: 'deploy', isAfterFailover }));
  let passed: Pick<SimulatedRollout, 'run' | 'unapplied'> | undefined;
  let hasComeBack = false;
  const operations = run(change, seed, {
    cases,
    inspect({ simulation }, { isAfterFailover }) {
      hasComeBack = true;
      if (isAfterFailover || passed !== undefined) return;
      simulation.endAt(simulation.nowUs);
      passed = {
        run: { prepared: simulation.prepared, seed: simulation.seed },
        unapplied: unappliedSettingsOf(simulation.cluster, deployed),
      };
    },
  });
  const failures = failedOperationsOf(operations).map((result) => {
    const { operation, isAfterFailover } = result;
    const failsAlike = (offset: number) =>
      failedOperationsOf(run(control, seed + offset, { cases: [{ operation, isAfterFailover }] })).some(
        ({ failure }) => failure!.outcome === 'data-lost' || result.failure!.outcome !== 'data-lost',
      );
    return { ...result, isDueToChange: !RACE_SEED_OFFSETS.some(failsAlike) };
  });
  const failed = failures.find(({ isDueToChange }) => isDueToChange) ?? failures[0] ?? null;
  const withoutAof = deployment.redis.flatMap(({ name, config }) =>
    !config.appendonly && next.redis.find((each) => each.name === name)!.config.appendonly ? name : [],
  );
  const keepsDataWithAof = () =>
    run(change, seed, { cases, prepare: (experiment) => turnOnAof(withoutAof, experiment) }).results.every(
      ({ failure }) => failure?.outcome !== 'data-lost',
    );
  return {
    downtimeMs: hasComeBack ? Math.max(...operations.results.map(({ downtimeMs }) => downtimeMs)) : null,
    failed,
    run: failed?.failure?.run ?? passed?.run ?? null,
    unapplied: passed?.unapplied ?? new Map(),
    needsAofFirst: failed?.failure?.outcome === 'data-lost' && withoutAof.length > 0 && keepsDataWithAof(),
    scriptAssumptions: operations.scriptAssumptions,
  };
}
