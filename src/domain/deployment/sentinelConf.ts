/** sentinel.conf lines → {@link SentinelConfig}, in Sentinel's three passes (S-CONF-1, R-CONF-10). */
import { defaultRedisConfig } from '../../../models/redis/config.ts';
import { SENTINEL_COMMANDS } from '../../../models/sentinel/commands/receiveRequest.ts';
import { defaultSentinelConfig, type SentinelConfig } from '../../../models/sentinel/config.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { suggestion } from '../../util/parsing/nearest.ts';
import { addError, addNote, type Problems } from '../../util/parsing/problems.ts';
import { type ConfLine, TRAILING_COMMENT } from './confFile.ts';
import { wordsOf } from './formerWords.ts';
import { FILL_IN, isPlaceholder } from './placeholders.ts';
import { applyRedisLines } from './redisConf.ts';
import { GLOBAL_DIRECTIVES, SENTINEL_DIRECTIVES, setGlobal } from './sentinelGlobals.ts';
import {
  type DraftSentinel,
  monitor,
  NO_SUCH_MASTER,
  type Refusal,
  setForMaster,
  UNRECOGNIZED,
  UNRESOLVED,
} from './sentinelMasters.ts';
import type { ServerVersion } from './serverVersion.ts';
import { isFrom, resolvesOnce } from './versions.ts';
import { broughtBy, knows, usualName } from './versionWords.ts';

/**
 * The line of every `monitor`, by master name; of a directive of that master under both (`down-after-milliseconds mymaster`); of
 * what concerns the whole Sentinel, under its name.
 */
export type SentinelPlaces = Map<string, ConfLine>;

const RESOLVE_HINT = 'add the line: sentinel resolve-hostnames yes';

function hintFor(line: ConfLine, error: string, draft: DraftSentinel): string {
  const word = line.words[1]?.text ?? '';
  if (line.words.some(({ text }) => text.startsWith('#'))) return TRAILING_COMMENT;
  if (error === UNRECOGNIZED) {
    if (word.toLowerCase() === 'can-failover') return 'Sentinel knows it no more: remove the line';
    if (!SENTINEL_DIRECTIVES.includes(word.toLowerCase())) return suggestion(word, SENTINEL_DIRECTIVES);
    // `<MASTER HOST IP>` is three words.
    return word === 'monitor' && /<[^<>]*>/.test(line.text) ? FILL_IN : '';
  }
  if (error === UNRESOLVED) return isPlaceholder(line.words[3]?.text ?? '') ? FILL_IN : RESOLVE_HINT;
  if (error === NO_SUCH_MASTER) {
    return suggestion(
      line.words[2]?.text ?? '',
      draft.masters.map(({ name }) => name),
    );
  }
  return '';
}

function report(
  line: ConfLine,
  refusal: Refusal,
  draft: DraftSentinel,
  problems: Problems,
  version: ServerVersion | undefined,
): void {
  const comment = line.words.find(({ text }) => text.startsWith('#'));
  const rule = refusal.error === UNRESOLVED ? 'hostname-not-resolved' : 'bad-directive';
  const word = comment ?? line.words[Math.min(refusal.word, line.words.length - 1)]!;
  const at: Position = { ...line.at, column: word.column };
  const said = wordsOf(refusal.error, line.words[1]?.text.toLowerCase() ?? '', version);
  addError(problems, at, `Sentinel refuses the line: '${said}'`, {
    found: line.text,
    expected: refusal.expected ?? '',
    hint: hintFor(line, refusal.error, draft),
    rule,
  });
}

type Pass = 'global' | 'monitor' | 'other';

/** Which of the three passes handles the directive (S-CONF-1). */
function passOf(line: ConfLine): Pass {
  const word = line.words[1]?.text.toLowerCase() ?? '';
  if (word === 'monitor') return 'monitor';
  return GLOBAL_DIRECTIVES.has(word) ? 'global' : 'other';
}

function applyLine(pass: Pass, draft: DraftSentinel, words: readonly string[]): Refusal | null {
  if (pass === 'global') return setGlobal(draft, words);
  return pass === 'monitor' ? monitor(draft, words) : setForMaster(draft, words);
}

function placeName(pass: Pass, [directive = '', master = '']: readonly string[]): string {
  return pass === 'global' ? directive.toLowerCase() : `${directive.toLowerCase()} ${master}`;
}

function applyPass(
  pass: Pass,
  draft: DraftSentinel,
  lines: readonly ConfLine[],
  places: SentinelPlaces,
  problems: Problems,
  refused: Set<string>,
  version: ServerVersion | undefined,
): void {
  for (const line of lines) {
    if (passOf(line) !== pass) continue;
    const words = line.words.slice(1).map(({ text }) => text);
    const refusal = applyLine(pass, draft, words);
    if (refusal !== null) {
      if (pass === 'monitor' && words[1] !== undefined) refused.add(words[1]);
      const consequence = pass === 'other' && refusal.error === NO_SUCH_MASTER && refused.has(words[1]!);
      if (!consequence) report(line, refusal, draft, problems, version);
    }
    // A master whose name is not looked up is known all the same, for whoever reads on.
    if (pass === 'monitor' && draft.masters.some(({ name }) => name === words[1]))
      places.set(words[1]!, line);
    else if (refusal === null) places.set(placeName(pass, words), line);
  }
}

/** Ordinary server lines apply to a sentinel too (S-CONF-4). */
function applyServerLines(
  draft: DraftSentinel,
  lines: readonly ConfLine[],
  places: SentinelPlaces,
  problems: Problems,
  version: ServerVersion | undefined,
): void {
  const server = defaultRedisConfig();
  server.port = draft.port;
  server.protectedMode = draft.protectedMode;
  const set = applyRedisLines(server, lines, problems, version, true);
  checkRenamed(draft, lines, problems, version);
  draft.port = server.port;
  draft.requirepass = server.requirepass;
  draft.users = server.users;
  draft.bind = server.bind;
  draft.protectedMode = server.protectedMode;
  for (const [name, line] of set) places.set(name, line);
}

/** A Sentinel has few commands, and does not start when another one is renamed (R-NAME-1). */
function checkRenamed(
  draft: DraftSentinel,
  lines: readonly ConfLine[],
  problems: Problems,
  version: ServerVersion | undefined,
): void {
  for (const line of lines) {
    const [directive, command] = line.words;
    if (directive!.text.toLowerCase() !== 'rename-command' || command === undefined) continue;
    if (SENTINEL_COMMANDS.includes(command.text.toUpperCase())) {
      addNote(problems, line.at, 'a Sentinel keeps the names of its commands in the simulation', {
        found: line.text,
      });
    } else report(line, { error: 'No such command in rename-command', word: 1 }, draft, problems, version);
  }
}

function isSentinelLine(line: ConfLine): boolean {
  return line.words[0]!.text.toLowerCase() === 'sentinel';
}

/** The lines that this version knows, under the names that all versions have; others are refused. */
function knownLines(
  lines: readonly ConfLine[],
  problems: Problems,
  version: ServerVersion | undefined,
): readonly ConfLine[] {
  return lines.flatMap((line) => {
    const [sentinel, directive, ...rest] = line.words;
    const name = directive?.text.toLowerCase() ?? '';
    if (knows(version, 'sentinel.conf', name) !== false) {
      const usual = usualName(name);
      return [
        usual === name ? line : { ...line, words: [sentinel!, { ...directive!, text: usual }, ...rest] },
      ];
    }
    addError(
      problems,
      { ...line.at, column: directive!.column },
      `Sentinel refuses the line: '${UNRECOGNIZED}'`,
      {
        found: line.text,
        expected: `${broughtBy('sentinel.conf', name)} or later, which knows ${name}`,
        hint: 'remove the line, or take a later image',
        rule: 'bad-directive',
      },
    );
    return [];
  });
}

/** From 5.0 until 7.2 a rewrite left `known-slave` lines alone (S-CONF-5, S-LATER-6). */
function forgetAliases(draft: DraftSentinel): void {
  draft.masters = draft.masters.map((master) => ({
    ...master,
    knownReplicas: master.knownReplicas.map(({ host, port }) => ({ host, port })),
  }));
}

/** Reads the lines of one sentinel.conf as this version does, 7.0.15 unless given; what it would refuse is reported. */
export function readSentinelLines(
  lines: readonly ConfLine[],
  problems: Problems,
  version?: ServerVersion,
): { readonly config: SentinelConfig; readonly places: SentinelPlaces } {
  const draft: DraftSentinel = { ...defaultSentinelConfig(), masters: [] };
  const places: SentinelPlaces = new Map();
  applyServerLines(
    draft,
    lines.filter((line) => !isSentinelLine(line)),
    places,
    problems,
    version,
  );
  const sentinelLines = knownLines(lines.filter(isSentinelLine), problems, version);
  draft.resolveHostnames = resolvesOnce(version);
  // Lines about a master whose own line was refused are no news.
  const refused = new Set<string>();
  for (const pass of ['global', 'monitor', 'other'] as const) {
    applyPass(pass, draft, sentinelLines, places, problems, refused, version);
  }
  if (resolvesOnce(version)) draft.resolveHostnames = false;
  if (isFrom(version, '7.2') || !isFrom(version, '5.0')) forgetAliases(draft);
  return { config: draft, places };
}
