/** The bad states in which runs of a user's timeline end. No built-in check judges the recovery from a fault that never ends. */

import { allowsDataLoss } from '../../domain/deployment/allowedRules.ts';
import { isPartition } from '../../domain/runResult/actions/classifyActions.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { type StatedOutcome, worstFirst } from '../../domain/verdict/outcomes.ts';
import { canReach } from '../../simulation/run/clientReach.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';
import { badOutcomesOf } from '../../simulation/run/runOutcome.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { firstOfEach } from '../../util/sorted.ts';

export type BadEnd = StatedOutcome & { readonly seed: number };

export function badEndsOf(run: RunDocument, scenario: Scenario): BadEnd[] {
  return badOutcomesOf(run, scenario.deployment, keysAtTimeZeroOf(scenario))
    .filter(({ outcome }) => outcome !== 'data-lost' || !allowsDataLoss(scenario.deployment))
    .map((each) => ({ ...each, seed: run.seed }));
}

/** A replica reports its link as up until repl-timeout, which can be after the end of the run. */
export function cutOffReplicasOf({ final, seed }: RunDocument, cluster: Cluster): BadEnd[] {
  return final.flatMap((view): BadEnd[] => {
    if (!('link' in view) || view.link !== 'up') return [];
    const master = final.find(({ node }) => node === view.master)?.node;
    if (master === undefined) return [];
    if (processOf(cluster, master).status === 'running' && canReach(cluster, view.node, master)) return [];
    return [
      { outcome: 'never-in-sync', text: `at the end, ${view.node} cannot reach its master ${master}`, seed },
    ];
  });
}

/** Each outcome once, with its lowest seed. The worst comes first. */
export function distinctEnds(ends: readonly BadEnd[]): BadEnd[] {
  const bySeed = ends.toSorted((a, b) => a.seed - b.seed);
  return worstFirst(firstOfEach(bySeed, ({ outcome }) => outcome));
}

/** For a caller without the cluster. Simulates again if a fault may have cut a replica off. */
export function badEndsOfResult(document: RunDocument, prepared: PreparedRun): BadEnd[] {
  const { actions, final, seed } = document;
  const ends = badEndsOf(document, prepared.scenario);
  const isDown = (name: string | null): boolean => final.some((view) => view.node === name && 'down' in view);
  const mayBeCutOff =
    actions.some(isPartition) || final.some((view) => 'link' in view && isDown(view.master));
  if (ends.length > 0 || !mayBeCutOff) return ends;
  const simulation = new Simulation(prepared, seed);
  simulation.runTo();
  return cutOffReplicasOf(document, simulation.cluster);
}
