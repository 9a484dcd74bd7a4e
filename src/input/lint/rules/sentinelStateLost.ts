import { configPersistenceOf } from '../configPersistence.ts';
import { nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const sentinelStateLost: SimulatedRule = {
  id: 'sentinel-state-lost',
  severity: 'warning',
  when: 'A Sentinel that restarts has forgotten what it knew: its file is mounted alone, which Redis cannot replace from 6.0.9 on, or each start writes it anew.',
  costs: 'After a failover and a restart it watches the first master again, under a new id.',
  fix: 'Mount a folder in place of the file, and write the file only if it is missing.',
  source: 'rewriteConfigOverwriteFile, sentinelFlushConfig; S-PERSIST-1',
  find: (context) => {
    const lossy = context.draft.sentinels
      .filter(({ node }) => node.config.masters.length > 0)
      .map((sentinel) => ({ sentinel, ...configPersistenceOf(context, sentinel) }))
      .filter(({ loss }) => loss === 'mounted-alone' || loss === 'written-anew');
    const [first] = lossy;
    if (first === undefined) return [];
    const why =
      first.loss === 'mounted-alone'
        ? 'A file that is mounted alone cannot be replaced'
        : 'Each start writes the file anew';
    const [group] = context.groups;
    const subject = lossy.length === 1 ? nameOf(first.sentinel) : 'a Sentinel';
    return [
      {
        at: first.at,
        fault: {
          outage: 'sentinels-restart',
          group,
          nodes: lossy.map(({ sentinel }) => nameOf(sentinel)),
          nextMasterCandidates: group?.replicas.map(nameOf) ?? [],
        },
        message: `${why}: after a restart ${subject} has forgotten every failover, and watches the first master again.`,
      },
    ];
  },
};
