/** `kubectl delete pod`, `rollout`, `drain` and `uncordon`, as timeline actions, and `kubectl wait`. */

import type { Workload } from '../../../../../domain/deployment/platforms/kubernetes.ts';
import { podsOf } from '../../../../../domain/deployment/platforms/pods.ts';
import { kubeletOf } from '../../../../../platforms/kubernetes/kubelet.ts';
import { hasOption, optionOf, successResult } from '../../shell/hostCommand.ts';
import { shownSubcommand } from '../shownCall.ts';
import {
  KubectlError,
  type KubectlRequest,
  type KubectlSubcommand,
  NotFoundError,
  Unsimulated,
  waitUntil,
} from './request.ts';
import { type LivePod, livePods, parseReference, selectPods, selectWorkloads } from './resources.ts';

const TIMED_OUT = 'error: timed out waiting for the condition';
const DEFAULT_WAIT_MS = 30_000;

const printLines = (lines: readonly string[]) => successResult(lines.map((line) => `${line}\n`).join(''));

function isGone(request: KubectlRequest, { name, createdUs }: LivePod): boolean {
  return !livePods(request).some((pod) => pod.name === name && pod.createdUs === createdUs);
}

/** The pods of a subcommand that needs names, a selector or `--all`. */
function targetPods(request: KubectlRequest, verb: string): LivePod[] {
  const { kind, names } = parseReference(verb, request.operands);
  if (kind !== 'pod') throw new Unsimulated(`kubectl ${verb} ${kind}`);
  if (names.length === 0 && !hasOption(request.options, 'l', 'selector', 'all')) {
    throw new KubectlError('error: resource(s) were provided, but no name was specified');
  }
  return selectPods(request, names);
}

export const deletePods: KubectlSubcommand = (request) => {
  const { host, options } = request;
  const pods = targetPods(request, 'delete');
  if (pods.length === 0) return successResult('No resources found\n');
  const target = pods.map(({ nodes }) => nodes[0]!);
  const isForced = hasOption(options, 'force');
  if (isForced) {
    host.runtime.do({ do: 'kill', target });
    host.runtime.do({ do: 'start', target });
  } else host.runtime.do({ do: 'delete-pod', target });
  const waits = optionOf(options, 'wait') !== 'false';
  if (waits && !waitUntil(request, () => pods.every((pod) => isGone(request, pod))))
    throw new KubectlError(TIMED_OUT);
  return printLines(pods.map(({ name }) => `pod "${name}" ${isForced ? 'force ' : ''}deleted`));
};

function rolloutStatus(request: KubectlRequest, workload: Workload): string {
  if (workload.updateStrategy === 'OnDelete') {
    throw new KubectlError('error: rollout status is only available for RollingUpdate strategy type');
  }
  const updated = () =>
    livePods(request).filter((pod) => pod.workload === workload && pod.isReady && !pod.isOutdated).length;
  const { length } = workload.pods;
  if (optionOf(request.options, 'watch', 'w') === 'false' && updated() < length) {
    return `Waiting for ${length - updated()} pods to be ready...`;
  }
  if (!waitUntil(request, () => updated() === length)) throw new KubectlError(TIMED_OUT);
  return workload.kind === 'Deployment'
    ? `deployment "${workload.name}" successfully rolled out`
    : `statefulset rolling update complete ${length} pods`;
}

export const rollout: KubectlSubcommand = (request) => {
  const [action = '', ...operands] = request.operands;
  if (action !== 'restart' && action !== 'status')
    throw new Unsimulated(shownSubcommand('kubectl', 'rollout', action));
  const { runtime } = request.host;
  const workloads = selectWorkloads(request, parseReference(`rollout ${action}`, operands));
  const members = (workload: Workload) =>
    workload.pods.flatMap(({ name }) => podsOf(runtime.deployment).get(name)?.nodes ?? []);
  const idle = workloads.find((workload) => members(workload).length === 0);
  if (idle !== undefined) throw new Unsimulated(`kubectl rollout ${action} of ${idle.name}`);
  if (action === 'status') return printLines(workloads.map((workload) => rolloutStatus(request, workload)));
  for (const workload of workloads) runtime.do({ do: 'rollout', target: members(workload).slice(0, 1) });
  return printLines(workloads.map(({ kind, name }) => `${kind.toLowerCase()}.apps/${name} restarted`));
};

/** The manifests do not name Kubernetes nodes, so a name that the simulation lacks may well exist. */
function hostOf({ host, operands }: KubectlRequest): string {
  const name = (operands[0] ?? '').replace(/^nodes?\//, '');
  if (kubeletOf(host.runtime.simulation.cluster.world)!.isHost(name)) return name;
  throw new Unsimulated(`the Kubernetes node ${name} (kubectl get pods -o wide lists the simulated ones)`);
}

export const drain: KubectlSubcommand = (request) => {
  const name = hostOf(request);
  const pods = livePods(request).filter(({ host }) => host === name);
  request.host.runtime.do({ do: 'drain', target: [name] });
  waitUntil(request, () => pods.every((pod) => isGone(request, pod)));
  const left = pods.find((pod) => !isGone(request, pod));
  if (left !== undefined)
    throw new KubectlError(
      `error: unable to drain node "${name}": pod "${left.name}" was not evicted in time`,
    );
  return printLines([
    `node/${name} cordoned`,
    ...pods.map((pod) => `pod/${pod.name} evicted`),
    `node/${name} drained`,
  ]);
};

export const uncordon: KubectlSubcommand = (request) => {
  const name = hostOf(request);
  request.host.runtime.do({ do: 'start', target: [name] });
  return successResult(`node/${name} uncordoned\n`);
};

export const wait: KubectlSubcommand = (request) => {
  const condition = optionOf(request.options, 'for') ?? '';
  const [, isReady, value = 'true'] =
    /^(?:condition=(ready|containersready)(?:=(\w+))?|delete)$/.exec(condition.toLowerCase()) ?? [];
  if (isReady === undefined && condition !== 'delete')
    throw new Unsimulated('this condition of kubectl wait');
  let pods: readonly LivePod[] = [];
  try {
    pods = targetPods(request, 'wait');
  } catch (error) {
    // A pod that does not exist is deleted.
    if (condition !== 'delete' || !(error instanceof NotFoundError)) throw error;
  }
  if (pods.length === 0 && condition !== 'delete')
    throw new KubectlError('error: no matching resources found');
  const isMet = (pod: LivePod) =>
    condition === 'delete'
      ? isGone(request, pod)
      : livePods(request).some((each) => each.name === pod.name && String(each.isReady) === value);
  const late = pods.filter((pod) => !waitUntil(request, () => isMet(pod), DEFAULT_WAIT_MS));
  if (late.length > 0)
    throw new KubectlError(`${TIMED_OUT} on ${late.map(({ name }) => `pods/${name}`).join(', ')}`);
  return printLines(pods.map(({ name }) => `pod/${name} condition met`));
};
