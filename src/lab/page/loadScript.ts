/** In an exported page or a report, the lab's other scripts are in the global `sentinelsimScripts`. */
const embedded = globalThis as unknown as { readonly sentinelsimScripts?: Readonly<Record<string, string>> };

export const isSelfContained = () => embedded.sentinelsimScripts !== undefined;

export const hasScript = (file: string) => !isSelfContained() || file in embedded.sentinelsimScripts!;

/** Takes source text, because under `file://` a worker can only start from a blob. */
export function startWorker(code: string): Worker {
  return new Worker(URL.createObjectURL(new Blob([code], { type: 'text/javascript' })));
}

/** Loads and runs one of the lab's scripts. A script element works from `file://`, where `fetch` does not. */
export function loadScript(file: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const script = document.createElement('script');
    const text = embedded.sentinelsimScripts?.[file];
    if (text !== undefined) {
      script.text = text;
      document.head.append(script);
      resolve();
      return;
    }
    script.onload = () => {
      script.remove();
      resolve();
    };
    const hint = isSelfContained() ? '. Open these files with sentinelsim lab PATH.' : '';
    script.onerror = () => reject(new Error(`cannot load ${file}${hint}`));
    script.src = file;
    document.head.append(script);
  });
}

/** Loads a script that holds a bundle as text, which the page or its worker can then evaluate. */
export async function loadCode(file: string): Promise<string> {
  await loadScript(file);
  return (globalThis as unknown as { sentinelsimScript: string }).sentinelsimScript;
}

export type FileSupport = ReturnType<typeof import('./files.ts').fileSupportWith>;

/** `files.js` is one function without free variables, so a worker can start from its source text. */
export async function loadFileSupportFactory(): Promise<() => FileSupport> {
  await loadScript('files.js');
  return (globalThis as unknown as { sentinelsimFiles: () => FileSupport }).sentinelsimFiles;
}
