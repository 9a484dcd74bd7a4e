import { duplicateId } from '../../domain/causes/sentinelCauses.ts';
import type { SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { formatList } from '../../util/text/format.ts';
import {
  configPersistenceOf,
  replacesSharedFile,
  sentinelConfigKey,
  sharedSentinelIds,
} from '../configPersistence.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { directivePosition, groupOfSentinels, nameOf, peersOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';
import type { BrokenLinks } from '../writeObstacles.ts';

export const sentinelConfigShared: SimulatedRule = {
  id: 'sentinel-config-shared',
  severity: 'warning',
  when: 'Sentinels share a config file or an ID.',
  costs: "They ignore each other's hello messages and cannot reach the quorum.",
  cause: duplicateId,
  repairs: ['sentinel-config-volumes'],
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
    const effect = sameFile.every((sentinel) => replacesSharedFile(context, sentinel))
      ? 'Each writes it anew at its start. If they start at the same moment, one can read a mixed file or the ID of another.'
      : "They overwrite each other's state and end up with the same ID.";
    const idOf = ({ node }: SentinelDraft) => node.config.myId;
    const sameId = duplicatesBy(idOf).filter((sentinel) =>
      peersOf(context, sentinel).some((peer) => peer !== sentinel && idOf(peer) === idOf(sentinel)),
    );
    const ids = new Map([
      ...sameId.map((each) => [nameOf(each), idOf(each)] as const),
      ...sharedSentinelIds(context),
    ]);
    const breaks: BrokenLinks = (from, to) =>
      ids.has(nameOf(from)) && ids.get(nameOf(from)) === ids.get(nameOf(to));
    return [
      ...(sameFile.length === 0
        ? []
        : [
            {
              at: configPersistenceOf(context, sameFile[0]!).at,
              message: `${formatList(sameFile.map(nameOf))} share one config file.`,
              detail: effect,
              consequence: { breaks },
              fault: faultRelyingOnSentinels(
                groupOfSentinels(context, sameFile.map(nameOf)),
                sameFile.map(nameOf),
              ),
            },
          ]),
      ...(sameId.length === 0
        ? []
        : [
            {
              at: directivePosition(sameId[0]!, 'myid'),
              message: `${formatList(sameId.map(nameOf))} have the same myid.`,
              detail: `They do not discover each other, so they cannot agree on a failover.`,
              repairs: [],
              consequence: { breaks },
              fault: faultRelyingOnSentinels(
                groupOfSentinels(context, sameId.map(nameOf)),
                sameId.map(nameOf),
              ),
            },
          ]),
    ];
  },
};
