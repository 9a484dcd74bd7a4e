/** The steps by which each platform puts the next version in place. */

import { nodesThat } from '../../domain/scenario/nextVersion.ts';
import { type PlatformName, platformOf } from '../../domain/scenario/operations.ts';
import { podRepairMs } from '../../domain/scenario/podActionTime.ts';
import type { NodeNames } from './actionEffects.ts';
import { replaceClients } from './nextClients.ts';
import { lifecycleIn, replaceNode } from './nodeFiles.ts';
import { isPresent, processOf } from './nodeRoles.ts';
import {
  areMet,
  endPods,
  hasExited,
  inTurn,
  type Procedure,
  patienceUs,
  restartOneByOne,
  startWhen,
  stopAll,
  waitFor,
  whenHealthy,
} from './operationSteps.ts';
import { supervisorOf } from './platform.ts';

const replaceOneByOne: Procedure = (host, nodes, done) =>
  restartOneByOne(host, nodes, done, (node) => replaceNode(host.cluster, node));

/**
 * `docker compose up -d` stops and replaces all changed containers, each after those that it depends on, before it
 * starts any. It leaves alone those of which only mounted files were edited, so they are restarted afterwards.
 */
const updateContainers: Procedure = (host, nodes, done) => {
  const { cluster } = host;
  const { next, deployment } = cluster.scenario;
  const restarted = nodes.filter((node) => next?.replacements[node]?.keepsContainer);
  const recreated = nodes.filter((node) => !restarted.includes(node));
  const needsOf = (node: string) => lifecycleIn(next?.deployment ?? deployment, node).dependsOn;
  const mayStart = (node: string, pending: NodeNames) => areMet(cluster, needsOf(node), recreated, pending);
  const restartOthers = () =>
    restarted.length === 0 ? done() : whenHealthy(host, () => replaceOneByOne(host, restarted, done));
  const stopNext = (running: NodeNames): void => {
    const waiting = running.filter((node) => running.some((other) => needsOf(node)?.[other]));
    // A topology can state a cycle.
    const later = waiting.length < running.length ? waiting : [];
    const target = running.filter((node) => !later.includes(node));
    const replace = (): void => {
      for (const node of target) replaceNode(cluster, node);
      if (later.length > 0) stopNext(later);
      else startWhen(host, recreated, { mayStart, limitUs: patienceUs(cluster) }, restartOthers);
    };
    const present = target.filter((node) => isPresent(cluster, node));
    if (present.length === 0) replace();
    else stopAll(host, present, replace);
  };
  if (recreated.length === 0) replaceOneByOne(host, restarted, done);
  else stopNext(recreated);
};

/** The running nodes come first, so that a new one finds the settings that it expects. */
const updateHosts: Procedure = (host, nodes, done) => {
  const added = nodes.filter((node) => !isPresent(host.cluster, node));
  const add = (node: string, next: () => void): void => {
    host.apply({ do: 'add-node', target: [node] });
    whenHealthy(host, next);
  };
  replaceOneByOne(
    host,
    nodes.filter((node) => !added.includes(node)),
    () => inTurn(added, add, done),
  );
};

/** A StatefulSet scales before it updates. An update that is stuck ends the wait after its usual time. */
const updatePods: Procedure = (host, nodes, done) => {
  const { world, scenario } = host.cluster;
  const added = nodes.filter((node) => !isPresent(host.cluster, node));
  const target = nodes.filter((node) => !added.includes(node));
  if (added.length > 0) host.apply({ do: 'add-node', target: added });
  if (target.length > 0) host.apply({ do: 'rollout', target });
  const isUpdated = (): boolean =>
    nodes.every((node) => processOf(host.cluster, node).status === 'running') &&
    supervisorOf(world)!
      .pods()
      .every(({ isOutdated }) => !isOutdated);
  waitFor(
    host,
    isUpdated,
    done,
    1000 * podRepairMs({ begin: [{ do: 'rollout', target: [] }] }, scenario.deployment),
  );
};

const UPDATES: Readonly<Record<PlatformName, Procedure>> = {
  hosts: updateHosts,
  containers: updateContainers,
  pods: updatePods,
};

/** Removed nodes go first, as with `docker compose up -d --remove-orphans`. The clients follow the nodes. */
export const deploy: Procedure = (host, nodes, done) => {
  const { cluster } = host;
  const { deployment, next } = cluster.scenario;
  const platform = platformOf(deployment);
  const removed = nodesThat('isRemoved', next).filter((node) => nodes.includes(node));
  const update = (): void =>
    UPDATES[platform](
      host,
      nodes.filter((node) => !removed.includes(node)),
      () => {
        replaceClients(cluster.world);
        done();
      },
    );
  if (removed.length === 0) return update();
  if (platform === 'pods') return endPods(host, 'remove-node', removed, update);
  host.apply({ do: 'remove-node', target: removed });
  if (platform === 'hosts') whenHealthy(host, update);
  else waitFor(host, () => removed.every((node) => hasExited(cluster, node)), update);
};
