import { terminated } from '../../domain/causes/processCauses.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { adviseValue } from '../advice.ts';
import { nameOf } from '../lintContext.ts';
import { podOf } from '../podDetails.ts';
import type { SimulatedRule } from '../rule.ts';

/** The time that a failover takes once the master counts as down. */
const FAILOVER_MS = 5000;
const SUGGESTED_DOWN_AFTER_MS = 5000;

export const livenessBeatsFailover: SimulatedRule = {
  id: 'liveness-beats-down-after',
  severity: 'warning',
  when: "A server's liveness probe gives up before down-after-milliseconds has passed.",
  costs: 'The kubelet stops a busy master before Sentinel can fail over.',
  fix: 'Raise failureThreshold, or lower down-after-milliseconds.',
  leadsTo: terminated,
  source: 'Kubernetes API, Probe; sentinelCheckSubjectivelyDown',
  find: (context) =>
    context.groups.flatMap((group) => {
      const { master, monitors } = group;
      const probe = podOf(context, master)?.checks.livenessProbe;
      // The kernel accepts connections for a server that hangs, so a TCP probe still passes.
      if (probe?.handler.kind !== 'exec' || monitors.length === 0) return [];
      const { failureThreshold, periodMs, timeoutMs, handler } = probe;
      const asksServer = /-cli\b|\.sh\b/.test(handler.command.join(' '));
      const intervalMs = Math.max(periodMs, timeoutMs);
      // The first probe starts up to one period after the server hangs.
      const earliestMs = (failureThreshold - 1) * intervalMs + timeoutMs;
      const downAfterMs = Math.min(...monitors.map((monitor) => monitor.master.downAfterMs));
      if (!asksServer || earliestMs >= downAfterMs) return [];
      const threshold = Math.ceil((downAfterMs + FAILOVER_MS - timeoutMs) / intervalMs) + 1;
      const setting =
        context.draft.chart === undefined
          ? `failureThreshold: ${threshold} in the livenessProbe`
          : `replica.livenessProbe.failureThreshold: ${threshold}`;
      const canLower = SUGGESTED_DOWN_AFTER_MS + FAILOVER_MS <= earliestMs;
      return {
        at: probe.at,
        message: `If ${nameOf(master)} hangs, its liveness probe can fail after ${formatExactMs(earliestMs)}, and the kubelet stops the container.`,
        detail: `Sentinel waits ${formatExactMs(downAfterMs)} before a failover.`,
        fix: `Set ${setting}${canLower ? `, or down-after-milliseconds to ${SUGGESTED_DOWN_AFTER_MS}` : ''}.`,
        advice: canLower ? adviseValue('down-after-milliseconds', downAfterMs, SUGGESTED_DOWN_AFTER_MS) : [],
        // With containerd, a probe does not end at its timeout while a child of its shell hangs.
        fault: { outage: 'probed-hang', group },
        needsProof: true,
      };
    }),
};
