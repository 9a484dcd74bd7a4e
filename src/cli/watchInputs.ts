/** `--watch`: repeats a command when a file that it read has changed. */
import { readdirSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { isInputError } from '../util/parsing/diagnostic.ts';
import { observeReads, type PathAccess } from '../util/parsing/readFiles.ts';
import type { CommandHost } from './command.ts';
import { printDiagnostics, printToStderr } from './printing.ts';
import { isStdoutClosed } from './standardStreams.ts';

/** Polling also sees a change during a run, a file that an editor replaces, and one on a network mount. */
const POLL_MS = 150;
/** A new file of another kind, such as an editor's backup, is no input unless a reader asks for it by name. */
const INPUT_NAME = /^[^.].*\.(?:conf|ya?ml)$/;

interface Read {
  readonly path: string;
  readonly access: PathAccess;
  state: string;
}

function stateOf(path: string, access: PathAccess): string {
  try {
    if (access === 'entries') return String(readdirSync(path).filter((name) => INPUT_NAME.test(name)));
    const stat = statSync(path);
    // The time of a folder changes with any file in it.
    if (stat.isDirectory()) return 'folder';
    return access === 'kind' ? 'file' : String([stat.ino, stat.size, stat.mtimeMs, stat.mode]);
  } catch {
    return 'missing';
  }
}

/** Updates the states, and returns the paths whose state was another. */
function refresh(reads: readonly Read[]): string[] {
  return reads.flatMap((read) => {
    const before = read.state;
    read.state = stateOf(read.path, read.access);
    return read.state === before ? [] : read.path;
  });
}

/** Waits until the files are at rest again, so that one edit of several files causes one run. */
async function nextChanges(reads: readonly Read[], stop: AbortSignal): Promise<string[]> {
  const changed = new Set<string>();
  while (!stop.aborted && !isStdoutClosed()) {
    await setTimeout(POLL_MS);
    const latest = refresh(reads);
    if (latest.length === 0 && changed.size > 0) return [...changed];
    for (const path of latest) changed.add(path);
  }
  return [];
}

/**
 * Returns after Ctrl-C. Bad input is reported, and waits for its correction.
 * @param written the files and folders that `work` writes
 */
export async function watchInputs(
  { output, interrupted }: Pick<CommandHost, 'output' | 'interrupted'>,
  written: readonly string[],
  work: () => unknown,
): Promise<void> {
  const isWritten = ({ path }: Read) =>
    written.some((each) => join(path, sep).startsWith(join(resolve(each), sep)));
  for (;;) {
    const reads = new Map<string, Read>();
    observeReads((name, access) => {
      const path = resolve(name);
      if (!reads.has(access + path)) reads.set(access + path, { path, access, state: stateOf(path, access) });
    });
    try {
      await work();
    } catch (error) {
      // No edit of a file corrects an option.
      if (!isInputError(error) || error.diagnostics.every(({ at }) => at.file.startsWith('--'))) throw error;
      printDiagnostics(output, error.diagnostics);
    } finally {
      observeReads(null);
    }
    refresh([...reads.values()].filter(isWritten));
    if (!interrupted.aborted) printToStderr(output, 'Watching for changes. Ctrl-C ends.');
    const [first, ...others] = await nextChanges([...reads.values()], interrupted);
    if (first === undefined) return;
    if (output.out.isTTY) output.out.write('\x1b[2J\x1b[H');
    printToStderr(
      output,
      `\n${relative('.', first) || '.'}${others.length > 0 ? ` and ${others.length} more` : ''} changed.`,
    );
  }
}
