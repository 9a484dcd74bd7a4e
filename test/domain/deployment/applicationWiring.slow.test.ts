import { expect, test } from 'vitest';
import { loginOf } from '../../../src/domain/deployment/applicationWiring.ts';

const at = { file: 'compose.yaml', line: 1, column: 1 };

test.each([
  [{ REDIS_URL: 'redis+sentinel://s1:26379,s2:26379/orders/0' }, ['orders']],
  [{ REDIS_URL: 'sentinel://s1:26379/0' }, []],
  [{ REDIS_URL: 's1:26379', REDIS_MASTER_NAME: 'orders' }, ['orders']],
  [{ REDIS_URL: 's1:26379', WEBMASTER_NAME: 'bob', DATABASE_URL: 'oracle://db?service_name=ORCL' }, []],
])('the master names in %j', (environment, names) => {
  const variables = Object.entries(environment).map(([name, value]) => ({ name, value, at }));
  const { masterNames } = loginOf(variables, 'REDIS_URL', () => false);
  expect(masterNames.map(({ value }) => value)).toEqual(names);
});
