/** Builds one finding for each pod that Kubernetes restarted or replaced, or that ends the run unready. */
import { isPodEvent } from '../../models/events.ts';
import { podOfNode } from '../domain/deployment/platforms/pods.ts';
import { podEventText } from '../domain/runResult/podEvents.ts';
import type { RunEvent } from '../domain/runResult/runDocument.ts';
import { formatList, formatRoughTime, pluralize } from '../util/text/format.ts';
import type { RunEvidence } from './evidence.ts';
import type { Finding } from './explanation.ts';
import { podStep } from './podSteps.ts';

const STATUS_EVENTS: ReadonlySet<string> = new Set([
  'pod-terminating',
  'pod-evicted',
  'pod-removed',
  'pod-waiting',
  'pod-created',
  'pod-started',
  'pod-ready',
  'pod-unready',
  'container-back-off',
]);

export function podFindings(evidence: RunEvidence): Finding[] {
  const { document, context } = evidence;
  if (!document.events.some(({ event }) => isPodEvent(event))) return [];
  const eventsByPod = new Map<string, RunEvent[]>();
  for (const event of document.events) {
    if (event.t < 0 || !(isPodEvent(event.event) || event.event === 'ready')) continue;
    const pod = (context.deployment && podOfNode(context.deployment, event.node)?.pod.name) ?? event.node;
    if (!eventsByPod.has(pod)) eventsByPod.set(pod, []);
    eventsByPod.get(pod)!.push(event);
  }
  return [...eventsByPod].flatMap(([pod, events]) => podFinding(evidence, pod, events) ?? []);
}

function podFinding(evidence: RunEvidence, pod: string, events: readonly RunEvent[]): Finding | null {
  const named = (name: string) => events.filter(({ event }) => event === name);
  const counts = [
    [named('pod-started').length, 'start with a new address', 'starts with a new address'],
    [named('container-restarted').length, 'container restart'],
    [named('hook-failed').length, 'failed hook'],
    [named('eviction-blocked').length, 'blocked eviction'],
  ] as const;
  const facts = counts.flatMap(([count, one, many]) => (count === 0 ? [] : pluralize(count, one, many)));
  const last = events.findLast(({ event }) => STATUS_EVENTS.has(event));
  const isReady = last === undefined || last.event === 'pod-ready';
  // A replica is often unready for a moment while its master is replaced.
  if (facts.length === 0 && isReady) return null;
  const at = events[0]!.t;
  const readyText = last === undefined ? '' : `; ready again after ${formatRoughTime(last.t - at)}`;
  const ending = isReady
    ? readyText
    : `${facts.length === 0 ? '' : '; '}at the end of the run, ${endText(last)}`;
  return {
    kind: 'pod',
    subject: pod,
    title: `Pod ${pod}: ${formatList(facts)}${ending}`,
    at,
    until: isReady ? events.at(-1)!.t : null,
    steps: events.flatMap((event) => podStep(evidence, event) ?? []),
    ahead: null,
    toChange: [],
    unknown: [],
  };
}

function endText(last: RunEvent): string {
  if (last.event === 'pod-created' || last.event === 'pod-started') return 'the new pod is not ready';
  if (last.event === 'pod-terminating' || last.event === 'pod-evicted') return 'the pod is terminating';
  return podEventText(last);
}
