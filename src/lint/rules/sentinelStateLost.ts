import { staleSentinels } from '../../domain/causes/sentinelCauses.ts';
import { refusesConfigFile } from '../../domain/deployment/versions/versions.ts';
import { configPersistenceOf, type RewriteLoss } from '../configPersistence.ts';
import { groupOfSentinels, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

const REASONS: Readonly<Partial<Record<RewriteLoss, string>>> = {
  'mounted-alone': 'Sentinel cannot rewrite a config file that is a single-file bind mount',
  'closed-folder': 'Sentinel cannot rewrite its config file, because it cannot write to the folder',
  'written-anew': 'Every start regenerates the Sentinel config file',
};

export const sentinelStateLost: SimulatedRule = {
  id: 'sentinel-state-lost',
  severity: 'warning',
  when: "Sentinel's config is regenerated at every start, or is a single-file mount or in a folder that it cannot write to (Redis 6.0.9 or later).",
  costs: 'A restarted Sentinel monitors the initial master again, under a new ID.',
  cause: staleSentinels,
  repairs: ['sentinel-config-volumes'],
  source: 'rewriteConfigOverwriteFile, sentinelFlushConfig; S-PERSIST-1',
  find: (context) => {
    const lossy = context.draft.sentinels
      .filter(({ node }) => node.config.masters.length > 0)
      .map((sentinel) => ({ sentinel, ...configPersistenceOf(context, sentinel) }))
      .filter(({ sentinel, loss }) => loss !== 'closed-folder' || !refusesConfigFile(sentinel.node))
      // A single-file mount loses the state even once the file has the right owner.
      .filter(({ sentinel, loss }) =>
        loss === 'not-owned'
          ? sentinel.node.configFile === 'not-replaceable'
          : loss !== null && loss in REASONS,
      );
    const [first] = lossy;
    if (first === undefined) return [];
    const why = REASONS[first.loss!] ?? REASONS['mounted-alone'];
    const group = groupOfSentinels(context, [nameOf(first.sentinel)]);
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
        message: `${why}.`,
        detail: `After a restart, ${subject} has no record of earlier failovers and monitors the initial master again.`,
      },
    ];
  },
};
