#!/usr/bin/env node
/** Entry point of the `sentinelsim` command. */
import * as nodeModule from 'node:module';
import { tuneV8ForFewRuns } from './cli/v8Flags.ts';

// V8's flags are part of the compile cache's key, so they are set first.
tuneV8ForFewRuns();
// Node 22.8 and later have a compile cache. It covers only modules that are loaded after this call.
(nodeModule as { enableCompileCache?: () => void }).enableCompileCache?.();
const { main } = await import('./main.ts');
process.exitCode = await main(process.argv.slice(2));
