/** Finds the passwords that a shell script spells out. It reads the text, so it also covers branches that never run. */
import { memoizeText } from '../../util/memoize.ts';
import { findPasswords } from '../../util/text/findPasswords.ts';
import { likelyPasswordsIn, rememberPasswords } from '../../util/text/knownPasswords.ts';
import { mayHavePassword, SECRET_NAME, STORED_PASSWORD } from '../../util/text/passwordSyntax.ts';
import { lowerWordsOf, redisWords } from './publicWords.ts';
import {
  commandNamesIn,
  inspectedVariablesIn,
  isUsedOnlyAsPassword,
  numericVariablesIn,
  referringVariablesIn,
} from './scriptControl.ts';
import { callOf, innerScriptsOf, type OutlinedCommand, outlineOf } from './scriptOutline.ts';
import { isShellWord } from './unsimulatedArguments.ts';

/** Besides `SECRET_NAME`: variables, keys and files such as `DBPASS`, `API_KEY` and `token.txt`. */
const PASSWORD_NAME =
  /(?:(?<!by)pass(?:phrase)?|(?<![a-z])pwd?|token|(?:master_?|(?:cli|redis|valkey|sentinel)_)auth|(?:access|api)_?key)s?(?:_?\d+|_(?:old|new|value|default)|\.txt)?$|_(?:pass|pwd?)_/i;
/** `TLS_AUTH` and `TOKEN_STORE` may as well hold a setting. */
const AMBIGUOUS_NAME =
  /(?:(?<!by)pass(?:phrase)?|(?<![a-z])pwd?|token|auth|(?:access|api)_?key)s?\d*(?:_\w+|\.txt)?$/i;
export const holdsPassword = (name: string): boolean => SECRET_NAME.test(name) || PASSWORD_NAME.test(name);
/** The name for a password that is found within a longer text, which may be a pattern or a format. */
export const EMBEDDED = 'embedded password';
/** References, templates, paths, options, and patterns or formats without text of their own. */
const NOT_LITERAL =
  /\$\{.*\}|\$\(.*\)|\{\{.*\}\}|^\$\w+$|^[.~]{0,2}\/[a-z.][\w./*\uE000\uE001-]*$|^\s*(?:-\w|--[a-z-]+)(?:[\s=\uE000]|$)|^omitted$|^[\w./-]+\.(?:txt|conf|acl|env|json|ya?ml|pem|sh)$|^\^.*\w-\w\]|\$\uE000|\n|^(?:[^\w[]|(?<=[%\\])\w|\[[^\]]*\])*$/;
/** Signs of those, which do not count if a name says that the whole value is a password. */
const MAY_BE_SYNTAX =
  /\.[*+]|%[sbq](?![a-z])|\[\^|\[:|\w-\w\]|\\[\d(]|\$[{(]|\{\{|^[.~]{0,2}\/[a-z.]|^\s*-|^([%@]|__).*\1$|^<.*>$/;
/** A generated password may contain any of those by chance. */
const GENERATED = /^(?=.*[a-z])(?=.*[A-Z])(?=.*\d)(?!\/|--|.*(?:\w-\w\]|\$\{\w+\}|\{\{.*\}\}))[!-~]{8,}$/;
const PATH = /^[.~]{0,2}\/[\w./*-]*$|^[\w./-]+\.(?:txt|conf|acl|env|json|ya?ml|pem|sh)$/;
const SWITCH = /^(?:[01yn]?|yes|no|on|off|true|false|none|null|(?:en|dis)abled|\d+(?:m?s|[mhd]))$/i;
/** Also a text of several lines or with an expansion, whose parts are judged on their own. */
const REFERENCE = /^\$(?:[A-Z_][A-Z\d_]*|\{.*\}|\(.*\))$|\{\{.*\}\}|^omitted$|[\n\uE000]/;
/** A shorter text may be a counter, a switch or a separator. */
const MIN_LENGTH = 4;
const MAX_LENGTH = 1000;
const MIN_PART_LENGTH = 6;

/** Private-use characters enclose the name of an expansion, so that a literal `$` differs from it. */
const EXPANSION = /\uE000(\w*)\uE001/;
/** `$(…)`, `${…}` or backquotes, with one level of nesting. */
const ENCLOSED = /\$\((?:[^()]|\([^()]*\))*\)|\$\{(?:[^{}]|\{[^{}]*\})*\}|`[^`]*`/.source;
const ESCAPE_OR_EXPANSION = new RegExp(String.raw`\\(.)|${ENCLOSED}|\$(?:[A-Za-z_]\w*|[\d@*#?!$])`, 'gs');
/** The closing quote is optional, which avoids exponential backtracking. */
const WORD_PART = new RegExp(
  String.raw`\$?'([^']*)'|"((?:\\.|${ENCLOSED}|[^"\\])*)"?|(?:\\.|${ENCLOSED}|(?!\$')[^'"\\])+`,
  'gs',
);
const DEFAULT_VALUE = /\$\{(\w+):?[-=](?=((?:[^{}]|\{[^{}]*\})*)\})/g;
/** `for NAME in value`, and a value whose quote or bracket is not closed on its line. */
const OTHER_VALUE = /\b(\w+)(?: in (?=\S+ *[;\n]\s*do\b)|(?:=["'(]|:[-=])(?=[^"'()}\n]+$))([^;\n]+)/gm;
/** `NAME = value` and `NAME= value`, which were meant as assignments. */
const SPACED_ASSIGNMENT = /^([ \t]*(?:export )?\w+)(?: += *|= +)(?!redis-|valkey-)(?=\S+$)/gm;
const SUBSTITUTION = /\bs([/|#,@])(.*?)\1(.*?)\1/g;
const COMPARISON = /\$\{?(\w+)\}?"? +[=!]?= +(?!\*?"?[A-Za-z]+"?\*\s)('[^']*'|"[^"]*"|[^\s;]+)/g;
/** `key = value` and `key: value` in a file of another program, and the password of a `.netrc` entry. */
const FILE_ENTRY =
  /(?:\b(\w+)["']? *[=:] *|(?:^ *|\blogin \S+ +)(password) +(?![=:]))(?=("[^"\n]*"|'[^'\n]*'|[^\s"';,]+))/gm;

const expanded = (text: string, isQuoted: boolean): string =>
  text.replace(ESCAPE_OR_EXPANSION, (all, escaped?: string) => {
    if (escaped === undefined) return `\uE000${/^\$\{?(\w+)/.exec(all)?.[1] ?? ''}\uE001`;
    return isQuoted && !'"$`\\'.includes(escaped) ? all : escaped;
  });

/** A word without its quoting. */
const decoded = (word: string): string =>
  word.replace(
    WORD_PART,
    (all, single?: string, double?: string) => single ?? expanded(double ?? all, double !== undefined),
  );

/** What a command prints or passes on, as far as its text tells. */
function outputOf(command: OutlinedCommand | null): string {
  if (command === null) return '';
  const [program, ...args] = callOf(command).map(({ text }) => decoded(text));
  const operands = args.filter((arg) => !/^-[neE-]+$/.test(arg));
  if (program === 'echo') return operands.join(' ').replaceAll('\\n', '\n');
  if (program === 'printf') {
    const filled = operands.shift()?.replace(/%[sbqd]/g, () => operands.shift() ?? '');
    return [filled?.replaceAll('\\n', '\n'), ...operands].join('\n');
  }
  const inputs = command.inputs.map(({ text, isVerbatim }) => {
    if (isVerbatim === undefined) return decoded(text);
    return isVerbatim ? text : expanded(text, true);
  });
  return inputs.join('') + outputOf(command.pipedFrom);
}

/** A value that goes into a variable, key or file, with its word if that is quoted in pieces. */
export type Binding = readonly [name: string, value: string, word?: string];

function assigned(name: string, word: string): Binding[] {
  const [, list] = /^\((.*)\)$/s.exec(word) ?? [];
  if (list !== undefined)
    return outlineOf(list).commands.flatMap(({ words }) =>
      words.flatMap(({ text }) => assigned(name, text.replace(/^\[[^\]]*\]=/, ''))),
    );
  const [, substitution = ''] = /^"?(?:\$\(|`)(.*)[)`]"?$/s.exec(word) ?? [];
  // A script that decodes a value needs its stand-in encoded, which `storedContainersOf` does.
  const printing = /base64 -|\b(?:cut|sed|awk)\b/.test(substitution) ? [] : outlineOf(substitution).commands;
  return [
    (word.match(WORD_PART)?.length ?? 0) > 1 ? [name, decoded(word), word] : [name, decoded(word)],
    ...printing.map((command): Binding => [name, outputOf(command).trim()]),
  ];
}

function bindingsOf(command: OutlinedCommand): Binding[] {
  const [program = '', ...args] = callOf(command).map(({ text }) => decoded(text));
  const output = outputOf(command).trim();
  const targets = [
    ...command.outputs.map(({ text }) => decoded(text)),
    ...(program === 'tee' || program === 'read' ? args : []),
  ].filter((target) => !/^(?:\d$|\/dev\/)/.test(target));
  const isMessage = targets.length === 0;
  const operands = /^(?:echo|printf|sed|[ef]?grep|awk)$/.test(program) ? [] : args;
  const line = [program, ...operands]
    .map((word) => (/^[\w./-]+$/.test(word) ? word : JSON.stringify(word)))
    .join(' ');
  const substitutions = program === 'sed' ? args.flatMap((arg) => [...arg.matchAll(SUBSTITUTION)]) : [];
  const passwords = [
    ...operands.flatMap((arg) => (/\s/.test(arg) ? [] : likelyPasswordsIn(arg))),
    ...findPasswords(line).filter((value) => operands.includes(value) || operands.includes(`>${value}`)),
    ...substitutions.flatMap((each) => likelyPasswordsIn(each[3]!)),
    // In a message, a plain word is prose, as in "auth failed".
    ...likelyPasswordsIn(output).filter((value) => !isMessage || !/^[A-Za-z][a-z ]*\W*$/.test(value)),
  ];
  return [
    ...command.words.flatMap(({ text }) => {
      const [, name, word] = /^(\w+)(?:\[[^\]]*\])?\+?=(.*)$/s.exec(text) ?? [];
      if (name === undefined) return [];
      const within = likelyPasswordsIn(decoded(word!)).map((value): Binding => [EMBEDDED, value]);
      return [...assigned(name, word!), ...within];
    }),
    ...passwords.map((value): Binding => [operands.includes(value) ? 'password' : EMBEDDED, value]),
    ...substitutions.flatMap(([, , marker, value]): Binding[] =>
      /\s/.test(value!) || (mayHavePassword(value!) && /[=:]/.test(value!))
        ? []
        : [[marker!.replace(/[\W_]+$/, ''), value!]],
    ),
    ...(isMessage ? [] : fileBindings(targets, output)),
  ];
}

/** The values in a text that is written to files, under their keys or the names of the files. */
export function fileBindings(targets: readonly string[], output: string): Binding[] {
  return [
    // The last field is the password in files such as `.pgpass`.
    ...targets.flatMap((target): Binding[] =>
      /\s|=./.test(output) ? [] : [[target, output.split(':').at(-1)!]],
    ),
    ...[...output.matchAll(FILE_ENTRY)].map(
      ([, key, word, value]): Binding => [(key ?? word)!, value!.replace(/^["']|["']$/g, '')],
    ),
  ];
}

function bindingsIn(script: string): Binding[] {
  const outline = outlineOf(script);
  return [
    ...outline.commands.flatMap(bindingsOf),
    ...[DEFAULT_VALUE, COMPARISON, OTHER_VALUE]
      .flatMap((pattern) => [...script.matchAll(pattern)])
      .flatMap(([, name, word]) => assigned(name!, word!)),
    ...innerScriptsOf(script, outline).flatMap(({ text }) => bindingsIn(text)),
  ];
}

/** Matches a text with or without backslashes before its punctuation. */
export const spellingPattern = (text: string): string => text.replace(/\W/g, (sign) => `\\\\{0,3}\\${sign}`);

/** Whether the scripts depend on the text itself: it is a setting, a name, or a marker that they replace in a template. */
function hasMeaning(value: string, code: string, commandNames: string): boolean {
  // A plain word is replaced only as a whole, and any other text also within a name.
  if (/^[a-z]{1,13}$/i.test(value) ? commandNames.split(/\W/).includes(value) : commandNames.includes(value))
    return true;
  const words = lowerWordsOf(value);
  const isKnown = (word: string) => redisWords().has(word) || isShellWord(word);
  if (
    !/[\p{L}\d]/u.test(value) ||
    /^\d{1,5}(?:m?s|[mhd])?$/.test(value) ||
    likelyPasswordsIn(value).length > 0
  )
    return true;
  if (/^\W*\w+\W*$|\s/.test(value) && words.every(isKnown)) return true;
  if (
    /\s/.test(value) &&
    /^(?:requirepass|masterauth|sentinel|user|auth|noauth|wrongpass|err|authentication|invalid)$/.test(
      words[0]!,
    )
  )
    return true;
  const uses = String.raw`\$\{?${spellingPattern(value)}\b|(?:\bs[/|#,@]|\$\{\w+//?|sub\(.)${spellingPattern(value)}`;
  return /^(?:\w+|[^a-z]+|[^A-Z\d]+)$/.test(value) && new RegExp(uses).test(code);
}

/** Adds the variables that are copied into the given ones. */
function withSources(targets: readonly string[], bindings: readonly Binding[]): Set<string> {
  const names = new Set(targets);
  for (const name of names)
    for (const [target, value] of bindings)
      if (target === name && EXPANSION.exec(value)?.[0] === value) names.add(value.slice(1, -1));
  return names;
}

/** Whether a value is a word that the code looks for in another form, as with `len*` or in lower case. */
function isSwitch(value: string, code: string): boolean {
  if (!/^[a-z-]+$/i.test(value)) return false;
  const lower = value.toLowerCase();
  const prefixes = code.match(/\b[a-z]{2,}(?=[-"]?\*)|(?<=\^)[a-z]{2,}/gi) ?? [];
  if (prefixes.some((prefix) => lower.startsWith(prefix.toLowerCase()))) return true;
  return value !== lower && code.includes(lower);
}

/** The switches and references, for which a stand-in would change what the scripts do. */
export function controlValuesIn(scripts: readonly string[], given: readonly Binding[]): Set<string> {
  const code = scripts.join('\n');
  const inspected = inspectedVariablesIn(code);
  const numeric = numericVariablesIn(code);
  const referring = referringVariablesIn(code, scripts.flatMap(commandNamesIn).join('\n'));
  const bindings = [...scripts.flatMap(bindingsIn), ...given];
  const certain = withSources(bindings.map(([name]) => name).filter(holdsPassword), bindings);
  const steers = ([name, value]: Binding): boolean => {
    if (referring.has(name) && !GENERATED.test(value)) return true;
    if (numeric.has(name) && /^[\d\s.*/+-]+[smhd]?$/.test(value)) return true;
    if (!inspected.has(name)) return false;
    return certain.has(name) ? isSwitch(value, code) : AMBIGUOUS_NAME.test(name);
  };
  return new Set(bindings.filter(steers).map(([, value]) => value));
}

/** Maps the passwords, and their other spellings in the scripts, to the passwords. `given` are values from outside them. */
export function passwordsInScripts(
  written: readonly string[],
  given: readonly Binding[] = [],
): Map<string, string> {
  const scripts = written.map((script) => script.replace(SPACED_ASSIGNMENT, '$1='));
  const code = scripts.join('\n');
  const passwords = new Map<string, string>();
  if (given.length === 0 && !mayHavePassword(code) && !/key/i.test(code)) return passwords;
  const controlValues = controlValuesIn(scripts, given);
  const bindings = [...scripts.flatMap(bindingsIn), ...given].filter(
    ([, value]) => !controlValues.has(value),
  );
  const names = bindings.map(([name]) => name);
  const commandNames = scripts.flatMap(commandNamesIn).join('\n');
  const certain = withSources(names.filter(holdsPassword), bindings);
  for (const name of withSources(
    names.filter((name) => holdsPassword(name) || AMBIGUOUS_NAME.test(name)),
    bindings,
  ))
    for (const [, value, word] of bindings.filter((binding) => binding[0] === name)) {
      if (value.length > MAX_LENGTH || STORED_PASSWORD.test(value)) continue;
      const isWholeValue = certain.has(name) && /^[\w./-]+$/.test(name);
      const isSyntax = NOT_LITERAL.test(value) || (!isWholeValue && MAY_BE_SYNTAX.test(value));
      if (isSyntax && !GENERATED.test(value)) continue;
      const parts = value.split(EXPANSION);
      const isLiteral = (part: string) =>
        parts.length === 1
          ? part.length >= MIN_LENGTH
          : part.length >= MIN_PART_LENGTH && !/[\s/]/.test(part);
      for (const part of parts.filter((part, index) => index % 2 === 0 && isLiteral(part))) {
        if (hasMeaning(part, code, commandNames)) continue;
        const spellings = code.match(new RegExp(spellingPattern(part), 'g')) ?? [];
        for (const each of [part, ...spellings, ...(word && part === value ? [word] : [])])
          passwords.set(each, part);
      }
    }
  return passwords;
}

/**
 * The values under a name such as `DB_PASSWORD`, however short or ordinary, that `code` does not use as a setting.
 * Only a unique value may be printed, because its copies in the written files need the stand-in too.
 */
export function namedPasswordsIn(
  scripts: readonly string[],
  given: readonly Binding[],
  code: string,
  isUnique: (value: string) => boolean,
): string[] {
  const bindings = [...scripts.flatMap(bindingsIn), ...given];
  const named = bindings.filter(
    ([name, value]) =>
      SECRET_NAME.test(name) &&
      /^\w+$/.test(name) &&
      ![PATH, SWITCH, REFERENCE, STORED_PASSWORD].some((kind) => kind.test(value)),
  );
  const isSetting = ([name, value]: Binding): boolean => !isUsedOnlyAsPassword(name, code, isUnique(value));
  const settingNames = withSources(
    named.filter(isSetting).map(([name]) => name),
    bindings,
  );
  const kept = new Set(named.filter(([name]) => settingNames.has(name)).map(([, value]) => value));
  return named.map(([, value]) => value).filter((value) => !kept.has(value));
}

const passwordsOf = memoizeText((script) => [
  ...passwordsInScripts([script]).keys(),
  ...namedPasswordsIn([script], [], script, () => true),
]);

/** Tells the escapers the passwords of a script, which it may print, and which a diagnostic may quote. */
export const rememberScript = (script: string): void => rememberPasswords(passwordsOf(script));
