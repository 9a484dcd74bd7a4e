/** Explanation steps for what Kubernetes does with a pod. */
import { isPodEvent, type PodEventName } from '../../models/events.ts';
import { eventsOfIncarnation, startsAsReplica } from '../domain/runResult/incarnations.ts';
import { podEventText } from '../domain/runResult/podEvents.ts';
import type { RunEvent } from '../domain/runResult/runDocument.ts';
import { formatExactMs } from '../util/text/format.ts';
import type { EventContext } from './eventContext.ts';
import type { RunEvidence } from './evidence.ts';
import { type Importance, type Step, step } from './explanation.ts';

const IMPORTANCE: Readonly<Record<PodEventName, Importance>> = {
  'pod-terminating': 'high',
  'pod-evicted': 'high',
  'eviction-blocked': 'high',
  'pod-removed': 'low',
  'pod-waiting': 'high',
  'pod-created': 'low',
  'pod-started': 'medium',
  'pod-ready': 'low',
  'pod-unready': 'low',
  'probe-failed': 'high',
  'hook-failed': 'high',
  'container-killed': 'medium',
  'container-back-off': 'high',
  'container-restarted': 'medium',
};

/**
 * Describes what a pod's scripts made a server do: pause its writes, or come back in a role, such as `starts as
 * a master`. Null for any other event.
 */
export function podServerText({ document, nodeLabels }: EventContext, event: RunEvent): string | null {
  if (event.event === 'writes-paused')
    return `pauses writes for up to ${formatExactMs(Number(event.message))} (CLIENT PAUSE)`;
  if (event.event !== 'ready' || !nodeLabels.redis.includes(event.node)) return null;
  const isRestart = document.events.some(
    (each) => each.node === event.node && each.t <= event.t && RESTART_EVENTS.has(each.event),
  );
  if (!isRestart) return null;
  const incarnation = eventsOfIncarnation(document.events, event);
  if (!startsAsReplica(incarnation)) return 'starts as a master';
  const master = incarnation.find((each) => each.event === 'replica-connecting')?.message;
  if (master === undefined) return 'starts as a replica';
  const removed = document.events.find((each) => each.event === 'pod-removed' && each.message === master);
  if (removed !== undefined)
    return `starts as a replica of ${master}, ${removed.node === event.node ? 'its own former address' : `the former address of ${removed.node}`}`;
  return `starts as a replica of ${master === event.node ? 'itself' : master}`;
}

const RESTART_EVENTS: ReadonlySet<string> = new Set(['pod-started', 'container-restarted']);

/** Null unless the event is a pod event, or one that `podServerText` describes. */
export function podStep({ context }: Pick<RunEvidence, 'context'>, event: RunEvent): Step | null {
  const { t, node } = event;
  if (isPodEvent(event.event))
    return step(t, node, podEventText(event), { importance: IMPORTANCE[event.event], isClause: true });
  const text = podServerText(context, event);
  return text === null ? null : step(t, node, text, { importance: 'high' });
}

/** Returns the steps of a server's pod between two times, and those of a termination that is under way at `from`. */
export function podSteps(evidence: RunEvidence, node: string, from: number, to: number): Step[] {
  const own = evidence.document.events.filter((event) => event.node === node && event.t <= to);
  const last = own.findLast(({ event, t }) => t <= from && TERMINATION_BOUNDS.has(event));
  const since = last === undefined || last.event === 'ready' ? from : last.t;
  return own.flatMap((event) => (event.t < since ? [] : (podStep(evidence, event) ?? [])));
}

const TERMINATION_BOUNDS: ReadonlySet<string> = new Set([
  'pod-terminating',
  'pod-evicted',
  'probe-failed',
  'ready',
]);
