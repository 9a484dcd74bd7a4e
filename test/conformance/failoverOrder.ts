/** Extracts the sequence of events that each Sentinel logs during a failover, and checks their order. */
import { eventLabelOf } from '../../src/addons/compare/measures.ts';
import type { ObservedEvent } from '../../src/addons/compare/observedRun.ts';

export type SentinelRole = 'leader' | 'voter';

/** The events that belong to a failover, starting with the master's +sdown. */
const FAILOVER_EVENTS =
  /^([+-]sdown master|[+-]odown|\+new-epoch|\+vote-for-leader|\+try-failover|\+elected-leader|[+-]failover-.*|\+selected-slave|\+promoted-slave|\+slave-reconf-.*|\+config-update-from|\+switch-master)$/;
const END_EVENTS = /^(\+switch-master|-failover-abort-.*)$/;

/**
 * Returns the event sequence of each Sentinel in each finished failover attempt, grouped by the Sentinel's
 * role.
 */
export function failoverSequences(events: readonly ObservedEvent[]): Record<SentinelRole, string[][]> {
  const sequences: Record<SentinelRole, string[][]> = { leader: [], voter: [] };
  const open = new Map<string, string[]>();
  const close = (sequence: string[]) => {
    sequences[sequence.includes('+elected-leader') ? 'leader' : 'voter'].push(sequence);
  };
  for (const event of events) {
    const label = eventLabelOf(event);
    if (!FAILOVER_EVENTS.test(label)) continue;
    const known = open.get(event.node) ?? [];
    // Skip the end of a down state that is left over from an earlier attempt.
    if (known.length === 0 && isMasterReturn(label)) continue;
    // A voter never learns that another Sentinel's attempt failed, so a new epoch after a vote starts a new
    // sequence.
    const isNextAttempt = label === '+new-epoch' && known.includes('+vote-for-leader');
    if (isNextAttempt) close(known);
    const sequence = isNextAttempt ? [] : known;
    open.set(event.node, sequence);
    sequence.push(label);
    if (!END_EVENTS.test(label)) continue;
    close(sequence);
    open.delete(event.node);
  }
  return sequences;
}

/**
 * The old master's return depends on the timeline, and reconfiguration progress on the replicas. Either can
 * come first, because no failover step waits for the old master (S-FSM-8).
 */
const isMasterReturn = (label: string) => label === '-sdown master' || label === '-odown';
const isReconfProgress = (label: string) =>
  label === '+slave-reconf-inprog' || label === '+slave-reconf-done';

function orderedPairs(sequence: readonly string[]): [string, string][] {
  const events = [...new Set(sequence)];
  const pairs = events.flatMap((a, index) => events.slice(index + 1).map((b): [string, string] => [a, b]));
  return pairs.filter(
    ([a, b]) => !(isMasterReturn(a) && isReconfProgress(b)) && !(isReconfProgress(a) && isMasterReturn(b)),
  );
}

/** Returns the event pairs (`a < b`) whose order no sequence contradicts. */
export function sharedOrder(sequences: readonly (readonly string[])[]): Set<string> {
  const pairs = sequences.flatMap(orderedPairs);
  const before = new Set(pairs.map(([a, b]) => `${a} < ${b}`));
  const broken = new Set(pairs.map(([a, b]) => `${b} < ${a}`));
  return new Set([...before].filter((pair) => !broken.has(pair)));
}

/** Returns the pairs of the shared order that a sequence violates. */
export function orderViolations(sequence: readonly string[], shared: ReadonlySet<string>): string[] {
  return orderedPairs(sequence)
    .map(([a, b]) => `${b} < ${a}`)
    .filter((reversed) => shared.has(reversed));
}
