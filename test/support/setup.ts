/**
 * Global test setup. Fixes the fast-check seed (override it with FC_SEED=<integer>) and removes temporary
 * folders after each test file.
 */
import fc from 'fast-check';
import { afterAll } from 'vitest';
import { removeTemporaryFolders } from './temporaryFolder.ts';

fc.configureGlobal({ seed: Number(process.env.FC_SEED ?? 20_261_123) });
afterAll(removeTemporaryFolders);
