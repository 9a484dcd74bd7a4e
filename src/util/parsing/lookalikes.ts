/**
 * Names the characters that are invisible or look like ASCII. They come from word processors, web pages and
 * Windows editors, and an error that only quotes the text would not show them.
 */

export interface Lookalike {
  /** Such as `a non-breaking space (U+00A0)`. */
  readonly name: string;
  readonly fix: string;
}

const AS_SPACE = 'replace it with an ordinary space, or delete it';
const DELETE = 'delete it, or type the line again';
const SAVE_AS_UTF8 = 'save the file as UTF-8 without a byte order mark (BOM)';

/**
 * A lone surrogate from U+DC80 stands for a byte that is not UTF-8 (see `decodeVerbatim`), which is named by its
 * meaning in Windows-1252.
 */
const KINDS: readonly (readonly [characters: RegExp, name: string, fix: string])[] = [
  [/\uFEFF/, 'a byte order mark', SAVE_AS_UTF8],
  [/[\u00a0\u2007\u202f\udca0]/u, 'a non-breaking space', AS_SPACE],
  [/[\u200b\u2060]/, 'a zero-width space', DELETE],
  [/[\u00ad\udcad]/u, 'a soft hyphen', DELETE],
  [/\p{Cf}/u, 'an invisible formatting character', DELETE],
  [/(?! )\p{Z}/u, 'a typographic space', AS_SPACE],
  [/\r/, 'a carriage return', 'save the file with LF line endings'],
  [/\0/, 'a NUL byte', DELETE],
  [/(?![\t\n])\p{Cc}/u, 'a control character', DELETE],
  [/[\u2018-\u201f\udc91-\udc94]/u, 'a curly quote', `replace it with a straight quote, " or '`],
  [/[\u2013\udc96]/u, 'an en dash', 'replace it with - or --'],
  [/[\u2014\udc97]/u, 'an em dash', 'replace it with - or --'],
  [/[\u2010-\u2012\u2015\u2212]/, 'a typographic hyphen', 'replace it with -'],
  [/[\uff01-\uff5e]/, 'a full-width character', 'replace it with its ASCII form'],
  [/[\udc80-\udcff]/u, 'a byte that is not UTF-8', SAVE_AS_UTF8],
];

const NOT_PLAIN_ASCII = /[^\t\n -~]/gu;

function codeOf(character: string): string {
  const code = character.codePointAt(0)!;
  const hex = code.toString(16).toUpperCase();
  return code >> 8 === 0xdc ? `0x${hex.slice(2)}` : `U+${hex.padStart(4, '0')}`;
}

/** The first such character of a text, or null. */
export function findLookalike(text: string): Lookalike | null {
  // Decoded verbatim, UTF-16 starts with its mark or has a NUL byte beside each character.
  if (/^(?:\udcff\udcfe|\udcfe\udcff|\0?(?:[^\0]\0){2})/.test(text)) {
    return { name: 'the encoding UTF-16', fix: SAVE_AS_UTF8 };
  }
  for (const [character] of text.matchAll(NOT_PLAIN_ASCII)) {
    const kind = KINDS.find(([characters]) => characters.test(character));
    if (kind !== undefined) return { name: `${kind[1]} (${codeOf(character)})`, fix: kind[2] };
  }
  return null;
}
