/** Shows what scripts do to the code that looks for their passwords. */

interface ShellObserver {
  readonly entersEveryBranch: boolean;
  /** Gets each text before it runs: a command, a script, a sourced file or the argument of `eval`. */
  runs(script: string): void;
  /** `name` is that of a variable, or a key of an array. */
  assigns(name: string, value: string): void;
  writes(path: string, text: string): void;
}

export let shellObserver: ShellObserver | undefined;

export function observeShell(observer: ShellObserver | undefined): void {
  shellObserver = observer;
}
