import { nodesBeside } from '../../../domain/deployment/whereabouts.ts';
import type { PlayedRule } from '../rule.ts';
import { groupOf, type LintContext, nameOf, type Watcher } from '../site.ts';

/** Whether anything can come between it and the master. */
function isApart(site: LintContext, watcher: Watcher): boolean {
  const master = groupOf(site, watcher)?.master;
  return (
    master !== undefined && !nodesBeside(nameOf(master), site.draft.wiring).includes(nameOf(watcher.sentinel))
  );
}

export const quorumOne: PlayedRule = {
  id: 'quorum-one',
  severity: 'warning',
  when: 'Quorum 1 with several Sentinels.',
  costs: 'One Sentinel that cannot reach a healthy master is enough to have it replaced.',
  mend: 'Quorum 2.',
  source: 'sentinelCheckObjectivelyDown; S-ODOWN-1',
  find: (site) =>
    site.watches.flatMap(({ name, watchers }) => {
      const all = watchers.filter(({ master }) => master.quorum === 1);
      const hasty = all.find((watcher) => isApart(site, watcher)) ?? all[0];
      if (hasty === undefined || watchers.length < 2) return [];
      const message = `Quorum 1: a single Sentinel with a bad connection has ${name} replaced, healthy or not, if most of the others give it their votes.`;
      return [
        {
          at: hasty.at,
          message,
          fault: { outage: 'one-blind', group: groupOf(site, hasty), nodes: [nameOf(hasty.sentinel)] },
        },
      ];
    }),
};
