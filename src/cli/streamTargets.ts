/** Reads a target that is standard input or a pipe, as in `helm template … | sentinelsim check -`. */

import { resolve } from 'node:path';
import { isatty } from 'node:tty';
import { currentFileOverrides, setFileOverrides } from '../util/parsing/readFiles.ts';
import { descriptorOf } from '../util/parsing/streamPaths.ts';
import type { Command, CommandRequest } from './command.ts';
import { readStream } from './readStream.ts';
import { UsageError } from './usageError.ts';

/** Later reads of the path find the text in memory. Nothing is written, because manifests hold Secrets. */
export function keepInMemory(path: string, text: string): void {
  setFileOverrides(new Map([...currentFileOverrides(), [resolve(path), text]]));
}

/** `paths` are the request's files that are streams. */
export function readStreamTargets(command: Command, request: CommandRequest, paths: readonly string[]): void {
  const flags = command.flagsNeedingFiles?.(request);
  if (flags)
    throw new UsageError(
      `error: ${flags} need files, not a pipe\nFix: Save the manifests in a file, and pass the file.`,
    );
  for (const path of new Set(paths)) {
    const descriptor = descriptorOf(path)!;
    if (descriptor === 0 && command.readsCommandsFromInput)
      throw new UsageError(
        `error: ${command.name} reads its commands from standard input\nFix: Pass a file, or <(helm template …).`,
      );
    const hint = `Pipe in manifests, as in helm template CHART | sentinelsim ${request.command} -`;
    if (isatty(descriptor)) throw new UsageError(`error: nothing is piped in. ${hint}`);
    keepInMemory(path, readStream(descriptor, hint).text);
  }
}
