/** Within a report the page's other files are already there. */
const within = globalThis as unknown as { readonly sentinelsimScripts?: Readonly<Record<string, string>> };

/** Runs another file of the page: unlike data, scripts load from `file://` too. */
export function loadScript(file: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const script = document.createElement('script');
    const text = within.sentinelsimScripts?.[file];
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
    script.onerror = () => reject(new Error(`cannot load ${file}`));
    script.src = file;
    document.head.append(script);
  });
}
