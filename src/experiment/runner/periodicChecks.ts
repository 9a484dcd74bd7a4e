/** Probes, sidecars and HAProxy look at the cluster periodically, so they can react to a change long after it. */

import { isPodEvent } from '../../../models/events.ts';
import { longestCheckCycleUs, maxHealth } from '../../../models/haproxy/healthChecks.ts';
import { type HaproxyState, isUp } from '../../../models/haproxy/state.ts';
import { probeCycleMs } from '../../domain/deployment/platforms/podTimes.ts';
import { proxyInstancesOf } from '../../domain/deployment/platforms/proxy.ts';
import type { World } from '../../engine/world.ts';
import { kubeletOf } from '../../platforms/kubernetes/kubelet.ts';
import { runtimeStateOf } from '../../platforms/runtime/runtimeState.ts';
import { processOf } from '../../simulation/run/nodeRoles.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { timelineEndUs } from '../../simulation/run/timeline.ts';
import { SECOND_US } from '../../util/time.ts';

/** Time for a script to act on what it has seen. */
const SCRIPT_REACTION_US = 10 * SECOND_US;

const CHANGES: ReadonlySet<string> = new Set([
  ...['ready', 'exited', 'role-changed', '+switch-master', 'partial-resync', 'full-resync-done'],
  ...['proxy-server-up', 'proxy-server-down'],
]);

function unchangedForUs(simulation: Simulation): number {
  const { recorder, zeroUs, nowUs } = simulation;
  const last = recorder.announcements.findLast(({ event }) => isPodEvent(event) || CHANGES.has(event));
  return nowUs - Math.max(timelineEndUs(simulation), (last?.atUs ?? 0) - zeroUs);
}

/** The longest pause of a script that will wake up again, which may be the period of its loop. */
function scriptCycleUs({ cluster }: Simulation): number {
  const pausesUs = [...runtimeStateOf(cluster.world).scripts.values()].map(({ step }) => {
    if (step?.request.do === 'wait-server') return step.request.timeoutUs ?? 0;
    return step?.request.do === 'sleep' ? step.request.durationUs : 0;
  });
  return Math.max(0, ...pausesUs.filter(Number.isFinite));
}

/** True if no server is about to be marked up or down, and no session is about to be closed. */
function isProxySteady({ config, servers, sessions }: HaproxyState, world: World, quietUs: number): boolean {
  const isCurrent = (address: string | null) => world.state.machines.some((each) => each.address === address);
  const { idleTimeoutUs } = config;
  return (
    servers
      .filter((server) => server.config.isChecked)
      .every(
        (server) =>
          quietUs > longestCheckCycleUs(server) &&
          (server.health === 0 || server.health === maxHealth(server)) &&
          (!server.config.hasResolvers || isCurrent(server.address)),
      ) &&
    sessions.every(
      ({ server, unsent, dueUs }) =>
        unsent === null &&
        isUp(servers[server]!) &&
        (idleTimeoutUs === null || world.nowUs - (dueUs - idleTimeoutUs) < SECOND_US),
    )
  );
}

/** True if every periodic check has run since the last change, and none is on its way to another result. */
export function arePeriodicChecksSteady(simulation: Simulation): boolean {
  const { cluster } = simulation;
  const { deployment } = cluster.scenario;
  const quietUs = unchangedForUs(simulation);
  const areProxiesSteady = proxyInstancesOf(deployment).every(({ name }) => {
    const { status, state } = processOf(cluster, name);
    return status === 'running' && isProxySteady(state as HaproxyState, cluster.world, quietUs);
  });
  if (!areProxiesSteady || deployment.kubernetes === undefined) return areProxiesSteady;
  return (
    quietUs >= 1000 * probeCycleMs(deployment.kubernetes) &&
    quietUs >= scriptCycleUs(simulation) + SCRIPT_REACTION_US &&
    kubeletOf(cluster.world)!.areProbesPassing()
  );
}
