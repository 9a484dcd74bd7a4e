/** Determines whether a server's user may write to a file or folder of its container. */

import type { NodeOrigin } from '../input/compose/readNodes.ts';
import { serviceArgs } from '../input/compose/serviceArgs.ts';
import { hostPath, isInside, type Mount, mountOf } from '../platforms/containers/containerFiles.ts';
import { isSentinelCommand } from '../platforms/containers/serverCommandLine.ts';
import { isWorldWritable, pathKind, textOrEmpty } from '../util/parsing/readFiles.ts';

/** Matches a chmod that grants write access to all users, such as `chmod -R 777` or `chmod a+w`. */
const CHMOD_WORLD_WRITABLE = /\bchmod\s+(?:-\w+\s+)*(?:[0-7]{2,3}[2367]\b|[ug]*[ao][ugo]*[+=]\w*w)/;

/** Whether the image build or the container's start changes file owners or makes files writable by all. */
export function changesOwners({ image, instance, server }: NodeOrigin): boolean {
  const { build } = instance.service;
  const dockerfile = build !== null && 'file' in build.dockerfile ? [build.dockerfile.file] : [];
  const texts = [...dockerfile, ...server.files.read].map(textOrEmpty);
  if (image.steps.some((step) => step.do === 'copy' && step.owner !== undefined)) return true;
  const scripts = image.steps.map((step) => (step.do === 'run' ? step.script : ''));
  const all = [...texts, ...scripts, ...serviceArgs(instance.service)];
  return all.some((text) => /\bchown\b/.test(text) || CHMOD_WORLD_WRITABLE.test(text));
}

/**
 * Whether the server's user may write to a path. That user owns the image's folder /data, and what the entry point
 * has given it. Everything else belongs to root, or to the host user who created it.
 */
export function isWritableByServer(origin: NodeOrigin, path: string, mount: Mount | undefined): boolean {
  const { server } = origin;
  if (server.isRoot || server.owned === undefined) return true;
  if (server.owned !== null && isInside(path, server.owned)) return true;
  const host = mount === undefined ? null : hostPath(mount, path);
  // A server replaces its file by a rename, but a Sentinel also tests the file itself.
  if (host === null && isInside(path, '/data') && !isSentinelCommand(server.words)) return true;
  return (host !== null && isWorldWritable(host)) || changesOwners(origin);
}

/** A mounted folder that a server may not write to. */
export interface UnwritableFolder {
  readonly mount: Mount;
  /**
   * Whether the host folder is missing, so that Docker creates it, owned by root, when it starts the
   * container.
   */
  readonly isMissing: boolean;
}

/**
 * Checks whether a server may write to a folder. Null if it may, or if this is unknown. A folder that Docker
 * creates belongs to root, so the server can write there only if the entrypoint changes its owner at startup.
 */
export function findUnwritableFolder(origin: NodeOrigin, folder: string): UnwritableFolder | null {
  const { server, image } = origin;
  const mount = mountOf(server.files, folder);
  // A new volume inherits the owner of the image's folder, and /data belongs to the server's user.
  if (mount?.isRootOwned && mount.target === '/data' && image.vendor === 'official') return null;
  if (mount === undefined || (mount.source === null && !mount.isRootOwned) || mount.readOnly) return null;
  const isMissing = mount.source !== null && pathKind(mount.source) === 'missing';
  const isWritable =
    isMissing && server.owned === undefined
      ? server.isRoot || changesOwners(origin)
      : isWritableByServer(origin, folder, mount);
  return isWritable ? null : { mount, isMissing };
}
