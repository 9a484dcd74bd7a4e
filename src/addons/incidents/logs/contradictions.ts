/** Finds lines of one log that no single process can have written. */
import type { LoggedEvent } from '../../../domain/runResult/cutEvents.ts';
import type { BufferedLine } from './lineBuffer.ts';
import type { ProcessLog } from './processLogs.ts';

/** Between lines that are further apart, a filter may have removed a restart or a role change. */
const AT_ONCE_MS = 5000;
/** How many lines a process logs in a new role before it gives the reason. */
const REASON_LINES = 12;
const START = /^oO0|^Running mode=|^Server (?:started|initialized)/;
const PROMOTED = /^(?:MASTER|PRIMARY) MODE enabled/;
const LINK_LOST = /^Connection with (?:master|primary) lost/;
/** A replica that changes its master logs the first lines as a master. */
const NEW_ROLE =
  /^(?:\w+ MODE|REPLICAOF \S+|SLAVE OF \S+) enabled|^(?:Before turning|Setting secondary|Discarding prev|Failover|Ready to accept|monotonic clock|Increased max|Connection with (?:master|primary) lost|Caching the)/i;

/** One Sentinel enters an epoch once, and marks a master as down only if it has not marked it yet. */
function repeatsEvent({ gaps, clockWentBack }: ProcessLog, events: readonly LoggedEvent[]): boolean {
  const seen = new Set<string>();
  for (const { event, message } of clockWentBack === null ? events : []) {
    if (/^(?:[+-]monitor|\+reset-master|\+switch-master)$/.test(event)) seen.clear();
    else if (event === '-sdown') seen.delete(message);
    else if (
      event === '+new-epoch' ||
      (event === '+sdown' && gaps.length === 0 && message.startsWith('master'))
    ) {
      if (seen.has(message)) return true;
      seen.add(message);
    }
  }
  return false;
}

function isAtOnce(earlier: BufferedLine, later: BufferedLine): boolean {
  return !later.followsGap && later.localMs - earlier.localMs < AT_ONCE_MS;
}

/** Whether the role changes more than once without a reason. */
function hasTwoRoles(lines: readonly BufferedLine[]): boolean {
  const unexplained = lines.filter((line, index) => {
    const previous = lines[index - 1];
    if (previous === undefined || previous.role === line.role || !isAtOnce(previous, line)) return false;
    const next = lines.slice(index, index + REASON_LINES);
    const end = next.findIndex(({ role, localMs }) => role !== line.role && localMs > line.localMs);
    // Log viewers do not keep the order within a millisecond.
    const ties = lines
      .slice(Math.max(0, index - REASON_LINES), index)
      .filter(({ localMs }) => line.localMs - localMs <= 1);
    const near = [...ties, ...next.slice(0, end < 0 ? undefined : end)];
    return !near.some(({ text }) => NEW_ROLE.test(text) || START.test(text));
  });
  return unexplained.length > 1;
}

/** A master has no master to lose. */
function losesMasterAsMaster(lines: readonly BufferedLine[]): boolean {
  let promotion: BufferedLine | null = null;
  for (const line of lines) {
    if (line.followsGap) promotion = null;
    const isAfter = promotion !== null && line.localMs > promotion.localMs && isAtOnce(promotion, line);
    if (isAfter && LINK_LOST.test(line.text)) return true;
    if (PROMOTED.test(line.text)) promotion = line;
    else if (line.role === 'S') promotion = null;
  }
  return false;
}

/** A process gets ready once after each start. */
function isReadyTwice(lines: readonly BufferedLine[]): boolean {
  const steps = lines.filter(
    ({ text }) => START.test(text) || /^Ready to accept connections(?: tcp)?$/.test(text),
  );
  return steps.some((start, index) => {
    const [first, second] = steps.slice(index + 1, index + 3);
    if (first === undefined || second === undefined || !START.test(start.text)) return false;
    if (START.test(first.text) || START.test(second.text)) return false;
    return second.localMs > first.localMs && isAtOnce(first, second);
  });
}

/** Whether several processes wrote the log. */
export function isMixed(source: ProcessLog, events: readonly LoggedEvent[]): boolean {
  if (source.kind === 'sentinel') return repeatsEvent(source, events);
  // Where a long log is summarised, the reasons for its role changes may be missing.
  const summarised = source.lines.findIndex(({ count }) => count > 1);
  const lines = source.lines
    .slice(0, summarised < 0 ? undefined : summarised)
    .filter(({ role }) => role === 'M' || role === 'S');
  return hasTwoRoles(lines) || losesMasterAsMaster(lines) || isReadyTwice(lines);
}
