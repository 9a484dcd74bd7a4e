/** Restarts a server after an OOM kill, as its Compose policy says. `Docker` does so for those with a start script. */
import type { RedisNode } from '../../domain/deployment/deployment.ts';
import { type Controller, KILLED_STATUS } from '../../engine/controller.ts';
import { start } from './actionEffects.ts';
import type { Cluster } from './cluster.ts';
import { processOf } from './nodeRoles.ts';
import { allowsRestart, nextRestartDelayUs, type RestartCounts } from './restartPolicy.ts';
import { hasContainer } from './scriptedNodes.ts';

const OOM_RESTARTS = 'oom-restarts';

interface RestartState extends RestartCounts {
  incarnation: number;
  /** Set once the timeline has stopped the server, which then decides when it returns. */
  isStopped: boolean;
}

/** A start by the timeline resets the state, as `docker start` does. */
function stateOf(cluster: Cluster, name: string): RestartState {
  const states = cluster.world.controllerState(OOM_RESTARTS, () => new Map<string, RestartState>());
  const { incarnation } = processOf(cluster, name);
  if (states.get(name)?.incarnation !== incarnation)
    states.set(name, { incarnation, restarts: 0, quickRestarts: 0, isStopped: false });
  return states.get(name)!;
}

function restartedServersOf({ scenario: { deployment } }: Cluster): RedisNode[] {
  return deployment.redis.filter(({ name, restart }) => restart && !hasContainer(deployment, name));
}

function createController(cluster: Cluster): Controller {
  const { world, processByName } = cluster;
  return {
    onProcessEnd(process, status, isOwnExit) {
      if (!isOwnExit || status !== KILLED_STATUS) return;
      const node = restartedServersOf(cluster).find(({ name }) => processByName.get(name) === process);
      if (node === undefined) return;
      const state = stateOf(cluster, node.name);
      if (!allowsRestart(node.restart!, status, state.restarts)) return;
      const uptimeUs = world.nowUs - processOf(cluster, node.name).startedUs!;
      const atUs = world.nowUs + nextRestartDelayUs(state, uptimeUs);
      world.setTimer(OOM_RESTARTS, atUs, [node.name, state.incarnation]);
    },
    onTimer(timer) {
      const [name, incarnation] = timer as [string, number];
      const state = stateOf(cluster, name);
      if (state.isStopped || state.incarnation !== incarnation) return;
      start(cluster, [name]);
      state.incarnation = processOf(cluster, name).incarnation;
    },
  };
}

export function addOomRestarts(cluster: Cluster): void {
  if (restartedServersOf(cluster).length > 0)
    cluster.world.addController(OOM_RESTARTS, (world) => createController({ ...cluster, world }));
}

export function cancelOomRestarts(cluster: Cluster, names: readonly string[]): void {
  for (const { name } of restartedServersOf(cluster))
    if (names.includes(name)) stateOf(cluster, name).isStopped = true;
}
