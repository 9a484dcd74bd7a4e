import { oncePerLine, saidOf } from '../reading.ts';
import type { UnplayedRule } from '../rule.ts';

export const rolesOutdated: UnplayedRule = {
  id: 'roles-outdated',
  severity: 'warning',
  when: 'The files of the Sentinels are from after a failover, and the servers start with the roles from before it.',
  costs:
    'After the start nobody finds a master, until the Sentinels have replaced the one that they name: down-after-milliseconds and 20 s.',
  fix: 'The sentinel monitor line of the first master, without the lines that Sentinel added.',
  source: 'sentinelCheckSubjectivelyDown; S-SDOWN-5',
  unplayed: 'at-the-start',
  find: (context) => oncePerLine(saidOf(context, 'roles-outdated')),
};
