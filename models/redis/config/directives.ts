/**
 * The directives of redis.conf and CONFIG SET: their types, ranges and Redis's own error texts (R-CONF-3 to
 * R-CONF-8). Files and CONFIG SET share this table. The reader of a file handles what is special there, such
 * as `include` and `save` lines that add up.
 */
import { matchesGlob } from '../../glob.ts';
import { type Renaming, renamingError } from '../../renaming.ts';
import type { ServerTraits } from '../../serverTraits.ts';
import type { RedisConfig } from './config.ts';
import { setSpecial, specialText } from './directiveSpecials.ts';
import { type Directive, MODELLED } from './directiveTable.ts';
import { UNMODELLED } from './directiveTableUnmodelled.ts';
import {
  type Parsed,
  parseBoolean,
  parseEnum,
  parseInteger,
  parseMemory,
  parseMemoryOrPercent,
  parseOctal,
} from './directiveValues.ts';

export const BAD_DIRECTIVE = 'Bad directive or wrong number of arguments';
const SAVE_AND_NOSAVE = "shutdown options SAVE and NOSAVE can't be used simultaneously";
const WRONG_COUNT = 'wrong number of arguments';

/** Directives that only a file can have. Their lines add up, and CONFIG does not know them. */
const FILE_ONLY = ['rename-command', 'user', 'loadmodule', 'include'];

/** Directives of older versions. A file may still set them without effect, and CONFIG does not know them. */
const DEPRECATED = ['list-max-ziplist-entries', 'list-max-ziplist-value', 'lua-replicate-commands'];

const BY_NAME: ReadonlyMap<string, Directive> = new Map(
  [...MODELLED, ...UNMODELLED].flatMap((directive) =>
    [directive.name, ...directive.aliases].map((name) => [name, directive] as const),
  ),
);

/** Every name and alias that a file may use, for suggestions. */
export function directiveNames(): readonly string[] {
  return [...BY_NAME.keys(), ...FILE_ONLY, ...DEPRECATED];
}

/** The directive's main name for a name or alias in any case, or null. */
export function canonicalDirective(name: string): string | null {
  const word = name.toLowerCase();
  return BY_NAME.get(word)?.name ?? ([...FILE_ONLY, ...DEPRECATED].includes(word) ? word : null);
}

/** True for a directive that only other versions of the server know. */
export function lacksDirective(traits: ServerTraits, name: string): boolean {
  const trait = BY_NAME.get(name.toLowerCase())?.trait;
  return trait !== undefined && !traits[trait];
}

/** Why CONFIG SET refuses the directive whatever its value, in Redis's words; null: it does not. */
export function changeRefusal(config: RedisConfig, name: string): string | null {
  const directive = BY_NAME.get(name.toLowerCase());
  if (directive === undefined) return BAD_DIRECTIVE;
  if (directive.change === 'free') return null;
  const open = directive.change === 'protected' && config.unmodelled['enable-protected-configs'] === 'yes';
  return open ? null : `can't set ${directive.change} config`;
}

/** Describes the type and range of a directive's value in words, for a diagnostic. */
export function describeDirective(name: string): string {
  const value = BY_NAME.get(name.toLowerCase())?.value;
  switch (value?.type) {
    case 'boolean':
      return 'yes or no';
    case 'integer':
      return `an integer without a unit, at least ${value.min}`;
    case 'memory':
      return 'bytes, or a number with k, kb, m, mb, g or gb';
    case 'enum':
    case 'flags':
      return `one of ${value.words.join(', ')}`;
    case 'string':
    case 'file name':
      return 'one word';
    default:
      return '';
  }
}

/** R-CONF-3: a directive of several values that is given one non-empty text splits it at blanks. */
function splitSingle(args: readonly string[]): readonly string[] {
  return args.length === 1 && args[0]!.trim() !== '' ? args[0]!.trim().split(/\s+/) : args;
}

function parseFlags(args: readonly string[], words: readonly string[]): Parsed<readonly string[]> {
  const flags: string[] = [];
  for (const arg of args) {
    const flag = parseEnum(arg, words);
    if ('error' in flag) return flag;
    flags.push(flag.value);
  }
  if (flags.includes('save') && flags.includes('nosave')) return { error: SAVE_AND_NOSAVE };
  return { value: flags };
}

function parseFileName(directive: Directive, text: string, noun: string): Parsed<string> {
  if (!text.includes('/')) return { value: text };
  return { error: `${directive.name} can't be a path, just a ${noun}` };
}

function parseNumbers(
  directive: Directive,
  args: readonly string[],
  min: number,
  max: number,
): Parsed<string> {
  const numbers = args.filter((arg) => arg !== '');
  if (!numbers.every((arg) => /^-?[0-9]+(\.[0-9]+)?$/.test(arg))) {
    return { error: `Invalid ${directive.name} parameters` };
  }
  if (numbers.some((arg) => Number(arg) < min || Number(arg) > max)) {
    return { error: `${directive.name} parameters should sit between [${min.toFixed(1)},${max.toFixed(1)}]` };
  }
  return { value: numbers.map((arg) => String(Number(arg))).join(' ') };
}

function clamped(parsed: Parsed<number>, clamp: readonly [number, number] | undefined): Parsed<number> {
  if ('error' in parsed || clamp === undefined) return parsed;
  return { value: Math.min(clamp[1], Math.max(clamp[0], parsed.value)) };
}

function parseSingle(directive: Directive, text: string): Parsed<boolean | number | string> {
  const { value } = directive;
  switch (value.type) {
    case 'boolean':
      return parseBoolean(text);
    case 'integer':
      return clamped(parseInteger(text, value.min, value.max), value.clamp);
    case 'memory':
      return parseMemory(text, value.min, value.max);
    case 'octal':
      return parseOctal(text);
    case 'memory or percent':
      return parseMemoryOrPercent(text);
    case 'enum':
      return parseEnum(text, value.words);
    case 'file name':
      return parseFileName(directive, text, value.noun);
    case 'string':
    case 'numbers':
    case 'flags':
    case 'special':
      return { value: text };
  }
}

function valueText(value: unknown): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return Array.isArray(value) ? value.join(' ') : String(value);
}

function store<T>(config: RedisConfig, directive: Directive, parsed: Parsed<T>): string | null {
  if ('error' in parsed) return parsed.error;
  if (directive.field === null) config.unmodelled[directive.name] = valueText(parsed.value);
  else (config as unknown as Record<string, unknown>)[directive.field] = parsed.value;
  return null;
}

function setFileOnly(config: RedisConfig, name: string, args: readonly string[]): string | null {
  if (name === 'rename-command') {
    if (args.length !== 2) return BAD_DIRECTIVE;
    const line: Renaming = [args[0]!, args[1]!];
    const error = renamingError(config.renamedCommands, line);
    if (error === null) config.renamedCommands.push(line);
    return error;
  }
  if (args.length === 0) return BAD_DIRECTIVE;
  const before = config.unmodelled[name];
  const line = args.join(' ');
  config.unmodelled[name] = before === undefined ? line : `${before}\n${line}`;
  return null;
}

function setUnknown(config: RedisConfig, name: string, args: readonly string[]): string | null {
  if (name === 'sentinel') return 'sentinel directive while not in sentinel mode';
  if (DEPRECATED.includes(name)) return args.length === 1 ? null : BAD_DIRECTIVE;
  return FILE_ONLY.includes(name) ? setFileOnly(config, name, args) : BAD_DIRECTIVE;
}

/**
 * Sets one directive, replacing its value; `args` are the words after the name. Gives Redis's error text, or null when it
 * was accepted.
 */
export function setDirective(config: RedisConfig, name: string, args: readonly string[]): string | null {
  const word = name.toLowerCase();
  const directive = BY_NAME.get(word);
  if (directive === undefined) return setUnknown(config, word, args);
  const { value } = directive;
  if (args.length === 0) return WRONG_COUNT;
  if (value.type === 'special') {
    const single = directive.name === 'notify-keyspace-events';
    return setSpecial(config, directive.name, single ? args : splitSingle(args));
  }
  if (value.type === 'flags') return store(config, directive, parseFlags(splitSingle(args), value.words));
  if (value.type === 'numbers') {
    return store(config, directive, parseNumbers(directive, splitSingle(args), value.min, value.max));
  }
  return args.length === 1 ? store(config, directive, parseSingle(directive, args[0]!)) : WRONG_COUNT;
}

function directiveText(config: RedisConfig, directive: Directive): string {
  if (directive.field === null) return config.unmodelled[directive.name] ?? directive.initial;
  return specialText(config, directive.name) ?? valueText(config[directive.field]);
}

/**
 * The directives whose name or alias matches a CONFIG GET pattern (glob, any case), with their values as texts. Hidden
 * ones appear only under their full name.
 */
export function getDirectives(config: RedisConfig, pattern: string): readonly (readonly [string, string])[] {
  const word = pattern.toLowerCase();
  if (!/[*?[]/.test(word)) {
    const directive = BY_NAME.get(word);
    return directive === undefined ? [] : [[word, directiveText(config, directive)]];
  }
  const found: (readonly [string, string])[] = [];
  for (const [name, directive] of BY_NAME) {
    if (!directive.hidden && matchesGlob(word, name)) found.push([name, directiveText(config, directive)]);
  }
  return found;
}

/** The value types whose text is written as several arguments, split at blanks. */
const SEVERAL_WORDS: ReadonlySet<string> = new Set(['special', 'flags', 'numbers']);

/** Every directive, hidden ones too, with its arguments in a file. */
export function allDirectives(config: RedisConfig): readonly (readonly [string, readonly string[]])[] {
  return [...MODELLED, ...UNMODELLED].map((directive) => {
    const text = directiveText(config, directive);
    return [directive.name, SEVERAL_WORDS.has(directive.value.type) ? text.split(' ') : [text]];
  });
}
