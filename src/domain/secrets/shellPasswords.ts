/** Finds passwords by what the shell does with a value, whichever syntax a script uses for that. */
import { likelyPasswordsIn, rememberPasswords } from '../../util/text/knownPasswords.ts';
import { withoutComments } from './containerTexts.ts';
import {
  type Binding,
  EMBEDDED,
  fileBindings,
  holdsPassword,
  passwordsInScripts,
  rememberScript,
} from './scriptPasswords.ts';

export class ShellPasswords {
  entersEveryBranch = false;
  readonly #scripts = new Set<string>();
  readonly #seen = new Set<string>();
  readonly #pending: Binding[] = [];

  runs(script: string): void {
    this.#scripts.add(script);
    rememberScript(script);
  }

  assigns(name: string, value: string): void {
    if (!holdsPassword(name) || this.#seen.has(`${name}=${value}`)) return;
    this.#seen.add(`${name}=${value}`);
    this.#pending.push([name, value]);
  }

  writes(path: string, text: string): void {
    const content = withoutComments(text).trim();
    for (const [name, value] of fileBindings([path.replace(/.*\//, '')], content)) this.assigns(name, value);
    for (const value of likelyPasswordsIn(content)) this.assigns(EMBEDDED, value);
  }

  /** Tells the escapers the values so far, except paths, switches and references. */
  remember(): void {
    if (this.#pending.length === 0) return;
    rememberPasswords(passwordsInScripts([...this.#scripts], this.#pending.splice(0)).keys());
  }
}
