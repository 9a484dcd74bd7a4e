/**
 * A line of a real log, or the error of a real server, as an output may show it: the known messages in it, as far as
 * the line follows their wording, and a mark for everything else.
 */
import { lazy } from '../../util/memoize.ts';
import { groupBy } from '../../util/sorted.ts';
import { OMITTED } from '../../util/text/shownWords.ts';
import { shownConfLine } from '../deployment/config/shownConfLine.ts';
import { KNOWN_MESSAGES } from './knownMessages.ts';
import { MESSAGE_FIELDS, type MessageSlot, SYNONYMS } from './messageFields.ts';

/** A word, a sign or a field of a message, with the space before it. */
interface MessagePart extends MessageSlot {
  readonly isSign: boolean;
}

interface KnownMessage {
  /** Its first word or sign. Empty if it begins with a field. */
  readonly start: string;
  readonly parts: readonly MessagePart[];
}

/** A line may be cut off, or be worded otherwise by another version. It counts as a message from this many words on. */
const MIN_WORDS = 3;
const TOKEN = /\w+|\S/g;

const synonymsOf = (word: string): readonly string[] =>
  SYNONYMS.find((words) => words.includes(word)) ?? [word];

function partOf(template: string): MessagePart {
  const token: string = template.trim();
  const space: string = token === template ? '' : ' ';
  const field: MessageSlot | undefined = MESSAGE_FIELDS[/^\{(\w+)\}$/.exec(token)?.[1] ?? ''];
  if (field !== undefined)
    return {
      ...field,
      form: new RegExp(`${space}(?:${field.form.source})`, `${field.form.flags}y`),
      isSign: false,
    };
  const isSign: boolean = /\W/.test(token);
  const words: string = synonymsOf(token).join('|');
  return {
    form: new RegExp(space + (isSign ? `[\\${words.replace('|', '')}]` : `(?:${words})\\b`), 'y'),
    isSign,
  };
}

const messagesByStart = lazy((): ReadonlyMap<string, readonly KnownMessage[]> => {
  const messages: KnownMessage[] = KNOWN_MESSAGES.flatMap((template) => {
    const parts: MessagePart[] = template.match(/ ?(?:\{\w+\}|\w+|\S)/g)!.map(partOf);
    const starts = template.startsWith('{') ? [''] : synonymsOf(template.match(TOKEN)![0]);
    return starts.map((start) => ({ start, parts }));
  });
  return groupBy(messages, ({ start }) => start);
});

/** The index up to which the text follows a message. `start` if it is not that message. */
function endOfMessage({ parts }: KnownMessage, text: string, start: number): number {
  let [end, words] = [start, 0];
  for (const { form, accepts, isSign } of parts) {
    form.lastIndex = end;
    const match: string | undefined = form.exec(text)?.[0];
    if (match === undefined || accepts?.(match.trim()) === false) return words < MIN_WORDS ? start : end;
    end += match.length;
    if (!isSign && match.trim() !== '') words++;
  }
  return end;
}

/** What stands between two messages, or around one. Only the punctuation that joins them is kept. */
function shownGap(gap: string): string {
  if (/^[\s:;,.!'`()-]{0,5}$/.test(gap)) return gap;
  const before: string = /^[.:,]? ?['`]?/.exec(gap)![0];
  const after: string = /['`]?\)?[:,]{0,2} ?['`]?-?$/.exec(gap.slice(before.length).slice(-8))![0];
  return `${before}${OMITTED}${after}`;
}

function knownParts(text: string): string {
  const byStart = messagesByStart();
  let [shown, end] = ['', 0];
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (index < end) continue;
    const candidates: KnownMessage[] = [...(byStart.get(token) ?? []), ...byStart.get('')!];
    const next: number = Math.max(...candidates.map((message) => endOfMessage(message, text, index)));
    if (next === index) continue;
    shown += shownGap(text.slice(end, index)) + text.slice(index, next);
    end = next;
  }
  return end === 0 ? OMITTED : shown + shownGap(text.slice(end));
}

/** Redis quotes a config line that it refuses. Markdown takes the arrows for a quotation. */
const REFUSED_LINE = /^(>*\s*)'(.*?)'?$/;

/** The spaces stay, because two in a row show that a variable was empty. */
function shownRefusedLine(line: string): string {
  const words: string[] = line.match(/\S+/g) ?? [];
  const spaces: string[] = line.match(/\s+(?=\S)/g) ?? [];
  const shown: string = shownConfLine({
    words: words.map((text) => ({ text: text.replace(/^""$/, ''), column: 1 })),
  });
  return shown.replaceAll(' ', () => spaces.shift() ?? ' ');
}

/** Redis cuts its messages at 1,024 bytes. */
const MAX_LENGTH = 2048;

/** Returns `OMITTED` if nothing in the text is known. */
export function shownMessage(text: string): string {
  const [, arrows, refused] = REFUSED_LINE.exec(text) ?? [];
  if (refused === undefined) return knownParts(text.slice(0, MAX_LENGTH));
  return `${arrows}'${shownRefusedLine(refused.trim())}'`;
}
