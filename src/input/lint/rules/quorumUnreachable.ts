import { inWords } from '../../../util/text/numbers.ts';
import type { PlayedHit, PlayedRule } from '../rule.ts';
import { groupOf, isWhole, type LintContext, nameOf, type Watch, type Watcher } from '../site.ts';

/** Those that watch one server: Sentinels may mean several by one name. */
function companies(site: LintContext, { watchers }: Watch): readonly (readonly Watcher[])[] {
  const groups = new Set(watchers.flatMap((watcher) => groupOf(site, watcher) ?? []));
  if (groups.size < 2) return [watchers];
  return [...groups].map((group) => watchers.filter((watcher) => group.watchers.includes(watcher)));
}

function hitOf(site: LintContext, { name, watchers }: Watch, company: readonly Watcher[]): PlayedHit | null {
  const [greedy, ...others] = company.filter(({ master }) => master.quorum > company.length);
  if (greedy === undefined) return null;
  const group = groupOf(site, greedy);
  const isAll = others.length + 1 === company.length;
  const isOneOfSeveral = company.length < watchers.length && group !== undefined;
  const whom = isOneOfSeveral ? nameOf(group.master) : name;
  const there = `${inWords(company.length)} ${company.length === 1 ? 'Sentinel watches' : 'Sentinels watch'} ${whom}`;
  const besides = isOneOfSeveral ? `, and the others mean another server by ${name}` : '';
  const then = isAll
    ? 'when the master dies, nobody takes over'
    : `${nameOf(greedy.sentinel)} never starts a failover`;
  return {
    at: greedy.at,
    severity: isAll ? 'error' : 'warning',
    message: `Quorum ${greedy.master.quorum} is out of reach, as ${there}${besides}: ${then}.`,
    fault: { outage: 'no-failover', group },
  };
}

export const quorumUnreachable: PlayedRule = {
  id: 'quorum-unreachable',
  severity: 'error',
  when: 'The quorum is greater than the number of Sentinels that watch the master.',
  costs: 'The master dies, one Sentinel after the other sees it, and nothing follows.',
  mend: 'Three Sentinels and quorum 2.',
  source: 'sentinelCheckObjectivelyDown; S-ODOWN-1',
  find: (site) =>
    !isWhole(site, 'sentinel')
      ? []
      : site.watches.flatMap((watch) =>
          companies(site, watch).flatMap((company) => hitOf(site, watch, company) ?? []),
        ),
};
