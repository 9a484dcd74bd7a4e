import { formatVersion } from '../../domain/deployment/versions/serverVersion.ts';
import { serverHas } from '../../domain/deployment/versions/versions.ts';
import type { StaticRule } from '../rule.ts';

export const oldReportsCount: StaticRule = {
  id: 'old-down-reports-count',
  severity: 'warning',
  when: 'A Sentinel runs Valkey 9.1.0 to 9.1.3, with a quorum above 1.',
  costs: 'After one outage, a single partitioned Sentinel can cause a false failover.',
  fix: 'Run the Sentinels on Valkey 9.1.4 or later.',
  source: 'sentinelAskPrimaryStateToOtherSentinels; S-ASK-2',
  notSimulated: 'depends-on-load',
  find: ({ draft }) =>
    draft.sentinels
      .filter(
        ({ node }) =>
          serverHas(node.server, 'keepsOldDownReports') &&
          node.config.masters.some(({ quorum }) => quorum > 1),
      )
      .slice(0, 1)
      .map(({ node }) => ({
        at: node.at,
        message: `On ${formatVersion(node.server!)}, reports from an earlier outage still count towards the quorum.`,
        detail: 'One Sentinel that cannot reach a healthy master can then replace it, which loses writes.',
      })),
};
