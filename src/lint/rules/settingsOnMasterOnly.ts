import type { RedisConfig } from '../../../models/redis/config/config.ts';
import { formatList } from '../../util/text/format.ts';
import { adviseEviction, ENABLE_AOF } from '../advice.ts';
import type { FindingFault } from '../findingFault.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { SettingAdvice, SimulatedRule } from '../rule.ts';

interface MasterOnlySetting {
  readonly directive: string;
  /** Set if the missing setting loses data when the promoted replica restarts. */
  readonly isAboutRestarts?: true;
  readonly isMissing: (master: RedisConfig, replica: RedisConfig) => boolean;
  /** Set if copying the master's value to the replicas is a trade-off. */
  readonly advise?: (master: RedisConfig) => SettingAdvice;
}

const SETTINGS: readonly MasterOnlySetting[] = [
  {
    directive: 'appendonly',
    advise: () => ENABLE_AOF,
    isAboutRestarts: true,
    isMissing: (master, replica) => master.appendonly && !replica.appendonly,
  },
  {
    directive: 'save',
    advise: ({ save }) => ({
      setting: 'save',
      direction: 'raise',
      vary: [`save="",${save.map(({ seconds, changes }) => `${seconds} ${changes}`).join(' ')}`],
    }),
    isAboutRestarts: true,
    isMissing: (master, replica) =>
      !replica.appendonly && master.save.length > 0 && replica.save.length === 0,
  },
  {
    directive: 'maxmemory',
    isMissing: (master, replica) => master.maxmemoryBytes > 0 && replica.maxmemoryBytes === 0,
  },
  {
    directive: 'maxmemory-policy',
    advise: ({ maxmemoryPolicy }) => adviseEviction(maxmemoryPolicy),
    isMissing: (master, replica) =>
      replica.maxmemoryBytes > 0 &&
      master.maxmemoryBytes > 0 &&
      master.maxmemoryPolicy !== replica.maxmemoryPolicy,
  },
];

export const settingsOnMasterOnly: SimulatedRule = {
  id: 'settings-on-master-only',
  severity: 'warning',
  when: "A replica lacks the master's appendonly, save, maxmemory or maxmemory-policy.",
  costs: 'After a failover, a crash loses writes or memory is unlimited.',
  fix: 'Use the same setting on every server.',
  source: 'Settings are not replicated',
  find: ({ groups }) =>
    groups.flatMap((group) =>
      SETTINGS.flatMap(({ directive, isMissing, isAboutRestarts, advise }) => {
        const { master, replicas } = group;
        const lacking = replicas.filter(({ node }) => isMissing(master.node.config, node.config));
        if (lacking.length === 0) return [];
        const message = `${formatList(lacking.map(nameOf))} ${lacking.length === 1 ? 'lacks' : 'lack'} the ${directive} setting of ${nameOf(master)}, so it may no longer apply after a failover.`;
        const fault: FindingFault | null = isAboutRestarts
          ? { outage: 'new-master-forgets', group, nextMasterCandidates: lacking.map(nameOf) }
          : null;
        const advice = advise === undefined ? [] : [advise(master.node.config)];
        return [{ at: directivePosition(master, directive), message, fault, advice }];
      }),
    ),
};
