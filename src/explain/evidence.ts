/** The data that an explanation is based on, and queries on that data. */

import type { Deployment } from '../domain/deployment/deployment.ts';
import { parseInstance, parseQuorum, parseSwitch } from '../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { keysAtTimeZeroOf } from '../domain/scenario/runConditions.ts';
import type { ExplainableRun } from '../input/runResults/explainableRun.ts';
import type { LintContext } from '../lint/lintContext.ts';
import { createEventContext, type EventContext, findMonitoredMaster } from './eventContext.ts';
import type { MasterView } from './masterView.ts';
import { type ObservedRun, observeRun, type SentinelObservation } from './observeRun.ts';

/**
 * The run to explain: its run result and, if it was simulated here, the internal state observed during the
 * run.
 */
export interface RunEvidence {
  readonly context: EventContext;
  readonly document: ExplainableRun;
  /** The observed internal state. Null if only a run result is available. */
  readonly run: ObservedRun | null;
  /** The number of keys with which the run began, if known. */
  readonly datasetKeys?: number;
  /** Reads the files as `check` does, so that a defect gets the same line and fix. */
  readonly loadFiles?: () => LintContext | null;
}

export function evidenceOfDocument(document: ExplainableRun, deployment?: Deployment): RunEvidence {
  const context = createEventContext({ ...document, seed: document.seed ?? 0 }, deployment);
  return { context, document, run: null };
}

const NO_SETTINGS = { quorum: null, downAfterMs: null, failoverTimeoutMs: null };

export function evidenceOfRun(prepared: PreparedRun, seed: number): RunEvidence {
  const run = observeRun(prepared, seed);
  const document = { ...run.document, settings: NO_SETTINGS };
  return {
    context: createEventContext(run.document, prepared.scenario.deployment),
    document,
    run,
    datasetKeys: keysAtTimeZeroOf(prepared.scenario),
  };
}

/** Returns a Sentinel's view of a master at one of that Sentinel's own events. */
export function viewAt(
  { run }: RunEvidence,
  node: string,
  master: string,
  event: string,
  t: number,
): MasterView | undefined {
  return run?.observations.findLast(
    (observation) =>
      observation.node === node &&
      observation.view.master === master &&
      observation.event === event &&
      Math.abs(observation.t - t) < 0.02,
  )?.view;
}

/** Returns the observed Sentinel views of a master between `from` and `to`, in order. */
export function observationsIn(
  { run }: RunEvidence,
  master: string,
  from: number,
  to: number,
): SentinelObservation[] {
  return (run?.observations ?? []).filter(({ t, view }) => view.master === master && t >= from && t <= to);
}

/** Returns the names of the monitored masters, in order of appearance. */
export function monitoredMasterNames({ context, document }: RunEvidence): string[] {
  const names = new Set<string>();
  for (const sentinel of context.deployment?.sentinels ?? []) {
    for (const { name } of sentinel.config.masters) names.add(name);
  }
  for (const event of document.events) {
    if (event.event === '+switch-master') names.add(parseSwitch(event.message).master);
    else if (isAboutInstance(event)) names.add(parseInstance(event.message).master);
  }
  for (const { master } of document.failovers) names.add(master);
  names.delete('');
  return [...names];
}

const INSTANCE_TYPES: ReadonlySet<string> = new Set(['master', 'slave', 'sentinel']);

function isAboutInstance({ event, message }: RunEvent): boolean {
  return /^[+-]/.test(event) && INSTANCE_TYPES.has(message.slice(0, message.indexOf(' ')));
}

/**
 * Returns the node that the Sentinels reported as master at time `t`. The first `+switch-master` of a
 * failover counts as the change.
 */
export function masterNodeAt(evidence: RunEvidence, master: string, t: number): string | null {
  let node = firstMasterNode(evidence, master);
  for (const event of evidence.context.byEvent.get('+switch-master') ?? []) {
    if (event.t > t) break;
    const change = parseSwitch(event.message);
    if (change.master === master) node = change.to;
  }
  return node;
}

function firstMasterNode({ context, document, run }: RunEvidence, master: string): string | null {
  const observation = run?.observations.find(({ view }) => view.master === master && view.host !== '');
  if (observation !== undefined) return observation.view.host;
  for (const event of document.events) {
    if (event.event === '+switch-master') {
      const change = parseSwitch(event.message);
      if (change.master === master) return change.from;
    } else if (isAboutInstance(event)) {
      const instance = parseInstance(event.message);
      if (instance.master === master) return instance.masterHost;
    }
  }
  const { masters } = context.nodeLabels;
  return masters.size === 1 ? [...masters][0]! : null;
}

/**
 * Returns the quorum from the configuration, the recording or a `+odown` event. Null if none of them has it.
 */
export function quorumOf(evidence: RunEvidence, master: string): number | null {
  const known = findMonitoredMaster(evidence.context, master)?.quorum ?? evidence.document.settings.quorum;
  if (known !== null) return known;
  for (const event of evidence.context.byEvent.get('+odown') ?? []) {
    if (parseInstance(event.message).master !== master) continue;
    const quorum = parseQuorum(event.message);
    if (quorum !== null) return quorum.needed;
  }
  return null;
}

export function downAfterOf(evidence: RunEvidence, master: string): number | null {
  return findMonitoredMaster(evidence.context, master)?.downAfterMs ?? evidence.document.settings.downAfterMs;
}

export function failoverTimeoutOf(evidence: RunEvidence, master: string): number | null {
  return (
    findMonitoredMaster(evidence.context, master)?.failoverTimeoutMs ??
    evidence.document.settings.failoverTimeoutMs
  );
}

/** Returns the events with one of these names between `from` and `to`, on any node, in order. */
export function eventsIn(
  { document }: RunEvidence,
  names: ReadonlySet<string>,
  from: number,
  to: number,
): RunEvent[] {
  return document.events.filter(({ t, event }) => t >= from && t <= to && names.has(event));
}
