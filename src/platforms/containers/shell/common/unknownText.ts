/**
 * Stands for output that is not simulated, and follows it through variables, pipes and files. It spells its cause in
 * private-use characters, so that it stays one word.
 */

const OFFSET = 0xf700;
const START = '\uf700';
const UNKNOWN = /\uf700[\uf720-\uf77e]*/g;

const shift = (text: string, by: number): string =>
  text.replace(/./g, (letter) => String.fromCharCode(letter.charCodeAt(0) + by));

/** Start the causes that are a part of the image. A cause passes through pipes, so it can only be text. */
export const PROGRAM_CAUSE = 'the program ';
export const FILE_CAUSE = 'the file ';

/** `what` completes "it uses". */
export const unknownText = (what: string): string => START + shift(what.replace(/[^ -~]/g, '?'), OFFSET);

/** The cause of the first unknown part. Null if all of the text is known. */
export function unknownIn(text: string): string | null {
  return text.includes(START) ? shift(text.match(UNKNOWN)![0].slice(1), -OFFSET) : null;
}

export const replaceUnknown = (text: string, replacement: string): string =>
  text.replace(UNKNOWN, replacement);
