import { replicationRootsOf } from '../domain/deployment/replicationRoots.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { outputLimitAdvice } from '../experiment/runner/resyncLoops.ts';

/** Undefined if the run cannot be repeated with another limit. */
export function outputLimitFix(
  run: { readonly scenario: Scenario } | null,
  replica: string,
): string | undefined {
  if (!run?.scenario.workload?.loadBytesPerSecond) return undefined;
  const { scenario } = run;
  const roots = replicationRootsOf(scenario.deployment);
  const peers = scenario.deployment.redis.filter(
    ({ name, config }) => config.replicaof && roots.get(name) === roots.get(replica),
  );
  const node = peers.find(({ name }) => name === replica) ?? peers[0];
  // The trial has no timeline, so it would lack the slower link.
  if (node === undefined || scenario.timeline.some(({ verb }) => verb.do === 'network')) return undefined;
  const { text, factor } = outputLimitAdvice(scenario, node.name);
  return factor === null ? text : `${text}, which takes more memory`;
}
