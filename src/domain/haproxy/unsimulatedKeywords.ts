/** Finds the keywords that a frontend depends on, and that are not simulated. */
import type { Position } from '../../util/parsing/diagnostic.ts';
import { GLOBAL_KEYWORDS, IRRELEVANT_GLOBAL_FAMILY, RESOLVERS_KEYWORDS } from './keywords.ts';
import { parseLine } from './parseLine.ts';
import { type CfgLine, type HaproxySection, linesOf, timeUs, UnsimulatedLine } from './sections.ts';

export interface IgnoredKeyword {
  readonly keyword: string;
  /** The keyword in its context. */
  readonly name: string;
  readonly at: Position;
}

function ignoredOnLine({ words, at }: CfgLine): IgnoredKeyword[] {
  if (words[0]!.startsWith('.')) throw new UnsimulatedLine(at, words[0]!);
  const { directive, head, isNegated, args, options } = parseLine(words);
  if (isNegated) return [];
  if (directive === 'option redispatch' && !/^(?:-1|0)$/.test(args[0] ?? '0'))
    return [{ keyword: 'redispatch', name: 'the interval of option redispatch', at }];
  return [head, ...options].flatMap((term) => {
    const name = term === head ? directive : `the ${directive} option ${term.name}`;
    if (term.keyword?.use === 'decisive') throw new UnsimulatedLine(at, name);
    return term.keyword?.use === 'ignored' ? { keyword: term.name, name, at } : [];
  });
}

/** An assumed bound: under a lower limit, the pool of a single application may wait for ever. */
const MIN_CONNECTIONS = 10;

function lowLimit({ words, at }: CfgLine): IgnoredKeyword | [] {
  const limit = words.includes('maxconn') ? Number(words[words.indexOf('maxconn') + 1]) : 0;
  return limit > 0 && limit < MIN_CONNECTIONS ? { keyword: 'maxconn', name: `maxconn ${limit}`, at } : [];
}

/** The defaults are at most 30 s, and `hold valid` does not apply to servers. */
function isUsualHold({ words: [keyword, status, time] }: CfgLine): boolean {
  return keyword === 'hold' && (status === 'valid' || (timeUs(time) ?? 0) <= 30_000_000);
}

function unequalWeights(section: HaproxySection): IgnoredKeyword[] {
  const servers = linesOf(section, 'server');
  const weights = servers.map(({ words }) =>
    words.includes('weight') ? words[words.indexOf('weight') + 1] : '1',
  );
  return new Set(weights.filter((each) => each !== '0')).size > 1
    ? [{ keyword: 'weight', name: 'weight above 0', at: servers[0]!.at }]
    : [];
}

/**
 * `route` is the frontend and its backends.
 * @throws UnsimulatedLine for a keyword without which the frontend cannot be simulated.
 */
export function findIgnoredKeywords(
  route: readonly HaproxySection[],
  sections: readonly HaproxySection[],
): IgnoredKeyword[] {
  const lines = route.flatMap((section) => [...section.inherited, ...section.lines]);
  const usedWords = new Set(lines.flatMap(({ words }) => words));
  const isIgnored = ({ kind, name }: HaproxySection, keyword: string) =>
    kind === 'global'
      ? !IRRELEVANT_GLOBAL_FAMILY.test(keyword) &&
        (GLOBAL_KEYWORDS.get(keyword)?.use ?? 'ignored') === 'ignored'
      : kind === 'resolvers' && usedWords.has(name) && RESOLVERS_KEYWORDS.get(keyword)?.use === 'ignored';
  const all = [
    ...lines.flatMap(ignoredOnLine),
    ...[...lines, ...sections.flatMap((each) => (each.kind === 'global' ? each.lines : []))].flatMap(
      lowLimit,
    ),
    ...route.flatMap(unequalWeights),
    ...sections.flatMap((section) =>
      section.lines
        .filter((line) => !isUsualHold(line))
        .flatMap(({ words: [name = ''], at }) =>
          isIgnored(section, name) ? { keyword: name, name, at } : [],
        ),
    ),
  ];
  return all.filter(({ name }, index) => all.findIndex((each) => each.name === name) === index);
}
