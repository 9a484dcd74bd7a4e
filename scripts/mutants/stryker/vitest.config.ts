/**
 * Vitest configuration for Stryker: the model tests and a few property runs, fastest first. Excludes tests
 * that take many seconds.
 */
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const SLOW_TESTS = [
  'redis/folding',
  'run/lostWrites',
  'run/timeline',
  'redis/underSentinel',
  'stryker/properties',
];

/** Runs fast test files first, because a mutant's run stops at the first failing test. */
class FastFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => SLOW_TESTS.findIndex((part) => moduleId.includes(part));
    return [...files].sort((a, b) => rank(a) - rank(b) || a.moduleId.localeCompare(b.moduleId));
  }
}

export default defineConfig({
  test: {
    include: [
      'test/{models,engine}/**/*.test.ts',
      'test/domain/deployment/confFile.slow.test.ts',
      'test/load/badInput.slow.test.ts',
      'test/simulation/run/{actionDelays,timelineActions,lostWrites.slow}.test.ts',
      'scripts/mutants/stryker/properties.test.ts',
    ],
    setupFiles: ['test/support/setup.ts'],
    sequence: { sequencer: FastFirstSequencer },
    tags: [{ name: 'long' }],
    testTimeout: 300_000,
  },
});
