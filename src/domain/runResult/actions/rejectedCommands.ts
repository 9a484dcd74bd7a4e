import type { RespJson, RunAction } from '../runDocument.ts';

/** A run result has an error reply as plain text, so only its code tells it from a value. */
const ERROR_REPLY =
  /^(ERR|NO[A-Z]{4,}|WRONG[A-Z]+|READONLY|INPROG|LOADING|MISCONF|MASTERDOWN|OOM|BUSY[A-Z]*|DENIED|EXECABORT) /;

/** Null if the reply is no error. */
export function errorCodeOf(reply: RespJson): string | null {
  if (typeof reply !== 'string') return null;
  return ERROR_REPLY.exec(reply)?.[1] ?? null;
}

/** One sentence for each command that got an error. */
export function rejectedCommandTexts(actions: readonly RunAction[]): string[] {
  return actions.flatMap(({ args: [node, name, subcommand], reply }) => {
    if (typeof reply !== 'string' || !ERROR_REPLY.test(reply)) return [];
    const command =
      /^(CONFIG|SENTINEL|CLIENT|DEBUG|ACL)$/i.test(String(name)) && subcommand
        ? `${name} ${subcommand}`
        : name;
    return `${node} rejected the command ${command}: ${reply.replace(/, with args beginning.*/s, '')}`;
  });
}
