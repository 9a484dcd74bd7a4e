/** Detects Redis server restarts and pairs the state before each one with the state after it. */
import type { RedisState } from '../../../models/redis/index.ts';
import { groupsOf } from '../../../src/domain/deployment/placement.ts';
import type { Target } from '../../../src/domain/scenario/scenario.ts';
import type { SimulationEvent } from '../../../src/engine/world.ts';
import type { CheckContext } from '../../definition/property.ts';

export interface Restart {
  readonly process: number;
  readonly node: string;
  /** State at the end of the previous incarnation. */
  readonly before: RedisState;
  readonly after: RedisState;
}

/**
 * Returns a handler that must receive every `ready` event. It calls `onRestart` for each restarted server,
 * before that server does anything else.
 */
export function createRestartDetector(
  { cluster, lookAt }: CheckContext,
  onRestart: (restart: Restart) => void,
): (ready: SimulationEvent) => void {
  const { processes } = cluster.world.state;
  const serverCount = cluster.scenario.deployment.redis.length;
  const lastStates = processes.slice(0, serverCount).map(({ state }) => state as RedisState | null);
  return ({ process, node, atUs }) => {
    if (process >= serverCount) return;
    const detectRestart = () => {
      const after = processes[process]!.state as RedisState | null;
      const before = lastStates[process]!;
      if (after === null || after === before) return;
      lastStates[process] = after;
      if (before !== null) onRestart({ process, node, before, after });
    };
    // A server with nothing to load emits `ready` before it has a state, so wait until its start-up has
    // finished.
    if (processes[process]!.state === null) lookAt(atUs, detectRestart);
    else detectRestart();
  };
}

/** Returns a predicate that is true for every server that one of these timeline targets may refer to. */
export function targetMatcher(
  { cluster }: CheckContext,
  targets: readonly Target[],
): (node: string) => boolean {
  const groups = groupsOf(cluster.scenario.deployment);
  const names = new Set(targets.flat().flatMap((name) => groups.get(name) ?? [name]));
  const hasRoleTarget = [...names].some((name) => name.startsWith('@'));
  return (node) => hasRoleTarget || names.has(node);
}
