/**
 * Global test setup. Fixes the fast-check seed (override it with FC_SEED=<integer>) and removes temporary
 * folders after each test file.
 */
import { delimiter, dirname } from 'node:path';
import fc from 'fast-check';
import { afterAll } from 'vitest';
import { tuneV8ForManyRuns } from '../../src/cli/v8Flags.ts';
import { setFileOverrides } from '../../src/util/parsing/readFiles.ts';
import { processorSeconds } from './processorTime.ts';
import { HELM } from './programs.ts';
import { removeTemporaryFolders } from './temporaryFolder.ts';

const startSeconds = processorSeconds();
// For TEST_TIMES_FILE; see vitest.config.ts. vitest requires a pattern as the first parameter of a hook.
// biome-ignore lint/correctness/noEmptyPattern: see above
afterAll(({}, file) => {
  file.meta.processorSeconds = processorSeconds() - startSeconds;
});

tuneV8ForManyRuns();
// Commands would print annotations for GitHub.
delete process.env.GITHUB_ACTIONS;
process.env.PATH += `${delimiter}${dirname(HELM)}`;
fc.configureGlobal({ seed: Number(process.env.FC_SEED ?? 20_261_123) });
afterAll(removeTemporaryFolders);
// A command keeps piped input in memory for the life of its process.
afterAll(() => setFileOverrides(new Map()));
