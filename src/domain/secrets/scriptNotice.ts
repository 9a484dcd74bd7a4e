/** Tells the user that an output holds the text of a script, in which a password can be missed or a stand-in can change the run. */
import { type Containers, isShellScript, textsOf } from './containerTexts.ts';

let listener: ((notice: string) => void) | null = null;

export function onStoredScripts(print: typeof listener): void {
  listener = print;
}

export function reportStoredScripts({ containerSetup }: Partial<Containers>): void {
  // A script that is run with `sh` needs neither a `#!` line nor an extension.
  if (
    listener !== null &&
    textsOf(containerSetup).some((each) => isShellScript(each) || /^(?:.*\/)?(?:ba|da|a)?sh$/.test(each.text))
  )
    listener(
      'note: This saves the text of your scripts. Masking can miss a password: check before you share it.',
    );
}

export const CHANGED_RUN =
  'The saved run differs from the original, because masking has changed what a script does. To repeat the original, run your own files.';

export function reportChangedRun(): void {
  listener?.(`warning: ${CHANGED_RUN}`);
}
