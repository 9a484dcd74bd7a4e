/** Finds the lines for which HAProxy refuses to start. No argument is quoted, because it may be a password. */

import type { Position } from '../../util/parsing/diagnostic.ts';
import { nearestWord } from '../../util/parsing/typoSuggestion.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import {
  CHECK_OPTIONS,
  GLOBAL_KEYWORDS,
  IRRELEVANT_GLOBAL_FAMILY,
  PROXY_KEYWORDS,
  REMOVED_IN,
  RESOLVERS_KEYWORDS,
  SECTION_KINDS,
} from './keywords.ts';
import { type ParsedLine, parseLine, type Term, termOf } from './parseLine.ts';
import {
  backendNamed,
  type CfgLine,
  type HaproxySection,
  linesOf,
  splitAddress,
  timeUs,
} from './sections.ts';

export interface StartError {
  readonly at: Position;
  readonly reason: string;
  readonly hint: string;
}

export interface CfgFile {
  readonly lines: readonly CfgLine[];
  readonly sections: readonly HaproxySection[];
  /** Whether the HAProxy that reads it is known to be this version or a later one. */
  readonly isAtLeast: (version: string) => boolean;
}

type Mistake = readonly [reason: string, hint: string] | undefined;

const PROXY_SECTION = /^(?:defaults|frontend|backend|listen)$/;
const MAX_TIME_US = 1000 * (2 ** 31 - 1);
const TIME_HINT = 'write a whole number with its unit, such as 500ms or 30s';
const isTime = (text: string) => (timeUs(text) ?? Infinity) <= MAX_TIME_US;
const isPositive = (text: string) => Number.parseInt(text, 10) > 0;
const isInterval = (text: string) => isTime(text) && isPositive(text);

/** For each option or directive: whether its first value is valid, and the way out. */
const VALUES: ReadonlyMap<string, readonly [isValid: (text: string) => boolean, hint: string]> = new Map([
  ['inter', [isInterval, TIME_HINT]],
  ['fastinter', [isInterval, TIME_HINT]],
  ['downinter', [isInterval, TIME_HINT]],
  ['rise', [isPositive, 'use 1 or more']],
  ['fall', [isPositive, 'use 1 or more']],
  ['weight', [(text) => !(Number(text) > 256), 'use 0 to 256']],
  ['on-marked-down', [(text) => text === 'shutdown-sessions', 'use shutdown-sessions']],
  ['on-marked-up', [(text) => text === 'shutdown-backup-sessions', 'use shutdown-backup-sessions']],
  [
    'init-addr',
    [
      (text) => text.split(',').every((each) => /^(?:last|libc|none|[\d.]+|.*:.*)$/.test(each)),
      'use last,libc,none',
    ],
  ],
]);
const ARGUMENTS: typeof VALUES = new Map([
  ['mode', [(text) => /^(?:tcp|http|log|spop|health|haterm)$/.test(text), 'use mode tcp']],
  ['retries', [(text) => text !== '', 'add a number']],
  [
    'balance',
    [
      (text) =>
        /^(?:$|(?:roundrobin|static-rr|leastconn|first|source|uri|url_param|hash|log-hash|sticky)$|hdr\(|random|rdp-cookie)/.test(
          text,
        ),
      'use roundrobin, leastconn or first',
    ],
  ],
  ['bind', [(text) => /[/@]|:\d/.test(text), 'write the address with a port, such as :6379']],
]);

function unknownKeyword({ name, alternatives }: Term, what: string, more: readonly string[] = []): Mistake {
  const similar = nearestWord(name, [...alternatives.keys(), ...more]);
  return [
    `${what} ${shownValue(name.replace('\ufeff', ''), [...alternatives.keys(), ...more])} is unknown`,
    similar === null ? 'remove it' : `did you mean ${similar}?`,
  ];
}

function optionMistake(option: Term, { directive }: ParsedLine, { sections }: CfgFile): Mistake {
  const { name, keyword, value } = option;
  if (keyword === undefined && directive.startsWith('tcp-check'))
    return [
      `${directive} has a word that it does not take`,
      'put a backslash before each space of a text, and string before an expected one',
    ];
  if (keyword === undefined) return unknownKeyword(option, `the ${directive} option`);
  if (!keyword.hasValue) return undefined;
  if (!value) return [`${name} has no value`, 'add one'];
  const [isValid, hint = ''] = VALUES.get(name) ?? [];
  if (isValid?.(value) === false) return [`${name} has an invalid value`, hint];
  const isDefined = sections.some((each) => each.kind === 'resolvers' && each.name === value);
  return name === 'resolvers' && value !== 'default' && !isDefined
    ? [`there is no resolvers section ${value}`, 'add one, with parse-resolv-conf']
    : undefined;
}

function serverMistake({ index }: CfgLine, { args, options }: ParsedLine, section: HaproxySection): Mistake {
  const [name, address] = args;
  if (!address) return ['a server needs a name and an address', 'write server NAME HOST:PORT'];
  const defaults = linesOf(section, 'default-server').flatMap(({ words }) => words);
  const has = (word: string) => defaults.includes(word) || options.some((each) => each.name === word);
  const hasCheckPort =
    has('port') || linesOf(section, 'tcp-check', 'connect').some(({ words }) => words.includes('port'));
  if (has('check') && !hasCheckPort && !/[/@:]/.test(address) && splitAddress(address).port === null)
    return [`the server ${name} is checked, but has no port`, 'add the port to its address'];
  return linesOf(section, 'server').some((each) => each.index < index && each.words[0] === name)
    ? [`two servers are named ${name}`, 'rename one']
    : undefined;
}

/** Lines that refer to other lines, or that depend on their section. */
function contextMistake(
  line: CfgLine,
  parsed: ParsedLine,
  section: HaproxySection,
  { sections }: CfgFile,
): Mistake {
  const { directive, args } = parsed;
  const { kind } = section;
  const [target = ''] = args;
  const isMisplaced =
    (directive === 'server' && /^(?:defaults|frontend)$/.test(kind)) ||
    (directive === 'bind' && kind === 'defaults');
  if (isMisplaced)
    return [
      `${directive} is not allowed in ${kind}`,
      `move it to a ${directive === 'bind' ? 'frontend' : 'backend'} or listen section`,
    ];
  if (directive === 'server') return serverMistake(line, parsed, section);
  if (/^(?:default|use)_backend$/.test(directive) && /^(?:frontend|listen)$/.test(kind))
    return target.includes('%') || backendNamed(sections, target)
      ? undefined
      : [`there is no backend ${target}`, 'correct the name'];
  if (directive === 'use-server' && kind !== 'frontend') {
    if (!/^(?:if|unless)$/.test(args[1] ?? ''))
      return ['use-server has no condition', 'add if and a condition'];
    const isKnown =
      linesOf(section, 'server').some(({ words }) => words[0] === target) ||
      linesOf(section, 'server-template').length > 0;
    return isKnown || target.includes('%') ? undefined : [`there is no server ${target}`, 'correct the name'];
  }
  if (directive !== 'tcp-check connect' || kind === 'frontend') return undefined;
  const first = section.lines.find(
    ({ words }) => words[0] === 'tcp-check' && /^(?:connect|send|expect)/.test(words[1] ?? ''),
  );
  return first?.words[1] === 'connect'
    ? undefined
    : ['tcp-check connect is not the first step', 'move it up'];
}

function proxyMistake(line: CfgLine, section: HaproxySection, file: CfgFile): Mistake {
  const parsed = parseLine(line.words);
  const { directive, head, args, options, isNegated } = parsed;
  if (head.keyword === undefined)
    return directive === head.name
      ? unknownKeyword(head, 'the keyword', SECTION_KINDS)
      : unknownKeyword(head, directive.split(' ')[0]!);
  const [isValid, hint = ''] = ARGUMENTS.get(directive) ?? [];
  if (isValid?.(args[0] ?? '') === false) return [`${directive} has an invalid value`, hint];
  if (
    directive.startsWith('timeout ') &&
    (!isTime(args[0] ?? '') || (args.length > 1 && file.isAtLeast('2.2')))
  )
    return [`${directive} has an invalid value`, TIME_HINT];
  if (isNegated && directive.startsWith('option ') && CHECK_OPTIONS.includes(head.name))
    return [`${directive} cannot be turned off`, 'remove the line'];
  if (/^option (?:tcp|redis)-check$/.test(directive) && args.length > 0)
    return [`${directive} takes no argument`, 'remove it'];
  if (directive === 'tcp-check send' && !args[0]) return [`${directive} has no text`, 'add one'];
  return (
    options.map((option) => optionMistake(option, parsed, file)).find(Boolean) ??
    contextMistake(line, parsed, section, file)
  );
}

function lineMistake(line: CfgLine, section: HaproxySection, file: CfgFile): Mistake {
  const [first = ''] = line.words;
  const removedIn = REMOVED_IN.get(first);
  const isProxy = PROXY_SECTION.test(section.kind);
  if (removedIn !== undefined && (isProxy || section.kind === 'global') && file.isAtLeast(removedIn))
    return [`${first} was removed in HAProxy ${removedIn}`, 'remove it, or use its successor'];
  // Directives of the preprocessor begin with a dot.
  if (first.startsWith('.')) return undefined;
  if (isProxy) return proxyMistake(line, section, file);
  if (section.kind === 'resolvers' && !RESOLVERS_KEYWORDS.has(first))
    return unknownKeyword(termOf(first, RESOLVERS_KEYWORDS), 'the keyword', SECTION_KINDS);
  if (section.kind !== 'global' || GLOBAL_KEYWORDS.has(first) || IRRELEVANT_GLOBAL_FAMILY.test(first))
    return undefined;
  if (PROXY_KEYWORDS.has(first)) return [`${first} is not allowed in global`, 'move it to defaults'];
  // Some builds add global keywords, so only a near miss is certain to be a mistake.
  const isNearMiss = nearestWord(first, [...GLOBAL_KEYWORDS.keys(), ...SECTION_KINDS]) !== null;
  return isNearMiss
    ? unknownKeyword(termOf(first, GLOBAL_KEYWORDS), 'the keyword', SECTION_KINDS)
    : undefined;
}

function sectionMistake(section: HaproxySection, { sections }: CfgFile): Mistake {
  const { kind, name } = section;
  if (!PROXY_SECTION.test(kind) || kind === 'defaults') return undefined;
  if (name === '') return [`this ${kind} has no name`, 'add one'];
  const isRival = (other: HaproxySection) =>
    other.name === name &&
    other.kind !== 'defaults' &&
    PROXY_SECTION.test(other.kind) &&
    (other.kind === kind || [kind, other.kind].includes('listen'));
  return sections.find(isRival) === section ? undefined : [`two sections are named ${name}`, 'rename one'];
}

export function findStartErrors(file: CfgFile): StartError[] {
  const { lines, sections } = file;
  const errorAt = (at: Position, mistake: Mistake) =>
    mistake ? [{ at, reason: mistake[0], hint: mistake[1] }] : [];
  const first = lines.find(({ words }) => words.length > 0 && !words[0]!.startsWith('.'));
  const isOutside = first !== undefined && !SECTION_KINDS.includes(first.words[0]!);
  return [
    ...(isOutside
      ? errorAt(first.at, ['this line is in no section', 'begin the file with global or defaults'])
      : []),
    ...lines.flatMap(({ at, flaw }) => {
      if (flaw === 'open-quote')
        return errorAt(at, ['a quote is not closed', 'close it, or put a backslash before it']);
      if (flaw === 'byte-order-mark')
        return errorAt(at, ['the file begins with a byte order mark', 'save it as UTF-8 without one']);
      return errorAt(
        at,
        flaw && file.isAtLeast('2.3') ? ['the last line has no line feed', 'add one'] : undefined,
      );
    }),
    ...sections.flatMap((section) => [
      ...errorAt(section.at, sectionMistake(section, file)),
      ...section.lines.flatMap((line) => errorAt(line.at, lineMistake(line, section, file))),
    ]),
  ];
}
