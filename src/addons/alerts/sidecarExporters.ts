/**
 * An exporter that runs in its node's pod shares the pod's fate. It cannot report `redis_up 0` then: the scrape
 * fails while the pod is unreachable, and service discovery drops the target when the pod is gone.
 */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { ACTION_NAMES, isPowerLoss } from '../../domain/scenario/actionTable.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import type { TargetScrape } from './targetScrape.ts';

const EXPORTER_IMAGE = /(?:redis|valkey)[-_]exporter/;

export function hasSidecarExporter(deployment: Deployment, node: string): boolean {
  const pod = podOfNode(deployment, node)?.pod.name;
  const containers = pod === undefined ? [] : deployment.containerSetup!.containers;
  return containers.some(({ machine, image }) => machine === pod && EXPORTER_IMAGE.test(image));
}

type Reachability = 'reachable' | 'silent' | 'gone';

const AFTER_CHANGE: ReadonlyMap<string, Reachability> = new Map<string, Reachability>([
  ...ACTION_NAMES.filter(isPowerLoss).map((name) => [name, 'silent'] as const),
  ['isolate', 'silent'],
  ['rejoin', 'reachable'],
  ['pod-removed', 'gone'],
  ['pod-started', 'reachable'],
]);

/** The times in ms after time zero at which the reachability of a node's pod changes, in order. */
function changesOf({ cluster, said }: Simulation, node: string): { t: number; to: Reachability }[] {
  const { nodes } = podOfNode(cluster.scenario.deployment, node)!;
  const actions = said.actions.filter(({ args }) => args.includes(node));
  const events = said.events.filter((event) => nodes.includes(event.node));
  return [
    ...actions.map((each) => [each.t, each.do] as const),
    ...events.map(({ t, event }) => [t, event] as const),
  ]
    .flatMap(([t, name]) => (AFTER_CHANGE.has(name) ? { t, to: AFTER_CHANGE.get(name)! } : []))
    .sort((a, b) => a.t - b.t);
}

/** Corrects the scrapes of one node, which were simulated with an exporter outside its pod. */
export function asSidecarScrapes(
  scrapes: readonly TargetScrape[],
  node: string,
  simulation: Simulation,
): readonly TargetScrape[] {
  if (!hasSidecarExporter(simulation.cluster.scenario.deployment, node)) return scrapes;
  const changes = changesOf(simulation, node);
  return scrapes.map(({ target, scrape }) => {
    const startedMs = (scrape.startedUs - simulation.zeroUs) / 1000;
    const state = changes.findLast(({ t }) => t <= startedMs)?.to ?? 'reachable';
    if (state === 'reachable') return { target, scrape };
    return {
      target,
      scrape: { ...scrape, outcome: 'silent' },
      ...(state === 'gone' ? { isGone: true } : {}),
    };
  });
}
