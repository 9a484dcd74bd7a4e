/**
 * Starts a container again to find out whether a server's rewritten configuration survives a restart, and
 * which variables have no effect.
 */
import { type ConfLine, parseLines } from '../../domain/deployment/config/confFile.ts';
import { entryPointOf } from '../../domain/deployment/versions/entryPointTable.ts';
import type { Container, StartedServer, StartResult, TrialResults } from './container.ts';
import { FileError, writeFile } from './containerFiles.ts';
import { startedConfigOf } from './startedConfig.ts';

/**
 * A marker that shows whether a rewritten file survives a restart. No real configuration uses this address
 * (TEST-NET-1).
 */
const MARKER_REPLICAOF = 'replicaof 192.0.2.1 1';
const MARKER_COMMENT = '# written by the server';
const REPLICAOF_LINES = /^\s*(?:replicaof|slaveof)\s.*$/gim;

/** The lines that a rewrite saves for the modules of the command line. */
function moduleLinesOf(server: StartedServer, { placement }: Container): string[] {
  const bundled = server.isFromEntryPoint ? entryPointOf(placement.version ?? undefined).modules : [];
  return [
    ...startedConfigOf(server).options.flatMap(({ text }) => (/^loadmodule /i.test(text) ? text : [])),
    ...bundled.map((path) => `loadmodule ${path}`),
  ];
}

/** The configuration as rewritten after a failover, with a marker line. */
function rewrittenConfig(server: StartedServer, container: Container): string {
  const { kind, text } = startedConfigOf(server);
  const lines =
    kind === 'redis'
      ? [text.replace(REPLICAOF_LINES, ''), MARKER_REPLICAOF, ...moduleLinesOf(server, container)]
      : [text];
  return `${lines.join('\n')}\n${MARKER_COMMENT}\n`;
}

/** Without modules, the marker decides, because `--change` may choose a version that has some. */
function keepsModuleLines(restarted: StartedServer, container: Container): boolean {
  const [lines, saved] = [startedConfigOf(restarted).text.split('\n'), moduleLinesOf(restarted, container)];
  return (saved.length > 0 ? saved : [MARKER_COMMENT]).some((line) => lines.includes(line));
}

function restartedContainer(container: Container, { servers }: StartResult): Container {
  const last = servers.at(-1)!.files;
  const files = { ...last, written: new Map(last.written), read: new Set<string>() };
  for (const server of servers) {
    const { path } = startedConfigOf(server);
    try {
      if (path !== null) writeFile(files, path, rewrittenConfig(server, container));
    } catch (error) {
      // Ignore a failed write: the real server could not have rewritten the file either.
      if (!(error instanceof FileError)) throw error;
    }
  }
  return { ...container, build: [], files };
}

/**
 * Whether the rewrite is still in effect after the restart. The last `replicaof` wins, and command-line
 * options come after the file.
 */
function survivesRestart(server: StartedServer | undefined): boolean {
  if (server === undefined) return false;
  const { kind, path, text, options } = startedConfigOf(server);
  if (kind === 'sentinel') return text.includes(MARKER_COMMENT);
  const lines: readonly ConfLine[] = [...parseLines(text, path ?? '', []), ...options];
  const replicaof = lines.findLast(({ words }) => /^(?:replicaof|slaveof)$/i.test(words[0]!.text));
  return replicaof?.text === MARKER_REPLICAOF;
}

/**
 * A comparable fingerprint of a start: the servers' command lines and configuration files, and the script's
 * queries.
 */
function fingerprintOf(start: StartResult | null): string {
  const servers = start?.servers.map((server) => [server.words, startedConfigOf(server).text]) ?? null;
  return JSON.stringify([servers, start?.queries ?? []]);
}

function containsValue(fingerprint: string, value: string): boolean {
  const text = value.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  return value === '' || new RegExp(`(?<![\\w.-])${text}(?![\\w.-])`).test(fingerprint);
}

/** A fresh container in which the named variables have different values or, with `unset`, are removed. */
function withChangedVariables(
  container: Container,
  { servers }: StartResult,
  names: readonly string[],
  unset = false,
): Container {
  const environment = new Map(container.call.environment);
  for (const name of names) {
    if (unset) environment.delete(name);
    else environment.set(name, `${environment.get(name) ?? ''}7`);
  }
  const { files } = servers.at(-1)!;
  return {
    ...container,
    build: [],
    files: { ...files, written: new Map(), read: new Set() },
    call: { ...container.call, environment },
  };
}

/**
 * Runs the extra starts as a generator: it yields each container to start, and the caller passes back the
 * start result, or null if that is unknown.
 */
export function* startupTrials(
  container: Container,
  first: StartResult,
): Generator<Container, TrialResults, StartResult | null> {
  const restart = yield restartedContainer(container, first);
  // If the configuration file is missing or empty, the restart shows nothing, so no lost rewrite is reported.
  const hasConfig = (server: StartedServer) =>
    startedConfigOf(server).text !== '' || startedConfigOf(server).path === null;
  const keepsFile = first.servers.map(
    (server, index) => restart === null || !hasConfig(server) || survivesRestart(restart.servers[index]),
  );
  const keepsModules = restart?.servers.map((server) => keepsModuleLines(server, container)) ?? [];
  const fingerprint = fingerprintOf(first);
  // A variable whose value appears in the servers' command lines, their configuration or the script's queries
  // counts as used, even if the value came from elsewhere.
  const names = (container.trialVariables ?? []).filter(
    (name) => !containsValue(fingerprint, container.call.environment.get(name)!),
  );
  let unused: readonly string[] = names;
  // Also try unsetting, because a script may only test whether a variable is set.
  for (const unset of [false, true]) {
    if (unused.length === 0) break;
    if (fingerprintOf(yield withChangedVariables(container, first, unused, unset)) === fingerprint) continue;
    const stillUnused: string[] = [];
    for (const name of unused.length === 1 ? [] : unused) {
      if (fingerprintOf(yield withChangedVariables(container, first, [name], unset)) === fingerprint)
        stillUnused.push(name);
    }
    unused = stillUnused;
  }
  return { keepsFile, keepsModules, unusedVariables: unused };
}
