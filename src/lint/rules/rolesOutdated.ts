import { hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import type { StaticRule } from '../rule.ts';

export const rolesOutdated: StaticRule = {
  id: 'roles-outdated',
  severity: 'warning',
  when: "Sentinel's files were saved after a failover, but the servers start in their initial roles.",
  costs: 'Clients find no master for down-after-milliseconds plus 20 s after startup.',
  fix: 'Monitor the initial master, and remove the lines that Sentinel generated.',
  source: 'sentinelCheckSubjectivelyDown; S-SDOWN-5',
  notSimulated: 'at-the-start',
  find: (context) => oncePerLine(hitsFromDiagnostics(context, 'roles-outdated')),
};
