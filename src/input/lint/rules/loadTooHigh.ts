import { bandwidthOf } from '../../../../models/network/throughput.ts';
import { formatBytes } from '../../../util/text/format.ts';
import type { StaticRule } from '../rule.ts';

export const loadTooHigh: StaticRule = {
  id: 'load-too-high',
  severity: 'error',
  when: 'The stated `load` is at least the `bandwidth`.',
  costs: 'No replica catches up, and a failover loses what it lacks.',
  fix: 'Raise the bandwidth well above the load, or write less. No buffer size helps.',
  source: 'replicationFeedSlaves',
  notSimulated: 'depends-on-load',
  find({ groups, draft: { conditions = {} } }) {
    const [load, bandwidth] = [conditions.loadBytesPerSecond ?? 0, bandwidthOf(conditions)];
    const group = groups.find(({ replicas }) => replicas.length > 0);
    if (load < bandwidth || group === undefined) return [];
    const message = `The load is ${formatBytes(load)}/s, but the link to a replica carries only ${formatBytes(bandwidth)}/s. No replica catches up.`;
    return [{ at: group.master.node.at, message }];
  },
};
