import { expect, test } from 'vitest';
import { scriptNotExecutable } from '../../src/lint/rules/scriptNotExecutable.ts';
import { loadLintContext } from '../../src/verdict/check/loadLintContext.ts';
import { writeFiles } from '../support/inputFiles.ts';

test('a config file as the command of an official image need not be executable', () => {
  const cache = { image: 'redis:7.2', command: '/data/redis.conf', volumes: ['./cache:/data'] };
  const context = loadLintContext(
    writeFiles({
      'compose.yaml': JSON.stringify({ services: { cache } }),
      'cache/redis.conf': 'appendonly yes\n',
    }),
    {},
  );
  expect([...context.compose.origins.keys()]).toEqual(['cache']);
  expect(scriptNotExecutable.find(context)).toEqual([]);
});
