import { sentinelConfigNotWritable as sentinelConfigNotWritableCause } from '../../domain/causes/processCauses.ts';
import { refusesConfigFile } from '../../domain/deployment/versions/versions.ts';
import { formatList } from '../../util/text/format.ts';
import { configPersistenceOf, type RewriteLoss } from '../configPersistence.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { groupOfSentinels, nameOf } from '../lintContext.ts';
import { podConfigFile } from '../podDetails.ts';
import type { Severity, SimulatedHit, SimulatedRule } from '../rule.ts';

const IN_CONFIG_VOLUME =
  'The Sentinel config file is on a ConfigMap or Secret volume, which is always read-only';
const POD_FIX = 'Copy the file to an emptyDir in an init container, and start Sentinel with the copy.';

export const sentinelConfigNotWritable: SimulatedRule = {
  id: 'sentinel-config-not-writable',
  severity: 'error',
  when: "Sentinel's config file is read-only, or belongs to another user. From Valkey 9.2 on, its folder counts too.",
  costs: 'Sentinel exits at startup.',
  cause: sentinelConfigNotWritableCause,
  repairs: ['sentinel-config-volumes'],
  source: 'sentinelCheckConfigFile; S-PERSIST-8; docker-entrypoint.sh of the official image',
  find: (context) => {
    const files = context.draft.sentinels
      .map((sentinel) => ({ sentinel, ...configPersistenceOf(context, sentinel) }))
      .filter(({ sentinel, loss }) => loss !== 'closed-folder' || refusesConfigFile(sentinel.node));
    const isInConfigVolume = files.some(
      ({ sentinel }) => podConfigFile(context, sentinel)?.kind === 'config',
    );
    const hitsFor = (loss: RewriteLoss, severity: Severity, why: string): SimulatedHit[] => {
      const affected = files.filter((file) => file.loss === loss);
      if (affected.length === 0) return [];
      const names = affected.map(({ sentinel }) => nameOf(sentinel));
      const exits = affected.length === 1 ? 'exits at startup' : 'exit at startup';
      return [
        {
          at: affected[0]!.at,
          severity,
          preventsSimulation: loss !== 'not-owned',
          ...(context.draft.kubernetes && { fix: POD_FIX }),
          message: `${why}.`,
          detail: `Sentinel must be able to write it, so ${formatList(names)} ${exits}.`,
          fault: {
            ...faultRelyingOnSentinels(groupOfSentinels(context, names), names),
            ...(loss === 'not-owned' ? { unusableNodes: names } : {}),
          },
        },
      ];
    };
    return [
      ...hitsFor(
        'read-only',
        'error',
        isInConfigVolume ? IN_CONFIG_VOLUME : 'The Sentinel config file is mounted read-only',
      ),
      ...hitsFor(
        'closed-folder',
        'error',
        'The folder of the Sentinel config file is not writable, which Valkey checks from 9.2 on',
      ),
      ...hitsFor(
        'not-owned',
        'warning',
        'On Linux, the Sentinel config file does not belong to the user that runs Sentinel',
      ),
    ];
  },
};
