import { findBadHealthChecks } from '../healthChecks.ts';
import type { StaticRule } from '../rule.ts';

export const healthcheckWrong: StaticRule = {
  id: 'healthcheck-wrong',
  severity: 'warning',
  when: 'The health check does not look at the answer, or asks with the wrong port or password, or without TLS.',
  costs: 'Sick nodes count as healthy, or all as sick.',
  fix: 'redis-cli -p <port> ping | grep -q PONG, with the password or --tls where one is needed.',
  source: 'redis-cli: its exit status is 0 for errors, too',
  unplayed: 'outside-of-redis',
  find: ({ draft, compose }) => findBadHealthChecks([...draft.redis, ...draft.sentinels], compose),
};
