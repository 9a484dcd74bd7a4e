import { expect, test } from 'vitest';
import { dataLossOnRestart } from '../../src/lint/rules/dataLossOnRestart.ts';
import { findAll } from '../../src/lint/runRules.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { writeFiles } from '../support/inputFiles.ts';

test.each([
  [(port) => `dir .\ndbfilename ${port}.rdb`, true],
  [(port) => `dir /data\ndbfilename ${port}.rdb`, true],
  [(port) => `dir /data/${port}\ndbfilename ${port}.rdb`, false],
  [(port) => `dbfilename ${port}.rdb\nappendfilename ${port}.aof`, false],
])('the advice on the AOF never makes servers append to one file: %#', (linesOf, isShared) => {
  const context = loadLintContext(
    writeFiles({
      'redis-1.conf': `port 7001\n${linesOf(7001)}\n`,
      'redis-2.conf': `port 7002\nreplicaof 127.0.0.1 7001\n${linesOf(7002)}\n`,
      'sentinel.conf': 'sentinel monitor m 127.0.0.1 7001 1\n',
    }),
    {},
  );
  const [{ fix, repairs }] = findAll(context, [dataLossOnRestart], () => true);
  expect(fix.includes('own appendfilename')).toBe(isShared);
  expect(repairs.some(({ plan }) => plan(context)?.steps?.includes('enable-aof'))).toBe(!isShared);
});
