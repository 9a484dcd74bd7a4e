/** Reads a server's configuration at startup, to the extent that the container's startup depends on it. */
import { posix } from 'node:path';
import { fileStart } from '../../util/parsing/problems.ts';
import { failedStart, type StartedServer, type StartResult } from './container.ts';
import { FileError, readFile } from './containerFiles.ts';
import { parseServerCommandLine, type ServerCommandLine } from './serverCommandLine.ts';

export interface StartedConfig extends ServerCommandLine {
  /** The absolute path of the configuration file. Null if there is none. */
  readonly path: string | null;
  /** The file's text; empty if it cannot be read. */
  readonly text: string;
}

export function startedConfigOf({ words, folder, files }: StartedServer): StartedConfig {
  const call = parseServerCommandLine(words, fileStart(''));
  const path =
    call.configPath === null || call.configPath === '-' ? null : posix.resolve(folder, call.configPath);
  let text = '';
  try {
    if (path !== null) text = readFile(files, path).text;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
  }
  return { ...call, path, text };
}

/** Whether the server daemonizes. The last `daemonize` setting wins. */
export function isDaemon(server: StartedServer): boolean {
  const { text, options } = startedConfigOf(server);
  const fromFile = [...text.matchAll(/^\s*daemonize\s+"?(\w+)/gim)].map(([, value]) => value);
  const fromOptions = options
    .filter(({ words }) => words[0]!.text === 'daemonize')
    .map(({ words }) => words[1]?.text);
  return /^yes$/i.test([...fromFile, ...fromOptions].at(-1) ?? '');
}

/**
 * The start result of a container whose first process is this server. If the server daemonizes, Docker stops
 * the container.
 */
export function startAsMainProcess(server: StartedServer): StartResult {
  return isDaemon(server)
    ? failedStart({ why: 'daemon', program: posix.basename(server.words[0]!) })
    : { servers: [{ ...server, isAlone: true }], failure: null };
}
