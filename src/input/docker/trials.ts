/** What can only be learned by starting a container again: whether a server's file outlives a restart, and which variables do nothing. */
import { type ConfLine, parseLines } from '../../domain/deployment/confFile.ts';
import type { Container, Lessons, Start, StartedServer } from './container.ts';
import { FileError, writeFile } from './files.ts';
import { configOf } from './startedConfig.ts';

/** A master that no file names: from TEST-NET-1. */
const OTHER_MASTER = 'replicaof 192.0.2.1 1';
const NOTE = '# written by the server';
const FOLLOWS = /^\s*(?:replicaof|slaveof)\s.*$/gim;

/** As after a failover: a server is told whom it follows, a Sentinel notes what it knows. */
function rewritten(server: StartedServer): string {
  const { kind, text } = configOf(server);
  return `${kind === 'redis' ? text.replace(FOLLOWS, '') : text}\n${kind === 'redis' ? OTHER_MASTER : NOTE}\n`;
}

function restarted(container: Container, { servers }: Start): Container {
  const last = servers.at(-1)!.files;
  const files = { ...last, written: new Map(last.written), read: new Set<string>() };
  for (const server of servers) {
    const { path } = configOf(server);
    try {
      if (path !== null) writeFile(files, path, rewritten(server));
    } catch (error) {
      // It could not write there either.
      if (!(error instanceof FileError)) throw error;
    }
  }
  return { ...container, build: [], files };
}

/** The last line that says whom a server follows counts, and those of the command line come after the file. */
function isKept(server: StartedServer | undefined): boolean {
  if (server === undefined) return false;
  const { kind, path, text, options } = configOf(server);
  if (kind === 'sentinel') return text.includes(NOTE);
  const lines: readonly ConfLine[] = [...parseLines(text, path ?? '', []), ...options];
  const follows = lines.findLast(({ words }) => /^(?:replicaof|slaveof)$/i.test(words[0]!.text));
  return follows?.text === OTHER_MASTER;
}

/** What a container comes to: its servers as called, with their files, and whom it asks for what. */
function outcomeOf(start: Start | null): string {
  const servers = start?.servers.map((server) => [server.words, configOf(server).text]) ?? null;
  return JSON.stringify([servers, start?.questions ?? []]);
}

function isIn(outcome: string, value: string): boolean {
  const text = value.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  return value === '' || new RegExp(`(?<![\\w.-])${text}(?![\\w.-])`).test(outcome);
}

/** With other values, or without the variables. */
function withOthers(
  container: Container,
  { servers }: Start,
  names: readonly string[],
  isWithout = false,
): Container {
  const environment = new Map(container.call.environment);
  for (const name of names) {
    if (isWithout) environment.delete(name);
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

/** Gives containers to start, and takes what became of them; null: it cannot be told. */
export function* trialsOf(container: Container, first: Start): Generator<Container, Lessons, Start | null> {
  const again = yield restarted(container, first);
  // A file that is not there cannot tell.
  const isThere = (server: StartedServer) => configOf(server).text !== '' || configOf(server).path === null;
  const keepsFile = first.servers.map(
    (server, place) => again === null || !isThere(server) || isKept(again.servers[place]),
  );
  const outcome = outcomeOf(first);
  // A value that is in force is no news, wherever it comes from.
  const names = (container.tried ?? []).filter(
    (name) => !isIn(outcome, container.call.environment.get(name)!),
  );
  let idle: readonly string[] = names;
  // Of some a script asks only whether they are there.
  for (const isWithout of [false, true]) {
    if (idle.length === 0) break;
    if (outcomeOf(yield withOthers(container, first, idle, isWithout)) === outcome) continue;
    const alone: string[] = [];
    for (const name of idle.length === 1 ? [] : idle) {
      if (outcomeOf(yield withOthers(container, first, [name], isWithout)) === outcome) alone.push(name);
    }
    idle = alone;
  }
  return { keepsFile, idle };
}
