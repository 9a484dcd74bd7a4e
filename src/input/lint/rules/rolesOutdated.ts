import { hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import type { StaticRule } from '../rule.ts';

export const rolesOutdated: StaticRule = {
  id: 'roles-outdated',
  severity: 'warning',
  when: 'The files of the Sentinels are from after a failover, and the servers start with the roles from before it.',
  costs:
    'After the start nobody finds a master, until the Sentinels have replaced the one that they name: down-after-milliseconds and 20 s.',
  fix: 'The sentinel monitor line of the first master, without the lines that Sentinel added.',
  source: 'sentinelCheckSubjectivelyDown; S-SDOWN-5',
  unplayed: 'at-the-start',
  find: (context) => oncePerLine(hitsFromDiagnostics(context, 'roles-outdated')),
};
