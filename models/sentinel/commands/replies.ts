/** Errors that several SENTINEL subcommands share, and their arguments as numbers. */
import { errorReply, type Reply } from '../../commands.ts';

export const NO_SUCH_MASTER: Reply = errorReply('ERR No such master with that name');
/** The reply of a command after which the config file could not be saved (S-PERSIST-2). */
export const NOT_SAVED: Reply = errorReply('ERR Failed to save config file. Check server logs.');

/** Null unless the text is an integer in its shortest form, which is the only form that Redis accepts. */
export function parseInteger(text: string): number | null {
  const value = Number(text);
  return Number.isSafeInteger(value) && String(value) === text ? value : null;
}
