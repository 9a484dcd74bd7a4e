/** Outages of Kubernetes pods. Their runs show what the pods' own scripts and hooks do. */

import { withOldAddress } from '../../../domain/deployment/changes/timingCorners.ts';
import type { Deployment } from '../../../domain/deployment/deployment.ts';
import { probeFailureMs } from '../../../domain/deployment/platforms/podTimes.ts';
import { hasLostEarlierWrites } from '../../../domain/metrics/earlierWrites.ts';
import { promotionsOf } from '../../../domain/metrics/runMetrics.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { bareScenarioOf } from '../../../domain/scenario/runConditions.ts';
import { faultRunMs, POD_RESTART_RUNS } from '../../../experiment/faults/podFaults.ts';
import { ADVISED_MIN_READY_MS, isParallelStatefulSet } from '../../../lint/rules/rollingUpdateTooFast.ts';
import * as faults from '../../../simulation/faults/catalogue.ts';
import { formatMs } from '../../../util/text/format.ts';
import {
  beginAtMs,
  crashAndRestart,
  downtimeCost,
  type FaultContext,
  type FaultSchedule,
  lostWritesCost,
  type Outage,
  wholeSecondsText,
} from './outage.ts';

const FAULT_AT_MS = 3000;
/** Time for a start script to finish, and for the replicas to resync. */
const RESTART_MS = 40_000;
/** Long enough for a script's connections to time out twice. */
const LONELY_MS = 280_000;
/** A server that starts as a replica tries to reach its master within this time. */
const CONNECT_MS = 2000;
const RACE_SEEDS = 3;
/** Outages that count no lost writes need few of them. */
export const RARE_WRITES = { writeUs: 1_000_000 };

/** Gives new pods the shortest start time and DNS cache time that are assumed possible. */
function withQuickPods(deployment: Deployment): Deployment {
  const kubernetes = deployment.kubernetes!;
  const { podStartMs, dnsCacheMs } = kubernetes.timing;
  const timing = {
    ...kubernetes.timing,
    podStartMs: { ...podStartMs, max: podStartMs.min },
    dnsCacheMs: { ...dnsCacheMs, max: dnsCacheMs.min },
  };
  return { ...deployment, kubernetes: { ...kubernetes, timing } };
}

/** Those versions ignore `minReadySeconds` in a StatefulSet that has `Parallel`. */
function beforeKubernetes134(deployment: Deployment): Deployment {
  const kubernetes = deployment.kubernetes!;
  const workloads = kubernetes.workloads.map((each) =>
    isParallelStatefulSet(each) ? { ...each, minReadyMs: 0 } : each,
  );
  return { ...deployment, kubernetes: { ...kubernetes, workloads } };
}

function withPatientRollout(deployment: Deployment): Deployment {
  const kubernetes = deployment.kubernetes!;
  const workloads = kubernetes.workloads.map((each) => ({
    ...each,
    minReadyMs: Math.max(each.minReadyMs, ADVISED_MIN_READY_MS),
  }));
  return { ...deployment, kubernetes: { ...kubernetes, workloads } };
}

const failedProbeOf = ({ events }: RunDocument, { master }: FaultContext) =>
  events.find(({ event, node, t }) => event === 'probe-failed' && node === master && t >= 0);

function deletion({ master, downAfterMs }: FaultContext): FaultSchedule {
  return {
    timeline: beginAtMs(faults.podDeletion([master]), FAULT_AT_MS),
    lastsMs: FAULT_AT_MS + downAfterMs + RESTART_MS,
  };
}

/** Whether a replica has replaced its data by a copy of the master's, without a failover before. */
function hasResyncedFromOldMaster(run: RunDocument): boolean {
  const resync = run.events.find(({ event, t }) => event === 'full-resync-done' && t > FAULT_AT_MS);
  return resync !== undefined && promotionsOf(run).every(({ promotedAt }) => promotedAt! > resync.t);
}

/** How long a server is master after its first start from `fromMs` on. Null if it starts as a replica, or not at all. */
function timeAsMaster({ events, durationMs }: RunDocument, server: string, fromMs: number): string | null {
  const [ready, ...later] = events.filter(
    ({ node, event, t }) =>
      node === server && t >= fromMs && /^(?:ready|replica-connecting|role-changed|exited)$/.test(event),
  );
  const endMs = later[0]?.t ?? durationMs;
  if (ready?.event !== 'ready' || endMs - ready.t < CONNECT_MS) return null;
  return later.length === 0 ? `over ${wholeSecondsText(endMs - ready.t)}` : formatMs(endMs - ready.t);
}

const hasHandedOver = ({ events }: RunDocument, { downAfterMs }: FaultContext) =>
  events.some(({ event, t }) => event === '+promoted-slave' && t < FAULT_AT_MS + downAfterMs) &&
  events.some(({ event }) => event === 'user-failover' || event === 'coordinated-failover');

/** Time after the deciding event for the other nodes to follow, so that lost writes can be counted. */
const SETTLE_MS = 4000;
/** How long a second master is watched. */
const WATCH_MS = 20_000;

const hasSettled = ({ events, durationMs }: RunDocument, pattern: RegExp) =>
  events.some(({ event, t }) => pattern.test(event) && t > FAULT_AT_MS && t + SETTLE_MS < durationMs);

/** Whether a new server has started as a replica, or has been watched as master. */
const hasStarted = ({ events, durationMs }: RunDocument, server: string, fromMs: number) =>
  events.some(
    ({ node, event, t }) =>
      node === server &&
      t >= fromMs &&
      (event === 'replica-connecting' || (event === 'ready' && t + WATCH_MS < durationMs)),
  );

const hasSwitched = (run: RunDocument) =>
  hasSettled(run, /^\+switch-master$/) && hasSettled(run, /^pod-removed$/);

/** The fault, the time and the seeds are those of `run`, so that `check` finds every loss that it shows. */
function podRestart(
  faultOn: (target: readonly string[]) => faults.Fault,
  describe: (master: string) => string,
): Outage {
  return {
    seeds: POD_RESTART_RUNS,
    endsWhenHealthy: true,
    schedule: ({ master, deployment }) => {
      const fault = faultOn([master]);
      return {
        timeline: beginAtMs(fault, 0),
        lastsMs: faultRunMs(fault, 0, bareScenarioOf(deployment), true),
      };
    },
    cost: (run, { master }) =>
      hasLostEarlierWrites(run.clients, 0) ? lostWritesCost(run, describe(master)) : null,
  };
}

export const POD_OUTAGES = {
  'container-crash': podRestart(faults.containerCrash, (master) => `the container of ${master} crashes`),
  'pod-deletion': podRestart(faults.podDeletion, (master) => `the pod ${master} is deleted`),
  'quick-replacement': {
    isDecided: (run) => hasSettled(run, /^full-resync-done$/),
    modifyDeployment: withQuickPods,
    schedule: ({ master }) => ({
      timeline: crashAndRestart([master], FAULT_AT_MS, 1),
      lastsMs: FAULT_AT_MS + RESTART_MS,
    }),
    cost: (run, { master }) =>
      hasResyncedFromOldMaster(run)
        ? lostWritesCost(run, `the pod ${master} is killed and quickly replaced`)
        : null,
  },
  'late-replacement': {
    isDecided: (run, { master, downMs }) => hasStarted(run, master, downMs),
    modifyDeployment: withQuickPods,
    schedule: ({ master, downMs }) => ({
      timeline: crashAndRestart([master], 0, downMs),
      lastsMs: downMs + RESTART_MS,
      client: RARE_WRITES,
    }),
    cost(run, { master, downMs }) {
      const hasFailedOver = promotionsOf(run).some(({ promotedAt }) => promotedAt! < downMs);
      const time = hasFailedOver ? timeAsMaster(run, master, downMs) : null;
      return time === null
        ? null
        : { text: `the pod ${master} is replaced after a failover: it is a second master for ${time}` };
    },
  },
  'partitioned-start': {
    isDecided: (run, { nodes }) => hasStarted(run, nodes[0]!, FAULT_AT_MS),
    modifyDeployment: withQuickPods,
    schedule: ({ nodes, servers, sentinels }) => {
      const others = [...servers, ...sentinels].filter((node) => !nodes.includes(node));
      const timeline = [
        ...beginAtMs(faults.partition([nodes, others]), 0),
        ...crashAndRestart(nodes, 0, FAULT_AT_MS),
      ];
      return { timeline, lastsMs: LONELY_MS, client: RARE_WRITES };
    },
    cost(run, { nodes: [pod = ''] }) {
      const time = timeAsMaster(run, pod, FAULT_AT_MS);
      return time === null
        ? null
        : { text: `the pod ${pod} is replaced during a partition: it is a second master for ${time}` };
    },
  },
  'hand-over-loses-writes': {
    isDecided: hasSwitched,
    seeds: RACE_SEEDS,
    schedule: deletion,
    cost: (run, context) =>
      hasHandedOver(run, context) ? lostWritesCost(run, `the pod ${context.master} is deleted`) : null,
  },
  'hand-over-fails': {
    isDecided: hasSwitched,
    seeds: RACE_SEEDS,
    schedule: deletion,
    cost: (run, context) =>
      hasHandedOver(run, context) ? null : downtimeCost(run, `the pod ${context.master} is deleted`),
  },
  'fast-rollout': {
    endsWhenHealthy: true,
    modifyDeployment: (deployment) => withOldAddress(deployment, 'silent'),
    withoutRemedy: beforeKubernetes134,
    remedy: withPatientRollout,
    schedule: ({ master, deployment }) => {
      const fault = faults.rollingUpdate([master]);
      return {
        timeline: beginAtMs(fault, 0),
        lastsMs: faultRunMs(fault, 0, bareScenarioOf(deployment), true),
      };
    },
    cost: (run) => downtimeCost(run, 'a rolling update'),
  },
  'probed-hang': {
    isDecided: (run, context) => failedProbeOf(run, context) !== undefined,
    schedule: ({ master, deployment, downAfterMs }) => ({
      timeline: beginAtMs(faults.pause([master]), 0),
      lastsMs: Math.max(downAfterMs, probeFailureMs(deployment.kubernetes!)) + CONNECT_MS,
      client: RARE_WRITES,
    }),
    cost(run, context) {
      const failure = failedProbeOf(run, context);
      return failure === undefined
        ? null
        : { text: `${context.master} hangs: its liveness probe fails after ${formatMs(failure.t)}` };
    },
  },
} as const satisfies Readonly<Record<string, Outage>>;
