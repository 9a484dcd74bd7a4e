/** A rollout also gives the generic clients and the operators the new login, master name and Sentinels. */

import type { ClientDisk, WriteRecord } from '../../../models/client/state.ts';
import { applicationCredentials } from '../../domain/deployment/credentials.ts';
import { type Deployment, nodeIn } from '../../domain/deployment/deployment.ts';
import { givenSentinelCredentials } from '../../domain/scenario/clientCredentials.ts';
import { nodesThat } from '../../domain/scenario/nextVersion.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import type { World } from '../../engine/world.ts';
import { NO_PORT } from '../../engine/worldPlan.ts';
import { firstMaster, masterGroupsOf } from './masterGroups.ts';

/** The name under which the next version monitors the same servers. */
export function nextMasterNameOf(
  old: Deployment,
  next: Deployment,
  name: string | undefined,
): string | undefined {
  const server = firstMaster(old, name);
  return masterGroupsOf(next).find(({ servers }) => servers.includes(server))?.name ?? name;
}

/** A client and what it knows of the cluster: at first, and after the rollout if there is one. */
export function clientVersionsOf(plan: ClientPlan, scenario: Scenario): [ClientPlan, Scenario][] {
  const { deployment, next } = scenario;
  if (next === undefined || plan.library !== undefined) return [[plan, scenario]];
  const without = (version: Deployment, nodes: readonly string[]): Scenario => ({
    ...scenario,
    deployment: { ...version, sentinels: version.sentinels.filter(({ name }) => !nodes.includes(name)) },
  });
  const master = nextMasterNameOf(deployment, next.deployment, plan.master);
  const before = applicationCredentials(
    nodeIn(deployment, firstMaster(deployment, plan.master))!.config,
    deployment,
  );
  const after = applicationCredentials(
    nodeIn(next.deployment, firstMaster(next.deployment, master))!.config,
    next.deployment,
  );
  const hasOwnLogin = plan.user !== before.user || plan.password !== before.password;
  // A saved scenario spells out the login that the client took from the Sentinels' files.
  const { sentinelLogin: _, ...derived } = plan;
  const loginsOf = (client: ClientPlan): string =>
    JSON.stringify(deployment.sentinels.map((node) => givenSentinelCredentials(client, node)));
  const kept = loginsOf(plan) === loginsOf(derived) ? derived : plan;
  return [
    [plan, without(deployment, nodesThat('isAdded', next))],
    [
      { ...kept, ...(!hasOwnLogin && after), ...(master !== undefined && { master }) },
      without(next.deployment, nodesThat('isRemoved', next)),
    ],
  ];
}

/** A client keeps its record of writes, or lost data would go unseen. One that is down stays down. */
export function restartClient(world: World, index: number): void {
  const process = world.state.processes[index]!;
  if (process.status === 'down') return;
  process.disk ??= { record: process.state as WriteRecord | null, server: null } satisfies ClientDisk;
  world.kill(index);
  world.start(index);
}

export function replaceClients(world: World): void {
  for (const [index, process] of world.state.processes.entries()) {
    if (process.port !== NO_PORT || process.isReplaced || !world.plan.programs[index]!.nextSpec) continue;
    process.isReplaced = true;
    restartClient(world, index);
  }
}
