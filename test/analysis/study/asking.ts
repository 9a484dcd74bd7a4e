/** Builds studies of the example deployment, as the command line would. */
import { readDimension } from '../../../src/analysis/study/dimensions.ts';
import { planStudy } from '../../../src/analysis/study/plan.ts';
import type { Study } from '../../../src/analysis/study/study.ts';
import type { Question } from '../../../src/analysis/study/studyFile.ts';

export const EXAMPLE = 'examples/redis-ha';

export function asked(vary: readonly string[], overrides: Partial<Question> = {}): Question {
  return {
    question: null,
    sources: [{ path: EXAMPLE, reading: {} }],
    dimensions: vary.map((text) => readDimension(text, [])!),
    namedVariants: [],
    faults: null,
    require: [],
    application: null,
    ...overrides,
  };
}

export function studyOf(vary: readonly string[], overrides: Partial<Question> = {}, runs = 200): Study {
  return planStudy(asked(vary, overrides), { seed: 1, runs, timeMs: null, build: 'test', command: '' });
}
