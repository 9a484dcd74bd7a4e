import { podsOf } from '../../domain/deployment/platforms/pods.ts';
import { rolloutStepMs } from '../../domain/deployment/platforms/podTimes.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';

/** An update that has made no progress for longer than one pod takes is stuck, so more time would not help. */
export function isReplacingPods(
  { actions, events }: Pick<RunDocument, 'actions' | 'events'>,
  { deployment, durationUs }: Scenario,
): boolean {
  const { kubernetes } = deployment;
  if (kubernetes === undefined) return false;
  const stepMs = Math.max(...kubernetes.workloads.map((each) => rolloutStepMs(kubernetes, each)));
  return actions.some(({ t: startAt, do: name, args }) => {
    if (name !== 'rollout' && name !== 'delete-pod' && name !== 'drain') return false;
    const later = events.filter(({ t, event }) => t >= startAt && event.startsWith('pod-'));
    const replaced = later.flatMap(({ event, node }) =>
      event === 'pod-started' || event === 'pod-waiting' ? node : [],
    );
    return (
      durationUs / 1000 - (later.at(-1)?.t ?? startAt) < stepMs &&
      [...podsOf(deployment).values()].some(
        ({ nodes }) =>
          nodes.some((node) => args.includes(node)) && !nodes.some((node) => replaced.includes(node)),
      )
    );
  });
}
