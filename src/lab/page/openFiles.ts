/**
 * Opens files that the user drops on the page or picks in a dialog. They are read in the browser and never
 * uploaded.
 */

import { withFileSupport } from './fileSupport.ts';
import { showFiles } from './screens.ts';
import { errorMessage, showError, whileLoading } from './store.ts';

/** A browser gives each dropped item in some of these forms. */
export interface DroppedItem {
  readonly handle: Promise<FileSystemHandle | null> | undefined;
  readonly entry: FileSystemEntry | null;
  readonly file: File | null;
}

async function open(items: readonly DroppedItem[]): Promise<void> {
  if (items.length === 0) return;
  try {
    const files = await whileLoading(withFileSupport(({ contentsOf }) => contentsOf(items)));
    const input = await withFileSupport(({ read }) => read(files));
    if (typeof input === 'string') errorMessage.value = input;
    else await showFiles(input);
  } catch (error) {
    showError(error);
  }
}

type ItemWithHandle = DataTransferItem & { getAsFileSystemHandle?(): DroppedItem['handle'] };

export function listenForDrops(): void {
  addEventListener('dragover', (event) => event.preventDefault());
  addEventListener('drop', (event) => {
    event.preventDefault();
    // The items can be read only during the event.
    const items = [...(event.dataTransfer?.items ?? [])].filter(({ kind }) => kind === 'file');
    void open(
      items.map((item: ItemWithHandle) => ({
        handle: item.getAsFileSystemHandle?.(),
        entry: item.webkitGetAsEntry(),
        file: item.getAsFile(),
      })),
    );
  });
}

function choose(options: { readonly multiple: true } | { readonly webkitdirectory: true }): void {
  const input = Object.assign(document.createElement('input'), { type: 'file', ...options });
  input.onchange = () =>
    void open([...input.files!].map((file) => ({ handle: undefined, entry: null, file })));
  input.click();
}

export const chooseFiles = (): void => choose({ multiple: true });
export const chooseFolder = (): void => choose({ webkitdirectory: true });
