import { expect, test } from 'vitest';
import { failsFurtherCheck, type VariantTest } from '../../../../src/commands/explore/yearly/testVariant.ts';

const failing = (checks: string[]): VariantTest => ({
  failure: { main: checks[0]! },
  failedChecks: async () => checks,
  knownFailures: async () => [],
});

test.each([
  [['keeps-data'], ['takes-over', 'keeps-data'], false],
  [['keeps-data', 'takes-over'], ['keeps-data'], true],
])(
  'a variant that fails %j, where the files fail %j, has a failure of its own: %s',
  async (own, shared, result) => {
    expect(await failsFurtherCheck(failing(own), failing(shared))).toBe(result);
  },
);
