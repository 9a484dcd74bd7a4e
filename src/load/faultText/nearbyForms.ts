/** Guesses what a refused fault was meant to be. The caller suggests only a guess that it can read. */

import { lookUp } from '../../../models/lookUp.ts';
import { canEnd } from '../../domain/scenario/actionSyntax.ts';
import { intendedWord } from '../../util/parsing/typoSuggestion.ts';
import { parseDuration, withShortUnits } from '../../util/text/durations.ts';
import { actionOf, exampleArgumentOf, FAULT_KINDS } from './actionForms.ts';
import { QUOTED, wordsOf } from './faultWords.ts';

const PUNCTUATION = new RegExp(String.raw`(${QUOTED})|[[\]{},]|:(?=[\s[@])|(?<=\b(?:at|for))[=:]`, 'g');
const TIME = /(?<!\S)(at|after|in|for|during) (\d\S*)/gi;
const NUMBER = /^[\d.]+$/;
const FILLERS = ['the', 'on', 'of', 'and', 'with', 'node', 'between', 'by', 'true', 'at', 'for'];
const CONDITIONS = ['latency', 'jitter', 'loss', 'bandwidth'];
const OTHER_KINDS: Readonly<Record<string, string>> = {
  latency: 'network',
  delay: 'network',
  slow: 'network',
  freeze: 'pause',
  disconnect: 'partition',
  dns: 'names',
};
const OTHER_WORDS: Readonly<Record<string, string>> = { primary: '@master', slaves: '@replicas', to: 'from' };
const COMMON_COMMAND = /^(?:config|client|sentinel|debug|replicaof|slaveof|flushall|flushdb|bgsave|acl)$/i;

const withUnit = (time: string): string => {
  if (!NUMBER.test(time)) return time;
  return Number(time) < 1000 ? `${time}s` : `${time}ms`;
};

function nearestTarget(word: string, targets: readonly string[]): string {
  const bare = word.replace(/["']/g, '');
  if (targets.includes(bare)) return bare;
  return (
    lookUp(OTHER_WORDS, bare.replace('@', '')) ??
    intendedWord(`@${bare}`, targets) ??
    intendedWord(bare, targets) ??
    word
  );
}

/** Removes the word that names the kind, which need not be the first. */
function takeKind(words: string[]): string | null {
  const [first = ''] = words;
  if (COMMON_COMMAND.test(first)) return 'command';
  const joined = words.slice(0, 2).join('-').toLowerCase();
  if (FAULT_KINDS.includes(joined)) return words.splice(0, 2).join('-').toLowerCase();
  for (const [index, word] of words.slice(0, 2).entries()) {
    if (COMMON_COMMAND.test(word)) return 'command';
    const kind = lookUp(OTHER_KINDS, word) ?? intendedWord(word, FAULT_KINDS);
    if (kind === null) continue;
    words.splice(index, 1);
    return kind;
  }
  return null;
}

function commandForm(words: readonly string[], targets: readonly string[]): string {
  if (/^(?:on|to)$/.test(words.at(-2) ?? ''))
    return commandForm([words.at(-1)!, ...words.slice(0, -2)], targets);
  const [first = '', ...rest] = words;
  if (/^sentinel failover/i.test(words.join(' '))) return `@leader ${words.join(' ')}`;
  if (/^sentinel$/i.test(first)) return `@sentinels ${words.join(' ')}`;
  if (/^[A-Z]+$/.test(first) || COMMON_COMMAND.test(first)) return `@master ${words.join(' ')}`;
  const names = [nearestTarget(first, targets)];
  while (rest[0] === 'and' || /^@|\d$/.test(rest[0] ?? '')) names.push(nearestTarget(rest.shift()!, targets));
  return [names.filter((name) => name !== 'and').join(','), ...rest].join(' ');
}

/** What a number that follows no keyword may stand for. */
function numberForm(kind: string, number: string, previous: string): string {
  if (kind === 'clock') return `by ${withUnit(number)}`;
  if (number.endsWith('%')) return number;
  if (CONDITIONS.includes(previous)) return `${previous}=${number}`;
  if (kind === 'network') return `latency=${number}`;
  if (actionOf(kind) === 'network' && NUMBER.test(number))
    return Number(number) < 1 ? `${Number((100 * Number(number)).toFixed(4))}%` : `${number}%`;
  return `${canEnd(actionOf(kind)!) ? 'for' : 'at'} ${withUnit(number)}`;
}

function targetForm(kind: string, words: readonly string[], targets: readonly string[]): string {
  const names: string[] = [];
  const values: string[] = [];
  for (const [index, word] of words.entries()) {
    if (word.includes('=')) values.push(word);
    else if (/^[-+]?\d/.test(word)) values.push(numberForm(kind, word, words[index - 1] ?? ''));
    else if (word === 'and' && words.includes('between')) names.push('from');
    else if (![...FILLERS, ...CONDITIONS].includes(word)) names.push(nearestTarget(word, targets));
  }
  return [names.join(',').replace(',from,', ' from ') || '@master', ...values].join(' ');
}

/** `corrections` keep what the text says, as far as possible. `examples` keep only its kind and its times. */
export function nearbyForms(
  text: string,
  targets: readonly string[],
): { readonly corrections: readonly string[]; readonly examples: readonly string[] } {
  const plain = wordsOf(
    withShortUnits(text.replace(PUNCTUATION, (_, quoted?: string) => quoted ?? ' ')),
  ).join(' ');
  const times = new Map<string, string>();
  for (const [, keyword = '', time = ''] of plain.matchAll(TIME))
    if (parseDuration(withUnit(time)) !== null)
      times.set(/for|during/i.test(keyword) ? 'for' : 'at', withUnit(time));
  const words = wordsOf(plain.replace(TIME, ''));
  let kind = takeKind(words);
  if (kind === null) return { corrections: [], examples: ['crash @master for 30s'] };
  if (kind === 'restart' && times.has('for')) kind = 'shutdown';
  if (!canEnd(actionOf(kind)!)) times.delete('for');
  const isCommand = kind === 'command' || kind === 'redis-cli';
  const rest = isCommand ? commandForm(words, targets) : targetForm(kind, words, targets);
  const argument = exampleArgumentOf(kind);
  const formOf = (...parts: string[]): string =>
    [kind, ...parts, ...[...times].flat()].filter(Boolean).join(' ');
  return {
    corrections: [formOf(rest)],
    examples: [rest, '@master', 'all', ...targets].map((target) => formOf(target, argument)),
  };
}
