/** How a loss is played: a scenario in which one application writes, and the same luck for every loss. */

import { withData } from '../../domain/scenario/dataset.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { APPLICATION, type FaultInjection } from '../../experiment/faults/injections.ts';
import { clusterText, readOnce } from '../../experiment/pool/clusterText.ts';
import { measureFault } from '../../experiment/runner/measureFault.ts';
import type { Outcome } from '../../experiment/runner/outcome.ts';
import { failoverTest } from '../../simulation/run/failoverTest.ts';
import { isSurvivedIn, WRITE_MS } from './fates.ts';
import type { Ground } from './losses.ts';

const DATA_BYTES = 100_000_000;

/** Plain data, for any process. */
export interface Task {
  /** A scenario, as {@link sceneText} writes it. */
  readonly cluster: string;
  readonly blow: FaultInjection;
  readonly seed: number;
  readonly runs: number;
  /** The first run that is not survived is the last one. */
  readonly isHasty: boolean;
}

/** Boxes are called otherwise on a {@link Ground}. */
function withoutBoxes({ network, deployment }: Scenario): Scenario['network'] {
  const nodesOf = (names: readonly string[]) => names.flatMap((name) => deployment.boxes.get(name) ?? [name]);
  const overrides = network.overrides.map((each) => ({
    ...each,
    between: [nodesOf(each.between[0]), nodesOf(each.between[1])] as const,
  }));
  return { ...network, overrides };
}

/** The cluster with an application on a machine of its own, on the network of `around`. */
export function sceneOf({ deployment }: Ground, around: Scenario): Scenario {
  const { dataset } = around;
  const test = failoverTest(deployment);
  const clients = [{ ...test.clients[0]!, name: APPLICATION, writeUs: 1000 * WRITE_MS }];
  const scene = { ...test, network: withoutBoxes(around), dataset, clients, timeline: [] };
  return dataset.keys > 0 ? scene : withData(scene, DATA_BYTES);
}

/** A blow names all nodes that it hits, so what shares a machine changes no run: it is left out, and equal runs have equal texts. */
export function sceneText(scene: Scenario): string {
  return clusterText({ ...scene, deployment: { ...scene.deployment, boxes: new Map() } });
}

/** What a process does under the name `survive` (`src/ui/cli/worker.ts`). */
export const playing =
  () =>
  ({ cluster, blow, seed, runs, isHasty }: Task): Outcome[] => {
    const scenario = readOnce<Scenario>(cluster);
    const outcomes: Outcome[] = [];
    while (outcomes.length < runs && !(isHasty && outcomes.some((each) => !isSurvivedIn(each))))
      outcomes.push(measureFault(scenario, [blow], seed + outcomes.length));
    return outcomes;
  };
