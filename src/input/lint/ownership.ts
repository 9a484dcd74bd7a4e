/** Whom files and folders of a container belong to: whether the user of a server may write there. */
import { posix } from 'node:path';
import { isFrom } from '../../domain/deployment/versions.ts';
import { startOf } from '../../util/parsing/problems.ts';
import { isWritableByAll, pathKind, readText } from '../../util/parsing/source.ts';
import { ownWords } from '../compose/ownWords.ts';
import type { Origin } from '../compose/readNodes.ts';
import { hostPath, type Mount, mountOf, namesIn } from '../docker/files.ts';
import { readServerCall } from '../docker/serverCall.ts';

function isInside(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder.replace(/\/$/, '')}/`);
}

/** `chmod -R 777`, `chmod a+w` */
const OPENS = /\bchmod\s+(?:-\w+\s+)*(?:[0-7]{2,3}[2367]\b|[ug]*[ao][ugo]*[+=]\w*w)/;

/** Whether anything that makes the image or starts the container gives files to another user, or to all. */
function changesOwners({ image, place, server }: Origin): boolean {
  const { build } = place.service;
  const dockerfile = build !== null && 'file' in build.dockerfile ? [build.dockerfile.file] : [];
  const texts = [...dockerfile, ...server.files.read].map((file) => {
    const opened = readText(file);
    return 'text' in opened ? opened.text : '';
  });
  if (image.steps.some((step) => step.do === 'copy' && step.owner !== undefined)) return true;
  const scripts = image.steps.map((step) => (step.do === 'run' ? step.script : ''));
  const all = [...texts, ...scripts, ...ownWords(place.service)];
  return all.some((text) => /\bchown\b/.test(text) || OPENS.test(text));
}

/**
 * The official entry point gives what is below the working folder to the user `redis`, as whom it starts the server, and from 8.0.2 on
 * the file of a Sentinel, if it is alone in its folder. All else belongs to root, or to whoever made it on the machine.
 */
export function isOwned(origin: Origin, path: string, mount: Mount | undefined): boolean {
  const { server, image } = origin;
  if (server.isRoot || server.owned === undefined) return true;
  if (isInside(path, server.owned)) return true;
  const isSentinel = readServerCall(server.words, startOf('')).kind === 'sentinel';
  const isGiven = isSentinel && isFrom(image.server ?? undefined, '8.0.2');
  if (isGiven && namesIn(server.files, posix.dirname(path)).length === 1) return true;
  const host = mount === undefined ? null : hostPath(mount, path);
  return (host !== null && isWritableByAll(host)) || changesOwners(origin);
}

/** A folder of this machine in which a server may not write, as it stands in the container. */
export interface Closed {
  readonly mount: Mount;
  /** Docker makes it when it starts the container, as root's. */
  readonly isMissing: boolean;
}

/** Null: it may write there, or nobody knows. Only root may write in what Docker makes; the entry point gives away what it gives at each start. */
export function closedFolder(origin: Origin, folder: string): Closed | null {
  const { server, image } = origin;
  const mount = mountOf(server.files, folder);
  // A new volume belongs to whom the folder of the image belongs, and that one is the user's.
  if (mount?.isRoots && mount.target === '/data' && image.flavour === 'official') return null;
  if (mount === undefined || (mount.source === null && !mount.isRoots) || mount.readOnly) return null;
  const isMissing = mount.source !== null && pathKind(mount.source) === 'missing';
  const isOpen =
    isMissing && server.owned === undefined
      ? server.isRoot || changesOwners(origin)
      : isOwned(origin, folder, mount);
  return isOpen ? null : { mount, isMissing };
}
