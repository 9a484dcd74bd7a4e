/** Decides what becomes of a directive that depends on an unknown value. */

import { uniqBy } from 'es-toolkit';
import {
  SENTINEL_DIRECTIVE_COVERAGE,
  SERVER_DIRECTIVE_COVERAGE,
} from '../../domain/deployment/config/directiveCoverage.ts';
import { parseServerName } from '../../domain/deployment/versions/serverVersion.ts';
import { resolvesHostnamesOnce } from '../../domain/deployment/versions/versions.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addNote, type Problems } from '../../util/parsing/problems.ts';
import { directiveOf, type HostConfigFile, wordsOf } from './configFiles.ts';
import type { RenderedLine } from './jinja/render.ts';
import { PLACEHOLDERS, RECURSIVE_SOURCE, type Unknown, unknownIn } from './jinja/values.ts';
import { refuse, wayToGive } from './projectFiles.ts';
import { splitWords, unquote } from './variables.ts';

const STAND_IN = 'unknown-Secret-5f1c9a7e';
const PASSWORD_DIRECTIVE = /^(?:requirepass|masterauth|auth-pass|sentinel-pass)$/;
/** Paths are assumed to exist, and an id to be unique. */
const ANY_VALUE_WORKS = /^(?:daemonize|logfile|unixsocket|myid|slowlog-max-len|dir)$/;
/** Without them, it is unknown which nodes there are, or whether they can connect to each other. */
const NEEDED =
  /^(?:monitor|include|port|tls-(?:port|replication|auth-clients|(?:cert|key|ca-cert)-(?:file|dir))|acl(?:file|-pubsub-default)|user|rename-command|requirepass|master(?:auth|user)|(?:auth|sentinel)-(?:pass|user))$/;
/** The defaults of these would look like defects of the project. */
const ASSUMED_VALUES: ReadonlyMap<string, string> = new Map([
  ['appendonly', 'yes'],
  ['bind', '0.0.0.0'],
  ['client-output-buffer-limit', 'unlimited in that part'],
  ['maxmemory-policy', 'allkeys-lru'],
  ['protected-mode', 'no'],
  ['resolve-hostnames', 'yes'],
]);

function hasUnknownPassword(line: RenderedLine): boolean {
  const directive = directiveOf(line);
  const words = wordsOf(line);
  const isPassword = (word: string, index: number): boolean =>
    directive === 'user'
      ? word.startsWith('>')
      : PASSWORD_DIRECTIVE.test(directive) && index === words.length - 1;
  return (
    unknownIn(line.text) !== undefined &&
    words.every((word, index) => !word.includes('?') || isPassword(word, index))
  );
}

/** An unknown password may equal any other, so it takes the value of a known one. */
function standInFor(lines: readonly RenderedLine[], problems: Problems): string {
  const unknown = lines.filter(hasUnknownPassword);
  const known = lines
    .filter((line) => PASSWORD_DIRECTIVE.test(directiveOf(line)) && !unknownIn(line.text))
    .map(({ text }) => unquote(splitWords(text).at(-1)!))
    .find(Boolean);
  const sources = new Set(unknown.map(({ text }) => unknownIn(text)!.sourceId));
  if (unknown[0] !== undefined) {
    const { at, text } = unknown[0];
    const message = `a password depends on ${unknownIn(text)!.subject}`;
    const wayOut = 'To check that, pass its variable with --file';
    if (sources.size > 1 || sources.has(undefined) || sources.has(RECURSIVE_SOURCE) || known !== undefined)
      addNote(problems, at, `${message}, and is assumed to be the same everywhere. ${wayOut}`, {
        notChecked: 'ansible-variables',
        code: 'unknown-value',
      });
    else addNote(problems, at, `${message}, so a stand-in is used`);
  }
  return known ?? STAND_IN;
}

function withStandIn({ text }: RenderedLine, standIn: string): string {
  const needsQuotes = /\s/.test(standIn) && !/["']/.test(text);
  return text.replace(PLACEHOLDERS, () => (needsQuotes ? `"${standIn}"` : standIn));
}

export function unknownPasswordsIn(configs: readonly HostConfigFile[]): Map<string, Position> {
  const lines = configs.flatMap(({ allLines }) => allLines).filter(hasUnknownPassword);
  return new Map(lines.toReversed().map(({ text, at }) => [unknownIn(text)!.sourceId ?? '', at]));
}

export function unknownOf(line: RenderedLine): Unknown | undefined {
  if (line.dependsOn !== undefined) return line.dependsOn;
  return hasUnknownPassword(line) ? undefined : unknownIn(line.text);
}

const coverageOf = (name: string) =>
  (SERVER_DIRECTIVE_COVERAGE.get(name) ?? SENTINEL_DIRECTIVE_COVERAGE.get(name))?.class;
const isNeeded = (name: string): boolean => coverageOf(name) === undefined || NEEDED.test(name);

/** The unknown values without which there is no cluster to simulate. */
function neededUnknownsIn(lines: readonly RenderedLine[]): Unknown[] {
  return lines
    .filter((line) => unknownOf(line) && isNeeded(directiveOf(line)))
    .flatMap(({ text, dependsOn }) => [dependsOn, ...(text.match(PLACEHOLDERS) ?? []).map(unknownIn)])
    .filter((each) => each !== undefined);
}

/** @throws InputError if there is no cluster to simulate without the directive. */
function reportUnknown(line: RenderedLine, all: readonly RenderedLine[], problems: Problems): void {
  const [name, unknown] = [directiveOf(line), unknownOf(line)!];
  const coverage = coverageOf(name);
  const reason = `${coverage === undefined ? 'the config' : name} depends on ${unknown.subject}`;
  if (isNeeded(name) || unknown.sourceId === RECURSIVE_SOURCE)
    refuse(line.at, reason, wayToGive(unknown, neededUnknownsIn(all)));
  if (coverage === 'irrelevant' || ANY_VALUE_WORKS.test(name)) {
    addNote(problems, line.at, `${reason}, and is left out`);
    return;
  }
  const assumed = ASSUMED_VALUES.get(name);
  const treatment =
    assumed === undefined
      ? 'and is left out, so its default is simulated'
      : `and is assumed to be ${assumed}`;
  addNote(problems, line.at, `${reason}, ${treatment}. To check it, ${wayToGive(unknown)}`, {
    notChecked: name,
    code: name === 'replicaof' ? 'unknown-roles' : 'unknown-value',
  });
}

/** An unknown limit is off, and a known one stays. */
function assumedOutputLimits(words: readonly string[], isCertain: boolean): string {
  const [kind, ...limits] = words.slice(0, 4).map((word) => (word.includes('?') ? undefined : word));
  const [hard, soft, seconds] = isCertain && kind && limits.length === 3 ? limits : [];
  const first = `${kind ?? 'replica'} ${hard ?? 0} ${soft && seconds ? `${soft} ${seconds}` : '0 0'}`;
  return words.length % 4 === 0 && words.length > 4
    ? `${first} ${assumedOutputLimits(words.slice(4), isCertain)}`
    : first;
}

function assumedLinesFor(line: RenderedLine, { machine }: HostConfigFile): RenderedLine[] {
  const directive = directiveOf(line);
  const server = parseServerName(machine.version ?? '') ?? undefined;
  if (directive === 'resolve-hostnames' && resolvesHostnamesOnce(server)) return [];
  if (directive === 'client-output-buffer-limit') {
    const limits = assumedOutputLimits(wordsOf(line).slice(1), line.dependsOn === undefined);
    return [{ at: line.at, text: `${directive} ${limits}` }];
  }
  const prefix = directive === 'resolve-hostnames' ? 'sentinel ' : '';
  return [{ at: line.at, text: `${prefix}${directive} ${ASSUMED_VALUES.get(directive)}` }];
}

/** Returns a function that gives the known ones among some lines of a config. */
export function knownLinesFor(
  configs: readonly HostConfigFile[],
  problems: Problems,
): (lines: readonly RenderedLine[], config: HostConfigFile) => RenderedLine[] {
  const all = configs.flatMap(({ allLines }) => allLines);
  const standIn = standInFor(all, problems);
  for (const line of uniqBy(all.filter(unknownOf), directiveOf)) reportUnknown(line, all, problems);
  return (lines, config) => {
    const leftOut = new Set(config.allLines.filter(unknownOf).map(directiveOf));
    return lines.flatMap((line) => {
      const directive = directiveOf(line);
      if (ASSUMED_VALUES.has(directive)) return unknownOf(line) ? assumedLinesFor(line, config) : line;
      if (directive === '' || leftOut.has(directive)) return [];
      return { ...line, text: withStandIn(line, standIn) };
    });
  };
}
