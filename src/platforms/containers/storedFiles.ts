/** Converts what the first start of a container left into the JSON from which a simulation restarts it. */
import { changedSettings } from '../../domain/deployment/config/configChanges.ts';
import type {
  ContainerDefinition,
  StoredFile,
  StoredFiles,
} from '../../domain/deployment/platforms/containerSetup.ts';
import type { StartedServer } from './container.ts';
import type { FileEntry } from './containerFiles.ts';

export function storedFilesOf(entries: Iterable<readonly [string, FileEntry]>): StoredFiles {
  return Object.fromEntries(
    [...entries].flatMap(([path, entry]): [string, StoredFile][] => {
      if (entry.kind === 'link') return [[path, { text: '', executable: false, linkTo: entry.to }]];
      return entry.kind === 'file' ? [[path, { text: entry.text, executable: entry.executable }]] : [];
    }),
  );
}

export function storedFoldersOf(entries: Iterable<readonly [string, FileEntry]>): string[] {
  return [...entries].flatMap(([path, { kind }]) => (kind === 'folder' ? [path] : []));
}

/** `servers` maps each node of the container to its server. `targets` are the mount points of its volumes. */
export function firstStartOf(
  servers: ReadonlyMap<string, StartedServer>,
  targets: readonly string[],
): Pick<ContainerDefinition, 'firstStart'> {
  const last = [...servers.values()].at(-1);
  if (last === undefined) return {};
  const isInVolume = (path: string) => targets.some((target) => `${path}/`.startsWith(`${target}/`));
  const entries = [...last.files.written].filter(([path]) => !isInVolume(path));
  const calls = [...servers].map(([node, { words, folder, input, sent, isAlone }]) => {
    // The stored files lack a CONFIG REWRITE of the first start, whereas a Sentinel saves its file in each run.
    const isKept = sent === undefined || (sent.isSaved && !('masters' in sent.after));
    return {
      node,
      words,
      folder,
      input,
      ...(isAlone && { isAlone }),
      ...(!isKept && { sent: changedSettings(sent.before, sent.after) }),
    };
  });
  return { firstStart: { written: storedFilesOf(entries), folders: storedFoldersOf(entries), calls } };
}
