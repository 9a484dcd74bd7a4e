/** The sandbox's sentence on what happens now. */

import { formatList } from '../../util/text/format.ts';
import { focusedMasterAt, isDownAt, sentinelViewModel, trackEntryAt } from './nodeViewModels.ts';
import type { RunView } from './runView.ts';
import { describeUnhealthyNodes } from './unhealthyNodes.ts';

const EVENT_SHOWN_MS = 2500;
const MAX_PROBLEMS = 2;

/** A recent event, or else the state of the cluster. */
export function liveSentenceAt({ trace, narration }: RunView, t: number): string {
  const step = narration.findLast((each) => each.t <= t + 0.02);
  if (step !== undefined && t - step.t < EVENT_SHOWN_MS) return step.sentences[0].text;
  const masters = Object.entries(trace.servers).flatMap(([name, track]) => {
    const { role, status } = trackEntryAt(track, t).snapshot;
    return role === 'master' && status === 'running' ? name : [];
  });
  const master = focusedMasterAt(trace, t);
  const waiting = Object.keys(trace.sentinels).filter((name) => {
    const { silence } = sentinelViewModel(trace, name, master, t);
    return silence > 0 && silence < 1;
  });
  if (waiting.length > 0)
    return `${formatList(waiting)} ${waiting.length === 1 ? 'waits' : 'wait'} for a valid reply from the master`;
  const cutOff = trackEntryAt(trace.partitions, t).snapshot.sides.slice(1).flat();
  const down = Object.keys({ ...trace.servers, ...trace.sentinels }).filter((name) =>
    isDownAt(trace, name, t),
  );
  const problems =
    cutOff.length === 0
      ? describeUnhealthyNodes(trace, t).slice(0, MAX_PROBLEMS)
      : [`a partition cuts off ${formatList(cutOff)}`];
  if (cutOff.length > 0 && down.length > 0)
    problems.push(`${formatList(down)} ${down.length === 1 ? 'is' : 'are'} down`);
  return [describeMasters(masters), ...(problems.length === 0 ? ['all nodes are up'] : problems)].join('; ');
}

function describeMasters(masters: readonly string[]): string {
  if (masters.length === 0) return 'no master is running';
  return `${formatList(masters)} ${masters.length === 1 ? 'is the master' : 'are masters'}`;
}
