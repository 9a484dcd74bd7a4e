/**
 * Finds the values that mean nothing to a simulation. Scripts can only pass them on and compare them, so a stand-in
 * does as well. Data is kept only if it is made of known words and numbers; scripts and configurations are kept
 * except for the keys in them.
 */
import { looksRandom, PUBLIC_ID, randomWordsIn, TOKEN, wordsOf } from '../../util/text/randomTokens.ts';
import { ASSIGNMENT, assignmentsIn, type ContainerText, isCode, isEnvFile } from './containerTexts.ts';
import { lowerWordsOf } from './publicWords.ts';
import { STAND_IN } from './standIns.ts';
import { valueReplacer } from './valueReplacer.ts';

const PEM_BLOCK = /-----BEGIN [A-Z\d ]+-----[\w\s+/=:,\\-]*?-----END [A-Z\d ]+-----/g;
const BINARY = /[^\P{Cc}\t\r\n]|[\p{Cs}\uFFFD]/u;
/** A part of a list, URL or JSON text. */
const FIELD = /(?<!\\)[\p{L}\d_+/.-]+/gu;
/** A short word, a short name such as `node12`, or a number with its unit. */
const HARMLESS_WORD =
  /^(?:.{1,3}|(?:[A-Za-z][a-z]{0,4}|[A-Z]{1,5})\d{0,2}|\d{1,11}(?:[kmgKMG]i?[bB]?|m?s|h)?)$/;
const PATH_OR_OPTION = /^(?:\.{0,2}\/|--?)[a-z][a-z\d_./-]*$/;
const CHARACTER_RANGE = /\[\^?(?:0-9|a-z|A-Z|\[:)/;
const MIN_KNOWN_LENGTH = 4;

interface Vocabulary {
  /** Those of the deployment's settings and of Redis, in lower case. */
  readonly publicWords: ReadonlySet<string>;
  /** Those of the scripts, which may have values interpolated into them. */
  readonly codeWords: ReadonlySet<string>;
  /** The same without the interpolated values. */
  readonly ownCodeWords: ReadonlySet<string>;
  /** Such as the `lead` of `case $ROLE in lead*)`. */
  readonly patternWords: readonly string[];
}

const isPublic = (word: string, { publicWords }: Vocabulary) => publicWords.has(word.toLowerCase());

function isKnown(word: string, vocabulary: Vocabulary, codeWords = vocabulary.codeWords): boolean {
  if (isPublic(word, vocabulary)) return true;
  if (looksRandom(word)) return false;
  return codeWords.has(word.toLowerCase()) || vocabulary.patternWords.some((part) => word.includes(part));
}

function opaqueInLine(line: string, vocabulary: Vocabulary): string[] {
  const isOpaque = (field: string) =>
    wordsOf(field).some(
      (word) =>
        !isKnown(word, vocabulary) &&
        (PATH_OR_OPTION.test(field) ? looksRandom(word) : !HARMLESS_WORD.test(word)),
    );
  const rest = line.replace(STAND_IN, ' ');
  const words = wordsOf(rest);
  const isOwn = (word: string) => isKnown(word, vocabulary, vocabulary.ownCodeWords);
  const hasStructure =
    rest !== line ||
    /^[A-Za-z][a-z]{0,10}$/.test(line) ||
    PATH_OR_OPTION.test(line) ||
    CHARACTER_RANGE.test(line) ||
    words.some((word) => word.length >= MIN_KNOWN_LENGTH && isOwn(word));
  if (hasStructure) return (rest.replaceAll('://', ' ').match(FIELD) ?? []).filter(isOpaque);
  const unknown = words.filter((word) => !isOwn(word));
  const isLong = unknown.filter((word) => /\D|\d{4}/.test(word)).join('').length >= 12;
  const isMixed =
    unknown.length > 0 && words.length >= 3 && /^(?=.*[a-z])(?=.*[A-Z])(?=.*[\d!#$&*?^~])\S{8,}$/.test(line);
  return isLong || isMixed || unknown.some((word) => !HARMLESS_WORD.test(word)) ? [line] : [];
}

const linesOf = (text: string) => text.split('\n').flatMap((line) => line.trim() || []);

function opaqueInData(text: string, vocabulary: Vocabulary): string[] {
  if (BINARY.test(text) && text.length > MIN_KNOWN_LENGTH) return [text.trim()];
  const lines = linesOf(text.replace(PEM_BLOCK, ''));
  return lines.flatMap((line) => opaqueInLine(line.replace(/^#+ /, ''), vocabulary));
}

/** A key within a path or a sed command is replaced without the text around it. */
function keysInCode(text: string, vocabulary: Vocabulary): string[] {
  return (text.replace(PEM_BLOCK, '').replace(STAND_IN, ' ').match(TOKEN) ?? []).flatMap((token) => {
    const keys = randomWordsIn(token).filter((word) => !isPublic(word, vocabulary));
    const hasStructure =
      /^(?:s?\/|-)|\/g?$/.test(token) ||
      wordsOf(token).some((word) => word.length >= MIN_KNOWN_LENGTH && isPublic(word, vocabulary));
    return keys.length === 0 || hasStructure ? keys : [token];
  });
}

/** The values of an env file, or those that a script assigns and no script reads. */
function dataOf(each: ContainerText, readNames: ReadonlySet<string>): string[] {
  if (!isCode(each) && !isEnvFile(each.text)) return [each.text];
  return assignmentsIn(each.text).flatMap(({ name, text }) =>
    isCode(each) && readNames.has(name) ? [] : text,
  );
}

/** `dropped` are the variables that are not stored. Their values may have been interpolated into what is. */
export function opaqueValuesIn(
  texts: readonly ContainerText[],
  dropped: readonly ContainerText[],
  publicWords: ReadonlySet<string>,
): string[] {
  const code = texts.flatMap((each) => (isCode(each) ? each.text : [])).join('\n');
  const readNames = new Set(code.replace(ASSIGNMENT, '$2').match(/\w+/g));
  const data = [...new Set([...texts, ...dropped].flatMap((each) => dataOf(each, readNames)))];
  const ownCode = remover(data.flatMap(linesOf).filter((line) => line.length >= 8))(code);
  const vocabulary: Vocabulary = {
    publicWords: new Set([...publicWords, ...(code.match(PUBLIC_ID) ?? []).map((line) => line.slice(-40))]),
    codeWords: new Set(lowerWordsOf(code)),
    ownCodeWords: new Set(lowerWordsOf(ownCode)),
    patternWords: code.match(/\b[A-Za-z]{3,20}(?=\*)|(?<=[*^])[A-Za-z]{3,20}/g) ?? [],
  };
  const values = [
    ...texts.flatMap(({ text }) => text.match(PEM_BLOCK) ?? []),
    ...data.flatMap((text) => opaqueInData(text, vocabulary)),
  ];
  const withoutValues = remover(values);
  return [...values, ...texts.flatMap(({ text }) => keysInCode(withoutValues(text), vocabulary))];
}

const remover = (values: readonly string[]) => valueReplacer(new Map(values.map((value) => [value, ' '])));
