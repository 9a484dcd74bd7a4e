/**
 * The steps of a routine operation. Each waits for the one before, so they cannot be planned in advance. The progress
 * is in the arguments of scheduled calls and never in a variable, so that a simulation can be rewound.
 */

import { redisView } from '../../../models/redis/index.ts';
import type { ComposeLifecycle } from '../../domain/deployment/deployment.ts';
import { placementOf } from '../../domain/deployment/placement.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import type { OperationName, PlatformName } from '../../domain/scenario/operations.ts';
import type { Action } from '../../domain/scenario/scenario.ts';
import { OPERATION_PAUSE_MS, REBOOT_MS, recoveryMs } from '../../domain/scenario/timeSpans.ts';
import { SECOND_US } from '../../util/time.ts';
import type { NodeNames } from './actionEffects.ts';
import type { Cluster } from './cluster.ts';
import { isHealthy } from './clusterHealth.ts';
import { lifecycleIn, removeContainer, revertConfig } from './nodeFiles.ts';
import { isPresent, processOf, runningRedis } from './nodeRoles.ts';
import { supervisorOf } from './platform.ts';
import { isScriptedNode } from './scriptedNodes.ts';

export interface OperationHost {
  readonly cluster: Cluster;
  /** False for the target `all`. */
  readonly hasOrder: boolean;
  apply(step: Action): void;
  after(us: number, act: () => void): void;
  finish(): void;
}

export type Procedure = (host: OperationHost, nodes: NodeNames, done: () => void) => void;

/** About what Docker takes to stop or start a container. */
const STEP_US = 500_000;
const START_RETRIES = 3;

export function waitFor(
  host: OperationHost,
  isMet: () => boolean,
  next: () => void,
  leftUs = Infinity,
): void {
  host.after(STEP_US, () => (isMet() || leftUs <= 0 ? next() : waitFor(host, isMet, next, leftUs - STEP_US)));
}

export function inTurn(
  nodes: NodeNames,
  step: (node: string, next: () => void) => void,
  done: () => void,
): void {
  if (nodes.length === 0) done();
  else step(nodes[0]!, () => inTurn(nodes.slice(1), step, done));
}

export const patienceUs = ({ scenario }: Cluster): number => 1000 * recoveryMs(scenario, 'failoverAndRepair');

function lifecycleOf(cluster: Cluster, node: string): ComposeLifecycle {
  const { deployment, next } = cluster.scenario;
  return lifecycleIn((processOf(cluster, node).isReplaced && next?.deployment) || deployment, node);
}

export function hasExited(cluster: Cluster, node: string): boolean {
  return !(supervisorOf(cluster.world)?.isRunning(node) ?? processOf(cluster, node).status !== 'down');
}

function roleOf(cluster: Cluster, node: string): string | undefined {
  const server = runningRedis(cluster).find(({ name }) => name === node);
  return server && redisView(server.state).role;
}

export const stopAll: Procedure = (host, nodes, done) => {
  host.apply({ do: 'stop', target: nodes });
  waitFor(host, () => nodes.every((node) => hasExited(host.cluster, node)), done);
};

/** Docker's controller repeats the failed starts of scripts. This does so for the other containers. */
function retryStarts(host: OperationHost, nodes: NodeNames, done: () => void, left = START_RETRIES): void {
  const { cluster } = host;
  host.after(SECOND_US, () => {
    const target = nodes.filter(
      (node) =>
        lifecycleOf(cluster, node).isRestarted &&
        !isScriptedNode(cluster.scenario.deployment, node) &&
        hasExited(cluster, node),
    );
    if (target.length === 0 || left === 0) return done();
    host.apply({ do: 'start', target });
    retryStarts(host, nodes, done, left - 1);
  });
}

interface StartRule {
  readonly mayStart: (node: string, pending: NodeNames) => boolean;
  readonly beforeStart?: (node: string) => void;
  /** The containers that still may not start after so long without progress stay down. */
  readonly limitUs?: number;
}

export function startWhen(
  host: OperationHost,
  nodes: NodeNames,
  { mayStart, beforeStart, limitUs }: StartRule,
  done: () => void,
): void {
  const startNext = (pending: NodeNames): void => {
    const ready = () => pending.filter((node) => mayStart(node, pending));
    const start = () => {
      const target = ready();
      const rest = pending.filter((node) => !target.includes(node));
      for (const node of target) beforeStart?.(node);
      const present = target.filter((node) => isPresent(host.cluster, node));
      const added = target.filter((node) => !present.includes(node));
      if (present.length > 0) host.apply({ do: 'start', target: present });
      if (added.length > 0) host.apply({ do: 'add-node', target: added });
      if (target.length > 0 && rest.length > 0) startNext(rest);
      else
        retryStarts(
          host,
          nodes.filter((node) => !rest.includes(node)),
          done,
        );
    };
    waitFor(host, () => ready().length > 0, start, limitUs);
  };
  startNext(nodes);
}

/** Whether none of the dependencies is pending, and each has reached its state. */
export function areMet(
  cluster: Cluster,
  needs: ComposeLifecycle['dependsOn'],
  nodes: NodeNames,
  pending: NodeNames,
): boolean {
  return Object.entries(needs ?? {}).every(([name, until]) => {
    if (!nodes.includes(name)) return true;
    if (pending.includes(name)) return false;
    if (until === 'running') return processOf(cluster, name).status === 'running';
    return until === 'started' || until === roleOf(cluster, name);
  });
}

/**
 * `docker compose restart` follows only the dependencies with `restart: true`, and gives up on a container whose
 * dependency stays unhealthy. It also runs the one-off services again.
 */
const restartContainers: Procedure = (host, nodes, done) => {
  if (host.hasOrder) return restartInOrder(host, nodes, () => retryStarts(host, nodes, done));
  const { cluster } = host;
  const rerunJob = (node: string): void => {
    const isOverwritten = lifecycleOf(cluster, node).losesConfig === 'to-job';
    if (isOverwritten && !supervisorOf(cluster.world)?.revertConfig(node)) revertConfig(cluster, node);
  };
  const readyOf = (pending: NodeNames) =>
    pending.filter((node) => areMet(cluster, lifecycleOf(cluster, node).restartsAfter, nodes, pending));
  const restartNext = (pending: NodeNames): void => {
    const target = readyOf(pending);
    if (target.length === 0) {
      done();
      return;
    }
    const rest = pending.filter((node) => !target.includes(node));
    const next = () =>
      rest.length === 0
        ? done()
        : waitFor(
            host,
            () => readyOf(rest).length > 0,
            () => restartNext(rest),
            patienceUs(cluster),
          );
    host.apply({ do: 'stop', target });
    startWhen(host, target, { mayStart: (node) => hasExited(cluster, node), beforeStart: rerunJob }, next);
  };
  restartNext(nodes);
};

/** `down` stops a container after those that depend on it, and `up` starts it before them. */
const recreateContainers: Procedure = (host, nodes, done) => {
  const { cluster } = host;
  const needsOf = (node: string) =>
    Object.entries(lifecycleOf(cluster, node).dependsOn ?? {}).filter(([name]) => nodes.includes(name));
  const mayStart = (node: string, pending: NodeNames) =>
    areMet(cluster, lifecycleOf(cluster, node).dependsOn, nodes, pending);
  const stopNext = (running: NodeNames): void => {
    const needed = running.filter((node) => running.flatMap(needsOf).some(([name]) => name === node));
    // A topology can state a cycle.
    const later = needed.length < running.length ? needed : [];
    stopAll(
      host,
      running.filter((node) => !later.includes(node)),
      () => {
        if (later.length > 0) return stopNext(later);
        for (const node of nodes) removeContainer(cluster, node, lifecycleOf(cluster, node));
        startWhen(host, nodes, { mayStart, limitUs: patienceUs(cluster) }, done);
      },
    );
  };
  stopNext(nodes);
};

const restartInOrder: Procedure = (host, nodes, done) => {
  const start = (node: string, next: () => void) => {
    host.apply({ do: 'start', target: [node] });
    host.after(SECOND_US, next);
  };
  stopAll(host, nodes, () => inTurn(nodes, start, done));
};

export function whenHealthy(host: OperationHost, next: () => void): void {
  const { cluster } = host;
  host.after(1000 * OPERATION_PAUSE_MS, () =>
    waitFor(host, () => isHealthy(cluster), next, patienceUs(cluster)),
  );
}

export function restartOneByOne(
  host: OperationHost,
  nodes: NodeNames,
  done: () => void,
  whileDown?: (node: string) => void,
): void {
  const { cluster } = host;
  const rankOf = (node: string) => [undefined, 'replica', 'master'].indexOf(roleOf(cluster, node));
  const restart = (node: string, next: () => void) =>
    stopAll(host, [node], () => {
      whileDown?.(node);
      host.apply({ do: 'start', target: [node] });
      whenHealthy(host, next);
    });
  inTurn(
    nodes.toSorted((a, b) => rankOf(a) - rankOf(b)),
    restart,
    done,
  );
}

/** The master's host comes last. Docker starts the containers together, whatever their dependencies. */
const rebootInTurn: Procedure = (host, nodes, done) => {
  const { cluster } = host;
  const { hosts } = placementOf(cluster.scenario.deployment);
  const nodesOn = (name: string) =>
    hosts.find((each) => each.name === name)!.nodes.filter((node) => cluster.processByName.has(node));
  const hasMaster = (name: string) =>
    Number(nodesOn(name).some((node) => roleOf(cluster, node) === 'master'));
  const reboot = (name: string, next: () => void) =>
    stopAll(host, nodesOn(name), () =>
      host.after(1000 * REBOOT_MS, () => {
        const target = nodesOn(name).filter((node) => !lifecycleOf(cluster, node).needsManualStart);
        if (target.length > 0) host.apply({ do: 'start', target });
        retryStarts(host, target, () => whenHealthy(host, next));
      }),
    );
  const names = hosts.flatMap(({ name }) => (nodesOn(name).some((node) => nodes.includes(node)) ? name : []));
  inTurn(
    names.toSorted((a, b) => hasMaster(a) - hasMaster(b)),
    reboot,
    done,
  );
};

/** With `OrderedReady`, a StatefulSet ends a pod only after all those with a higher ordinal. */
export function endPods(
  host: OperationHost,
  action: 'stop' | 'remove-node',
  nodes: NodeNames,
  done: () => void,
): void {
  const { world, scenario } = host.cluster;
  const podOf = (node: string) => podOfNode(scenario.deployment, node);
  const exists = (node: string) =>
    supervisorOf(world)!
      .pods()
      .some(({ name }) => name === podOf(node)?.pod.name);
  const waitsFor = (node: string, other: string): boolean => {
    const [own, peer] = [podOf(node), podOf(other)];
    if (own === undefined || peer === undefined) return false;
    const { kind, podManagement, pods } = own.workload;
    return (
      kind === 'StatefulSet' &&
      podManagement === 'OrderedReady' &&
      pods.indexOf(peer.pod) > pods.indexOf(own.pod)
    );
  };
  const stopNext = (running: NodeNames): void => {
    const later = running.filter((node) => running.some((other) => waitsFor(node, other)));
    const target = running.filter((node) => !later.includes(node));
    host.apply({ do: action, target });
    waitFor(
      host,
      () => !target.some(exists),
      () => (later.length > 0 ? stopNext(later) : done()),
    );
  };
  stopNext(nodes);
}

const scaleToZeroAndBack: Procedure = (host, nodes, done) =>
  endPods(host, 'stop', nodes, () => {
    host.apply({ do: 'start', target: nodes });
    done();
  });

const byKubernetes =
  (name: 'delete-pod' | 'rollout'): Procedure =>
  (host, target, done) => {
    host.apply({ do: name, target });
    done();
  };

export const RESTARTS: Readonly<Record<PlatformName, Record<Exclude<OperationName, 'deploy'>, Procedure>>> = {
  hosts: {
    restart: restartInOrder,
    recreate: restartInOrder,
    'rolling-restart': restartOneByOne,
    'rolling-reboot': rebootInTurn,
  },
  containers: {
    restart: restartContainers,
    recreate: recreateContainers,
    'rolling-restart': restartOneByOne,
    'rolling-reboot': rebootInTurn,
  },
  pods: {
    restart: scaleToZeroAndBack,
    recreate: byKubernetes('delete-pod'),
    'rolling-restart': byKubernetes('rollout'),
    'rolling-reboot': rebootInTurn,
  },
};
