import { formatExactMs } from '../../../util/text/format.ts';
import { nameOf } from '../lintContext.ts';
import { podOf } from '../podDetails.ts';
import type { SimulatedRule } from '../rule.ts';

/** Sentinel replaces a silent link after 15 s, and then needs a reply to PING and INFO. */
export const ADVISED_MIN_READY_MS = 20_000;

const settingText = (prefix: string) => `Set ${prefix}minReadySeconds: ${ADVISED_MIN_READY_MS / 1000}`;

export const rollingUpdateTooFast: SimulatedRule = {
  id: 'rolling-update-too-fast',
  severity: 'warning',
  when: 'A rolling update replaces the master before the Sentinels have reconnected to the other new pods.',
  costs: 'Write downtime in every rolling update.',
  fix: `${settingText('')} in the spec of the workload.`,
  source: 'runs with and without the fix; sentinelCheckSubjectivelyDown, sentinelSelectSlave',
  find: (context) =>
    context.groups.flatMap((group) => {
      const workload = podOf(context, group.master)?.workload;
      if (workload === undefined || group.replicas.length === 0 || group.monitors.length === 0) return [];
      const { updateStrategy, minReadyMs, name, pods, at } = workload;
      if (updateStrategy !== 'RollingUpdate' || minReadyMs >= ADVISED_MIN_READY_MS || pods.length < 2)
        return [];
      const when = minReadyMs === 0 ? 'as soon as' : `${formatExactMs(minReadyMs)} after`;
      return {
        at,
        message: `A rolling update of ${name} goes on ${when} a new pod is ready. It can replace ${nameOf(group.master)} before the Sentinels have reconnected to the other pods, which delays the failover.`,
        ...(context.draft.chart && { fix: `${settingText('replica.')}.` }),
        fault: { outage: 'fast-rollout', group },
        needsProof: true,
      };
    }),
};
