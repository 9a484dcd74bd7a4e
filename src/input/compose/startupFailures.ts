/** Diagnostics that explain why a container fails to start its Redis server or Sentinel. */

import { dirname, relative } from 'node:path';
import { shownDirective } from '../../domain/deployment/config/shownConfLine.ts';
import { shownOutput, withOutput } from '../../domain/shown/shownOutput.ts';
import type { AwaitedServer, Container, StartFailure } from '../../platforms/containers/container.ts';
import { findDockerfile, MISSING_CONTEXT_HINT } from '../../platforms/containers/images/dockerfile.ts';
import { encodingNamedIn } from '../../platforms/containers/scriptEncoding.ts';
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import {
  addError,
  addLimit,
  addWarning,
  type Problems,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { pathKind } from '../../util/parsing/readFiles.ts';
import { pluralize } from '../../util/text/format.ts';
import { OMITTED, shownValue } from '../../util/text/shownWords.ts';
import { hasJoinedDirectives } from '../conf/intendedLines.ts';
import type { ComposeService } from './composeProject.ts';
import { limitBehindExit, overrideHint } from './emulationLimits.ts';
import type { ServiceImage } from './imageContents.ts';
import { isRemote } from './parser/paths.ts';
import { looksLikeServer } from './serverHeuristics.ts';
import { serviceArgs } from './serviceArgs.ts';

const commandOf = (service: ComposeService): string => serviceArgs(service).join(' ');

/**
 * Hint for a command that writes a file but is folded YAML text (`>`), which loses the line breaks. Empty if
 * that does not apply.
 */
function foldedHint(service: ComposeService): string {
  const { command, entrypoint } = service;
  if (command?.folded !== true && entrypoint?.folded !== true) return '';
  if (!/[<>]|\btee\b/.test(commandOf(service))) return '';
  const consequence = commandOf(service).includes('<<')
    ? 'so the here-document never ends'
    : 'so the generated config is a single line';
  return `replace > with | (YAML joins the lines of a folded block, ${consequence})`;
}

/** Hint for an argument on a line of its own, which the shell cannot run. Empty if that does not apply. */
function strayLineHint(service: ComposeService, status: number): string {
  const [, word] =
    /[^\\\s][ \t]*\n\s*(--[\w-]+|[\w./-]+\.(?:conf|tmpl|template|tpl)\b)/.exec(commandOf(service)) ?? [];
  if (word === undefined || (status !== 126 && status !== 127)) return '';
  return `join ${word.startsWith('--') ? `--${shownDirective(word.slice(2))}` : word} to the line before it (YAML keeps this line break, so the shell runs it as a command)`;
}

/**
 * Finds a here-document delimiter that is indented and therefore does not end the document. Null if there is
 * none.
 */
function findIndentedDelimiter(service: ComposeService): string | null {
  for (const word of serviceArgs(service)) {
    for (const [, dash, delimiter = ''] of word.matchAll(/(?<!<)<<(-?)\s*['"\\]?(\w+)/g)) {
      const lines = word.split('\n').map((line) => (dash === '-' ? line.replace(/^\t+/, '') : line));
      if (!lines.includes(delimiter) && lines.some((line) => line.trim() === delimiter)) return delimiter;
    }
  }
  return null;
}

function reportIndentedDelimiter(
  service: ComposeService,
  at: Position,
  delimiter: string,
  problems: Problems,
): void {
  const shown = shownValue(delimiter, ['EOF', 'END']);
  const why = `${shown} is indented, so the here-document includes the rest of the script`;
  const isFolded = service.command?.folded === true || service.entrypoint?.folded === true;
  addError(problems, at, `${service.name} exits before a server starts: ${why}`, {
    expected: `${shown} at the start of its line`,
    hint: `${isFolded ? 'replace > with |, and ' : ''}give all lines of the command the same indentation`,
  });
}

/** Hint that lists the service's variables without a value. Empty if there are none. */
export function unsetHint({ unset }: ComposeService): string {
  const names = unset.filter((name) => name !== OMITTED);
  const [first] = names;
  if (unset.length === 0) return '';
  if (first === undefined) return 'a $ starts a variable without a value; set it in .env, or write $$';
  const which = `${names.join(', ')} ${names.length === 1 ? 'has' : 'have'} no value`;
  return `set ${first}=... in .env (${which}, and sentinelsim does not read your shell environment)`;
}

/** Whether the rejected line has fewer arguments than expected, which suggests an empty variable. */
function lacksArgument({ found, expected }: Diagnostic): boolean {
  const [foundArgs, expectedArgs] = [found, expected].map((text) => text.trim().split(/\s+/));
  return expectedArgs!.length > foundArgs!.length && expectedArgs![0] === foundArgs![0];
}

/** Adds the likely cause to configuration errors as a hint: an empty variable or folded YAML text. */
export function withCauseHints(
  diagnostics: readonly Diagnostic[],
  service: ComposeService,
): readonly Diagnostic[] {
  const unset = unsetHint(service);
  return diagnostics.map((each) => {
    if (each.severity !== 'error' || each.rule === UNSUPPORTED_RULE) return each;
    if (unset !== '' && lacksArgument(each)) return { ...each, hint: unset, rule: 'does-not-start' };
    const folded = foldedHint(service);
    // A rejected line that is whole shows that the line breaks were kept.
    const isWholeLine = each.rule !== undefined && !hasJoinedDirectives(each.found);
    if (folded !== '' && !isWholeLine) return { ...each, hint: folded, rule: 'does-not-start' };
    return { ...each, hint: each.hint || unset };
  });
}

/** Suggested fixes, each with a pattern for the last message of the failed script. */
const BUSY_FIX = 'mount the folder or edit a copy of the file (a single-file mount cannot be replaced)';

function fixForOutput(output: string): string | undefined {
  return encodingNamedIn(output)?.fix ?? (/resource busy/i.test(output) ? BUSY_FIX : undefined);
}

/** Describes why the server that a script waits for is unreachable or gives an unexpected reply. */
export function describeObstacle({ container, why, detail }: AwaitedServer, name: string): string {
  switch (why) {
    case 'unknown':
      return 'but no container of this project has that name';
    case 'no-endpoint':
      return 'but that Service leads to no ready pod on that port';
    case 'no-server':
      return `but ${container} listens only on ${detail}`;
    case 'ended':
      return container === name ? 'but no server runs there' : `but no server runs in ${container}`;
    case 'not-started':
    case 'waits': {
      const how = why === 'waits' ? `which itself waits for ${detail}` : `which starts only after ${detail}`;
      return detail === name ? `${how} (a deadlock)` : how;
    }
    case 'answers':
      return `which replies '${detail}'`;
  }
}

function fixForAwaited({ host, why, detail }: AwaitedServer, { environment, name }: ComposeService): string {
  if (why !== 'unknown') return detail === name ? 'let one of them start without waiting for the other' : '';
  const [variable] = [...environment].find(([, value]) => value === host) ?? [];
  const where = variable === undefined ? `in the script of ${name}` : `in ${variable}`;
  return `add a service ${host}, or use the name of an existing service ${where}`;
}

function reportDaemon(service: ComposeService, at: Position, program: string, problems: Problems): void {
  const why = `daemonize yes moves ${program} to the background, and a container stops when its main process exits`;
  addError(problems, at, `${service.name} exits right after it starts: ${why}`, {
    expected: 'daemonize no',
    hint: 'remove daemonize yes from the configuration file, or add --daemonize no to the command',
  });
}

function reportEndlessStartup(
  service: ComposeService,
  at: Position,
  { awaited, message }: Extract<StartFailure, { why: 'endless' }>,
  problems: Problems,
): void {
  const { name } = service;
  // The awaited state may come from something that is not simulated, but a refused login stays refused.
  if (
    awaited?.why === 'answers' &&
    !/NOAUTH|WRONGPASS|NOPERM|DENIED|AUTH|PONG|No such master/.test(awaited.detail)
  ) {
    const reason = `it waits for a reply of ${awaited.host}:${awaited.port} that the simulated start does not give`;
    addLimit(problems, at, name, reason, { hint: overrideHint(name) });
    return;
  }
  if (awaited !== undefined) {
    const reason = `it waits for ${awaited.host}:${awaited.port}, ${describeObstacle(awaited, name)}`;
    const hint = fixForAwaited(awaited, service);
    addError(problems, at, `${name} never starts its server: ${reason}`, { hint });
    return;
  }
  const reason = withOutput('its start script runs too long to emulate, or never finishes', message);
  addLimit(problems, at, name, reason, { hint: overrideHint(name) });
}

function reportEarlyExit(
  service: ComposeService,
  at: Position,
  { status, message, awaited }: Extract<StartFailure, { why: 'ended' }>,
  problems: Problems,
): void {
  const delimiter = looksLikeServer(service) ? findIndentedDelimiter(service) : null;
  if (delimiter !== null) {
    reportIndentedDelimiter(service, at, delimiter, problems);
    return;
  }
  if (status === 0 && message === '') return;
  const { name } = service;
  const failedRequest =
    awaited === undefined || awaited.why === 'answers'
      ? ''
      : `it queried ${awaited.host}:${awaited.port}, ${describeObstacle(awaited, name)}`;
  const reason = [shownOutput(message), failedRequest].filter((text) => text !== '').join('; ');
  const fix = fixForOutput(message);
  addError(
    problems,
    at,
    `${name} exits with status ${status} before a server starts${reason === '' ? '' : `: ${reason}`}`,
    {
      found: `${message}\n${commandOf(service)}`,
      hint:
        strayLineHint(service, status) ||
        foldedHint(service) ||
        (fix ?? unsetHint(service)) ||
        `docker compose up ${name} shows its output`,
    },
  );
}

/**
 * Reports that a container started no Redis server or Sentinel. Returns false if it was not meant to, because
 * it is a one-off job, a client or another kind of server.
 */
export function reportStartupFailure(
  source: ServiceImage,
  container: Container,
  failure: StartFailure,
  problems: Problems,
): boolean {
  const { service, image } = source;
  if (failure.why === 'other-program') return false;
  const at = (service.command ?? service.entrypoint)?.at ?? service.at;
  if (failure.why === 'endless') {
    reportEndlessStartup(service, at, failure, problems);
    return true;
  }
  if (failure.why === 'daemon') {
    reportDaemon(service, at, failure.program, problems);
    return true;
  }
  // A job in an image without Redis has done its work.
  if (failure.status === 0 && image.server === null && !looksLikeServer(service)) return false;
  const isExplained = foldedHint(service) !== '' && /syntax|parse/i.test(failure.message);
  const hasKnownFix = fixForOutput(failure.message) !== undefined;
  const limit = isExplained || hasKnownFix ? null : limitBehindExit(source, container, failure);
  if (limit === null) reportEarlyExit(service, at, failure, problems);
  else if (image.server === null && !looksLikeServer(service)) return false;
  else addLimit(problems, at, service.name, limit, { hint: overrideHint(service.name) });
  return true;
}

/** The missing build context or Dockerfile of a service. Null if nothing is missing. */
function findMissingBuildPath({ build }: ComposeService): string | null {
  if (build === null || isRemote(build.context)) return null;
  if (pathKind(build.context) === 'missing') return build.context;
  return findDockerfile(build) === null && 'file' in build.dockerfile ? build.dockerfile.file : null;
}

/**
 * Reports the first build error of an application image as a warning, because it does not affect the Redis
 * nodes.
 */
export function warnOfBuildError(diagnostics: readonly Diagnostic[], problems: Problems): void {
  const first = diagnostics.find(({ severity }) => severity === 'error')!;
  const message = `Docker Compose does not start: ${first.message}`;
  problems.push({ ...first, severity: 'warning', message, rule: 'does-not-start' });
}

/**
 * Warns of missing build inputs and env files. Docker Compose requires them for every service, including
 * those unrelated to Redis.
 */
export function warnOfMissingFiles(services: readonly ComposeService[], problems: Problems): void {
  const unbuildable = services.find((service) => findMissingBuildPath(service) !== null);
  if (unbuildable !== undefined) {
    const { at } = unbuildable.build!;
    const path = relative(dirname(at.file), findMissingBuildPath(unbuildable)!);
    const text = `Docker Compose does not start, because it builds ${unbuildable.name} from ${path}, which is missing`;
    addWarning(problems, at, text, { shown: path, hint: MISSING_CONTEXT_HINT, rule: 'does-not-start' });
  }
  const missing = services.flatMap((service) =>
    service.problems.filter(({ code }) => code === 'missing-env-file'),
  );
  const [first] = missing;
  if (first === undefined) return;
  const files = new Set(missing.map(({ found }) => found));
  const more = files.size === 1 ? '' : ` and ${pluralize(files.size - 1, 'more file')}`;
  addWarning(
    problems,
    first.at,
    `Docker Compose does not start, because ${first.found}${more} cannot be read`,
    {
      shown: first.found,
      hint: first.hint,
      rule: 'does-not-start',
    },
  );
}
