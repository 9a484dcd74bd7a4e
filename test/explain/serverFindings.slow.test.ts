import { expect, test } from 'vitest';
import { explainRun } from '../../src/explain/explain.ts';
import { SERVER_SCENARIOS } from './serverScenarios.ts';

test.each(Object.entries(SERVER_SCENARIOS))('explain says: %s', (words, run) => {
  expect(JSON.stringify(explainRun(run(), 1).findings)).toContain(words);
});
