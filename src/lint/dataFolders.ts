/** Finds where Redis servers store their data, and whether that storage outlives the container. */

import { join, posix } from 'node:path';
import { machineOf } from '../domain/deployment/addressResolution.ts';
import type { RedisDraft } from '../domain/deployment/deploymentDraft.ts';
import { wouldShareAof } from '../domain/deployment/sharedAof.ts';
import { isSpread, placementKey } from '../input/compose/parser/swarm.ts';
import type { NodeOrigin } from '../input/compose/readNodes.ts';
import { dataPathOf } from '../input/compose/serverToNode.ts';
import { mountOf } from '../platforms/containers/containerFiles.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { deploymentOf, directivePosition, type LintContext } from './lintContext.ts';
import { podDataFolder } from './podDetails.ts';

export interface DataFolder {
  /**
   * Identifies the storage: the machine, the named volume or host folder, and the path inside it. Null if the
   * data is lost with the container.
   */
  readonly store: string | null;
  /** Position of the mount, or of the `dir` directive. */
  readonly at: Position | null;
}

export function containerDataFolder(origin: NodeOrigin, draft: RedisDraft): DataFolder {
  const folder = dataPathOf(origin, draft.node.config);
  const mount = mountOf(origin.server.files, folder);
  if (mount === undefined) return { store: null, at: null };
  const inside = posix.relative(mount.target, folder);
  const volume = origin.instance.service.volumes.get(mount.target);
  const base = mount.source ?? (volume === undefined ? null : `volume ${volume}`);
  const { instance } = origin;
  const { yaml } = instance.service;
  const machine = instance.machine ?? (isSpread(yaml) ? instance.name : placementKey(yaml));
  return { store: base === null ? null : `${machine}:${join(base, inside)}`, at: mount.at };
}

/**
 * Returns a server's data folder. With plain config files the folder is known only if `dir` is absolute; it
 * is then on the server's machine.
 */
export function serverDataFolder({ draft, compose }: LintContext, server: RedisDraft): DataFolder {
  const { name, config } = server.node;
  const origin = compose?.origins.get(name);
  if (origin !== undefined) return containerDataFolder(origin, server);
  const dir = config.unmodelled.dir ?? '';
  if (compose !== null || !dir.startsWith('/')) return { store: null, at: null };
  return {
    store: `${machineOf(name, draft.wiring)}:${posix.resolve(dir)}`,
    at: directivePosition(server, 'dir'),
  };
}

/** Whether a server persists data at all, by AOF or RDB. */
export function hasPersistence({ node: { config } }: RedisDraft): boolean {
  return config.appendonly || config.save.length > 0;
}

/** Whether the data is lost when the server's container or pod is replaced. */
export function lacksDataVolume(context: LintContext, server: RedisDraft): boolean {
  const origin = context.compose?.origins.get(server.node.name);
  if (origin !== undefined) return containerDataFolder(origin, server).store === null;
  return (podDataFolder(context, server)?.kind ?? 'persistent') !== 'persistent';
}

/** The servers that save to the same file as another. `key` identifies that file. */
export function serversSharingData(
  context: LintContext,
): { server: RedisDraft; at: Position; key: string }[] {
  const files = context.draft.redis.flatMap((server) => {
    const { store, at } = serverDataFolder(context, server);
    if (store === null || !hasPersistence(server)) return [];
    const { appendfilename = '', appenddirname = '', dbfilename = '' } = server.node.config.unmodelled;
    const names = server.node.config.appendonly ? [appenddirname, appendfilename] : [dbfilename];
    return [{ server, at: at!, key: [store, server.node.config.appendonly, ...names].join('\n') }];
  });
  return files.filter(({ key }, index) => files.some((other, at) => at !== index && other.key === key));
}

export function needsSeparateAof(context: LintContext): boolean {
  const stores = new Map(
    context.draft.redis.map((each) => [each.node.name, serverDataFolder(context, each).store]),
  );
  return wouldShareAof(deploymentOf(context), (name) => stores.get(name) ?? null);
}
