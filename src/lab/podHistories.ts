/** The times during which Kubernetes pods were not ready, for the lab's timeline. */
import type { PodEventName } from '../../models/events.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { podsOf } from '../domain/deployment/platforms/pods.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';

export type DisplayedPodPhase = 'terminating' | 'absent' | 'starting' | 'not ready';

export interface PodHistory {
  readonly pod: string;
  /** Times are in ms after time zero. */
  readonly spans: readonly {
    readonly from: number;
    readonly to: number;
    readonly phase: DisplayedPodPhase;
  }[];
}

/** Null stands for a ready pod. */
const PHASE_AFTER: Partial<Record<PodEventName, DisplayedPodPhase | null>> = {
  'pod-terminating': 'terminating',
  'pod-evicted': 'terminating',
  'pod-removed': 'absent',
  'pod-started': 'starting',
  'pod-unready': 'not ready',
  'pod-ready': null,
};

/** Leaves out the pods that were always ready. */
export function podHistoriesOf({ events, durationMs }: RunDocument, deployment: Deployment): PodHistory[] {
  return [...podsOf(deployment)].flatMap(([pod, { nodes }]) => {
    const changes: { readonly t: number; readonly phase: DisplayedPodPhase | null }[] = [];
    for (const { t, node, event } of events) {
      const phase = nodes.includes(node) ? PHASE_AFTER[event as PodEventName] : undefined;
      const isLeaving = changes.at(-1)?.phase === 'terminating';
      if (phase !== undefined && (!isLeaving || phase === 'absent')) changes.push({ t, phase });
    }
    const spans = changes.flatMap(({ t, phase }, index) => {
      const to = changes[index + 1]?.t ?? durationMs;
      return phase === null || to <= t ? [] : [{ from: t, to, phase }];
    });
    return spans.length === 0 ? [] : [{ pod, spans }];
  });
}
