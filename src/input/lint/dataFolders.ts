/** Where servers keep their data, and what of it outlives their containers. */
import { join, posix } from 'node:path';
import type { RedisDraft } from '../../domain/deployment/draft.ts';
import { machineOf } from '../../domain/deployment/whereabouts.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { askedMachines, isSpread } from '../compose/reading/swarm.ts';
import type { Origin } from '../compose/readNodes.ts';
import { mountOf } from '../docker/files.ts';
import { type LintContext, lineOf } from './site.ts';

export interface DataFolder {
  /** A named volume, or a folder of the machine, with the way in it; null: gone with the container. */
  readonly store: string | null;
  /** Where it is mounted. */
  readonly at: Position | null;
}

/** As the server sees it. */
export function folderOf({ server, image }: Origin, { node }: RedisDraft): string {
  const dir = node.config.unmodelled.dir ?? '';
  const own =
    image.flavour === 'bitnami' ? `/bitnami/${image.server?.product ?? 'redis'}/data` : server.folder;
  return posix.resolve(own, dir);
}

export function dataFolderOf(origin: Origin, draft: RedisDraft): DataFolder {
  const folder = folderOf(origin, draft);
  const mount = mountOf(origin.server.files, folder);
  if (mount === undefined) return { store: null, at: null };
  const inside = posix.relative(mount.target, folder);
  const volume = origin.place.service.volumes.get(mount.target);
  const base = mount.source ?? (volume === undefined ? null : `volume ${volume}`);
  const { place } = origin;
  const { yaml } = place.service;
  const machine = place.machine ?? (isSpread(yaml) ? place.name : askedMachines(yaml));
  return { store: base === null ? null : `${machine}:${join(base, inside)}`, at: mount.at };
}

/** Of configuration files alone only an absolute path tells where the data are: on the machine of the server. */
export function dataFolderIn({ draft, compose }: LintContext, server: RedisDraft): DataFolder {
  const { name, config } = server.node;
  const origin = compose?.origins.get(name);
  if (origin !== undefined) return dataFolderOf(origin, server);
  const dir = config.unmodelled.dir ?? '';
  if (compose !== null || !dir.startsWith('/')) return { store: null, at: null };
  return { store: `${machineOf(name, draft.wiring)}:${posix.resolve(dir)}`, at: lineOf(server, 'dir') };
}

/** Whether it saves anything at all. */
export function saves({ node: { config } }: RedisDraft): boolean {
  return config.appendonly || config.save.length > 0;
}
