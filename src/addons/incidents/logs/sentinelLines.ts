/**
 * Converts Sentinel log lines to events: both the published events and the lines that are only logged
 * (S-EVENT-1).
 */
import type { LoggedEvent } from '../../../domain/runResult/cutEvents.ts';

/**
 * A line pattern, the event that it yields, and the message template, in which `$1` is the first capture
 * group.
 */
export type LineRule = readonly [pattern: RegExp, event: string, message: string];

const EVENT_LINE = /^([+-][a-z][a-z-]*)(?: (.*))?$/;

const RULES: readonly LineRule[] = [
  [/^(\S+ voted for \S+ \d+)$/, 'vote-received', '$1'],
  [/^Next failover delay: I will not start a failover before (.*)$/, 'next-failover-delay', '$1'],
  [/^(Executing user requested FAILOVER of '.*')$/, 'user-failover', '$1'],
  [
    /^WARNING: Sentinel was not able to save the new configuration on disk!*: (.*)$/,
    'config-not-saved',
    '$1',
  ],
  [/^Failed to resolve hostname '(.*)'$/, 'resolve-failed', '$1'],
  [/^(Sentinel CRASH because of SENTINEL simulate-failure)/, 'simulated-crash', '$1'],
  [/^User requested shutdown\.*$/, 'shutdown-requested', ''],
  [/^Sentinel is now ready to exit, bye bye/, 'exited', '0'],
];

/** The lines of a crash report that have a timestamp. */
export const CRASH_REPORT =
  /^(?:(?:Redis|[Vv]alkey) \S+ crashed by signal|Accessing address|Crashed running the instruction|Killed by PID|=== ASSERTION FAILED|==> \S+:\d+ |-{4,}|\([0-9a-f]{16}\) -> )/;

/** Known lines that yield no event. */
const IGNORED_LINES: readonly RegExp[] = [
  /^Sentinel (ID|runid) is \S{40}/,
  CRASH_REPORT,
  /^Sentinel (new )?configuration saved/,
  /^oO0OoO0OoO0Oo /,
  /^(Redis|Valkey) version=/,
  /^Running mode=/,
  /^Configuration loaded/,
  /^monotonic clock: /,
  /^Received SIG(TERM|INT) scheduling shutdown/,
  /^Removing the pid file/,
  /^(Could not (rename|create) tmp config file|Error accepting a client connection)/,
  /^WARNING:? (The TCP backlog|Memory overcommit|overcommit_memory|you have Transparent)/,
  /^Increased maximum number of open files/,
  /^You requested maxclients of/,
  /^(Current maximum open files|Server can't set maximum open files|Supervised by|systemd supervision)/,
  /^(<lua> |(Static )?Module \S+ (successfully loaded|unloaded))/,
];

/** The event for a line; `quiet` for a known line that yields none. Null if the line is not recognised. */
export function parseSentinelLine(text: string): LoggedEvent | 'quiet' | null {
  const event = EVENT_LINE.exec(text);
  if (event !== null) return { event: event[1]!, message: (event[2] ?? '').trim() };
  return matchLineRules(text, RULES, IGNORED_LINES);
}

/** Whether a text is a whole event of Sentinel's, and not prose that begins with a sign. */
export function isSentinelEvent(text: string): boolean {
  return /^[+-][a-z-]+ (?:(?:master|slave|sentinel) \S+ \S* \S|#tilt)|^-script-(?:error|timeout) \S+ \d|^\+(?:new-epoch \d|vote-for-leader \S+ \d|switch-master \S+ \S+ \S+ \S)/.test(
    text,
  );
}

export function matchLineRules(
  text: string,
  rules: readonly LineRule[],
  ignored: readonly RegExp[],
): LoggedEvent | 'quiet' | null {
  for (const [pattern, event, message] of rules) {
    const match = pattern.exec(text);
    if (match !== null) return { event, message: message.replace('$1', () => match[1] ?? '') };
  }
  return ignored.some((pattern) => pattern.test(text)) ? 'quiet' : null;
}

/** Extracts the id from `Sentinel ID is <id>`. */
export function ownSentinelId(text: string): string | null {
  return /^Sentinel (?:ID|runid) is ([0-9a-f]{40})$/.exec(text)?.[1] ?? null;
}
