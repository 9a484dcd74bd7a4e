/**
 * Parses sentinel.conf lines into a {@link SentinelConfig}, in the same three passes as Sentinel (S-CONF-1,
 * R-CONF-10).
 */

import type { RedisConfig } from '../../../../models/redis/config/config.ts';
import { defaultRedisConfig } from '../../../../models/redis/config/config.ts';
import { SENTINEL_COMMANDS } from '../../../../models/sentinel/commands/names.ts';
import { defaultSentinelConfig, type SentinelConfig } from '../../../../models/sentinel/config.ts';
import { tlsOf } from '../../../../models/tls.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addRefusal, addWarning, type Problems } from '../../../util/parsing/problems.ts';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import type { ServerVersion } from '../versions/serverVersion.ts';
import { mayHaveDirective, reportUnknownName } from '../versions/unknownNames.ts';
import { introducedIn, supportsName, toRedisDirectiveName } from '../versions/versionSupport.ts';
import { isVersionAtLeast, resolvesHostnamesOnce } from '../versions/versions.ts';
import { type ConfLine, TRAILING_COMMENT_HINT } from './confFile.ts';
import { warnOfLookalikeWords } from './confLookalikes.ts';
import { reportUncheckedSentinelLines } from './directiveRisks.ts';
import { isPlaceholder, PLACEHOLDER_HINT } from './hostPlaceholders.ts';
import { applyRedisLines } from './redisConf.ts';
import { GLOBAL_DIRECTIVES, SENTINEL_DIRECTIVES, setGlobal } from './sentinelGlobals.ts';
import {
  applyMonitor,
  type DirectiveRefusal,
  type DraftSentinel,
  INT_RANGE,
  NO_SUCH_MASTER,
  setForMaster,
  UNKNOWN_STATEMENT,
  UNRESOLVED,
  wrapText,
} from './sentinelMasters.ts';
import { itemOfDirective, shownConfLine, shownDirective } from './shownConfLine.ts';

/**
 * Maps each setting to its line. The key is the master name for `monitor`, the directive and master name for
 * a per-master directive (`down-after-milliseconds mymaster`), and the directive for a global one.
 */
export type SentinelDirectiveLines = Map<string, ConfLine>;

const REMOVED_DIRECTIVE = 'can-failover';
const WRAP_HINT = `use ${INT_RANGE}`;
const RESOLVE_HINT = 'add the line: sentinel resolve-hostnames yes';

function hintFor(line: ConfLine, error: string, draft: DraftSentinel): string {
  const word = line.words[1]?.text ?? '';
  if (line.words.some(({ text }) => text.startsWith('#'))) return TRAILING_COMMENT_HINT;
  if (error === UNKNOWN_STATEMENT) {
    if (word.toLowerCase() === REMOVED_DIRECTIVE)
      return 'remove the line (Sentinel no longer supports this directive)';
    if (!SENTINEL_DIRECTIVES.includes(word.toLowerCase())) return typoSuggestion(word, SENTINEL_DIRECTIVES);
    // A placeholder such as `<MASTER HOST IP>` splits into several words, so the argument count is wrong.
    return word === 'monitor' && /<[^<>]*>/.test(line.text) ? PLACEHOLDER_HINT : '';
  }
  if (error === UNRESOLVED) return isPlaceholder(line.words[3]?.text ?? '') ? PLACEHOLDER_HINT : RESOLVE_HINT;
  if (error === NO_SUCH_MASTER) {
    return typoSuggestion(
      line.words[2]?.text ?? '',
      draft.masters.map(({ name }) => name),
    );
  }
  return '';
}

const ADDRESS_ERROR = /^(?:Duplicate (?:hostname|runid)|Invalid port number)/;
const LEGACY_MONITOR_ERRORS: Readonly<Record<string, string>> = {
  'Duplicate master name.': 'Duplicated master name.',
  'Invalid port number.': 'Invalid port number',
};

/**
 * Translates `error`, the message of Redis 7.0.15 for a `sentinel <directive> ...` line, into the wording of
 * `version`.
 */
function sentinelErrorForVersion(
  error: string,
  directive: string,
  version: ServerVersion | undefined,
): string {
  if (isVersionAtLeast(version, '6.2')) return error;
  if (directive === 'monitor') return LEGACY_MONITOR_ERRORS[error] ?? error;
  if (!ADDRESS_ERROR.test(error)) return error;
  const replica = isVersionAtLeast(version, '5.0') ? 'replica' : 'slave';
  return `Wrong hostname or port for ${directive === 'known-sentinel' ? 'sentinel' : replica}.`;
}

function reportRefusal(
  line: ConfLine,
  refusal: DirectiveRefusal,
  draft: DraftSentinel,
  problems: Problems,
  version: ServerVersion | undefined,
): void {
  const comment = line.words.find(({ text }) => text.startsWith('#'));
  const rule = refusal.error === UNRESOLVED ? 'hostname-not-resolved' : 'bad-directive';
  const word = comment ?? line.words[Math.min(refusal.word, line.words.length - 1)]!;
  const at: Position = { ...line.at, column: word.column };
  const message = sentinelErrorForVersion(refusal.error, line.words[1]?.text.toLowerCase() ?? '', version);
  const masters = draft.masters.map(({ name }) => name);
  addRefusal(problems, at, 'Sentinel refuses the line:', message, {
    shown: shownConfLine(line, masters),
    found: line.text,
    expected: refusal.expected ?? '',
    hint:
      wrapText(word.text) === ''
        ? hintFor(line, refusal.error, draft)
        : `${WRAP_HINT}. ${wrapText(word.text)}`,
    rule,
  });
}

/** The directives that end with a number of 32 bits. */
const ENDS_WITH_INT = /^(?:monitor|announce-port|parallel-syncs|failover-timeout|.*down-after-.*)$/i;

function warnOfWrappedNumber({ at, words }: ConfLine, problems: Problems): void {
  const { text, column } = words.at(-1)!;
  if (!ENDS_WITH_INT.test(words[1]!.text) || wrapText(text) === '') return;
  addWarning(problems, { ...at, column }, wrapText(text), {
    hint: WRAP_HINT,
    rule: 'setting-without-effect',
  });
}

type Pass = 'global' | 'monitor' | 'other';

/** Which of the three passes handles the directive (S-CONF-1). */
function passOf(line: ConfLine): Pass {
  const word = line.words[1]?.text.toLowerCase() ?? '';
  if (word === 'monitor') return 'monitor';
  return GLOBAL_DIRECTIVES.has(word) ? 'global' : 'other';
}

function applyLine(pass: Pass, draft: DraftSentinel, words: readonly string[]): DirectiveRefusal | null {
  if (pass === 'global') return setGlobal(draft, words);
  return pass === 'monitor' ? applyMonitor(draft, words) : setForMaster(draft, words);
}

function directiveKey(pass: Pass, [directive = '', master = '']: readonly string[]): string {
  return pass === 'global' ? directive.toLowerCase() : `${directive.toLowerCase()} ${master}`;
}

function applyPass(
  pass: Pass,
  draft: DraftSentinel,
  lines: readonly ConfLine[],
  directiveLines: SentinelDirectiveLines,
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
      const isFollowUp = pass === 'other' && refusal.error === NO_SUCH_MASTER && refused.has(words[1]!);
      if (!isFollowUp) reportRefusal(line, refusal, draft, problems, version);
    } else warnOfWrappedNumber(line, problems);
    // Record a master even if its hostname does not resolve, so that later checks can find its line.
    if (pass === 'monitor' && draft.masters.some(({ name }) => name === words[1]))
      directiveLines.set(words[1]!, line);
    else if (refusal === null) directiveLines.set(directiveKey(pass, words), line);
  }
}

/** Applies the ordinary redis.conf lines, which a Sentinel also accepts (S-CONF-4). */
function applyServerLines(
  draft: DraftSentinel,
  lines: readonly ConfLine[],
  directiveLines: SentinelDirectiveLines,
  problems: Problems,
  version: ServerVersion | undefined,
): RedisConfig {
  const server = defaultRedisConfig();
  server.port = draft.port;
  server.protectedMode = draft.protectedMode;
  // A server lacks this command, and would refuse the line.
  const renaming = lines.find(({ text }) => /^\s*rename-command\s+["']?sentinel\b/i.test(text));
  const serverLines = applyRedisLines(
    server,
    lines.filter((line) => line !== renaming),
    problems,
    version,
    true,
  );
  if (renaming !== undefined) serverLines.set('rename-command SENTINEL', renaming);
  checkRenamed(draft, lines, problems, version);
  draft.port = server.port;
  const tls = tlsOf(server);
  if (tls !== undefined) draft.tls = tls;
  draft.requirepass = server.requirepass;
  draft.users = server.users;
  if (server.aclFile !== undefined) draft.aclFile = server.aclFile;
  draft.bind = server.bind;
  draft.protectedMode = server.protectedMode;
  for (const [name, line] of serverLines) directiveLines.set(name, line);
  return server;
}

/**
 * Checks `rename-command` lines. A Sentinel has few commands and does not start if any other command is
 * renamed (R-NAME-1).
 */
function checkRenamed(
  draft: DraftSentinel,
  lines: readonly ConfLine[],
  problems: Problems,
  version: ServerVersion | undefined,
): void {
  for (const line of lines) {
    const [directive, command] = line.words;
    if (directive!.text.toLowerCase() !== 'rename-command' || command === undefined) continue;
    if (!SENTINEL_COMMANDS.includes(command.text.toUpperCase()))
      reportRefusal(line, { error: 'No such command in rename-command', word: 1 }, draft, problems, version);
  }
}

function isSentinelLine(line: ConfLine): boolean {
  return line.words[0]!.text.toLowerCase() === 'sentinel';
}

/** Keeps the lines that this version supports, with canonical directive names, and reports the others. */
function supportedLines(
  lines: readonly ConfLine[],
  problems: Problems,
  version: ServerVersion | undefined,
): readonly ConfLine[] {
  return lines.flatMap((line) => {
    const [sentinel, directive, ...rest] = line.words;
    const name = directive?.text.toLowerCase() ?? '';
    const isSupported = supportsName(version, 'sentinel.conf', name);
    const isKnown = isSupported ?? (SENTINEL_DIRECTIVES.includes(name) || name === REMOVED_DIRECTIVE);
    if (!isKnown && mayHaveDirective(version, name)) {
      const hint = typoSuggestion(name, SENTINEL_DIRECTIVES);
      const subject = `sentinel ${shownDirective(name)}`;
      reportUnknownName(problems, version, { at: line.at, item: itemOfDirective(name), subject, hint });
      return [];
    }
    if (isSupported !== false) {
      const canonical = toRedisDirectiveName(name);
      return [
        canonical === name
          ? line
          : { ...line, words: [sentinel!, { ...directive!, text: canonical }, ...rest] },
      ];
    }
    addRefusal(
      problems,
      { ...line.at, column: directive!.column },
      'Sentinel refuses the line:',
      UNKNOWN_STATEMENT,
      {
        shown: shownConfLine(line),
        expected: `${introducedIn('sentinel.conf', name)} or later, which supports ${name}`,
        hint: 'remove the line, or use a newer image',
        rule: 'bad-directive',
      },
    );
    return [];
  });
}

/**
 * Forgets which replicas were listed as `known-slave` rather than `known-replica`. The spelling matters only
 * from 5.0 to before 7.2, where a config rewrite duplicates such lines and breaks the next start (S-CONF-5,
 * S-LATER-6).
 */
function dropAliasMarkers(draft: DraftSentinel): void {
  draft.masters = draft.masters.map((master) => ({
    ...master,
    knownReplicas: master.knownReplicas.map(({ host, port }) => ({ host, port })),
  }));
}

/**
 * Parses the lines of one sentinel.conf as `version` would (default 7.0.15) and reports the lines that it
 * would reject.
 */
export function readSentinelLines(
  lines: readonly ConfLine[],
  problems: Problems,
  version?: ServerVersion,
): { readonly config: SentinelConfig; readonly places: SentinelDirectiveLines } {
  const draft: DraftSentinel = { ...defaultSentinelConfig(), masters: [] };
  const directiveLines: SentinelDirectiveLines = new Map();
  const server = applyServerLines(
    draft,
    lines.filter((line) => !isSentinelLine(line)),
    directiveLines,
    problems,
    version,
  );
  warnOfLookalikeWords(lines.filter(isSentinelLine), problems);
  const sentinelLines = supportedLines(lines.filter(isSentinelLine), problems, version);
  draft.resolveHostnames = resolvesHostnamesOnce(version);
  // Masters whose `monitor` line was rejected; follow-up errors about them are suppressed.
  const refused = new Set<string>();
  for (const pass of ['global', 'monitor', 'other'] as const) {
    applyPass(pass, draft, sentinelLines, directiveLines, problems, refused, version);
  }
  if (resolvesHostnamesOnce(version)) draft.resolveHostnames = false;
  if (isVersionAtLeast(version, '7.2') || !isVersionAtLeast(version, '5.0')) dropAliasMarkers(draft);
  reportUncheckedSentinelLines(server, directiveLines, problems);
  return { config: draft, places: directiveLines };
}
