import { ShellPasswords } from '../../../domain/secrets/shellPasswords.ts';
import type * as LiveShell from './shellBundle.ts';

/** Remembers the passwords that the synchronous shell assigns or writes during `work`. */
export function observePasswords<Result>(
  shell: typeof LiveShell,
  work: (found: ShellPasswords) => Result,
): Result {
  const found = new ShellPasswords();
  shell.observeShell(found);
  try {
    return work(found);
  } finally {
    shell.observeShell(undefined);
    found.remember();
  }
}
