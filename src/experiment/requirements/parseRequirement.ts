/** Parses the text of a requirement, such as `p99 downtime within 15s of app`. */

import { SURVIVES_NEXT_CRASH } from '../../domain/runResult/nextCrash.ts';
import { shownFault } from '../../domain/scenario/shownOptions.ts';
import { THRESHOLD_NAMES, THRESHOLDS, type ThresholdName } from '../../domain/scenario/thresholdTable.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { intendedWord, typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { SPELT_DURATION, withShortUnits } from '../../util/text/durations.ts';
import { MASK } from '../../util/text/shownWords.ts';

interface ConditionSource {
  /** The equivalent entry of a scenario's `expect` list. */
  readonly yaml: string;
  /** Maps a column of `yaml` (from 1) to the column in the user's text. */
  readonly columnOf: (yamlColumn: number) => number;
}

export interface ParsedRequirement extends ConditionSource {
  readonly percentile: number | null;
  readonly isYearly: boolean;
  /** True for `downtime within 5s`, whose checks have the client in their names. CI systems track checks by name. */
  readonly isNamedByClient?: boolean;
  /** The text of the same requirement for one client. */
  readonly textFor: (client: string) => string;
  /** For `CONDITION when FAULT and FAULT`. `column` is that of the first fault. */
  readonly when?: { readonly condition: string; readonly faults: readonly string[]; readonly column: number };
}

const RELATIONS = ['within', 'atMost', 'atLeast'] as const;
/** A deadline can only have an upper limit. */
const DEADLINE_RELATIONS = ['within', 'atMost'] as const;
const EXAMPLES = 'failover within 10s, no failover, downtime within 15s of app, p99 lostWrites atMost 0';

const NEXT_CRASH = /^survives?[\s-]+(?:the[\s-]+)?next[\s-]+crash$/i;

interface RequirementToken {
  readonly text: string;
  /** Counted from 1. */
  readonly column: number;
}

const TOKEN = new RegExp(`${SPELT_DURATION.source}|[<>]=?|[≤≥]|[^\\s<>≤≥]+`, 'gi');

function tokenize(text: string): RequirementToken[] {
  return [...text.matchAll(TOKEN)].map((match) => ({
    text: withShortUnits(match[0]),
    column: match.index + 1,
  }));
}

/** Other spellings → keyword. */
const KEYWORDS = new Map<string, string>([
  ...THRESHOLD_NAMES.flatMap((name) =>
    THRESHOLDS[name].words.flatMap((words) => (words === name ? [] : [[words, name] as const])),
  ),
  ['at most', 'atMost'],
  ['≤', 'atMost'],
  ['<=', 'atMost'],
  ['at least', 'atLeast'],
  ['≥', 'atLeast'],
  ['>=', 'atLeast'],
  ['a year', 'a year'],
  ['per year', 'a year'],
]);

const MAX_KEYWORD_WORDS = Math.max(...[...KEYWORDS.keys()].map((words) => words.split(' ').length));

const isWord = (token: RequirementToken | undefined, ...words: string[]): boolean =>
  words.some((word) => word.toLowerCase() === token?.text.toLowerCase());

/** Merges keywords of several words, such as `lost writes`, into one token each. */
function mergeKeywords(tokens: readonly RequirementToken[]): RequirementToken[] {
  const result: RequirementToken[] = [];
  const keywordFrom = (start: number) =>
    KEYWORDS.get(
      result
        .slice(start)
        .map(({ text }) => text.toLowerCase())
        .join(' '),
    );
  for (const token of tokens) {
    result.push(token);
    const start = result.findIndex(
      (_, index) => result.length - index <= MAX_KEYWORD_WORDS && keywordFrom(index),
    );
    if (start >= 0)
      result.splice(start, Infinity, { text: keywordFrom(start)!, column: result[start]!.column });
  }
  return result;
}

/** What diagnostics show in place of a file name. */
export const requireOption = (text: string): string =>
  `--require "${text.replace(/(?<=\swhen\s).*/is, shownFault)}"`;

/** The only reader of a requirement's text. Returns null and adds an error to `problems` if it is invalid. */
export function parseRequirement(text: string, problems: Problems = []): ParsedRequirement | null {
  const when = /\swhen(?:\s+|$)/i.exec(text);
  const condition = text.slice(0, when?.index);
  const file = requireOption(text);
  const parsed = parseCondition(condition, file, problems);
  if (when === null || parsed === null) return parsed;
  const column = when.index + when[0].length + 1;
  const faults = text
    .slice(column - 1)
    .trim()
    .split(/\s+and(?:\s+|$)/i)
    .map(withShortUnits);
  if (parsed.isYearly || faults.includes('')) {
    const message = parsed.isYearly ? 'a yearly threshold cannot name a fault' : 'the fault is missing';
    addError(problems, { file, line: 1, column }, message, {
      expected: 'a threshold such as: no failover when pause @master for 2s',
    });
    return null;
  }
  if (faults.some((fault) => shownFault(fault).includes(MASK))) {
    addError(
      problems,
      { file, line: 1, column },
      'a threshold is printed as it is, so it cannot hold a password',
      {
        hint: 'give this fault with --fault, and the threshold without it',
      },
    );
    return null;
  }
  return {
    ...parsed,
    isNamedByClient: false,
    textFor: (client) => parsed.textFor(client) + text.slice(when.index),
    when: { condition: condition.trim(), faults, column },
  };
}

function parseCondition(text: string, file: string, problems: Problems): ParsedRequirement | null {
  if (NEXT_CRASH.test(text.trim())) {
    const yaml = `{ check: ${SURVIVES_NEXT_CRASH} }`;
    return { yaml, columnOf: () => 1, percentile: null, isYearly: false, textFor: () => text };
  }
  const all = mergeKeywords(tokenize(text));
  const percentile = parsePercentile(all[0]);
  const isYearly = isWord(all.at(-1), 'a year');
  const tokens = all.slice(percentile === null ? 0 : 1, isYearly ? -1 : undefined);
  const [first] = tokens;
  if (first?.text.startsWith('{'))
    return {
      yaml: text.slice(first.column - 1, isYearly ? all.at(-1)!.column - 1 : undefined).trimEnd(),
      columnOf: (column) => Math.max(1, column + first.column - 1),
      percentile,
      isYearly,
      textFor: (client) => text.replace(/\{[^{]*\{/, (start) => `${start} client: ${client},`),
    };
  const reportError = (token: RequirementToken | undefined, message: string, allowed: readonly string[]) => {
    const column = token?.column ?? text.trimEnd().length + 1;
    const isTypo = token !== undefined && intendedWord(token.text, allowed) !== null;
    addError(problems, { file, line: 1, column }, message, {
      shown: token?.text ?? 'the end of the text',
      expected: `${allowed.length === 0 ? 'a threshold' : allowed.join(', ')}, as in: ${EXAMPLES}`,
      hint: isTypo ? typoSuggestion(token.text, allowed) : '',
    });
    return null;
  };
  const isFalse = isWord(first, 'false', 'needless');
  if (isFalse && !isYearly)
    return reportError(first, 'explore counts false failovers per year: add "a year"', []);
  const condition = parseTokens(tokens.slice(isFalse ? 1 : 0), reportError);
  const isNamedByClient = /^(p\S+ +)?downtime +\S+ +\S+$/.test(text.trim());
  return (
    condition && {
      ...condition,
      percentile,
      isYearly,
      isNamedByClient,
      textFor: (client) => `${text.trim()} of ${client}`,
    }
  );
}

type ErrorReporter = (
  token: RequirementToken | undefined,
  message: string,
  allowed: readonly string[],
) => null;

function parseTokens(
  [first, ...rest]: readonly RequirementToken[],
  reportError: ErrorReporter,
): ConditionSource | null {
  if (/^p\d/i.test(first?.text ?? ''))
    return reportError(first, 'a percentile must be above 0 and at most 100', []);
  const fixed = (yaml: string): ConditionSource => ({ yaml, columnOf: () => first!.column });
  if (isWord(first, 'no') && rest.length === 1) {
    if (isWord(rest[0], 'failover', 'failovers')) return fixed('{ failover: false }');
    const counted = THRESHOLD_NAMES.find((name) => {
      const { noun } = THRESHOLDS[name];
      return noun !== null && isWord(rest[0], name, noun.replaceAll(' ', ''));
    });
    if (counted !== undefined) return fixed(`{ ${counted}: { atMost: 0 } }`);
  }
  const subject = THRESHOLD_NAMES.find((name) => isWord(first, name));
  if (subject === undefined) return reportError(first, 'unknown metric', THRESHOLD_NAMES);
  if (subject === 'failover' && rest.length === 0) return fixed('{ failover: true }');
  // Reports name an expectation with its client first: "downtime of app at most 15s".
  const hasClientFirst = isWord(rest[0], 'of') && rest.length === 4;
  return parseLimit(subject, hasClientFirst ? [...rest.slice(2), ...rest.slice(0, 2)] : rest, reportError);
}

function parseLimit(
  subject: ThresholdName,
  [relationToken, limit, of, client, extra]: readonly RequirementToken[],
  reportError: ErrorReporter,
): ConditionSource | null {
  const { bounds, takesClient } = THRESHOLDS[subject];
  const isDeadline = bounds === 'deadline';
  const relations = isDeadline ? DEADLINE_RELATIONS : RELATIONS;
  const relation = relations.find((name) => isWord(relationToken, name));
  if (isWord(relationToken, '<', '>'))
    return reportError(
      relationToken,
      `a threshold includes its limit: write ${subject} ${relationToken!.text}= ${limit?.text ?? 'LIMIT'}`,
      relations,
    );
  if (relation === undefined)
    return reportError(relationToken, `${subject} needs a comparison and a threshold`, relations);
  if (limit === undefined) return reportError(limit, 'the threshold is missing', []);
  if (of !== undefined && !(takesClient && isWord(of, 'of'))) {
    return reportError(of, 'unexpected word after the threshold', takesClient ? ['of'] : []);
  }
  if (of !== undefined && client === undefined) return reportError(client, 'the client name is missing', []);
  if (extra !== undefined) return reportError(extra, 'unexpected word after the threshold', []);
  const bound = relation === 'atLeast' ? 'atLeast' : isDeadline ? 'within' : 'atMost';
  const head = `{ ${subject}: { ${bound}: `;
  const middle = `${head}${limit.text}, client: `;
  const yaml = client === undefined ? `${head}${limit.text} } }` : `${middle}${client.text} } }`;
  const columnOf = (column: number) => {
    if (client !== undefined && column > middle.length) return client.column;
    return column > head.length ? limit.column : relationToken!.column;
  };
  return { yaml, columnOf };
}

function parsePercentile(token: RequirementToken | undefined): number | null {
  const match = /^p(\d{1,2}(?:\.\d+)?|100)$/i.exec(token?.text ?? '');
  const percent = match === null ? 0 : Number(match[1]);
  return percent === 0 ? null : percent;
}
