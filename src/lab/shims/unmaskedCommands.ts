/**
 * Shim for the commands that the page only displays, so that its first load lacks the table of commands. The page has
 * stand-ins for passwords, or else the reader's own files.
 */

type AnyWords = readonly string[];

export const shownCommand = (words: AnyWords): string[] => [...words];
export const shownCliArgs = (words: AnyWords): string[] => [...words];
export const shownLine = (words: AnyWords): string => words.join(' ');
export const shownReply = <Reply>(reply: Reply): Reply => reply;
