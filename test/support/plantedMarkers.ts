/** Puts a different harmless-looking secret in the place of each `§` of a text. */

const SHAPES = {
  word: (index) => `qvz${index.toString(26).replace(/\d/g, (digit) => 'qrstuvwxyz'[digit])}`,
  number: (index) => String(7_391_000 + index),
  path: (index) => `/qvz/p${index}`,
};

export const MARKER_SHAPES = Object.keys(SHAPES);

export function planted(text, shape) {
  let index = 0;
  return text.replaceAll('§', () => SHAPES[shape](index++));
}

/** Each marker in an output, also in capitals, with the text around it. */
export const markersIn = (output) => [
  ...new Set(output.match(/.{0,70}(?:qvz|7391\d{3}|7,391,\d{3}).{0,30}/gi)),
];
