/** Splits haproxy.cfg into words and sections. */
import type { Position } from '../../util/parsing/diagnostic.ts';
import { SECTION_KINDS } from './keywords.ts';

export interface CfgLine {
  readonly words: readonly string[];
  /** Counts the lines of the configuration. In a generated file, they all have the same position. */
  readonly index: number;
  readonly at: Position;
  readonly flaw: 'open-quote' | 'byte-order-mark' | 'no-line-feed' | undefined;
}

export interface HaproxySection {
  readonly kind: string;
  readonly name: string;
  readonly at: Position;
  /** The lines of its `defaults` section. */
  readonly inherited: readonly CfgLine[];
  readonly lines: CfgLine[];
}

/** A line that HAProxy may well accept, but whose effect is not simulated. */
export class UnsimulatedLine extends Error {
  readonly at: Position;
  constructor(at: Position, what: string) {
    super(what);
    this.at = at;
  }
}

type HaproxyVariables = Readonly<Record<string, string>>;

const WORD = /(?:\\.|"(?:\\.|[^"\\])*"|'[^']*'|[^\s"'#\\])+|#.*/g;
const PART = /"((?:\\.|[^"\\])*)"|'([^']*)'|((?:\\.|[^"'\\])+)/g;
const ESCAPES: Readonly<Record<string, string>> = { r: '\r', n: '\n', t: '\t' };

function decodeEscapes(text: string): string {
  return text.replace(/\\(?:x([0-9a-fA-F]{2})|([rnt \\#"'$]))/g, (_, hex?: string, letter = '') =>
    hex === undefined ? (ESCAPES[letter] ?? letter) : String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

function decodeQuoted(text: string, variables: HaproxyVariables): string {
  return text.replace(
    /\\x..|\\.|\$(?:(\w+)|\{(\w+)(?:-([^}]*))?\})/g,
    (whole, bare?: string, braced?: string, fallback = '') => {
      const name = bare ?? braced;
      if (name === undefined) return decodeEscapes(whole);
      return Object.hasOwn(variables, name) ? variables[name]! : fallback;
    },
  );
}

function splitWords(line: string, variables: HaproxyVariables): string[] {
  const words = (line.match(WORD) ?? [])
    .filter((word) => !word.startsWith('#'))
    .map((word) =>
      word.replace(PART, (_, quoted?: string, literal?: string, plain = '') =>
        quoted === undefined ? (literal ?? decodeEscapes(plain)) : decodeQuoted(quoted, variables),
      ),
    );
  // In an address, variables need no quotes.
  const address = ['bind', 'server'].indexOf(words[0]!) + 1;
  return words.map((word, index) => (index > 0 && index === address ? decodeQuoted(word, variables) : word));
}

function flawOf(text: string, isUnterminated: boolean): CfgLine['flaw'] {
  if (text.startsWith('\ufeff')) return 'byte-order-mark';
  if (/["']/.test(text.replace(WORD, ''))) return 'open-quote';
  return isUnterminated ? 'no-line-feed' : undefined;
}

export interface HaproxyLine {
  readonly text: string;
  readonly at: Position;
  /** Set for text after the last line feed of a file. */
  readonly isUnterminated?: boolean;
}

export function splitCfgLines(lines: readonly HaproxyLine[], environment: HaproxyVariables): CfgLine[] {
  let variables = environment;
  return lines.map(({ text, at, isUnterminated = false }, index) => {
    const words = splitWords(text, variables);
    const [keyword, name = '', value = ''] = words;
    if (keyword === 'setenv') variables = { ...variables, [name]: value };
    if (keyword === 'presetenv') variables = { [name]: value, ...variables };
    return { words, index, at, flaw: flawOf(text, isUnterminated) };
  });
}

export function sectionsOf(lines: readonly CfgLine[]): HaproxySection[] {
  const sections: HaproxySection[] = [];
  for (const line of lines) {
    const [kind, name = ''] = line.words;
    if (kind === undefined) continue;
    if (!SECTION_KINDS.includes(kind)) {
      sections.at(-1)?.lines.push(line);
      continue;
    }
    const from = line.words.includes('from') ? line.words.at(-1) : undefined;
    const defaults =
      kind === 'defaults' && from === undefined
        ? undefined
        : sections.findLast((each) => each.kind === 'defaults' && (from ?? each.name) === each.name);
    const inherited = defaults === undefined ? [] : [...defaults.inherited, ...defaults.lines];
    sections.push({ kind, name, at: line.at, inherited, lines: [] });
  }
  return sections;
}

/** The lines that begin with these words, without them. Those of `defaults` come first. */
export function linesOf({ inherited, lines }: HaproxySection, ...keywords: readonly string[]): CfgLine[] {
  return [...inherited, ...lines]
    .filter(({ words }) => keywords.every((keyword, index) => words[index] === keyword))
    .map((line) => ({ ...line, words: line.words.slice(keywords.length) }));
}

export function backendNamed(
  sections: readonly HaproxySection[],
  name: string | undefined,
): HaproxySection | undefined {
  return sections.find((each) => /^(backend|listen)$/.test(each.kind) && each.name === name);
}

/** Splits `host:port`. The port is null if it is missing. */
export function splitAddress(address: string): { readonly host: string; readonly port: number | null } {
  const [, host = '', port] = /^(?:ipv[46]@)?(.*?)(?::(\d+))?$/.exec(address) ?? [];
  return { host, port: port === undefined ? null : Number(port) };
}

const UNITS_US: Readonly<Record<string, number>> = { us: 1, ms: 1e3, s: 1e6, m: 6e7, h: 36e8, d: 864e8 };

/** A time without a unit is in milliseconds, and letters after a unit are ignored. Null if the text is no time. */
export function timeUs(text: string | undefined): number | null {
  const [, amount, unit = 'ms'] = /^(\d{1,10})(?:(us|ms|s|m|h|d)[a-z]*)?$/.exec(text ?? '') ?? [];
  if (amount === undefined) return null;
  // HAProxy keeps times in whole milliseconds.
  return Math.ceil((Number(amount) * UNITS_US[unit]!) / 1000) * 1000;
}

/** Null if the time-out is not set, or 0. */
export function timeoutUs(section: HaproxySection, name: string): number | null {
  const line = linesOf(section, 'timeout', name).at(-1);
  return timeUs(line?.words[0]) || null;
}
