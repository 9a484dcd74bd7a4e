import type { PodContainer } from '../../domain/deployment/platforms/kubernetes.ts';
import { type LintContext, nameOf } from '../lintContext.ts';
import { podOf } from '../podDetails.ts';
import type { SimulatedRule } from '../rule.ts';

/** The command of a container's preStop hook, and the files on its volumes that the command names. */
function textOfHook({ draft }: LintContext, { container, preStop }: PodContainer): string {
  if (preStop?.handler.kind !== 'exec') return '';
  const command = preStop.handler.command.join(' ');
  const { containers, volumes } = draft.containerSetup!;
  const { mounts } = containers.find(({ name }) => name === container)!;
  const files = volumes
    .filter(({ name }) => mounts.some(({ volume }) => volume === name))
    .flatMap((volume) => Object.entries(volume.files));
  return [command, ...files.flatMap(([path, { text }]) => (command.includes(path) ? text : []))]
    .join('\n')
    .replace(/^\s*#.*/gm, '');
}

/** The masters with replicas whose pod has a preStop hook that requests a failover. */
function failoverHooksOf(context: LintContext) {
  return context.groups.flatMap((group) => {
    const containers = podOf(context, group.master)?.pod.containers ?? [];
    const hook = containers.find((each) => /\bfailover(?![\w-])/i.test(textOfHook(context, each)))?.preStop;
    if (hook === undefined || group.replicas.length === 0) return [];
    const pauses = containers.some((each) => /\bclient\W+pause\b/i.test(textOfHook(context, each)));
    return [{ group, at: hook.at, name: nameOf(group.master), pauses }];
  });
}

export const hookLosesWrites: SimulatedRule = {
  id: 'hook-does-not-pause-writes',
  severity: 'warning',
  when: 'A preStop hook requests a failover without pausing writes.',
  costs: 'Lost writes in every drain and rolling update.',
  fix: 'Run CLIENT PAUSE 20000 WRITE in the hook, before SENTINEL FAILOVER.',
  source: 'a run of the hooks; sentinelCommand, pauseCommand',
  find: (context) =>
    failoverHooksOf(context)
      .filter(({ pauses }) => !pauses)
      .map(({ group, at, name }) => ({
        at,
        message: `When the pod is deleted, the hook of ${name} has a replica promoted without pausing writes.`,
        detail: `The writes that ${name} still accepts are lost.`,
        fault: { outage: 'hand-over-loses-writes', group },
        needsProof: true,
      })),
};

export const hookDoesNotFailOver: SimulatedRule = {
  id: 'hook-does-not-fail-over',
  severity: 'warning',
  when: "A preStop hook's request for a failover is refused, or the pod's Sentinel ends before it has led that failover.",
  costs: 'Write downtime in every drain and rolling update.',
  fix: "Check that the hook logs in and names the master. Keep the pod's Sentinel running with a preStop hook that sleeps.",
  source: 'a run of the hooks; sentinelCommand',
  find: (context) =>
    failoverHooksOf(context).map(({ group, at, name }) => ({
      at,
      message: `When the pod is deleted, the hook of ${name} can fail to get a replica promoted, so writes stop as in a crash.`,
      ...(context.draft.chart && {
        fix: 'Give the failover time: check sentinel.failoverTimeout and sentinel.terminationGracePeriodSeconds.',
      }),
      fault: { outage: 'hand-over-fails', group },
      needsProof: true,
    })),
};
