/** Splits the text of a fault into its words and its times. */

import {
  addError,
  type DiagnosticDetails,
  fileStart,
  type Problems,
  toInputError,
} from '../../util/parsing/problems.ts';
import {
  describeInvalidDuration,
  durationText,
  parseDuration,
  SPELT_DURATION,
  withShortUnits,
} from '../../util/text/durations.ts';

export interface FaultTimes {
  at?: string;
  for?: string;
}

export function rejectFault(
  message: string,
  details: DiagnosticDetails = { expected: 'KIND TARGET [at TIME] [for TIME]' },
): never {
  const problems: Problems = [];
  addError(problems, fileStart('--fault'), message, details);
  throw toInputError(problems);
}

export const QUOTED = String.raw`(?<![^\s,:[{])(?:"(?:\\.|[^"\\])*"|'(?:''|[^'])*')`;
const WORD = new RegExp(String.raw`(?:${QUOTED}|\s*,\s*|\S)+`, 'g');
const SPELT_TIME = new RegExp(
  String.raw`(${QUOTED}|\[[^\]"']*\])|\b(?:at|for):?\s+${SPELT_DURATION.source}`,
  'gi',
);

/** Makes one word of each time in a fault. Names and the arguments of a command stay as they are. */
export const withShortTimes = (fault: string): string =>
  fault.replace(SPELT_TIME, (found, quoted?: string) => quoted ?? withShortUnits(found));

/** A quoted text is one word, with its quotes, and so is a list with commas. */
export const wordsOf = (text: string): string[] => withShortTimes(text).match(WORD) ?? [];

export const listOf = (word: string): string[] => word.split(/\s*,\s*/);

/** Separates `at TIME` and `for TIME`, wherever they stand, from the other words. */
export function splitTimes(text: string): { readonly words: string[]; readonly times: FaultTimes } {
  const words = wordsOf(text);
  const times: FaultTimes = {};
  // The arguments of a command can be any words, so there only the first `at` is ours.
  const isCommand = words[0] === 'command' || words[0] === 'redis-cli';
  for (const keyword of ['at', 'for'] as const) {
    const isKeyword = (word: string, index: number): boolean =>
      word === keyword || (word === `${keyword}:` && index < words.length - 1);
    const index = words.findIndex(isKeyword);
    if (index === -1) continue;
    const [, time] = words.splice(index, 2);
    if (time === undefined) rejectFault(`"${keyword}" needs a time, such as 10s`);
    const us = parseDuration(time);
    if (us === null || us < 0) rejectFault(describeInvalidDuration(time));
    if (!isCommand && words.some(isKeyword))
      rejectFault(`"${keyword}" is given twice; for a sequence, repeat --fault`);
    times[keyword] = durationText(us);
  }
  return { words, times };
}
