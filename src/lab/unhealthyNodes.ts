/** Describes in sentences what is wrong with the cluster at a given time. */
import type { ServerSnapshot } from '../explain/trace/nodeSnapshots.ts';
import type { Trace } from '../explain/trace/recordTrace.ts';
import { formatList } from '../util/text/format.ts';
import { sentinelViewModel, serverViewModel, trackEntryAt } from './nodeViewModels.ts';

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
    const { shape, tone, detail, predicate = detail } = serverViewModel(trace, name, t);
    return { name, predicate, isOnlyDown: shape === 'dead' && tone === 'bad' && detail === '' };
  });
  const sentinels = Object.entries(trace.sentinels).flatMap(([name, histories]) =>
    Object.keys(histories).flatMap((master) => {
      const { isUp, silence, tone, detail, predicate = detail } = sentinelViewModel(trace, name, master, t);
      return isUp && silence === 0 && tone !== 'bad' ? [] : { name, predicate, isOnlyDown: !isUp };
    }),
  );
  const all = [...servers, ...sentinels];
  const down = [...new Set(all.flatMap(({ name, isOnlyDown }) => (isOnlyDown ? name : [])))];
  const sentences = all.map(({ name, predicate, isOnlyDown }) =>
    isOnlyDown && down.length > 1 ? `${formatList(down)} are down` : `${name} ${predicate}`,
  );
  return [...new Set(sentences)];
}
