/** Reads the files of what was dropped or chosen. It is part of `files.js`. */

import type { DroppedItem } from './openFiles.ts';

type FileWithPath = readonly [path: string, file: File];

/** No reader looks into them, and they can be huge. */
const IGNORED = /(?:^|\/)(?:\.git|node_modules|\.venv)(?:\/|$)/;
/** A larger file is data, and no configuration. */
const MAX_FILE_BYTES = 256 * 1024 ** 2;

async function filesOfHandle(handle: FileSystemHandle, path: string): Promise<FileWithPath[]> {
  if (handle instanceof FileSystemFileHandle) return [[path, await handle.getFile()]];
  if (IGNORED.test(path)) return [];
  const files: FileWithPath[][] = [];
  for await (const [name, each] of handle as unknown as AsyncIterable<[string, FileSystemHandle]>)
    files.push(await filesOfHandle(each, `${path}/${name}`));
  return files.flat();
}

async function filesOfEntry(entry: FileSystemEntry): Promise<FileWithPath[]> {
  const path = entry.fullPath.slice(1);
  if (entry.isFile)
    return [
      [path, await new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject))],
    ];
  if (IGNORED.test(path)) return [];
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const entries: FileSystemEntry[] = [];
  // `readEntries` returns a folder's contents in batches.
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (batch.length === 0) return (await Promise.all(entries.map(filesOfEntry))).flat();
    entries.push(...batch);
  }
}

/** Chromium refuses to read an entry in a page from disk, and other browsers have no handles. */
async function filesOf({ handle, entry, file }: DroppedItem): Promise<FileWithPath[]> {
  if (!entry?.isDirectory) return file === null ? [] : [[file.webkitRelativePath || file.name, file]];
  const folder = await handle;
  return folder ? filesOfHandle(folder, folder.name) : filesOfEntry(entry);
}

export async function contentsOf(items: readonly DroppedItem[]): Promise<Map<string, Uint8Array>> {
  try {
    const files = (await Promise.all(items.map(filesOf))).flat();
    const contents = files
      .filter(([path, { size }]) => !IGNORED.test(path) && size <= MAX_FILE_BYTES)
      .map(async ([path, file]) => [path, new Uint8Array(await file.arrayBuffer())] as const);
    return new Map(await Promise.all(contents));
  } catch (error) {
    throw new Error(
      `error: the browser did not let the page read these files (${(error as Error).name})\n  Choose Open a project folder, or run sentinelsim lab PATH.`,
    );
  }
}
