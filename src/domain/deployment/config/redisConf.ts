/**
 * Applies redis.conf lines to a {@link RedisConfig} and reports invalid ones with Redis's error messages
 * (R-CONF-3 to R-CONF-8).
 */

import type { RedisConfig } from '../../../../models/redis/config/config.ts';
import {
  BAD_DIRECTIVE,
  canonicalDirective,
  describeDirective,
  directiveNames,
  setDirective,
} from '../../../../models/redis/config/directives.ts';
import { NOT_ONE_OF } from '../../../../models/redis/config/directiveValues.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addRefusal, addWarning, MAX_ERRORS, type Problems } from '../../../util/parsing/problems.ts';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import type { ServerVersion } from '../versions/serverVersion.ts';
import { mayHaveDirective, reportUnknownName } from '../versions/unknownNames.ts';
import {
  introducedIn,
  isIntroducedLater,
  supportsName,
  toRedisDirectiveName,
  toSimulatedValue,
} from '../versions/versionSupport.ts';
import { applyVersionDefaults, defersToModules, isVersionAtLeast, serverHas } from '../versions/versions.ts';
import { applyUsers, type ServerKind } from './aclUsers.ts';
import { checkBind } from './bindDirective.ts';
import { type ConfLine, TRAILING_COMMENT_HINT } from './confFile.ts';
import { warnOfLookalikeWords } from './confLookalikes.ts';
import { isRoleLine } from './newerAclRules.ts';
import { SENTINEL_DIRECTIVES } from './sentinelGlobals.ts';
import { itemOfDirective, shownConfLine, shownDirective } from './shownConfLine.ts';

/**
 * Maps a directive's canonical name to the last line that set it. Also has the keys `user <name>` and
 * `rename-command <COMMAND>`.
 */
export type DirectiveLines = Map<string, ConfLine>;

/**
 * The hint for an unknown directive: a spelling suggestion or, if it comes from a later version, that version
 * and any older name.
 */
function hintForName(name: string): string {
  const word = name.toLowerCase();
  const version = introducedIn('redis.conf', word);
  if (version === null || canonicalDirective(word) === null) return typoSuggestion(name, directiveNames());
  const older = [word.replace('replica', 'slave'), toRedisDirectiveName(word)].find(
    (candidate) => candidate !== word && canonicalDirective(candidate) !== null,
  );
  return `${older === undefined ? 'remove the line' : `use ${older}`}, or use a newer image (${word} requires ${version})`;
}

function hintFor(line: ConfLine, error: string): string {
  if (line.words.some((word) => word.text.startsWith('#'))) return TRAILING_COMMENT_HINT;
  if (error === BAD_DIRECTIVE) return hintForName(line.words[0]!.text);
  if (error.startsWith('sentinel directive'))
    return 'move the sentinel lines to the config file of a Sentinel';
  return '';
}

/** Matches errors that concern the whole line rather than one value. */
const LINE_LEVEL_ERROR = /number of arguments|directive/i;

/** Points at the `#` of a trailing comment, else at the value for a value error, else at the directive. */
function errorPosition(line: ConfLine, error: string): Position {
  const comment = line.words.find((word) => word.text.startsWith('#'));
  const word = comment ?? line.words[LINE_LEVEL_ERROR.test(error) ? 0 : 1];
  return { ...line.at, column: (word ?? line.words[0]!).column };
}

/** Reports that Redis would not start with this line, quoting Redis's error message. */
function reportRefused(line: ConfLine, error: string, problems: Problems): void {
  addRefusal(problems, errorPosition(line, error), 'Redis refuses the line:', error, {
    shown: shownConfLine(line),
    found: line.text,
    expected: describeDirective(line.words[0]!.text),
    hint: hintFor(line, error),
    rule: 'bad-directive',
  });
}

/**
 * The first `save` line replaces the defaults, later ones add save points, and an empty one clears them
 * (R-CONF-4).
 */
function applySave(config: RedisConfig, args: readonly string[], first: boolean): string | null {
  const before = first ? [] : config.save;
  const error = setDirective(config, 'save', args);
  if (error === null && config.save.length > 0) config.save = [...before, ...config.save];
  return error;
}

function applyLine(
  config: RedisConfig,
  line: ConfLine,
  directiveLines: DirectiveLines,
  version: ServerVersion | undefined,
): string | null {
  const [rawName, ...values] = line.words.map((word) => word.text) as [string, ...string[]];
  const isKnown = supportsName(version, 'redis.conf', rawName.toLowerCase());
  if (isKnown === false) return BAD_DIRECTIVE;
  const name = toRedisDirectiveName(rawName.toLowerCase());
  // `save` without arguments means `save ""`.
  const args =
    name === 'save' && values.length === 0
      ? ['']
      : values.map((each) => toSimulatedValue(version, name, each));
  // A directive newer than the simulated version is stored but has no effect.
  if (isKnown === true && canonicalDirective(name) === null) {
    config.unmodelled[name] = args.join(' ');
    directiveLines.set(name, line);
    return args.length > 0 ? null : BAD_DIRECTIVE;
  }
  // A command of a later version, or of a module, is not simulated under any name.
  const renamed = name === 'rename-command' && args.length === 2 ? args[0]!.toLowerCase() : '';
  if (supportsName(version, 'acl', renamed) || (renamed.includes('.') && directiveLines.has('loadmodule')))
    return null;
  // Redis before 7.0 ignores `save` with a single non-empty argument.
  if (name === 'save' && args.length === 1 && args[0] !== '' && !isVersionAtLeast(version, '7.0'))
    return null;
  const error =
    canonicalDirective(name) === 'save'
      ? applySave(config, args, !directiveLines.has('save'))
      : setDirective(config, name, args);
  const directive = canonicalDirective(name);
  // The policies of later versions are checked as their nearest ones, but the model has them.
  if (error === null && directive === 'maxmemory-policy') config.maxmemoryPolicy = values[0]!.toLowerCase();
  if (error === null && directive !== null)
    directiveLines.set(
      directive === 'rename-command' ? `${directive} ${args[0]!.toUpperCase()}` : directive,
      line,
    );
  return error;
}

const NO_MODULE_ERROR =
  'Module Configuration detected without loadmodule directive or no ApplyConfig call: aborting';

const isKnownDirective = (name: string, version: ServerVersion | undefined): boolean =>
  supportsName(version, 'redis.conf', name) ?? (name === 'sentinel' || canonicalDirective(name) !== null);

/**
 * Whether the server keeps an unknown directive for a module to claim later, instead of rejecting it at once.
 */
function isForModule({ words }: ConfLine, version: ServerVersion | undefined): boolean {
  const name = words[0]!.text.toLowerCase();
  return !isKnownDirective(name, version) && words.length > 1 && defersToModules(version, name);
}

/** Reports a refused line as not checked, if the version may have its directive or its value. Returns whether it did. */
function reportIfUnknown(
  line: ConfLine,
  error: string,
  version: ServerVersion | undefined,
  problems: Problems,
): boolean {
  const item = line.words[0]!.text.toLowerCase();
  const isNewValue = error.startsWith(NOT_ONE_OF);
  const isNewName = !isKnownDirective(item, version) && !SENTINEL_DIRECTIVES.includes(item);
  if (!mayHaveDirective(version, item) || line.words.length < 2 || !(isNewValue || isNewName)) return false;
  if (isIntroducedLater(version, 'redis.conf', item) || line.words.some(({ text }) => text.startsWith('#')))
    return false;
  reportUnknownName(problems, version, {
    at: line.at,
    item: itemOfDirective(item),
    subject: `${isNewValue ? 'this value of' : 'the directive'} ${shownDirective(item)}`,
    hint: isNewValue
      ? `known values: ${error.slice(NOT_ONE_OF.length)}`
      : typoSuggestion(item, directiveNames()),
  });
  return true;
}

/**
 * Reports a directive deferred for modules. A server exits if no module claims it; a Sentinel loads no
 * modules and ignores it.
 */
function reportForModule(
  line: ConfLine,
  { isSentinel, version }: ServerKind,
  hasModules: boolean,
  problems: Problems,
): void {
  const name = shownDirective(line.words[0]!.text);
  const details = { shown: shownConfLine(line), found: line.text, hint: hintFor(line, BAD_DIRECTIVE) };
  if (isSentinel) {
    const isOwn = SENTINEL_DIRECTIVES.includes(name.toLowerCase());
    const hint = isOwn ? `add the prefix: sentinel ${name}` : details.hint;
    addWarning(problems, line.at, `Sentinel ignores the unknown directive ${name}`, {
      ...details,
      hint,
      rule: 'setting-without-effect',
    });
  } else if (
    (!hasModules || !line.words[0]!.text.includes('.')) &&
    !reportIfUnknown(line, BAD_DIRECTIVE, version, problems)
  ) {
    addRefusal(problems, line.at, `Redis refuses the unknown directive ${name} and exits:`, NO_MODULE_ERROR, {
      ...details,
      rule: 'bad-directive',
    });
  }
}

/** Whether a line declares a user. A bare `user` does not, and is rejected like any other invalid line. */
function isUserLine({ words }: ConfLine): boolean {
  return words[0]!.text.toLowerCase() === 'user' && words.length > 1;
}

/**
 * Applies the lines to `config` in order, as `version` would (default 7.0.15). Returns the line of each
 * directive that was set.
 */
export function applyRedisLines(
  config: RedisConfig,
  lines: readonly ConfLine[],
  problems: Problems,
  version?: ServerVersion,
  isSentinel = false,
): DirectiveLines {
  const serverKind = { version, isSentinel };
  const directiveLines: DirectiveLines = new Map();
  applyVersionDefaults(config, version);
  warnOfLookalikeWords(lines, problems);
  const users = supportsName(version, 'redis.conf', 'user') === false ? [] : lines.filter(isUserLine);
  const forModules = lines.filter((line) => isForModule(line, version));
  const appliedLater = new Set([...users, ...forModules]);
  let refusals = 0;
  for (const line of lines) {
    if (appliedLater.has(line)) continue;
    const error = applyLine(config, line, directiveLines, version);
    if (error !== null && ++refusals <= MAX_ERRORS && !reportIfUnknown(line, error, version, problems))
      reportRefused(line, error, problems);
  }
  for (const line of forModules.slice(0, MAX_ERRORS))
    reportForModule(line, serverKind, directiveLines.has('loadmodule'), problems);
  checkBind(directiveLines.get('bind'), problems);
  const replicaof = directiveLines.get('replicaof');
  if (
    replicaof !== undefined &&
    config.replicaof !== null &&
    config.unmodelled['cluster-enabled'] === 'yes'
  ) {
    reportRefused(replicaof, 'replicaof directive not allowed in cluster mode', problems);
  }
  // Before 7.0, a `bind` line turns protected mode off regardless of the `protected-mode` setting.
  if (directiveLines.has('bind') && !serverHas(version, 'protectedModeDespiteBind'))
    config.protectedMode = false;
  // `port` identifies a node, so it holds the TLS port of a TLS-only one. `plainPortOf` gives the directive.
  if (config.port === 0) config.port = Number(config.unmodelled['tls-port'] ?? 0);
  const [aclfile, roles] = [directiveLines.get('aclfile'), lines.filter(isRoleLine)];
  for (const [user, line] of applyUsers(config, users, aclfile, problems, serverKind, roles))
    directiveLines.set(user, line);
  return directiveLines;
}
