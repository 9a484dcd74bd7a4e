/**
 * The data that answers a checklist: configuration, initial state, and simulations of a master crash and
 * partition.
 */

import type { Deployment } from '../../../domain/deployment/deployment.ts';
import { lostWritesOf } from '../../../domain/metrics/runMetrics.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { isolate } from '../../../simulation/faults/catalogue.ts';
import { during } from '../../../simulation/faults/schedule.ts';
import { failoverTestScenario } from '../../../simulation/run/failoverTest.ts';
import type { MasterVerdict } from '../../../simulation/run/failoverTestVerdicts.ts';
import { simulate } from '../../../simulation/run/simulate.ts';
import { lazy } from '../../../util/memoize.ts';
import type { ClusterSnapshot } from '../host/containers/clusterSnapshot.ts';

const PARTITION_MS = 30_000;

/** Result of one simulation with a client that writes ten times a second. */
export interface FaultRun {
  readonly document: RunDocument;
  readonly tests: readonly MasterVerdict[];
}

export interface ChecklistEvidence {
  readonly deployment: Deployment;
  /** The cluster's state after start-up. */
  readonly start: ClusterSnapshot;
  /** Names of the containers that are unhealthy after start-up. */
  readonly unhealthy: readonly string[];
  /** Host ports published by the Redis and Sentinel containers. */
  readonly published: readonly string[];
  readonly text: string;
  /** Simulates a crash of the master. The result is cached. */
  crash(): FaultRun;
  /** Simulates a 30 s partition that isolates the master. The result is cached. */
  partition(): FaultRun;
}

export function collectEvidence(
  deployment: Deployment,
  path: string,
  seed: number,
  initialFacts: Pick<ChecklistEvidence, 'start' | 'unhealthy' | 'published' | 'text'>,
): ChecklistEvidence {
  const scenario = failoverTestScenario(deployment);
  const [monitored] = initialFacts.start.masters.values();
  const master =
    monitored ??
    deployment.redis.find(({ config }) => config.replicaof === null)?.name ??
    deployment.redis[0]!.name;
  const timeline = during(isolate([master]), 0, PARTITION_MS * 1000);
  // The clients run on the master's host, so they keep writing to the master during the partition.
  const clients = scenario.clients.map((client) => ({
    ...client,
    at: master,
    discover: null,
    connect: master,
  }));
  return {
    deployment,
    ...initialFacts,
    crash: lazy(() => simulate({ scenario, isDeployment: true, path }, seed)),
    partition: lazy(() =>
      simulate({ scenario: { ...scenario, clients, timeline }, isDeployment: false, path }, seed),
    ),
  };
}

export function countLostWrites({ document }: FaultRun): number {
  return lostWritesOf(document.clients) ?? 0;
}
