/** Writes docs/reference/commands.md, the reference of commands and flags. */
import { writeFileSync } from 'node:fs';
import { CLI_REFERENCE_FILE, cliReference } from './cli/cliReference.ts';

writeFileSync(CLI_REFERENCE_FILE, cliReference());
