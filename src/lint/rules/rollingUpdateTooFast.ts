import type { Workload } from '../../domain/deployment/platforms/kubernetes.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { nameOf } from '../lintContext.ts';
import { podOf } from '../podDetails.ts';
import type { SimulatedRule } from '../rule.ts';

/** Sentinel replaces a silent link after 15 s, and then needs a reply to PING and INFO. */
export const ADVISED_MIN_READY_MS = 20_000;

export const isParallelStatefulSet = ({ kind, podManagement }: Workload): boolean =>
  kind === 'StatefulSet' && podManagement === 'Parallel';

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
      if (updateStrategy !== 'RollingUpdate' || pods.length < 2) return [];
      const fault = { outage: 'fast-rollout', group } as const;
      const isParallel = isParallelStatefulSet(workload);
      if (isParallel && minReadyMs > 0)
        return {
          at,
          message: `Kubernetes before 1.34 ignores minReadySeconds of ${name}, because of podManagementPolicy: Parallel.`,
          detail: `There, a rolling update can replace ${nameOf(group.master)} too early. All other runs assume 1.34 or newer.`,
          fix: `Use Kubernetes 1.34 or newer, with minReadySeconds of at least ${ADVISED_MIN_READY_MS / 1000}.`,
          ...(minReadyMs >= ADVISED_MIN_READY_MS && { severity: 'note' as const }),
          fault,
          needsProof: true,
        };
      if (minReadyMs >= ADVISED_MIN_READY_MS) return [];
      const when = minReadyMs === 0 ? 'as soon as' : `${formatExactMs(minReadyMs)} after`;
      return {
        at,
        message: `A rolling update of ${name} goes on ${when} a new pod is ready.`,
        detail: `It can replace ${nameOf(group.master)} before the Sentinels have reconnected to the other pods, which delays the failover.`,
        ...(context.draft.chart && { fix: `${settingText('replica.')}.` }),
        ...(isParallel && {
          remark: 'With podManagementPolicy: Parallel, this needs Kubernetes 1.34 or newer.',
        }),
        fault,
        needsProof: true,
      };
    }),
};
