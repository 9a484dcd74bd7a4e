/** Describes why Sentinel selected or rejected a replica for promotion. */
import { compareCandidates, type Unfitness } from '../../../models/sentinel/selection.ts';
import { formatExactMs, formatList, formatMs, formatNumber } from '../../util/text/format.ts';
import type { Step } from './explanation.ts';
import type { ReplicaView } from './masterView.ts';

type Reason = Pick<Step, 'because' | 'rule' | 'numbers'>;

interface IneligibilityText {
  because(unfitness: Unfitness, replica: ReplicaView): string;
  /** Returns the fix that would make the named replicas eligible. */
  fix(names: string): string;
}

const INELIGIBILITY_TEXTS: Readonly<Record<Unfitness['test'], IneligibilityText>> = {
  down: {
    because: () => 'the leader itself holds it for down (SDOWN)',
    fix: (names) => `bring ${names} back`,
  },
  disconnected: {
    because: () => 'the leader has no connection to it',
    fix: (names) => `let the Sentinels reach ${names}`,
  },
  silent: {
    because: ({ forMs, limitMs }) =>
      `its last valid reply is ${formatMs(forMs)} old, more than the ${formatExactMs(limitMs)} allowed`,
    fix: (names) => `let ${names} answer PING again`,
  },
  'priority-0': {
    because: () => 'replica-priority 0: never to be promoted',
    fix: (names) => `give ${names} a replica-priority above 0`,
  },
  'old-info': {
    because: ({ forMs, limitMs }, { lastInfoAt }) =>
      lastInfoAt === null
        ? 'the leader has never had an INFO of it'
        : `its last INFO is ${formatMs(forMs)} old, more than the ${formatExactMs(limitMs)} allowed`,
    fix: (names) => `let ${names} answer INFO again`,
  },
  'link-down': {
    because: ({ forMs, limitMs }) =>
      `link to the master down ${formatMs(forMs)}, more than the ${formatMs(limitMs)} allowed`,
    fix: (names) =>
      `REPLICAOF NO ONE at the one of ${names} that has the best data: without a master a node counts as fit`,
  },
};

/** Returns the fixes that would make these replicas eligible, one for each failed check. */
export function eligibilityFixes(replicas: readonly ReplicaView[]): string[] {
  const byTest = new Map<Unfitness['test'], string[]>();
  for (const { unfitness, name } of replicas) {
    if (unfitness !== null) byTest.set(unfitness.test, [...(byTest.get(unfitness.test) ?? []), name]);
  }
  return [...byTest].map(([test, names]) => INELIGIBILITY_TEXTS[test].fix(formatList(names)));
}

/**
 * Returns why this replica was not selected. Null if it is eligible and does not rank below a selected
 * replica.
 */
export function whyRejected(replica: ReplicaView, chosen: ReplicaView | undefined): Reason | null {
  const { unfitness } = replica;
  if (unfitness !== null) {
    const { forMs, limitMs, test } = unfitness;
    const numbers: Step['numbers'] = limitMs === 0 ? {} : { forMs, limitMs };
    return { because: INELIGIBILITY_TEXTS[test].because(unfitness, replica), rule: 'S-SELECT-2', numbers };
  }
  if (chosen === undefined || compareCandidates(replica, chosen) < 0) return null;
  return { because: whyRankedLower(replica, chosen), rule: 'S-SELECT-3', numbers: {} };
}

/** Describes why an eligible replica ranks below another: priority, offset or run id. */
function whyRankedLower(replica: ReplicaView, other: ReplicaView): string {
  const { slavePriority, slaveReplOffset, runId } = replica;
  if (slavePriority !== other.slavePriority) {
    return `replica-priority ${slavePriority}; ${other.name} has ${other.slavePriority}, and the lower number is preferred`;
  }
  const offset = formatNumber(slaveReplOffset);
  if (slaveReplOffset !== other.slaveReplOffset) {
    return `${formatNumber(other.slaveReplOffset - slaveReplOffset)} bytes behind ${other.name} by its last INFO (offset ${offset} against ${formatNumber(other.slaveReplOffset)})`;
  }
  return `same priority and offset (${offset}) as ${other.name}, but a greater run id: ${runId.slice(0, 8)}… against ${other.runId.slice(0, 8)}…`;
}

/** Describes why the selected replica ranks first. */
export function whyChosen(chosen: ReplicaView, all: readonly ReplicaView[]): string {
  const rivals = all.filter((replica) => replica !== chosen && replica.unfitness === null);
  if (rivals.length === 0)
    return all.length === 1 ? 'the only replica, and fit' : 'the only one fit to be promoted';
  if (rivals.every(({ slavePriority }) => slavePriority > chosen.slavePriority)) {
    return `the lowest replica-priority, ${chosen.slavePriority}`;
  }
  const equal = rivals.filter(({ slavePriority }) => slavePriority === chosen.slavePriority);
  if (equal.every(({ slaveReplOffset }) => slaveReplOffset < chosen.slaveReplOffset)) {
    return `the greatest offset by its last INFO, ${formatNumber(chosen.slaveReplOffset)}`;
  }
  return 'the lowest run id among those with the same priority and offset: by chance';
}
