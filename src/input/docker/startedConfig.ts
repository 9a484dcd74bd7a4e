/** The configuration of a server at the moment when it starts, as far as its start depends on it. */
import { posix } from 'node:path';
import { startOf } from '../../util/parsing/problems.ts';
import { failed, type Start, type StartedServer } from './container.ts';
import { FileError, readFile } from './files.ts';
import { readServerCall, type ServerCall } from './serverCall.ts';

export interface StartedConfig extends ServerCall {
  /** Null: it has no file. */
  readonly path: string | null;
  /** Empty where nothing can be read. */
  readonly text: string;
}

export function configOf({ words, folder, files }: StartedServer): StartedConfig {
  const call = readServerCall(words, startOf(''));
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

/** Whether it goes into the background by itself: the last line that says so counts. */
export function isDaemon(server: StartedServer): boolean {
  const { text, options } = configOf(server);
  const own = [...text.matchAll(/^\s*daemonize\s+"?(\w+)/gim)].map(([, value]) => value);
  const given = options
    .filter(({ words }) => words[0]!.text === 'daemonize')
    .map(({ words }) => words[1]?.text);
  return /^yes$/i.test([...own, ...given].at(-1) ?? '');
}

/** Of a container whose first process it is: Docker ends all others with that one. */
export function startAlone(server: StartedServer): Start {
  return isDaemon(server)
    ? failed({ why: 'daemon', program: posix.basename(server.words[0]!) })
    : { servers: [server], failure: null };
}
