/** Parses the text of a requirement, such as `p99 downtime within 15s of app`. */

import { addError, type Problems } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';

export interface ParsedRequirement {
  /** The equivalent entry of a scenario's `expect` list. */
  readonly yaml: string;
  readonly percentile: number | null;
  /** Maps a column of `yaml` (from 1) to the column in the user's text. */
  readonly columnOf: (yamlColumn: number) => number;
}

const SUBJECTS = ['failover', 'failovers', 'downtime', 'lostWrites', 'fullResyncs', 'inSync'] as const;
const RELATIONS = ['within', 'atMost', 'atLeast'] as const;
/** The time of a failover or resync can only have an upper limit. */
const DEADLINE_RELATIONS = ['within', 'atMost'] as const;
const EXAMPLES = 'failover within 10s, no failover, downtime within 15s of app, p99 lostWrites atMost 0';

interface Token {
  readonly text: string;
  /** Counted from 1. */
  readonly column: number;
}

function tokenize(text: string): Token[] {
  return [...text.matchAll(/\S+/g)].map((match) => ({ text: match[0], column: match.index + 1 }));
}

/** Merges keywords of two words, such as `lost writes`, into one token each. */
function mergeKeywords(tokens: readonly Token[]): Token[] {
  const result: Token[] = [];
  for (const token of tokens) {
    const last = result.at(-1);
    const pair = `${last?.text ?? ''} ${token.text}`.toLowerCase();
    if (last !== undefined && /^(lost writes|at most|at least|in sync|full resyncs?)$/.test(pair)) {
      result[result.length - 1] = { text: pair.replace(' ', ''), column: last.column };
    } else result.push(token);
  }
  return result;
}

/** Parses one requirement. Returns null and adds an error to `problems` if the text is invalid. */
export function parseRequirement(text: string, file: string, problems: Problems): ParsedRequirement | null {
  const all = mergeKeywords(tokenize(text));
  const percentile = parsePercentile(all[0]);
  const tokens = percentile === null ? all : all.slice(1);
  const [first] = tokens;
  if (first?.text.startsWith('{')) {
    const yaml = text.slice(first.column - 1).trimEnd();
    return { yaml, percentile, columnOf: (column) => Math.max(1, column + first.column - 1) };
  }
  const reportError = (token: Token | undefined, message: string, allowed: readonly string[]) => {
    const column = token?.column ?? text.trimEnd().length + 1;
    const hint = token === undefined || allowed.length === 0 ? '' : typoSuggestion(token.text, allowed);
    addError(problems, { file, line: 1, column }, message, {
      found: token?.text ?? 'the end of the text',
      expected: `${allowed.length === 0 ? 'a requirement' : allowed.join(', ')}, as in: ${EXAMPLES}`,
      hint: hint.startsWith('did you mean') ? hint : '',
    });
    return null;
  };
  return parseTokens(tokens, percentile, reportError);
}

type ErrorReporter = (token: Token | undefined, message: string, allowed: readonly string[]) => null;

function parseTokens(
  tokens: readonly Token[],
  percentile: number | null,
  reportError: ErrorReporter,
): ParsedRequirement | null {
  const [first, second] = tokens;
  if (/^p\d/.test(first?.text ?? ''))
    return reportError(first, 'a percentile must be above 0 and at most 100', []);
  const isNegated = first?.text.toLowerCase() === 'no';
  if (isNegated && second?.text.toLowerCase() === 'failover' && tokens.length === 2) {
    return { yaml: '{ failover: false }', percentile, columnOf: () => first!.column };
  }
  if (isNegated && /^fullresyncs?$/i.test(second?.text ?? '') && tokens.length === 2)
    return { yaml: '{ fullResyncs: { atMost: 0 } }', percentile, columnOf: () => first!.column };
  const subject = SUBJECTS.find((name) => name.toLowerCase() === first?.text.toLowerCase());
  if (subject === undefined) return reportError(first, 'unknown metric', SUBJECTS);
  if (subject === 'failover' && second === undefined) {
    return { yaml: '{ failover: true }', percentile, columnOf: () => first!.column };
  }
  return parseLimit(subject, tokens.slice(1), percentile, reportError);
}

function parseLimit(
  subject: (typeof SUBJECTS)[number],
  [relationToken, limit, of, client, extra]: readonly Token[],
  percentile: number | null,
  reportError: ErrorReporter,
): ParsedRequirement | null {
  const isDeadline = subject === 'failover' || subject === 'inSync';
  const relations = isDeadline ? DEADLINE_RELATIONS : RELATIONS;
  const relation = relations.find((name) => name.toLowerCase() === relationToken?.text.toLowerCase());
  if (relation === undefined)
    return reportError(relationToken, `${subject} needs a comparison and a threshold`, relations);
  if (limit === undefined) return reportError(limit, 'the threshold is missing', []);
  const takesClient = subject === 'downtime' || subject === 'lostWrites';
  if (of !== undefined && !(takesClient && of.text === 'of')) {
    return reportError(of, 'unexpected word after the requirement', takesClient ? ['of'] : []);
  }
  if (of !== undefined && client === undefined) return reportError(client, 'the client name is missing', []);
  if (extra !== undefined) return reportError(extra, 'unexpected word after the requirement', []);
  const bound = relation === 'atLeast' ? 'atLeast' : isDeadline ? 'within' : 'atMost';
  const head = `{ ${subject}: { ${bound}: `;
  const middle = `${head}${limit.text}, client: `;
  const yaml = client === undefined ? `${head}${limit.text} } }` : `${middle}${client.text} } }`;
  const columnOf = (column: number) => {
    if (client !== undefined && column > middle.length) return client.column;
    return column > head.length ? limit.column : relationToken!.column;
  };
  return { yaml, percentile, columnOf };
}

function parsePercentile(token: Token | undefined): number | null {
  const match = /^p(\d{1,2}(?:\.\d+)?|100)$/.exec(token?.text ?? '');
  const percent = match === null ? 0 : Number(match[1]);
  return percent === 0 ? null : percent;
}
