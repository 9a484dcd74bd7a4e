#!/usr/bin/env node
/**
 * Starts the command line (`main.ts`, in one file) with what V8 made of that code in an earlier process: compiling it again would
 * take longer than most answers. V8 refuses what another version of it has made.
 */
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { cachedDataVersionTag } from 'node:v8';
import { Script } from 'node:vm';
import { tuneForOneAnswer } from './collector.ts';
import type { main } from './main.ts';

/** Beside this one; its name changes with what is in it. Set by scripts/bundle.ts. */
declare const MAIN_FILE: string;

type Main = (
  require: NodeJS.Require,
  module: { exports: unknown },
  moduleUrl: string,
  load: (name: string) => Promise<unknown>,
) => void;

function readIfThere(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch {
    return undefined;
  }
}

/** For the next process. Where the package cannot be written to, each compiles for itself. */
function keep(script: Script, file: string): void {
  const unfinished = `${file}.${process.pid}`;
  try {
    // Asks whether it may before it makes something to write.
    writeFileSync(unfinished, '', { flag: 'wx' });
    writeFileSync(unfinished, script.createCachedData());
    renameSync(unfinished, file);
  } catch {}
}

// V8 takes what was compiled under the same flags.
tuneForOneAnswer();
const moduleUrl = new URL(MAIN_FILE, import.meta.url).href;
const filename = fileURLToPath(moduleUrl);
// The rules of `check` are called by nothing else.
const user = process.argv[2] === 'check' ? 'check' : 'run';
const compiled = `${filename}.${user}.${cachedDataVersionTag()}.compiled`;
const script = new Script(readFileSync(filename, 'latin1'), { filename, cachedData: readIfThere(compiled) });
const module = { exports: {} as { main: typeof main } };
const load = (name: string) => import(name);
(script.runInThisContext() as Main)(createRequire(moduleUrl), module, moduleUrl, load);
process.exitCode = await module.exports.main(process.argv.slice(2), () => {
  if (script.cachedDataRejected !== false) keep(script, compiled);
});
