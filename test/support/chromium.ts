/** Locates a Chromium executable for browser tests. The path is null if none is installed. */
import { existsSync } from 'node:fs';

const CANDIDATE_PATHS = [
  process.env.CHROMIUM ?? '',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
];

export const chromiumPath: string | null =
  CANDIDATE_PATHS.find((path) => path !== '' && existsSync(path)) ?? null;
