/**
 * Opens files that the user drops on the page or picks in a dialog. They are read in the browser and never
 * uploaded.
 */

import { withFileSupport } from './fileSupport.ts';
import { showInput } from './loadInput.ts';
import { errorMessage } from './store.ts';

type FileWithPath = [path: string, file: File];

/** Lists the files of an entry recursively. `readEntries` returns a folder's contents in batches. */
async function filesIn(entry: FileSystemEntry): Promise<FileWithPath[]> {
  const path = entry.fullPath.replace(/^\//, '');
  if (entry.isFile)
    return new Promise((resolve, reject) => {
      (entry as FileSystemFileEntry).file((file) => resolve([[path, file]]), reject);
    });
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const entries: FileSystemEntry[] = [];
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => {
      reader.readEntries(resolve, reject);
    });
    if (batch.length === 0) break;
    entries.push(...batch);
  }
  return (await Promise.all(entries.map(filesIn))).flat();
}

/** Items dropped by a script may have no file system entry. */
function filesOf(item: DataTransferItem): Promise<FileWithPath[]> {
  const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
  if (entry !== null) return filesIn(entry);
  return Promise.resolve(file === null ? [] : [[file.name, file]]);
}

async function loadAndShow(files: readonly FileWithPath[]): Promise<void> {
  if (files.length === 0) return;
  try {
    const contents = files.map(
      async ([path, file]) => [path, new Uint8Array(await file.arrayBuffer())] as const,
    );
    const byPath = new Map(await Promise.all(contents));
    const input = await withFileSupport(({ read }) => read(byPath));
    if (typeof input === 'string') errorMessage.value = input;
    else await showInput(input);
  } catch (error) {
    errorMessage.value = error instanceof Error ? error.message : String(error);
  }
}

export function listenForDrops(): void {
  addEventListener('dragover', (event) => event.preventDefault());
  addEventListener('drop', (event) => {
    event.preventDefault();
    const items = [...(event.dataTransfer?.items ?? [])];
    void Promise.all(items.map(filesOf)).then((files) => loadAndShow(files.flat()));
  });
}

export function chooseFiles(): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.onchange = () => {
    const chosen = [...(input.files ?? [])];
    void loadAndShow(chosen.map((file) => [file.webkitRelativePath || file.name, file]));
  };
  input.click();
}
