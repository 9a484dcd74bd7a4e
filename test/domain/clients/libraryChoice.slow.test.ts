/** Which version of a library a name means. */
import { expect, test } from 'vitest';
import { chooseLibrary, libraryLabel } from '../../../src/domain/clients/libraryChoice.ts';
import { parseApplication } from '../../../src/experiment/runner/applications.ts';

const NO_PROJECT = { used: [] };
const PROJECT = { used: [{ library: 'redis-py', version: '5.2', service: 'app' }] };

test.each([
  ['redis-py', 'file', 'redis-py 4.3'],
  ['redis-py', NO_PROJECT, 'redis-py 8.2'],
  ['redis-py', PROJECT, 'redis-py 5.2'],
  ['redis-py@7', PROJECT, 'redis-py 7.4'],
  ['redis-py@9.0', 'file', 'redis-py 8.2 (nearest to 9.0)'],
  ['celery', PROJECT, 'Celery on redis-py 5.2'],
  ['spring-boot@3.4', NO_PROJECT, 'Spring Boot on lettuce 6.4'],
])('%s in %j is %s', (name, origin, label) => {
  expect(libraryLabel(chooseLibrary(name, origin))).toBe(label);
});

test.each(['redis-py@new', 'redis-py@', 'sidekiq@6', 'constructor'])('%s is refused', (name) => {
  expect(() => parseApplication(name, NO_PROJECT)).toThrow(/not simulated/);
});

test('the name of a client has no password', () => {
  const { name } = parseApplication(`ioredis { password: "a, b", sentinelPassword: c d, db: 1 }`, NO_PROJECT);
  expect(name).toBe('ioredis 6.2 { password: HIDDEN, sentinelPassword: HIDDEN, db: 1 }');
});
