/** Whether what a node writes into its configuration file is there after a restart: whom it follows, or what a Sentinel knows. */
import { posix } from 'node:path';
import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { startOf } from '../../util/parsing/problems.ts';
import { isSpread } from '../compose/reading/swarm.ts';
import type { Origin } from '../compose/readNodes.ts';
import { hostPath, mountOf, realPath } from '../docker/files.ts';
import { readServerCall, type ServerCall } from '../docker/serverCall.ts';
import { isOwned } from './ownership.ts';
import { type LintContext, lineOf } from './site.ts';

/** Why it is not kept. */
export type Loss =
  /** There is no file: all of it stands on the command line. */
  | 'no-file'
  | 'read-only'
  /** Mounted alone: it can be written, but not replaced, as Redis does. */
  | 'mounted-alone'
  /** It belongs to another user than the process. */
  | 'not-owned'
  | 'command-line'
  /** Each start writes it anew. */
  | 'written-anew';

/** Of a Sentinel's id: hexadecimal digits. */
const ID_LENGTH = 40;

export interface Kept {
  readonly loss: Loss | null;
  /** What shows it. */
  readonly at: Position;
}

/** The configuration file of a server, as it sees it; null: none. */
export function configPathOf({ server }: Origin): string | null {
  const { configPath } = readServerCall(server.words, startOf(''));
  if (configPath === null || configPath === '-') return null;
  return realPath(server.files, posix.resolve(server.folder, configPath));
}

/** Where the file of a Sentinel lies, if it can write there: outside of its container, or in one with others; empty: nowhere. */
export function fileOf(site: LintContext, { node }: SentinelDraft): string {
  const origin = site.compose?.origins.get(node.name);
  const path = origin === undefined ? null : configPathOf(origin);
  if (path === null || node.configFile !== 'writable') return '';
  const mount = mountOf(origin!.server.files, path);
  if (mount === undefined) return `${origin!.place.name}:${path}`;
  if (mount.content !== null) return '';
  const { service } = origin!.place;
  const volume = service.volumes.get(mount.target);
  if (isSpread(service.yaml)) return '';
  return hostPath(mount, path) ?? (volume === undefined ? '' : `${volume}:${path}`);
}

/** What each Sentinel takes for its own id where another has noted that in the same file before it started (S-PERSIST-3). */
export function sharedIds(site: LintContext): ReadonlyMap<string, string> {
  const first = new Map<string, SentinelDraft>();
  const ids = new Map<string, string>();
  for (const sentinel of site.draft.sentinels) {
    const file = fileOf(site, sentinel);
    const { name, config } = first.get(file)?.node ?? sentinel.node;
    if (!first.has(file)) first.set(file, sentinel);
    else if (file !== '' && config.myId === '') {
      const id = Buffer.from(name).toString('hex').padEnd(ID_LENGTH, '0').slice(0, ID_LENGTH);
      for (const each of [name, sentinel.node.name]) ids.set(each, id);
    }
  }
  return ids;
}

function saysRole({ options }: ServerCall): boolean {
  return options.some(({ words }) => /^(?:replicaof|slaveof)$/i.test(words[0]!.text));
}

/** Nodes that run in no container are taken to keep their files. */
export function keptBy(site: LintContext, draft: RedisDraft | SentinelDraft): Kept {
  const { node } = draft;
  const origin = site.compose?.origins.get(node.name);
  const at = lineOf(draft, 'replicaof');
  // A server that asks the Sentinels at each start needs no note.
  if (origin === undefined || (node.kind === 'redis' && node.told === 'by-sentinels'))
    return { loss: null, at };
  const path = configPathOf(origin);
  if (path === null) return { loss: 'no-file', at };
  // It goes before the file, whatever that keeps.
  if (origin.keepsFile === false && saysRole(readServerCall(origin.server.words, at)))
    return { loss: 'command-line', at };
  const mount = mountOf(origin.server.files, path);
  if (node.configFile === 'read-only') return { loss: 'read-only', at: mount?.at ?? at };
  if (!isOwned(origin, path, mount)) return { loss: 'not-owned', at: mount?.at ?? at };
  if (node.configFile === 'not-replaceable') return { loss: 'mounted-alone', at: mount?.at ?? at };
  if (origin.keepsFile !== false) return { loss: null, at };
  return { loss: 'written-anew', at };
}
