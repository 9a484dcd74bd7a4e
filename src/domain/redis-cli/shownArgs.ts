/** The arguments of redis-cli, as an output may show or store them. */

import { lookUp } from '../../../models/lookUp.ts';
import type { CommandNames } from '../../../models/renaming.ts';
import { percentDecoded } from '../../util/text/percentDecoded.ts';
import { MASK, OMITTED } from '../../util/text/shownWords.ts';
import { type Redact, redactCommand } from '../shown/redactCommands.ts';
import { ifMatching, shownCommand } from '../shown/shownCommand.ts';
import { NAME, NUMBER } from '../shown/shownSetting.ts';
import { cliOptionArity, parseCli, UNSIMULATED_OPTIONS } from './cliOptions.ts';

/** The form of the values of redis-cli's options that are shown. */
const CLI_VALUES: Readonly<Record<string, RegExp>> = {
  ...Object.fromEntries(['-p', '-n', '-r', '-i', '-t', '--count'].map((name) => [name, NUMBER])),
  ...Object.fromEntries(
    [
      '-h',
      '-s',
      '--user',
      '--pattern',
      '--rdb',
      '--eval',
      '--cert',
      '--key',
      '--cacert',
      '--cacertdir',
      '--sni',
    ].map((name) => [name, NAME]),
  ),
};

function shownCliValue(option: string, value: string): string {
  if (option === '-a' || option === '--pass') return MASK;
  if (option !== '-u') return ifMatching(lookUp(CLI_VALUES, option) ?? /^$/, value);
  const [, scheme, login, address] =
    /^((?:redis|valkey)s?:\/\/)(.*@)?([\w.-]+(?::\d{1,5})?(?:\/\d*)?)$/s.exec(value) ?? [];
  if (scheme === undefined) return OMITTED;
  return login === undefined ? value : `${scheme}${MASK}@${address}`;
}

/** Like {@link shownCommand}, for the arguments of redis-cli: its options, then the command. */
export function shownCliArgs(args: readonly string[], names: CommandNames = new Map()): string[] {
  const [option, value] = args;
  if (option === undefined || !option.startsWith('-')) return shownCommand(args, names);
  const arity: 0 | 1 | null = cliOptionArity(option);
  // After an unknown option, nothing tells where the command begins.
  if (arity === null) return args.map((word) => (UNSIMULATED_OPTIONS.has(word) ? word : OMITTED));
  if (arity === 0 || value === undefined) return [option, ...shownCliArgs(args.slice(1), names)];
  return [option, shownCliValue(option, value), ...shownCliArgs(args.slice(2), names)];
}

/** Matches the password in `redis://user:password@host`. */
const PASSWORD_IN_URL = /^((?:redis|valkey)s?:\/\/(?:[^:@/]*:)?)([^@/]+)(?=@)/;

/** Redacts the arguments of redis-cli: its options, then the command. */
export function redactCliArgs(words: readonly string[], redact: Redact, names: CommandNames): string[] {
  const parsed = parseCli(words, undefined);
  const options = words.slice(0, words.length - ('words' in parsed ? parsed.words.length : 0));
  const redactedOptions = options.map((word, index) => {
    const before = options[index - 1] ?? '';
    if (before === '-u')
      return word.replace(PASSWORD_IN_URL, (whole, start: string, encoded: string) => {
        const secret = percentDecoded(encoded);
        const redacted = redact(secret);
        return redacted === secret ? whole : start + encodeURIComponent(redacted);
      });
    return /^(-a|--pass)$/.test(before) ? redact(word) : word;
  });
  return [...redactedOptions, ...redactCommand(words.slice(options.length), redact, names)];
}
