/** Translates shell patterns and POSIX regular expressions to JavaScript's. */
import { escapeRegExp } from 'es-toolkit';
import { LimitedRegex } from './limitedRegex.ts';
import { refuse, requireKnown } from './shellErrors.ts';

const CLASSES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    alnum: 'a-zA-Z0-9',
    alpha: 'a-zA-Z',
    blank: ' \\t',
    cntrl: '\\0-\\x1f\\x7f',
    digit: '0-9',
    graph: '!-~',
    lower: 'a-z',
    print: ' -~',
    punct: '!-/:-@[-`{-~',
    space: ' \\t-\\r',
    upper: 'A-Z',
    xdigit: '0-9a-fA-F',
  }),
);
const GLOB_TOKEN = /\\.|\[[!^]?\]?(?:\[:\w+:\]|\\.|[^\]\\])*(?<!\[[!^]?)\]|[?*+@!]\(|./gs;
const REGEX_TOKEN = /\\?\{(?:\d+,?\d*|,\d+)\\?\}|\\.|\[\^?\]?(?:\[:\w+:\]|[^\]])*\]|./gs;
const REGEX_ESCAPES: Readonly<Record<string, string>> = {
  '<': '\\b(?=\\w)',
  '>': '\\b(?<=\\w)',
  '`': '^',
  "'": '$',
};
const MAX_CACHED = 2000;
const compiled = new Map<string, RegExp>();

export const escapeGlob = (text: string): string => text.replace(/[\\*?[\]()|!^-]/g, '\\$&');

function compile(key: string, flags: string, source: () => string): RegExp {
  let regex = compiled.get(`${flags} ${key}`);
  if (regex !== undefined) return regex;
  const text = requireKnown(source());
  try {
    regex = new LimitedRegex(text, `s${flags}`);
  } catch {
    refuse('a pattern that may be invalid');
  }
  if (compiled.size >= MAX_CACHED) compiled.clear();
  compiled.set(`${flags} ${key}`, regex);
  return regex;
}

/** `items` finds the classes and the characters that need a backslash. */
function bracketSource(token: string, items: RegExp): string {
  if (/.\[([.=]).+\1\]/.test(token)) refuse('a collating element');
  const inner = token
    .slice(1, -1)
    .replace(items, (item) =>
      item.length > 2
        ? (CLASSES.get(item.slice(2, -2)) ?? refuse('an unknown character class'))
        : item.at(-1)!.replace(/\W/, '\\$&'),
    );
  return `[${inner}]`;
}

/** Matches a whole text. `isExtended` allows bash's `+(a|b)`. */
export function globRegex(pattern: string, isExtended = false, flags = ''): RegExp {
  return compile(`glob ${isExtended} ${pattern}`, flags, () => {
    const groups: string[] = [];
    const single = (letter: string) => ({ '*': '.*', '?': '.' })[letter] ?? escapeRegExp(letter);
    const source = pattern.replace(GLOB_TOKEN, (token) => {
      if (token[0] === '\\') return escapeRegExp(token.at(-1)!);
      if (token.length > 2) return bracketSource(token.replace(/^\[!/, '[^'), /\[:\w+:\]|\\.|\]/gs);
      if (token.length === 2 && isExtended) {
        groups.push(token === '!(' ? refuse('the pattern !(…)') : token[0]!.replace('@', ''));
        return '(?:';
      }
      if (groups.length > 0 && '|)'.includes(token)) return token === '|' ? token : `)${groups.pop()}`;
      return [...token].map(single).join('');
    });
    return `^${source}$`;
  });
}

function regexSource(pattern: string, isExtended: boolean): string {
  let isAtStart = true;
  const translate = (token: string, rest: string): string => {
    if (/^\[:\w+:\]$/.test(token)) refuse('a character class outside brackets');
    if (token[0] === '[') return token === '[' ? token : bracketSource(token, /\[:\w+:\]|[\\\]]/g);
    const isEscaped = token[0] === '\\';
    const bare = token.replace(/\\(.)/gs, '$1');
    if (/^[(){|+?]/.test(bare)) {
      if (isEscaped === isExtended) return escapeRegExp(bare);
      return bare === '{' || (isAtStart && bare === '?')
        ? refuse('a pattern that may be invalid')
        : bare.replace('{,', '{0,');
    }
    if (isEscaped && /(?![wsb])[a-z]/i.test(bare))
      refuse('an escape such as \\d, which the C libraries read differently');
    if (isEscaped)
      return REGEX_ESCAPES[bare] ?? (/[wWsSbB1-9]/.test(bare) || token === bare ? token : escapeRegExp(bare));
    const isLiteral = { '*': isAtStart, '^': !isAtStart, $: !/^(?:$|\\[)|])/.test(rest) }[token];
    return isLiteral && !isExtended ? `\\${token}` : token;
  };
  let previous = '';
  return pattern.replace(REGEX_TOKEN, (token, at: number) => {
    const source = translate(token, pattern.slice(at + token.length));
    // POSIX has no lazy repetition.
    if (source === '?' && /^[*+?{]/.test(previous))
      return previous === '*' ? '' : refuse('a repeated repetition');
    isAtStart = /^[(|^]$/.test(source);
    previous = source;
    return source;
  });
}

export type RegexSyntax = 'basic' | 'extended' | 'fixed' | 'perl';

/** Only what Perl and JavaScript have in common, and `\K`. */
function perlSource(pattern: string): string {
  // A look-behind cannot stand for a repetition before `\K` that the match itself could continue.
  const checked = pattern.replace(/\\s[*+]\\K(?=\\[dSw])/, '');
  if (/\\(?![bBdDsSwWKnrt])[a-zA-Z]|\[:|[*+?|].*\\K|\|/.test(checked)) refuse('this Perl pattern');
  return pattern.replace(/^(.*)\\K/, '(?<=$1)');
}

/** Matches any of the patterns, between the two expressions of `around`. */
export function posixRegex(
  patterns: readonly string[],
  syntax: RegexSyntax,
  ignoresCase = false,
  around = ['', ''],
): RegExp {
  return compile(`${syntax} ${around} ${patterns.join('\0')}`, ignoresCase ? 'gi' : 'g', () => {
    const sources = patterns.map((pattern) => {
      if (syntax === 'perl') return perlSource(pattern);
      return syntax === 'fixed' ? escapeRegExp(pattern) : regexSource(pattern, syntax === 'extended');
    });
    return around.join(`(?:${sources.join('|')})`);
  });
}

/** POSIX takes the longest alternative, and JavaScript the first. */
export function longestMatch(regex: RegExp, text: string, from = 0): RegExpExecArray | null {
  regex.lastIndex = from;
  let match = regex.exec(text);
  while (match !== null && /\||\)[?*]/.test(regex.source) && match.index + match[0].length < text.length) {
    const source = `${regex.source}(?<=.{${match.index + match[0].length + 1}})`;
    const longer = compile(source, regex.ignoreCase ? 'iy' : 'y', () => source);
    longer.lastIndex = match.index;
    const found = longer.exec(text);
    if (found === null) break;
    match = found;
  }
  return match;
}

/** An empty match directly after another match does not count. */
export function allMatches(regex: RegExp, text: string): RegExpExecArray[] {
  const matches: RegExpExecArray[] = [];
  let end = -1;
  for (let match = longestMatch(regex, text); match !== null; ) {
    if (match[0] !== '' || match.index !== end) matches.push(match);
    end = match.index + match[0].length;
    match = longestMatch(regex, text, end + Number(match[0] === ''));
  }
  return matches;
}
