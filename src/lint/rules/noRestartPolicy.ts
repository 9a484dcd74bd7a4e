import { AOF_PRECAUTION } from '../../domain/deployment/changes/tradeOffs.ts';
import { ENABLE_AOF } from '../advice.ts';
import { hasRestartPolicy } from '../composeServices.ts';
import { nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

export const noRestartPolicy: StaticRule = {
  id: 'no-restart-policy',
  severity: 'note',
  when: 'The master has no restart policy.',
  costs: 'It stays down after a crash or reboot.',
  fix: `Set restart: unless-stopped, together with appendonly yes, on every server${AOF_PRECAUTION}.`,
  source: 'Docker documentation, "Start containers automatically"',
  notSimulated: 'needs-manual-recovery',
  find: ({ groups, compose }) =>
    groups
      .flatMap(({ master }) => {
        const service = compose?.origins.get(nameOf(master))?.instance.service;
        return service === undefined || hasRestartPolicy(service) ? [] : [{ service, master }];
      })
      .slice(0, 1)
      .map(({ service, master }) => ({
        at: service.at,
        message: `${service.name} has no restart policy.`,
        detail: `After a crash or a host reboot, it stays down until you start it.`,
        ...(master.node.config.appendonly
          ? { fix: 'Set restart: unless-stopped on every server.' }
          : { advice: [ENABLE_AOF] }),
      })),
};
