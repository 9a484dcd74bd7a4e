/**
 * Keeps each client with `followsMaster` beside the master. It has a process on the machine of each server, because
 * an old master that is still partitioned must keep its writer.
 */

import type { ClientDisk, WriteRecord } from '../../../models/client/state.ts';
import type { RedisState } from '../../../models/redis/index.ts';
import { sentinelViews } from '../../../models/sentinel/index.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import type { Process } from '../../engine/worldState.ts';
import { createEndpointResolver, reportedNodeAt } from './addressResolution.ts';
import type { Cluster } from './cluster.ts';
import { clientProcessNames } from './machineLayout.ts';
import { masterGroupOf } from './masterGroups.ts';
import { processOf, runningSentinels } from './nodeRoles.ts';

interface ReportedMaster {
  readonly process: Process;
  readonly address: { readonly host: string; readonly port: number };
}

/** The master of the newest configuration, so a replica counts from its promotion on. Null if it is down or a replica. */
function newestMaster(cluster: Cluster, client: ClientPlan): ReportedMaster | null {
  const group = masterGroupOf(cluster.scenario.deployment, client.master);
  const [newest] = runningSentinels(cluster)
    .flatMap(({ name: sentinel, state }) =>
      sentinelViews(state).flatMap((view) => {
        const node = view.name === group?.name && reportedNodeAt(cluster, view.address, sentinel);
        return node && group.servers.includes(node) ? { view, node } : [];
      }),
    )
    .sort((a, b) => b.view.configEpoch - a.view.configEpoch);
  if (newest === undefined) return null;
  const process = processOf(cluster, newest.node);
  const { ip: host, port } = newest.view.address;
  const isMaster = (process.state as RedisState | null)?.config.replicaof === null;
  return isMaster ? { process, address: { host, port } } : null;
}

function diskOf(process: Process): ClientDisk {
  process.disk ??= { record: process.state, server: null };
  return process.disk as ClientDisk;
}

function follow(cluster: Cluster, client: ClientPlan, isLaterFault: boolean): void {
  const { world, scenario, processByName } = cluster;
  const processes = clientProcessNames(client, scenario.deployment).map((name) => processOf(cluster, name));
  // A power loss must not erase the evidence of what earlier faults have lost.
  for (const process of processes) diskOf(process).isCountedWhileDown ||= isLaterFault;
  const master = newestMaster(cluster, client);
  if (master === null) return;
  const local = processes.filter(({ machine }) => machine === master.process.machine);
  if (local.every(({ status }) => status === 'down')) {
    // An application there would be connected already, and the fault may cut it off from the Sentinels.
    diskOf(local.at(-1)!).server = master.address;
    world.start(processByName.get(local.at(-1)!.name)!);
  }
  const nodeAt = createEndpointResolver(cluster);
  for (const process of processes.filter((each) => !local.includes(each))) {
    const endpoint = (process.state as WriteRecord | null)?.connectedTo;
    if (!endpoint || nodeAt(endpoint, process.name) !== master.process.name) continue;
    diskOf(process).isCountedWhileDown = true;
    world.kill(processByName.get(process.name)!);
  }
}

/** Call it just before a fault begins. `applied` are the actions so far. */
export function followMasters(cluster: Cluster, applied: readonly { readonly atUs: number }[]): void {
  const { scenario, world, processByName } = cluster;
  for (const client of scenario.clients) {
    if (!client.followsMaster || !processByName.has(client.name)) continue;
    const { incarnation, startedUs = 0 } = processOf(cluster, client.name);
    const isLaterFault = applied.some(({ atUs }) => atUs >= startedUs && atUs < world.nowUs);
    if (incarnation > 0) follow(cluster, client, isLaterFault);
  }
}
