/** Plants a marker at each position of a text. */

const WORD = /[\w./-]*\w/g;
const PATH_OR_ADDRESS = /^[./]|\w\.\w/;

/** They look as harmless as a secret can, and differ at each position. */
const SHAPES = {
  word: (index) => `qvz${index.toString(26).replace(/\d/g, (digit) => 'qrstuvwxyz'[digit])}ab`,
  number: (index) => String(7_391_000 + index),
  path: (index) => `/qvz/p${index}`,
};

/** Any marker, with the text around it. */
export const MARKER = /.{0,70}(?:\b(?:qvz|QVZ)|\b7391\d{3}\b|7,391,\d{3}).{0,30}/g;

/**
 * Each text with one marker: in the place of a word, or as a further word after it. None stands in a name or beside
 * one, and no number in the place of a number or beside one, where it would be a valid value.
 */
export function withMarkers(text, names) {
  const isName = (word = '') => names.includes(word) || PATH_OR_ADDRESS.test(word);
  const words = [...text.matchAll(WORD)];
  return words.flatMap(({ 0: word, index: start }, index) => {
    if (isName(word)) return [];
    const end = start + word.length;
    const next = words[index + 1];
    const isBeforeName = next !== undefined && isName(next[0]) && !text.slice(end, next.index).includes('\n');
    const shapes = Object.keys(SHAPES).filter(
      (shape) => shape !== 'number' || ![word, next?.[0]].some((each) => /^\d/.test(each)),
    );
    const heads = [text.slice(0, start), ...(isBeforeName ? [] : [`${text.slice(0, end)} `])];
    return heads.flatMap((head) =>
      shapes.map((shape) => {
        const planted = head + SHAPES[shape](index) + text.slice(end);
        return { text: planted, line: planted.split('\n')[head.split('\n').length - 1].trim() };
      }),
    );
  });
}
