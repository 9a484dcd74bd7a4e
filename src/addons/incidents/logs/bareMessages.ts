/** Recognises messages that were pasted without Redis's timestamp. */
import { isSentinelEvent, parseSentinelLine } from './sentinelLines.ts';
import { parseServerLine } from './serverLines.ts';

interface BareMessage {
  readonly kind: 'sentinel' | 'server';
  readonly text: string;
  /** False for a message that could also be prose. It counts only next to one that could not. */
  readonly isDistinctive: boolean;
}

const anyOf = (...patterns: readonly RegExp[]) =>
  new RegExp(`^(?:${patterns.map(({ source }) => source).join('|')})`);

/** The errors that people quote on their own. */
const SENTINEL_ERROR = anyOf(
  /Failed to resolve hostname '/,
  /Can't resolve (?:master )?instance hostname/,
  /WARNING: Sentinel was not able to save/,
  /Sentinel (?:config (?:file|dir) .* (?:is not writable|cannot be synced)|needs config file on disk|started without a config file)/,
);
const SERVER_ERROR = anyOf(
  /(?:MASTER|PRIMARY) (?:aborted replication|timeout: no data)/,
  /Unable to (?:AUTH|connect) to (?:MASTER|PRIMARY): /,
  /(?:Unexpected reply to PSYNC|Error reply to PING) from \w+: /,
  /(?:Master|Primary) (?:is currently unable to|does not support) PSYNC/,
  /Error (?:condition on socket for SYNC|accepting a client connection|writing to the AOF file): /,
  /Timeout (?:connecting to the|receiving bulk data from) (?:MASTER|PRIMARY)/,
  /Client (?:id|addr)=.* for overcoming of output buffer limits/,
  /Unable to partial resync with .* for lack of backlog/,
  /Can't (?:handle RDB format version|open the append-only file|save in background: fork)/,
  /Fatal error, can't open config file/,
  /(?:Bad file format|Unexpected end of file) reading the append only file/,
  /Failed opening the (?:temp )?RDB file|Write error (?:while )?saving DB|Opening the temp file needed for/,
  /CONFIG REWRITE failed: |Possible SECURITY ATTACK detected|(?:Lua s|S)low script detected/,
  /Asynchronous AOF fsync is taking too long/,
  /(?:Redis|[Vv]alkey) \S+ crashed by signal/,
);

/** What is left of a stamp, such as `[DATE] * `, ends with the level. */
const LEVEL = /^(?:.{0,60}? )??\\?[#*] /;

/** A message as inline code of Markdown, alone or after words such as "The log says:". */
const INLINE_CODE = /^(?:[^#`]{1,80}: *)?`{1,3}([^`]+)`{1,3}\.?$/;

/** Null if the line is no message of Redis or Sentinel. */
export function bareMessageOf(pasted: string): BareMessage | null {
  const quoted = pasted.startsWith('#')
    ? undefined
    : pasted
        .split('`')
        .find((part, index) => index % 2 === 1 && (SENTINEL_ERROR.test(part) || SERVER_ERROR.test(part)));
  const line = quoted ?? INLINE_CODE.exec(pasted)?.[1]?.replace(/^# /, '').trim() ?? pasted;
  const event = /(?:^|[#*] )([+-][a-z].*)$/.exec(line)?.[1] ?? '';
  if (isSentinelEvent(event)) return { kind: 'sentinel', text: event, isDistinctive: true };
  const text = line.replace(LEVEL, '');
  // A comment may quote an error. Only the lines around it tell: see `commentLinesOf`.
  const isDistinctive = !line.startsWith('#');
  if (SENTINEL_ERROR.test(text)) return { kind: 'sentinel', text, isDistinctive };
  if (SERVER_ERROR.test(text)) return { kind: 'server', text, isDistinctive };
  if (/^[+-]/.test(text)) return null;
  if (/ voted for |^Sentinel (?:ID|runid) is /.test(text) && parseSentinelLine(text) !== null)
    return { kind: 'sentinel', text, isDistinctive: false };
  const logged = parseServerLine({ role: '?', text });
  // Sentinel shuts down with the same words.
  return logged === null || logged === 'quiet' || logged.event === 'shutdown-requested'
    ? null
    : { kind: 'server', text, isDistinctive: false };
}
