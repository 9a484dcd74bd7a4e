import { bandwidthOf } from '../../../models/network/throughput.ts';
import { formatBytes } from '../../util/text/format.ts';
import type { StaticRule } from '../rule.ts';

export const loadTooHigh: StaticRule = {
  id: 'load-too-high',
  outcome: 'never-in-sync',
  severity: 'error',
  when: 'The stated `load` is at least the `bandwidth`.',
  costs: 'No replica catches up, and a failover loses what it lacks.',
  fix: 'Raise the bandwidth well above the load, or write less. No buffer size helps.',
  source: 'replicationFeedSlaves',
  notSimulated: 'depends-on-load',
  find({
    groups,
    workloadPlaces,
    overridesBytesPerSecond: overrides = [],
    draft: { conditions = {}, snapshot },
  }) {
    const load = conditions.loadBytesPerSecond ?? 0;
    const bandwidth = Math.min(bandwidthOf(conditions), ...overrides);
    const group = groups.find(({ replicas }) => replicas.length > 0);
    if (load < bandwidth || group === undefined) return [];
    const isAssumed = conditions.bandwidthBytesPerSecond === undefined && !overrides.includes(bandwidth);
    // No replica need use the slowest link, and a running cluster may have faster links than assumed.
    const isUncertain = overrides.length > 0 || (isAssumed && snapshot !== undefined);
    const link = overrides.length > 0 ? 'the slowest link' : 'the link to a replica';
    const message = `The load is ${formatBytes(load)}/s, but ${link} ${isAssumed ? 'is assumed to carry' : 'carries'} only ${formatBytes(bandwidth)}/s.`;
    const detail = `A replica on that link never catches up.`;
    return [
      {
        at: workloadPlaces?.get('load') ?? group.master.node.at,
        message,
        detail,
        severity: isUncertain ? 'warning' : 'error',
        remark: isAssumed ? 'If your link is faster, state it with --change bandwidth=1gb/s.' : undefined,
      },
    ];
  },
};
