import { expect, it } from 'vitest';
import { frontendsForWrites } from '../../../src/domain/deployment/platforms/proxy.ts';

const frontend = (name, text, serverCount = 3) => ({
  name,
  config: { backends: [{ name: 'servers', check: [{ do: 'expect', text }], servers: Array(serverCount) }] },
});

it.each([
  ['a check for the master', [frontend('a', 'role:master'), frontend('b', '+PONG')], ['a']],
  ['a check that ignores roles', [frontend('proxy', '+PONG')], ['proxy']],
  ['a check for replicas', [frontend('a', 'role:slave')], []],
  ['a name for reads', [frontend('redis-ro', '+PONG')], []],
  ['a single server', [frontend('a', '+PONG', 1)], []],
])('selects the frontends for writes, given %s', (_, proxies, names) => {
  expect(frontendsForWrites({ proxies }).map(({ name }) => name)).toEqual(names);
});
