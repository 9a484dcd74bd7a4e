import { nameOf } from '../lintContext.ts';
import { podOf } from '../podDetails.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

const REQUESTS_FAILOVER = /\bfailover\b/i;

export const hookLosesWrites: SimulatedRule = {
  id: 'hook-does-not-pause-writes',
  severity: 'warning',
  when: "A preStop hook requests a failover without pausing writes, or the pod's Sentinel ends before it has led that failover.",
  costs: 'Lost writes or write downtime in every drain and rolling update.',
  fix: 'Run CLIENT PAUSE 20000 WRITE in the hook, before SENTINEL FAILOVER.',
  source: 'a run of the hooks; sentinelCommand, pauseCommand',
  find: (context) =>
    context.groups.flatMap((group): SimulatedHit[] => {
      const pod = podOf(context, group.master)?.pod;
      const { containers = [], volumes = [] } = context.draft.containerSetup ?? {};
      const hook = pod?.containers.find(({ container, preStop }) => {
        if (preStop?.handler.kind !== 'exec') return false;
        const command = preStop.handler.command.join(' ');
        const { mounts } = containers.find(({ name }) => name === container)!;
        const files = volumes
          .filter(({ name }) => mounts.some(({ volume }) => volume === name))
          .flatMap((volume) => Object.entries(volume.files));
        return (
          REQUESTS_FAILOVER.test(command) ||
          files.some(([path, { text }]) => command.includes(path) && REQUESTS_FAILOVER.test(text))
        );
      })?.preStop;
      if (hook === undefined || group.replicas.length === 0) return [];
      const name = nameOf(group.master);
      return [
        {
          at: hook.at,
          message: `When the pod is deleted, ${name} still accepts writes after its hook has had a replica promoted. These writes are lost.`,
          fault: { outage: 'hand-over-loses-writes', group },
          needsProof: true,
        },
        {
          at: hook.at,
          message: `When the pod is deleted, the hook of ${name} does not get a replica promoted. Writes fail until down-after-milliseconds has passed.`,
          fix: "Check that the hook logs in and names the master. Keep the pod's Sentinel running with a preStop hook that sleeps.",
          fault: { outage: 'hand-over-fails', group },
          needsProof: true,
        },
      ];
    }),
};
