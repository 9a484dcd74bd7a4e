/** Simulates timelines on the pods of statefulSet.yaml, which is loaded once and varied as data. */
import { expect } from 'vitest';
import { readInjectedEntry } from '../../../src/domain/scenario/injectedEntry.ts';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { kubeletOf } from '../../../src/platforms/kubernetes/kubelet.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { lazy } from '../../../src/util/memoize.ts';

export const MANIFEST = `${import.meta.dirname}/statefulSet.yaml`;

const baseScenario = lazy(() =>
  parseScenario(
    JSON.stringify({
      deployment: MANIFEST,
      kubernetes: { dnsCache: '0s', oldAddress: 'silent' },
      clients: [{ name: 'app', discover: 'sentinel', write: '500ms', timeout: '1s', from: '-5s' }],
    }),
    'pods.yaml',
  ),
);

export const between = (min: number, max: number) =>
  expect.toSatisfy((value: number) => value >= min && value <= max, `${min} to ${max}`);

export interface PodPlan {
  readonly durationS?: number;
  readonly podStartMs?: number;
  /** Replace fields of the StatefulSet, of each server's and Sentinel's container, and of the data volumes. */
  readonly workload?: object;
  readonly budget?: object;
  readonly redis?: object;
  readonly sentinel?: object;
  readonly data?: object;
}

export function preparePods(
  entries: readonly object[],
  { durationS = 40, podStartMs = 3000, workload, budget, redis, sentinel, data }: PodPlan = {},
) {
  const base = baseScenario();
  const { kubernetes, containerSetup } = base.deployment;
  const [set] = kubernetes!.workloads;
  const pods = set!.pods.map(({ containers: [first, second], ...pod }) => ({
    ...pod,
    containers: [
      { ...first!, ...redis },
      { ...second!, ...sentinel },
    ],
  }));
  const volumes = containerSetup!.volumes.map((each) =>
    each.name.endsWith('/data') ? { ...each, ...data } : each,
  );
  const deployment = {
    ...base.deployment,
    kubernetes: {
      ...kubernetes!,
      timing: { ...kubernetes!.timing, podStartMs: { min: podStartMs, max: podStartMs } },
      budgets: kubernetes!.budgets.map((each) => ({ ...each, ...budget })),
      workloads: [{ ...set!, pods, ...workload }],
    },
    containerSetup: { ...containerSetup!, volumes },
  };
  const timeline = entries.map((entry) => readInjectedEntry(entry, { deployment, clients: ['app'] }, 'test'));
  return prepareScenario({ ...base, deployment, timeline, durationUs: durationS * 1_000_000 });
}

export function runPods(entries: readonly object[], plan?: PodPlan) {
  const simulation = new Simulation(preparePods(entries, plan), 1);
  simulation.runTo();
  const document = simulation.document();
  const eventsNamed = (name: string, node?: string) =>
    document.events.filter((each) => each.t >= 0 && each.event === name && each.node === (node ?? each.node));
  return {
    document,
    eventsNamed,
    /** The times of an event, in seconds. */
    timesOf: (name: string, node?: string) => eventsNamed(name, node).map(({ t }) => t / 1000),
    statuses: kubeletOf(simulation.cluster.world)!.podStatuses(),
  };
}
