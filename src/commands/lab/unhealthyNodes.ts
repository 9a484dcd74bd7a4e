/** Describes in sentences what is wrong with the cluster at a given time. */
import type { ServerSnapshot } from '../../analysis/trace/nodeSnapshots.ts';
import type { Trace } from '../../analysis/trace/recordTrace.ts';
import { formatList } from '../../util/text/format.ts';
import { sentinelViewModel, serverViewModel, trackEntryAt } from './nodeViewModels.ts';

/** Rewrites that let a label of the diagram follow the node's name, such as `no link` → `has no link`. */
const LABEL_REWRITES: readonly (readonly [RegExp, string])[] = [
  [/^down since/, 'has been down since'],
  [/^(?=down|paused|starting|loading|ready|in TILT)/, 'is '],
  [/^(?=no link|no reply from)/, 'has '],
  [/^(?=no data|only errors)/, 'receives '],
  [/^replica$/, 'has no master'],
  [/^its writes will be lost/, 'accepts writes that will be lost'],
  [/^ODOWN: /, 'has reached the quorum (ODOWN): '],
];

export function labelToPredicate(label: string): string {
  const [pattern, replacement] = LABEL_REWRITES.find(([each]) => each.test(label)) ?? ['', ''];
  return label.replace(pattern, replacement);
}

const isHealthy = ({ status, role, link, isMasterReachable, refuses, isolation }: ServerSnapshot) =>
  status === 'running' &&
  isolation === 0 &&
  (role === 'master' ? refuses === null : link === 'up' && isMasterReachable);

/**
 * Returns one sentence for each unhealthy server, and for each Sentinel that is unhealthy or gets no reply
 * from a master.
 */
export function describeUnhealthyNodes(trace: Trace, t: number): string[] {
  const servers = Object.entries(trace.servers).flatMap(([name, track]) => {
    if (isHealthy(trackEntryAt(track, t).snapshot)) return [];
    const { head, detail } = serverViewModel(trace, name, t);
    const text = head === 'down' ? `${head} ${detail}`.trim() : detail || head;
    return [[name, labelToPredicate(text)] as const];
  });
  const sentinels = Object.entries(trace.sentinels).flatMap(([name, histories]) =>
    Object.keys(histories).flatMap((master) => {
      const { isUp, silence, tone, detail } = sentinelViewModel(trace, name, master, t);
      return isUp && silence === 0 && tone !== 'bad' ? [] : [[name, labelToPredicate(detail)] as const];
    }),
  );
  const all = [...servers, ...sentinels];
  const down = [...new Set(all.flatMap(([name, text]) => (text === 'is down' ? [name] : [])))];
  const sentences = all.map(([name, text]) =>
    text === 'is down' && down.length > 1 ? `${formatList(down)} are down` : `${name} ${text}`,
  );
  return [...new Set(sentences)];
}
