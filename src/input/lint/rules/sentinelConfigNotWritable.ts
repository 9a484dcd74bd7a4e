import { formatList } from '../../../util/text/format.ts';
import { configPersistenceOf, type RewriteLoss } from '../configPersistence.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { nameOf } from '../lintContext.ts';
import type { Severity, SimulatedHit, SimulatedRule } from '../rule.ts';

export const sentinelConfigNotWritable: SimulatedRule = {
  id: 'sentinel-config-not-writable',
  severity: 'error',
  when: 'A Sentinel may not write its configuration file: it is mounted read-only, or belongs to another user.',
  costs: 'The Sentinel exits at its start.',
  fix: 'Mount a folder that it may write, and copy a template there at the first start.',
  source: 'sentinelCheckConfigFile; S-PERSIST-8; docker-entrypoint.sh of the official image',
  find: (context) => {
    const files = context.draft.sentinels.map((sentinel) => ({
      sentinel,
      ...configPersistenceOf(context, sentinel),
    }));
    const hitsFor = (loss: RewriteLoss, severity: Severity, why: string): SimulatedHit[] => {
      const affected = files.filter((file) => file.loss === loss);
      if (affected.length === 0) return [];
      const names = affected.map(({ sentinel }) => nameOf(sentinel));
      const exits = affected.length === 1 ? 'exits at its start' : 'exit at their start';
      return [
        {
          at: affected[0]!.at,
          severity,
          message: `${why}, and a Sentinel must write its file: ${formatList(names)} ${exits}.`,
          fault: {
            ...faultRelyingOnSentinels(context.groups[0], names),
            ...(loss === 'not-owned' ? { unusableNodes: names } : {}),
          },
        },
      ];
    };
    return [
      ...hitsFor('read-only', 'error', 'The file is mounted read-only'),
      ...hitsFor(
        'not-owned',
        'warning',
        'On Linux the file belongs to another user than redis, as whom the image runs redis-server',
      ),
    ];
  },
};
