/** What a cluster can prove of its checklist: how it is built, how it stands, and how it bears a crash and a cut. */

import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../../domain/document/runDocument.ts';
import { lostWritesOf } from '../../../domain/metrics/figures.ts';
import { isolate } from '../../../experiment/faults/catalogue.ts';
import { during } from '../../../experiment/faults/schedule.ts';
import type { Look } from '../../../experiment/host/containers/look.ts';
import { failoverTest } from '../../../simulation/run/failoverTest.ts';
import { simulate } from '../../../simulation/run/simulate.ts';
import type { MasterVerdict } from '../../../simulation/run/steps.ts';
import { lazy } from '../../../util/memoize.ts';

const CUT_MS = 30_000;

/** One run of an application that writes ten times a second. */
export interface Trial {
  readonly document: RunDocument;
  readonly tests: readonly MasterVerdict[];
}

export interface Evidence {
  readonly deployment: Deployment;
  /** The cluster when it had settled. */
  readonly start: Look;
  /** Containers that are unhealthy then. */
  readonly sick: readonly string[];
  /** Ports that the host publishes for Redis. */
  readonly published: readonly string[];
  readonly text: string;
  /** The master crashes. */
  crash(): Trial;
  /** The master is cut off from everyone for half a minute. */
  cut(): Trial;
}

export function evidenceOf(
  deployment: Deployment,
  path: string,
  seed: number,
  known: Pick<Evidence, 'start' | 'sick' | 'published' | 'text'>,
): Evidence {
  const scenario = failoverTest(deployment);
  const master =
    deployment.redis.find(({ config }) => config.replicaof === null)?.name ?? deployment.redis[0]!.name;
  const timeline = during(isolate([master]), 0, CUT_MS * 1000);
  // Who is cut off with the master goes on writing to it.
  const clients = scenario.clients.map((client) => ({
    ...client,
    at: master,
    discover: null,
    connect: master,
  }));
  return {
    deployment,
    ...known,
    crash: lazy(() => simulate({ scenario, isDeployment: true, path }, seed)),
    cut: lazy(() =>
      simulate({ scenario: { ...scenario, clients, timeline }, isDeployment: false, path }, seed),
    ),
  };
}

export function lostIn({ document }: Trial): number {
  return lostWritesOf(document.clients) ?? 0;
}
