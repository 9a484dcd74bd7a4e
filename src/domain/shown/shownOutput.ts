/** A script may print anything. Of its output, only the errors that we know are shown, with their program and file. */

import { uniq } from 'es-toolkit';
import { isFileName, isKnownProgram, shownProgram } from './shownPrograms.ts';

const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), 'gi');

const FILE_ERROR = anyOf(
  /no such file(?: or directory)?|permission denied|read-only file system|(?:device or )?resource busy|file exists/,
  /(?:is|not) a directory|directory nonexistent|nonexistent directory|exec format error|operation not permitted/,
  /is not writable|could not find config file/,
);

const OTHER_ERROR = anyOf(
  // The shell and its tools.
  /syntax error(?:: unexpected end of file| near unexpected token)?|unterminated quoted string|unexpected EOF/,
  /bad substitution|bad variable name|ambiguous redirect|unexpected operator|integer expression expected/,
  /(?:illegal|invalid|unknown|unrecognized|bad) (?:option|number)|missing operand|there is no option|too many arguments/,
  // redis-cli.
  /connection refused|name or service not known|\b(?:NOAUTH|WRONGPASS|NOPERM|READONLY|MASTERDOWN|NOQUORUM)\b/,
  /no such master with that name|AUTH <password> called without any password configured/,
  // The remarks of the simulated images.
  /it is saved as UTF-16|it starts with a byte order mark|its lines end in \\r(?:\\n| alone)|Alpine images have no bash/,
  /the simulated image cannot run the image's setup/,
);

/** These name a variable. */
const VARIABLE_ERROR = new RegExp(
  [
    /\b\w+: (?:unbound variable|parameter (?:null or )?not set)/,
    /The \w+ environment variable is empty or not set\. Set the environment variable ALLOW_EMPTY_PASSWORD=yes/,
    /An invalid port was specified in the environment variable \w+/,
    /Invalid \w+ value \(only positive integers allowed\)/,
    /Invalid replication mode\. Available options are '(?:master|primary)\/replica'/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);

function knownErrorsIn(line: string): string {
  const [, missing] = /([^\s:]+): (?:command )?not found/.exec(line) ?? [];
  const words = line.match(/[\w./-]*[\w/]/g) ?? [];
  const fileErrors = line.match(FILE_ERROR) ?? [];
  const errors = [
    ...(missing === undefined ? [] : [`${shownProgram(missing)}: command not found`]),
    ...fileErrors,
    ...(line.match(OTHER_ERROR) ?? []),
    ...(line.match(VARIABLE_ERROR) ?? []),
  ];
  if (errors.length === 0 || missing !== undefined) return errors.join(': ');
  const program = words.slice(0, 1).filter(isKnownProgram);
  const files = fileErrors.length === 0 ? [] : words.filter(isFileName).slice(0, 1);
  return [...program, ...files, ...uniq(errors)].join(': ');
}

/** Empty if no line has a known error. */
export function shownOutput(output: string): string {
  return uniq(output.split(/\n|; /).map(knownErrorsIn).filter(Boolean)).join('; ');
}

/** Adds what may be shown of the output to a sentence. */
export function withOutput(sentence: string, output = ''): string {
  const shown = shownOutput(output);
  return shown === '' ? sentence : `${sentence}: ${shown}`;
}
