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
  find({ groups, workloadPlaces, hasBandwidthOverrides, draft: { conditions = {}, snapshot } }) {
    const [load, bandwidth] = [conditions.loadBytesPerSecond ?? 0, bandwidthOf(conditions)];
    const group = groups.find(({ replicas }) => replicas.length > 0);
    if (load < bandwidth || group === undefined) return [];
    const isAssumed = conditions.bandwidthBytesPerSecond === undefined;
    // The links of a running cluster, or those with an override, may be faster.
    const isUncertain = hasBandwidthOverrides || (isAssumed && snapshot !== undefined);
    const message = `The load is ${formatBytes(load)}/s, but the link to a replica ${isAssumed ? 'is assumed to carry' : 'carries'} only ${formatBytes(bandwidth)}/s${hasBandwidthOverrides ? ' without an override' : ''}. Such a replica never catches up.`;
    return [
      {
        at: workloadPlaces?.get('load') ?? group.master.node.at,
        message,
        severity: isUncertain ? 'warning' : 'error',
        remark: isAssumed ? 'If your link is faster, state it with --change bandwidth=1gb/s.' : undefined,
      },
    ];
  },
};
