import { findBadHealthChecks } from '../healthChecks.ts';
import type { StaticRule } from '../rule.ts';

export const healthcheckWrong: StaticRule = {
  id: 'healthcheck-wrong',
  severity: 'warning',
  when: 'The health check ignores the reply, or has the wrong port, password or TLS options.',
  costs: 'Docker reports the wrong health status.',
  fix: 'Use redis-cli -p PORT ping | grep -q PONG, with the password and --tls if required.',
  source: 'redis-cli: its exit status is 0 for errors, too',
  notSimulated: 'outside-of-redis',
  find: ({ draft, compose }) => findBadHealthChecks([...draft.redis, ...draft.sentinels], compose),
};
