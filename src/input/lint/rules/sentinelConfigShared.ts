import type { SentinelDraft } from '../../../domain/deployment/draft.ts';
import { list } from '../../../util/text/numbers.ts';
import { agreedBy } from '../fault.ts';
import { fileOf, keptBy } from '../rewriting.ts';
import type { PlayedRule } from '../rule.ts';
import { lineOf, nameOf } from '../site.ts';

export const sentinelConfigShared: PlayedRule = {
  id: 'sentinel-config-shared',
  severity: 'warning',
  when: 'Several Sentinels write one file, or have the same id.',
  costs: 'They take one another for themselves, and never agree.',
  mend: 'A folder for each Sentinel, and no myid line in a file that is copied.',
  source: 'sentinelFlushConfig, sentinelProcessHelloMessage; S-HELLO-4',
  find: (site) => {
    const { sentinels } = site.draft;
    const twins = (keyOf: (sentinel: SentinelDraft) => string) =>
      sentinels.filter(
        (sentinel, place) =>
          keyOf(sentinel) !== '' &&
          sentinels.some((other, at) => at !== place && keyOf(other) === keyOf(sentinel)),
      );
    const sharing = twins((sentinel) => fileOf(site, sentinel));
    const alike = twins(({ node }) => node.config.myId);
    return [
      ...(sharing.length === 0
        ? []
        : [
            {
              at: keptBy(site, sharing[0]!).at,
              message: `${list(sharing.map(nameOf))} write into one file: each overwrites what the others know, and takes their id.`,
              fault: agreedBy(site.groups[0], sharing.map(nameOf)),
            },
          ]),
      ...(alike.length === 0
        ? []
        : [
            {
              at: lineOf(alike[0]!, 'myid'),
              message: `${list(alike.map(nameOf))} have the same myid, and take one another for themselves: they never agree.`,
              fault: agreedBy(site.groups[0], alike.map(nameOf)),
            },
          ]),
    ];
  },
};
