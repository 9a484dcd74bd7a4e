import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CLI_REFERENCE_FILE, cliReference } from '../../scripts/generate/cli/cliReference.ts';

test('docs/reference/commands.md is current (npx tsx scripts/generate/cli.ts regenerates it)', () => {
  expect(readFileSync(CLI_REFERENCE_FILE, 'utf8')).toBe(cliReference());
});
