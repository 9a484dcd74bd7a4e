/** The decisive events of Kubernetes pods, for the default screen. */
import type { PodEventName } from '../../../models/events.ts';
import { lookUp } from '../../../models/lookUp.ts';
import { podEventText } from '../../domain/runResult/podEvents.ts';
import type { RunEvent } from '../../domain/runResult/runDocument.ts';
import type { EventContext } from '../../explain/eventContext.ts';
import { podServerText } from '../../explain/podSteps.ts';
import { RANK } from './screenLayout.ts';

export interface StoryEvent {
  readonly at: number;
  readonly text: string;
  readonly rank: number;
  /** When an action ends this fault. */
  readonly repairedAt?: number | undefined;
  readonly step?:
    | 'fault'
    | 'change'
    | 'detection'
    | 'quorum'
    | 'election'
    | 'abort'
    | 'promotion'
    | 'refusal'
    | 'clients';
}

const RANKS: Partial<Record<PodEventName, number>> = {
  'hook-failed': RANK.high,
  'probe-failed': RANK.high,
  'pod-terminating': RANK.medium,
  'pod-evicted': RANK.medium,
  'eviction-blocked': RANK.medium,
  'pod-waiting': RANK.medium,
  'container-back-off': RANK.medium,
  'container-killed': RANK.low,
  'container-restarted': RANK.low,
  'pod-started': RANK.low,
};

/** A repeated event counts once, as in a restart loop. */
export function podEvents(context: EventContext): StoryEvent[] {
  const seen = new Set<string>();
  return context.document.events.flatMap((event) => {
    const entry = event.t < 0 ? null : entryOf(context, event);
    const key = `${event.node} ${event.event === 'ready' ? entry?.text : event.event}`;
    if (entry === null || seen.has(key)) return [];
    seen.add(key);
    return entry;
  });
}

function entryOf(context: EventContext, event: RunEvent): StoryEvent | null {
  const { t: at, node, message } = event;
  const text = podServerText(context, event);
  if (text !== null) return { at, text: `${node} ${text}`, rank: RANK.medium };
  const rank = lookUp(RANKS, event.event);
  // The action already says that the pod is deleted.
  if (rank === undefined || (event.event === 'pod-terminating' && message === 'deleted')) return null;
  return { at, text: `${node}: ${podEventText(event)}`, rank };
}
