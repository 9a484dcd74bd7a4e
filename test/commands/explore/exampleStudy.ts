/** Builds studies of the example deployment, as the command line would. */
import { parseDimension } from '../../../src/commands/explore/shared/dimensions.ts';
import type { Study } from '../../../src/commands/explore/shared/studyDefinition.ts';
import type { StudyRequest } from '../../../src/commands/explore/shared/studyFile.ts';
import { planStudy } from '../../../src/commands/explore/yearly/planStudy.ts';

export const EXAMPLE = 'examples/redis-ha';

export function exampleRequest(vary: readonly string[], overrides: Partial<StudyRequest> = {}): StudyRequest {
  return {
    question: null,
    sources: [{ path: EXAMPLE, reading: {} }],
    dimensions: vary.map((text) => parseDimension(text, [])!),
    namedVariants: [],
    faults: null,
    require: [],
    application: null,
    ...overrides,
  };
}

export function exampleStudy(
  vary: readonly string[],
  overrides: Partial<StudyRequest> = {},
  runs = 200,
): Study {
  return planStudy(exampleRequest(vary, overrides), {
    seed: 1,
    runs,
    timeMs: null,
    build: 'test',
    command: '',
  });
}
