/**
 * Determines whether a node's rewrites of its config file (a server's role, a Sentinel's state) survive a
 * restart.
 */

import type { RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import { refusesConfigFile, serverHas } from '../domain/deployment/versions/versions.ts';
import { configPathOf } from '../input/compose/lifecycles.ts';
import { isSpread } from '../input/compose/parser/swarm.ts';
import { hostPath, mountOf } from '../platforms/containers/containerFiles.ts';
import { parseServerCommandLine, type ServerCommandLine } from '../platforms/containers/serverCommandLine.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { isWritableByServer } from './fileOwnership.ts';
import { directivePosition, type LintContext } from './lintContext.ts';
import { podConfigFile } from './podDetails.ts';

/** The reason why config rewrites are lost. */
export type RewriteLoss =
  /** There is no config file: all options are on the command line. */
  | 'no-file'
  | 'read-only'
  /** A Sentinel cannot create a file beside its config file. */
  | 'closed-folder'
  /**
   * The file is a single-file bind mount: it can be written to, but not replaced by a rename as Redis does.
   */
  | 'mounted-alone'
  /** The file belongs to another user than the one running the process. */
  | 'not-owned'
  | 'command-line'
  /** Every start regenerates the file. */
  | 'written-anew';

/** Length of a Sentinel id in hexadecimal digits. */
const ID_LENGTH = 40;

export interface ConfigPersistence {
  readonly loss: RewriteLoss | null;
  /** The position to report, such as the mount that causes the loss. */
  readonly at: Position;
}

/**
 * Returns a key for a Sentinel's writable config file, equal for Sentinels that share the file through a
 * mount or a container. Empty if the file is not writable or cannot be shared.
 */
export function sentinelConfigKey(context: LintContext, { node }: SentinelDraft): string {
  const origin = context.compose?.origins.get(node.name);
  const path = origin === undefined ? null : configPathOf(origin);
  if (path === null || node.configFile !== 'writable') return '';
  const mount = mountOf(origin!.server.files, path);
  const { service, name, machine = '' } = origin!.instance;
  if (mount === undefined) return `${machine}:${name}:${path}`;
  if (mount.content !== null) return '';
  const volume = service.volumes.get(mount.target);
  if (isSpread(service.yaml)) return '';
  const file = hostPath(mount, path) ?? (volume === undefined ? null : `${volume}:${path}`);
  return file === null ? '' : `${machine}:${file}`;
}

/**
 * Whether a Sentinel's container writes the config file anew just before the Sentinel reads it, which erases
 * the id that another container's Sentinel saved there.
 */
export function replacesSharedFile({ compose, draft }: LintContext, { node }: SentinelDraft): boolean {
  const origin = compose?.origins.get(node.name);
  const neighbours = draft.sentinels.filter(
    (other) => compose?.origins.get(other.node.name)?.instance === origin?.instance,
  );
  return origin?.keepsFile === false && neighbours.length === 1;
}

/**
 * Maps Sentinel name → id for Sentinels that share a config file: each reads the id that the first one wrote
 * there (S-PERSIST-3).
 */
export function sharedSentinelIds(context: LintContext): ReadonlyMap<string, string> {
  const first = new Map<string, SentinelDraft>();
  const ids = new Map<string, string>();
  for (const sentinel of context.draft.sentinels) {
    const file = sentinelConfigKey(context, sentinel);
    const { name, config } = first.get(file)?.node ?? sentinel.node;
    if (!first.has(file)) first.set(file, sentinel);
    else if (file !== '' && config.myId === '' && !replacesSharedFile(context, sentinel)) {
      const id = Buffer.from(name).toString('hex').padEnd(ID_LENGTH, '0').slice(0, ID_LENGTH);
      for (const each of [name, sentinel.node.name]) ids.set(each, id);
    }
  }
  return ids;
}

function setsRole({ options }: ServerCommandLine): boolean {
  return options.some(({ words }) => /^(?:replicaof|slaveof)$/i.test(words[0]!.text));
}

/**
 * Returns whether a node's config rewrites survive a restart. Nodes outside containers are assumed to keep
 * their files.
 */
export function configPersistenceOf(
  context: LintContext,
  draft: RedisDraft | SentinelDraft,
): ConfigPersistence {
  const { node } = draft;
  const origin = context.compose?.origins.get(node.name);
  const at = directivePosition(draft, 'replicaof');
  const inPod = podConfigFile(context, draft);
  // What else a restarted pod keeps is left to the simulation.
  if (inPod !== undefined && node.configFile === 'read-only' && node.kind === 'sentinel')
    return { loss: 'read-only', at: inPod.mount?.at ?? at };
  const hasClosedFolder = node.kind === 'sentinel' && node.hasClosedFolder && node.configFile !== 'read-only';
  if (hasClosedFolder && refusesConfigFile(node)) return { loss: 'closed-folder', at };
  // A server that asks the Sentinels for the master on every start does not need to persist its role.
  if (origin === undefined || (node.kind === 'redis' && node.told === 'by-sentinels'))
    return { loss: null, at };
  const path = configPathOf(origin);
  if (path === null) return { loss: 'no-file', at };
  // A role on the command line overrides the file.
  if (origin.keepsFile === false && setsRole(parseServerCommandLine(origin.server.words, at)))
    return { loss: 'command-line', at };
  const mount = mountOf(origin.server.files, path);
  if (node.configFile === 'read-only') return { loss: 'read-only', at: mount?.at ?? at };
  if (!isWritableByServer(origin, path, mount)) return { loss: 'not-owned', at: mount?.at ?? at };
  if (node.configFile === 'not-replaceable') return { loss: 'mounted-alone', at: mount?.at ?? at };
  if (hasClosedFolder && serverHas(node.server, 'rewritesByRename')) return { loss: 'closed-folder', at };
  if (origin.keepsFile !== false) return { loss: null, at };
  return { loss: 'written-anew', at };
}
