import type { SentinelDraft } from '../../../domain/deployment/deploymentDraft.ts';
import { formatList } from '../../../util/text/format.ts';
import { configPersistenceOf, sentinelConfigKey } from '../configPersistence.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const sentinelConfigShared: SimulatedRule = {
  id: 'sentinel-config-shared',
  severity: 'warning',
  when: 'Several Sentinels write one file, or have the same id.',
  costs: 'They take one another for themselves, and never agree.',
  fix: 'A folder for each Sentinel, and no myid line in a file that is copied.',
  source: 'sentinelFlushConfig, sentinelProcessHelloMessage; S-HELLO-4',
  find: (context) => {
    const { sentinels } = context.draft;
    const duplicatesBy = (keyOf: (sentinel: SentinelDraft) => string) =>
      sentinels.filter(
        (sentinel, index) =>
          keyOf(sentinel) !== '' &&
          sentinels.some((other, at) => at !== index && keyOf(other) === keyOf(sentinel)),
      );
    const sameFile = duplicatesBy((sentinel) => sentinelConfigKey(context, sentinel));
    const sameId = duplicatesBy(({ node }) => node.config.myId);
    return [
      ...(sameFile.length === 0
        ? []
        : [
            {
              at: configPersistenceOf(context, sameFile[0]!).at,
              message: `${formatList(sameFile.map(nameOf))} write into one file: each overwrites what the others know, and takes their id.`,
              fault: faultRelyingOnSentinels(context.groups[0], sameFile.map(nameOf)),
            },
          ]),
      ...(sameId.length === 0
        ? []
        : [
            {
              at: directivePosition(sameId[0]!, 'myid'),
              message: `${formatList(sameId.map(nameOf))} have the same myid, and take one another for themselves: they never agree.`,
              fault: faultRelyingOnSentinels(context.groups[0], sameId.map(nameOf)),
            },
          ]),
    ];
  },
};
