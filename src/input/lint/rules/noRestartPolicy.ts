import { hasRestartPolicy } from '../composeServices.ts';
import { nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

export const noRestartPolicy: StaticRule = {
  id: 'no-restart-policy',
  severity: 'note',
  when: 'The master has no restart policy.',
  costs: 'What has crashed stays away until somebody looks, and after a reboot nothing runs.',
  fix: 'restart: unless-stopped, together with appendonly yes.',
  source: 'Docker documentation, "Start containers automatically"',
  unplayed: 'until-somebody-comes',
  find: ({ groups, compose }) =>
    groups
      .flatMap(({ master }) => {
        const service = compose?.origins.get(nameOf(master))?.instance.service;
        return service === undefined || hasRestartPolicy(service) ? [] : [service];
      })
      .slice(0, 1)
      .map((service) => ({
        at: service.at,
        message: `Docker does not start ${service.name} again: what has crashed stays away, and after a reboot nothing runs.`,
      })),
};
