/** Loads `files.js` on demand, because the code that reads and writes files is as large as the page itself. */

import { missingScriptOf } from '../shims/lazyBundle.ts';
import { type FileSupport, loadCode, loadFileSupportFactory } from './loadScript.ts';
import { whileLoading } from './store.ts';

let fileSupport: Promise<FileSupport> | null = null;

/** Repeats `use` after loading each further script that it needs. */
export async function withFileSupport<Result>(use: (support: FileSupport) => Result): Promise<Result> {
  fileSupport ??= whileLoading(loadFileSupportFactory()).then((create) => create());
  try {
    return use(await fileSupport);
  } catch (error) {
    const script = missingScriptOf(error);
    if (script === null) throw error;
    // biome-ignore lint/security/noGlobalEval: the lab's own code, in the form that its worker needs
    globalThis.eval(await loadCode(script));
    return withFileSupport(use);
  }
}
