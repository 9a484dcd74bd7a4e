/** Files that somebody drops onto the page, or chooses: they are read there, and go nowhere. */
import { present } from './exhibits.ts';
import { loadFiles } from './keeping.ts';
import { trouble } from './theatre.ts';

type Found = [path: string, file: File];

/** A dropped folder tells its files in portions. */
async function filesIn(entry: FileSystemEntry): Promise<Found[]> {
  const path = entry.fullPath.replace(/^\//, '');
  if (entry.isFile)
    return new Promise((resolve, reject) => {
      (entry as FileSystemFileEntry).file((file) => resolve([[path, file]]), reject);
    });
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const entries: FileSystemEntry[] = [];
  for (;;) {
    const more = await new Promise<FileSystemEntry[]>((resolve, reject) => {
      reader.readEntries(resolve, reject);
    });
    if (more.length === 0) break;
    entries.push(...more);
  }
  return (await Promise.all(entries.map(filesIn))).flat();
}

/** What a program drops may have no place on a disk. */
function filesOf(item: DataTransferItem): Promise<Found[]> {
  const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
  if (entry !== null) return filesIn(entry);
  return Promise.resolve(file === null ? [] : [[file.name, file]]);
}

async function show(found: readonly Found[]): Promise<void> {
  if (found.length === 0) return;
  try {
    const contents = found.map(
      async ([path, file]) => [path, new Uint8Array(await file.arrayBuffer())] as const,
    );
    const { read } = await loadFiles();
    const exhibit = read(new Map(await Promise.all(contents)));
    if (typeof exhibit === 'string') trouble.value = exhibit;
    else await present(exhibit);
  } catch (error) {
    trouble.value = error instanceof Error ? error.message : String(error);
  }
}

export function takeDrops(): void {
  addEventListener('dragover', (event) => event.preventDefault());
  addEventListener('drop', (event) => {
    event.preventDefault();
    const items = [...(event.dataTransfer?.items ?? [])];
    void Promise.all(items.map(filesOf)).then((found) => show(found.flat()));
  });
}

export function chooseFiles(): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.onchange = () => {
    const chosen = [...(input.files ?? [])];
    void show(chosen.map((file) => [file.webkitRelativePath || file.name, file]));
  };
  input.click();
}
