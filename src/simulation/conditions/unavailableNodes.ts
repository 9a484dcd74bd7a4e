/** Says why nodes do not respond: the fault, or the error with which they exited. */

import { lookUp } from '../../../models/lookUp.ts';
import { nodeIn } from '../../domain/deployment/deployment.ts';
import { endsProcess, isFault, meaningOf } from '../../domain/runResult/actions/classifyActions.ts';
import type { RunAction } from '../../domain/runResult/runDocument.ts';
import { eventsWithStartUp, type RunDocument, type RunEvent } from '../../domain/runResult/runDocument.ts';
import { isPowerLoss } from '../../domain/scenario/actionTable.ts';
import { groupBy } from '../../util/sorted.ts';
import { formatList, formatRoughTime, withoutFullStop } from '../../util/text/format.ts';
import type { Cluster } from '../run/cluster.ts';
import { processOf, runningRedis } from '../run/nodeRoles.ts';
import { isResponsive, reaches } from './reachability.ts';

/** A cluster at one instant of a run, with the result of that run. */
export interface RunInstant {
  readonly cluster: Cluster;
  readonly document: RunDocument;
  readonly nowMs: number;
  /** The time of a crash that is only supposed, and so no event to cite. */
  readonly supposedCrashMs?: number | undefined;
  /** Set to cite settings without their file and line. */
  readonly omitsOrigins?: boolean;
  /** Collects the times of the events that a reason names. */
  readonly citedMs?: number[];
}

export function citeTime({ citedMs }: RunInstant, atMs: number): string {
  citedMs?.push(atMs);
  return formatRoughTime(atMs);
}

/** Undefined for an event that ends no process. */
function exitReasonOf({ event, message }: RunEvent): string | undefined {
  if (event === 'fatal-config') return `exits at the start: ${withoutFullStop(message.split('\n')[0]!)}`;
  if (event === 'oom-killed') return 'OOM-killed at its memory limit';
  if (event === 'probe-failed') return `stopped by a failed probe of ${message}`;
  if (event === 'pod-waiting') return `its pod waits: ${message}`;
  if (event === 'simulated-crash') return 'SENTINEL SIMULATE-FAILURE';
  return undefined;
}

/** Kubernetes ends such a fault by itself, after it has stopped containers. */
const isPodFault = (action: RunAction): boolean => isFault(action) && meaningOf(action)!.endedBy === null;

/** The action that has last stopped the node. */
function lastFaultOf({ document, nowMs }: RunInstant, name: string): RunAction | undefined {
  return document.actions.findLast(
    (action) =>
      action.t <= nowMs && (endsProcess(action) || isPodFault(action)) && action.args.includes(name),
  );
}

function staysDownAfterReboot({ cluster }: RunInstant, name: string, stop: RunAction): boolean {
  const { deployment, timeline } = cluster.scenario;
  const entry = timeline.findLast(({ atUs }) => atUs <= 1000 * stop.t);
  return (
    entry?.verb.do === 'rolling-reboot' && nodeIn(deployment, name)?.lifecycle?.needsManualStart === true
  );
}

function whyStopped(instant: RunInstant, name: string): string | undefined {
  const { document, nowMs } = instant;
  const fault = lastFaultOf(instant, name);
  // Nothing before the fault matters.
  const all = fault !== undefined && fault.t >= 0 ? document.events : eventsWithStartUp(document);
  const events = all.filter(({ node, t }) => node === name && t <= nowMs);
  const sinceMs = Math.max(
    fault?.t ?? -Infinity,
    events.findLast(({ event }) => event === 'ready')?.t ?? -Infinity,
  );
  const recent = events.filter(({ t }) => t >= sinceMs);
  const error = recent.findLast(exitReasonOf);
  if (error !== undefined) {
    instant.citedMs?.push(error.t);
    return exitReasonOf(error);
  }
  if (recent.some(({ event, message }) => event === 'exited' && message === '1'))
    return recent.some(({ event }) => event === 'disk-error')
      ? 'it exited when it could not write to its disk'
      : 'exit status 1';
  if (fault?.t !== sinceMs || fault.t >= (instant.supposedCrashMs ?? Infinity)) return undefined;
  if (staysDownAfterReboot(instant, name, fault)) return 'no restart policy for a reboot';
  const kind = isPowerLoss(fault.do)
    ? 'power loss'
    : (lookUp({ kill: 'crash', stop: 'shutdown' }, fault.do) ?? fault.do);
  return `${kind} at ${citeTime(instant, fault.t)}`;
}

function blockedText(cluster: Cluster, name: string): string {
  const save = runningRedis(cluster).find((each) => each.name === name)?.state.save;
  if (save === undefined) return 'blocked';
  return save.client === null ? 'shutting down, and blocked by its final RDB save' : 'blocked by SAVE';
}

/** What follows "is". Undefined if the node responds, and `from` reaches it. */
export function unavailabilityOf(instant: RunInstant, name: string, from = name): string | undefined {
  const { cluster } = instant;
  const { status, isAbsent } = processOf(cluster, name);
  if (isAbsent) return 'not part of the cluster';
  if (status === 'stopped') return 'paused';
  if (status !== 'running') {
    const why = whyStopped(instant, name);
    return why === undefined ? 'down' : `down (${why})`;
  }
  if (!isResponsive(cluster, name)) return blockedText(cluster, name);
  return reaches(cluster, from, name) ? undefined : `cut off from ${from}`;
}

/** A clause for each state, such as "s1 and s2 are paused". Nodes without a state are left out. */
export function statesText(names: readonly string[], stateOf: (name: string) => string | undefined): string {
  const groups = [...groupBy(names, (name) => stateOf(name) ?? '')].filter(([state]) => state !== '');
  return groups
    .map(([state, nodes]) => `${formatList(nodes)} ${nodes.length === 1 ? 'is' : 'are'} ${state}`)
    .join('; ');
}

export function unavailableText(instant: RunInstant, names: readonly string[], from?: string): string {
  return statesText(names, (name) => unavailabilityOf(instant, name, from));
}
