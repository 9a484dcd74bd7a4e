/** redis.conf lines → {@link RedisConfig}, with Redis's own refusals (R-CONF-3 to R-CONF-8). */
import type { RedisConfig } from '../../../models/redis/config.ts';
import {
  BAD_DIRECTIVE,
  canonicalDirective,
  describeDirective,
  directiveNames,
  setDirective,
} from '../../../models/redis/directives.ts';
import { MISSED } from '../../../models/redis/directiveTableUnmodelled.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { suggestion } from '../../util/parsing/nearest.ts';
import { addError, addNote, addWarning, type Problems } from '../../util/parsing/problems.ts';
import { checkBind } from './bind.ts';
import { type ConfLine, TRAILING_COMMENT } from './confFile.ts';
import { SENTINEL_DIRECTIVES } from './sentinelGlobals.ts';
import type { ServerVersion } from './serverVersion.ts';
import { applyUsers, type Reader } from './users.ts';
import { isFrom, leavesToModules, setDefaults } from './versions.ts';
import { broughtBy, knows, usualName, usualValue } from './versionWords.ts';

/** The line that set a directive last, by the directive's main name; others under `user <name>` and `rename-command <COMMAND>`. */
export type Places = Map<string, ConfLine>;

/** A directive of a later version may have an older name. */
function hintForName(name: string): string {
  const word = name.toLowerCase();
  const version = broughtBy('redis.conf', word);
  if (version === null || canonicalDirective(word) === null) return suggestion(name, directiveNames());
  const older = [word.replace('replica', 'slave'), usualName(word)].find(
    (candidate) => candidate !== word && canonicalDirective(candidate) !== null,
  );
  return `${word} came with ${version}: ${older === undefined ? 'remove the line' : `write ${older}`}, or take a later image`;
}

function hintFor(line: ConfLine, error: string): string {
  if (line.words.some((word) => word.text.startsWith('#'))) return TRAILING_COMMENT;
  if (error === BAD_DIRECTIVE) return hintForName(line.words[0]!.text);
  if (error.startsWith('sentinel directive')) return 'put sentinel lines into the file of a sentinel';
  return '';
}

/** Errors that are no single value's. */
const ABOUT_THE_LINE = /number of arguments|directive/i;

/** A value's error stands at the value, a trailing comment's at its `#`, any other at the line. */
function errorPlace(line: ConfLine, error: string): Position {
  const comment = line.words.find((word) => word.text.startsWith('#'));
  const word = comment ?? line.words[ABOUT_THE_LINE.test(error) ? 0 : 1];
  return { ...line.at, column: (word ?? line.words[0]!).column };
}

/** Reports that Redis would not start with this line, in Redis's words. */
function reportRefused(line: ConfLine, error: string, problems: Problems): void {
  addError(problems, errorPlace(line, error), `Redis refuses the line: '${error}'`, {
    found: line.text,
    expected: describeDirective(line.words[0]!.text),
    hint: hintFor(line, error),
    rule: 'bad-directive',
  });
}

/** R-CONF-4: the first `save` of a file drops the defaults, later ones add to it, an empty one clears. */
function applySave(config: RedisConfig, args: readonly string[], first: boolean): string | null {
  const before = first ? [] : config.save;
  const error = setDirective(config, 'save', args);
  if (error === null && config.save.length > 0) config.save = [...before, ...config.save];
  return error;
}

function applyLine(
  config: RedisConfig,
  line: ConfLine,
  places: Places,
  version: ServerVersion | undefined,
): string | null {
  const [written, ...values] = line.words.map((word) => word.text) as [string, ...string[]];
  const isKnown = knows(version, 'redis.conf', written.toLowerCase());
  if (isKnown === false) return BAD_DIRECTIVE;
  const name = usualName(written.toLowerCase());
  // `save` alone is `save ""`.
  const args =
    name === 'save' && values.length === 0 ? [''] : values.map((each) => usualValue(version, name, each));
  // Later than what is simulated: remembered, without effect.
  if (isKnown === true && canonicalDirective(name) === null) {
    config.unmodelled[name] = args.join(' ');
    return args.length > 0 ? null : BAD_DIRECTIVE;
  }
  // Before 7.0 nothing but a pair, or nothing in quotes, had an effect.
  if (name === 'save' && args.length === 1 && args[0] !== '' && !isFrom(version, '7.0')) return null;
  const error =
    canonicalDirective(name) === 'save'
      ? applySave(config, args, !places.has('save'))
      : setDirective(config, name, args);
  const directive = canonicalDirective(name);
  if (error === null && directive !== null)
    places.set(directive === 'rename-command' ? `${directive} ${args[0]!.toUpperCase()}` : directive, line);
  return error;
}

const NO_MODULE =
  'Module Configuration detected without loadmodule directive or no ApplyConfig call: aborting';

/** Whether the server puts the line aside for a module to take. */
function isForModule({ words }: ConfLine, version: ServerVersion | undefined): boolean {
  const name = words[0]!.text.toLowerCase();
  const isKnown =
    knows(version, 'redis.conf', name) ?? (name === 'sentinel' || canonicalDirective(name) !== null);
  return !isKnown && words.length > 1 && leavesToModules(version, name);
}

/** A server ends where no module takes the line. A Sentinel loads none, and never looks at it again. */
function reportForModule(
  line: ConfLine,
  { isSentinel }: Reader,
  hasModules: boolean,
  problems: Problems,
): void {
  const name = line.words[0]!.text;
  const details = { found: line.text, hint: hintFor(line, BAD_DIRECTIVE) };
  if (isSentinel) {
    const isOwn = SENTINEL_DIRECTIVES.includes(name.toLowerCase());
    const hint = isOwn ? `write sentinel before it: sentinel ${line.text}` : details.hint;
    addWarning(
      problems,
      line.at,
      `Sentinel knows no directive ${name}, and starts as if the line were not there`,
      { ...details, hint, rule: 'setting-without-effect' },
    );
  } else if (!hasModules || !name.includes('.')) {
    addError(problems, line.at, `Redis knows no directive ${name}, and ends: '${NO_MODULE}'`, {
      ...details,
      rule: 'bad-directive',
    });
  }
}

function noteUnmodelled(places: Places, problems: Problems): void {
  for (const [directive, line] of places) {
    if (!MISSED.has(directive)) continue;
    addNote(problems, line.at, `${directive} has no effect in the simulation`, { found: line.text });
  }
}

/** A line about a user; one that names nobody is refused like any other. */
function isUser({ words }: ConfLine): boolean {
  return words[0]!.text.toLowerCase() === 'user' && words.length > 1;
}

/**
 * Applies the lines in their order, as this version does (7.0.15 unless given); `config` is changed. Gives the line of each
 * directive that was set.
 */
export function applyRedisLines(
  config: RedisConfig,
  lines: readonly ConfLine[],
  problems: Problems,
  version?: ServerVersion,
  isSentinel = false,
): Places {
  const reader = { version, isSentinel };
  const places: Places = new Map();
  setDefaults(config, version);
  const users = knows(version, 'redis.conf', 'user') === false ? [] : lines.filter(isUser);
  const forModules = lines.filter((line) => isForModule(line, version));
  for (const line of lines) {
    if (users.includes(line) || forModules.includes(line)) continue;
    const error = applyLine(config, line, places, version);
    if (error !== null) reportRefused(line, error, problems);
  }
  for (const line of forModules) reportForModule(line, reader, places.has('loadmodule'), problems);
  checkBind(places.get('bind'), problems);
  const replicaof = places.get('replicaof');
  if (
    replicaof !== undefined &&
    config.replicaof !== null &&
    config.unmodelled['cluster-enabled'] === 'yes'
  ) {
    reportRefused(replicaof, 'replicaof directive not allowed in cluster mode', problems);
  }
  // Before 7.0 a server that is bound is not in protected mode, whatever the file says.
  if (places.has('bind') && !isFrom(version, '7.0')) config.protectedMode = false;
  // What is on the wire is no matter here: who answers with TLS only answers all the same.
  if (config.port === 0) config.port = Number(config.unmodelled['tls-port'] ?? 0);
  noteUnmodelled(places, problems);
  for (const [user, line] of applyUsers(config, users, places.get('aclfile'), problems, reader)) {
    places.set(user, line);
  }
  return places;
}
