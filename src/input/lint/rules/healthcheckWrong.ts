import { wrongChecks } from '../healthChecks.ts';
import type { UnplayedRule } from '../rule.ts';

export const healthcheckWrong: UnplayedRule = {
  id: 'healthcheck-wrong',
  severity: 'warning',
  when: 'The health check does not look at the answer, or asks with the wrong port or password, or without TLS.',
  costs: 'Sick nodes count as healthy, or all as sick.',
  fix: 'redis-cli -p <port> ping | grep -q PONG, with the password or --tls where one is needed.',
  source: 'redis-cli: its exit status is 0 for errors, too',
  unplayed: 'outside-of-redis',
  find: ({ draft, compose }) => wrongChecks([...draft.redis, ...draft.sentinels], compose),
};
