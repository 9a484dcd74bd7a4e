/** Splits what an exporter has put around a line into labels, of which some may name its source. */
import type { LogFields } from './entry.ts';

const TIMES = new RegExp(
  [
    String.raw`(?<![a-z\d])\d{4}[-/]\d\d[-/]\d\d(?:T[\d:.]+Z?)?`,
    String.raw`\b\d{1,2}[-/](?:\d{1,2}|[A-Z][a-z]{2})[-/]\d{4}\b`,
    String.raw`(?<![\w.])\d{1,2}:\d\d(?::\d\d)?(?:[.,]\d+)?(?:Z|[AP]M)?\b`,
    String.raw`\b\d+ ?[a-z]+ ago\b`,
  ].join('|'),
  'g',
);
const TIME_WORD =
  /^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|[A-Z][a-z]+day|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|[AP]M|UTC|GMT|[A-Z]{1,2}[DES]T|\d{8}T[\d.]+Z?|(?:[\d.]+(?:[mun]?s|m|h))+)$/;
const LEVEL_OR_STREAM =
  /^(?:\w+\.)?(?:trace|debug|dbg|verbose|inf(?:o|ormation(?:al)?)?|notice|warn(?:ing)?|wrn|err(?:or)?|crit(?:ical)?|fatal|unknown|default|std(?:out|err)|out)$/i;
const KEY_OF_NO_NAME = /level|severity|priority|role|(?:time|date|stamp)$|(?:^|[._])pid$/;
/** Most numbers in a record are sizes and offsets. */
const KEY_OF_NUMBERED_NAME = /port|instance|replica|node|server/;
const WORD = /[a-z\d](?:[\w.-]*[a-z\d])?/gi;
const MAX_WORDS = 32;

export const isNumber = (word: string): boolean => /^\d+(?:\.\d+){0,2}$/.test(word);
export const isLevelOrStream = (word: string): boolean => LEVEL_OR_STREAM.test(word);

function wordsOf(text: string): string[] {
  const plain = text.replace(/\.(?:log|txt|out)\b(?:[.-]\d+)*/g, ' ').replace(TIMES, ' ');
  return (plain.match(WORD) ?? [])
    .slice(0, MAX_WORDS)
    .filter((word) => !TIME_WORD.test(word) && !isLevelOrStream(word) && !/^[FINPW]$/.test(word));
}

/** The labels by column: the key of a field, or the position of a word or number in the prefix. */
export function labelsOf(prefix: string, fields: LogFields = new Map()): LogFields {
  const words = wordsOf(prefix);
  const labels = new Map<string, string>([
    ...words.filter((word) => !isNumber(word)).map((word, index) => [`word ${index}`, word] as const),
    ...words.filter(isNumber).map((word, index) => [`number ${index}`, word] as const),
  ]);
  for (const [key, value] of fields) {
    if (KEY_OF_NO_NAME.test(key) || (isNumber(value) && !KEY_OF_NUMBERED_NAME.test(key))) continue;
    const label = wordsOf(value.slice(0, 300)).join('-');
    if (label !== '') labels.set(`field ${key}`, label);
  }
  return labels;
}
