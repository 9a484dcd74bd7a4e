/** Why no server starts in a container that is meant to have one. */
import { basename, dirname, relative } from 'node:path';
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import { addError, addWarning, type Problems, UNKNOWN } from '../../util/parsing/problems.ts';
import { listFolder, pathKind } from '../../util/parsing/source.ts';
import type { Awaited, Failure } from '../docker/container.ts';
import { FOLDER_MISSING, findDockerfile } from '../docker/dockerfile.ts';
import type { Image } from '../docker/image.ts';
import { LINE_ENDS } from '../docker/serverFiles.ts';
import { isMeantAsServer } from './meantServers.ts';
import { ownWords } from './ownWords.ts';
import type { Place } from './placing.ts';
import type { ComposeService } from './project.ts';
import { isRemote } from './reading/paths.ts';

function commandOf(service: ComposeService): string {
  return ownWords(service).join(' ');
}

/** Text whose lines were joined: what needs them is lost. */
function foldedHint(service: ComposeService): string {
  const { command, entrypoint } = service;
  if (command?.folded !== true && entrypoint?.folded !== true) return '';
  if (!/[<>]|\btee\b/.test(commandOf(service))) return '';
  const what = commandOf(service).includes('<<')
    ? 'so the here-document has no end'
    : 'so a configuration that it writes is one line';
  return `the text is folded (>): its lines are joined with blanks, ${what}; write | in place of >`;
}

/** The word that is to end a here-document, where blanks before it keep it from doing so; null: none is. */
function indentedEnd(service: ComposeService): string | null {
  for (const word of ownWords(service)) {
    for (const [, dash, end = ''] of word.matchAll(/(?<!<)<<(-?)\s*['"\\]?(\w+)/g)) {
      const lines = word.split('\n').map((line) => (dash === '-' ? line.replace(/^\t+/, '') : line));
      if (!lines.includes(end) && lines.some((line) => line.trim() === end)) return end;
    }
  }
  return null;
}

function reportIndentedEnd(service: ComposeService, at: Position, end: string, problems: Problems): void {
  const why = `blanks stand before ${end}, so the here-document takes all that follows it`;
  const isFolded = service.command?.folded === true || service.entrypoint?.folded === true;
  addError(problems, at, `${service.name} ends before a server starts: ${why}`, {
    found: commandOf(service),
    expected: `${end} at the very start of its line`,
    hint: `${isFolded ? 'write | in place of >, and ' : ''}indent no line of the command further than its first`,
  });
}

/** Empty: all variables have values. */
export function unsetHint({ unset }: ComposeService): string {
  const [first] = unset;
  if (first === undefined) return '';
  const which = `${unset.join(', ')} ${unset.length === 1 ? 'has' : 'have'} no value`;
  return `${which}: write ${first}=... into .env, as the variables of your shell are not read here`;
}

/** A line that would be right with one word more: the place of a variable that is empty. */
function lacksWord({ found, expected }: Diagnostic): boolean {
  const [written, asked] = [found, expected].map((text) => text.trim().split(/\s+/));
  return asked!.length > written!.length && asked![0] === written![0];
}

/** Errors in a configuration that a folded text wrote are about the folding, others often about a variable that is empty. */
export function withCauses(found: readonly Diagnostic[], service: ComposeService): readonly Diagnostic[] {
  const unset = unsetHint(service);
  return found.map((each) => {
    if (each.severity !== 'error') return each;
    if (unset !== '' && lacksWord(each)) return { ...each, hint: unset, rule: 'does-not-start' };
    const folded = foldedHint(service);
    if (folded !== '') return { ...each, hint: folded, rule: 'does-not-start' };
    return { ...each, hint: each.hint || unset };
  });
}

/** The way out of what a script says last. */
const WAYS_OUT: readonly (readonly [RegExp, string])[] = [
  [/lines end in \\r\\n/, LINE_ENDS],
  [
    /resource busy/i,
    'a file that is mounted alone cannot be replaced: mount its folder, or change a copy of the file',
  ],
];

/** Why nobody answers there, or not as the script wants it. */
function obstacle({ container, why, what }: Awaited, name: string): string {
  switch (why) {
    case 'unknown':
      return 'and no container of this project has that name';
    case 'no-server':
      return `and ${container} listens on ${what} alone`;
    case 'ended':
      return container === name ? 'and nothing runs there' : `and no server runs in ${container}`;
    case 'not-started':
    case 'waits': {
      const how = why === 'waits' ? `whose own start waits for ${what}` : `which starts only after ${what}`;
      return what === name ? `${how}: each waits for the other` : how;
    }
    case 'answers':
      return `which answers '${what}'`;
  }
}

function wayOutOf({ host, why, what }: Awaited, { environment, name }: ComposeService): string {
  if (why !== 'unknown') return what === name ? 'let one of them start without asking the other' : '';
  const [variable] = [...environment].find(([, value]) => value === host) ?? [];
  const where = variable === undefined ? `in the script of ${name}` : `in ${variable}`;
  return `add a service ${host}, or name one that is there ${where}`;
}

function sayItself(name: string): string {
  return `say what runs there: x-sentinelsim: { run: { ${name}: "redis-server ..." } }`;
}

function reportUnfollowed(service: ComposeService, at: Position, program: string, problems: Problems): void {
  const { name } = service;
  addError(problems, at, `the start of ${name} calls ${program}, and what that does is not known here`, {
    found: commandOf(service),
    hint: sayItself(name),
    rule: UNKNOWN,
  });
}

function reportDaemon(service: ComposeService, at: Position, program: string, problems: Problems): void {
  const why = `daemonize yes sends ${program} into the background, and a container ends with its first process`;
  addError(problems, at, `${service.name} ends as soon as it has started: ${why}`, {
    found: commandOf(service),
    expected: 'daemonize no',
    hint: 'remove daemonize yes from the configuration file, or add --daemonize no to the command',
  });
}

function reportEndless(
  service: ComposeService,
  at: Position,
  { awaited, message }: Extract<Failure, { why: 'endless' }>,
  problems: Problems,
): void {
  const { name } = service;
  const found = commandOf(service);
  if (awaited !== undefined) {
    const reason = `it waits for ${awaited.host}:${awaited.port}, ${obstacle(awaited, name)}`;
    const hint = wayOutOf(awaited, service);
    addError(problems, at, `the start of ${name} never ends: ${reason}`, { found, hint });
    return;
  }
  const said = message ? `: ${message}` : '';
  addError(problems, at, `the start of ${name} takes too long to be followed, or never ends${said}`, {
    found,
    hint: sayItself(name),
    rule: UNKNOWN,
  });
}

function reportEnd(
  service: ComposeService,
  at: Position,
  { status, message, awaited }: Extract<Failure, { why: 'ended' }>,
  problems: Problems,
): void {
  const end = isMeantAsServer(service) ? indentedEnd(service) : null;
  if (end !== null) {
    reportIndentedEnd(service, at, end, problems);
    return;
  }
  if (status === 0 && message === '') return;
  const { name } = service;
  const asked =
    awaited === undefined || awaited.why === 'answers'
      ? ''
      : `it asked ${awaited.host}:${awaited.port}, ${obstacle(awaited, name)}`;
  const words = [message, asked].filter((text) => text !== '').join('; ');
  const wayOut = WAYS_OUT.find(([pattern]) => pattern.test(message))?.[1];
  addError(problems, at, `${name} ends before a server starts, with status ${status}: ${words}`, {
    found: commandOf(service),
    hint: foldedHint(service) || (wayOut ?? unsetHint(service)),
  });
}

/** Whether a program may be in a container although nobody here knows it: only those of Redis' own images are known. */
function mayHave({ flavour, steps }: Image, { mounts }: ComposeService, program: string): boolean {
  const isIn = (path: string) => basename(path) === program || listFolder(path).includes(program);
  const isBuiltIn = steps.some((step) =>
    step.do === 'run' ? step.script.includes(program) : 'path' in step.from && isIn(step.from.path),
  );
  return flavour === 'other' || isBuiltIn || mounts.some(({ source }) => source !== null && isIn(source));
}

/** False: it is a job, a client or another server, and none of our business. */
export function reportFailure(
  { service }: Place,
  image: Image,
  failure: Failure,
  problems: Problems,
): boolean {
  if (failure.why === 'other-program') return false;
  const at = (service.command ?? service.entrypoint)?.at ?? service.at;
  if (failure.why === 'endless') {
    reportEndless(service, at, failure, problems);
    return true;
  }
  if (failure.why === 'daemon') {
    reportDaemon(service, at, failure.program, problems);
    return true;
  }
  const { unknown } = failure;
  if (unknown === undefined || !mayHave(image, service, unknown)) reportEnd(service, at, failure, problems);
  else if (image.server === null && !isMeantAsServer(service)) return false;
  else reportUnfollowed(service, at, unknown, problems);
  return true;
}

/** What the build of a service asks for and does not find; null: nothing. */
function missingFor({ build }: ComposeService): string | null {
  if (build === null || isRemote(build.context)) return null;
  if (pathKind(build.context) === 'missing') return build.context;
  return findDockerfile(build) === null && 'file' in build.dockerfile ? build.dockerfile.file : null;
}

/** The image of an application that cannot be built says nothing of Redis. */
export function noteBuild(found: readonly Diagnostic[], problems: Problems): void {
  const first = found.find(({ severity }) => severity === 'error')!;
  const message = `Docker Compose starts nothing: ${first.message}`;
  problems.push({ ...first, severity: 'warning', message, rule: 'does-not-start' });
}

/** Docker Compose asks for the files and folders of all services, whatever they run. */
export function noteMissingFiles(services: readonly ComposeService[], problems: Problems): void {
  const unbuilt = services.find((service) => missingFor(service) !== null);
  if (unbuilt !== undefined) {
    const { at } = unbuilt.build!;
    const path = relative(dirname(at.file), missingFor(unbuilt)!);
    const text = `Docker Compose starts nothing while ${path} is missing, from which it builds ${unbuilt.name}`;
    addWarning(problems, at, text, { found: path, hint: FOLDER_MISSING, rule: 'does-not-start' });
  }
  const missing = services.flatMap((service) =>
    service.problems.filter(
      ({ severity, message }) => severity === 'error' && message.startsWith('env_file:'),
    ),
  );
  const [first] = missing;
  if (first === undefined) return;
  const files = new Set(missing.map(({ found }) => found));
  const more = files.size === 1 ? '' : ` and ${files.size - 1} more of that kind`;
  addWarning(problems, first.at, `Docker Compose starts nothing while ${first.found}${more} cannot be read`, {
    found: first.found,
    hint: first.hint,
    rule: 'does-not-start',
  });
}
