/** `--watch`: repeats a command when something that it read or looked for has changed. */
import { fstatSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { commitOutputs, discardOutputs } from '../util/files/outputFiles.ts';
import { isInputError } from '../util/parsing/diagnostic.ts';
import { pathKind, startRecordingPaths } from '../util/parsing/readFiles.ts';
import { isWithin } from '../util/paths.ts';
import { fingerprintOf } from '../util/readCache.ts';
import { type RecordedRead, repeatRead } from '../util/recordedReads.ts';
import type { CommandHost } from './command.ts';
import { printDiagnostics, printToStderr } from './printing.ts';
import { isStdoutClosed } from './standardStreams.ts';

/** Polling also sees a change during a run, a file that an editor replaces, and one on a network mount. */
const POLL_MS = 150;
/** In a large repository, polling takes at most this share of the time. */
const POLL_SHARE = 0.2;
/** Hidden files, backups and logs are no input, unless a reader asks for one by name. */
const SCRATCH_NAME = /^#|^\.(?!env)|~$|\.(?:bak|orig|swp|tmp|log)$/;
/** A folder above the target, such as a home folder, changes for other reasons. */
const CONFIG_NAME = /\.(?:conf|ya?ml)$/;
const OUTPUT_NAME = /\.(?:txt|out|err|log)$/;

interface WatchedInput {
  readonly path: string;
  readonly currentState: () => string;
  state: string;
}

/** `folder` is that of the target. `written` are left out of the folders that contain them. */
function watched(read: RecordedRead, folder: string, written: readonly string[]): WatchedInput {
  const { name, args } = read;
  const path = resolve(String(args[0]));
  const isAbove = isWithin(folder, path) && !isWithin(path, folder);
  const isInput = (entry: string): boolean =>
    (!isAbove || CONFIG_NAME.test(entry)) &&
    !SCRATCH_NAME.test(entry) &&
    !written.some((each) => isWithin(each, join(path, entry)));
  const stateOf = (result: unknown): string => {
    if (name === 'entries') return String((result as string[]).filter(isInput));
    // The hint of a failed read names similar files, such as a backup.
    return fingerprintOf((result as { readonly error?: string }).error ?? result);
  };
  return { path, currentState: () => stateOf(repeatRead({ name, args })), state: stateOf(read.result) };
}

/** A search of the repository also reads the file that takes our output, which must not cause another run. */
function mayBeOwnOutput(path: string): boolean {
  if (OUTPUT_NAME.test(path)) return true;
  try {
    const { dev, ino } = statSync(path);
    return [1, 2]
      .map((descriptor) => fstatSync(descriptor))
      .some((own) => own.dev === dev && own.ino === ino);
  } catch {
    return false;
  }
}

/** Updates the states, and returns the paths whose state was another. */
function refresh(reads: readonly WatchedInput[]): string[] {
  return reads.flatMap((read) => {
    const before = read.state;
    read.state = read.currentState();
    return read.state === before ? [] : read.path;
  });
}

/** Waits until the files are at rest again, so that one edit of several files causes one run. */
async function nextChanges(reads: readonly WatchedInput[], stop: AbortSignal): Promise<string[]> {
  const changed = new Set<string>();
  let pauseMs = POLL_MS;
  while (!stop.aborted && !isStdoutClosed()) {
    await setTimeout(pauseMs);
    const startMs = performance.now();
    const latest = refresh(reads);
    pauseMs = Math.max(POLL_MS, (performance.now() - startMs) / POLL_SHARE);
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
  target: string,
  written: readonly string[],
  work: () => unknown,
): Promise<void> {
  const folder = pathKind(target) === 'file' ? dirname(target) : target;
  for (;;) {
    const endRecording = startRecordingPaths();
    let reads: WatchedInput[];
    try {
      await work();
      commitOutputs();
    } catch (error) {
      // No edit of a file corrects an option.
      if (!isInputError(error) || error.diagnostics.every(({ at }) => at.file.startsWith('--'))) throw error;
      printDiagnostics(output, error.diagnostics);
    } finally {
      discardOutputs();
      reads = endRecording().map((read) => watched(read, folder, written));
    }
    if (!interrupted.aborted) printToStderr(output, 'Watching for changes. Ctrl-C ends.');
    // Also gives `tee` the time to write.
    await setTimeout(POLL_MS);
    refresh(reads.filter(({ path }) => mayBeOwnOutput(path) || written.some((each) => isWithin(path, each))));
    const [first, ...others] = await nextChanges(reads, interrupted);
    if (first === undefined) return;
    if (output.out.isTTY) output.out.write('\x1b[2J\x1b[H');
    printToStderr(
      output,
      `\n${relative('.', first) || '.'}${others.length > 0 ? ` and ${others.length} more` : ''} changed.`,
    );
  }
}
