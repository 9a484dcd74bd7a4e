/** Why a replica was chosen, or passed over: the model's reasons in words. */
import { compareCandidates, type Unfitness } from '../../../models/sentinel/selection.ts';
import { list, setting, span, thousands } from '../../util/text/numbers.ts';
import type { Step } from './explanation.ts';
import type { ReplicaView } from './view.ts';

type Reason = Pick<Step, 'because' | 'rule' | 'numbers'>;

interface Words {
  because(unfitness: Unfitness, replica: ReplicaView): string;
  /** What would make replicas of these names fit. */
  cure(names: string): string;
}

const UNFIT: Readonly<Record<Unfitness['test'], Words>> = {
  down: {
    because: () => 'the leader itself holds it for down (SDOWN)',
    cure: (names) => `bring ${names} back`,
  },
  disconnected: {
    because: () => 'the leader has no connection to it',
    cure: (names) => `let the Sentinels reach ${names}`,
  },
  silent: {
    because: ({ forMs, limitMs }) =>
      `its last valid reply is ${span(forMs)} old, more than the ${setting(limitMs)} allowed`,
    cure: (names) => `let ${names} answer PING again`,
  },
  'priority-0': {
    because: () => 'replica-priority 0: never to be promoted',
    cure: (names) => `give ${names} a replica-priority above 0`,
  },
  'old-info': {
    because: ({ forMs, limitMs }, { lastInfoAt }) =>
      lastInfoAt === null
        ? 'the leader has never had an INFO of it'
        : `its last INFO is ${span(forMs)} old, more than the ${setting(limitMs)} allowed`,
    cure: (names) => `let ${names} answer INFO again`,
  },
  'link-down': {
    because: ({ forMs, limitMs }) =>
      `link to the master down ${span(forMs)}, more than the ${span(limitMs)} allowed`,
    cure: (names) =>
      `REPLICAOF NO ONE at the one of ${names} that has the best data: without a master a node counts as fit`,
  },
};

/** What would make these replicas fit, one sentence for each test that they fail. */
export function curesOf(replicas: readonly ReplicaView[]): string[] {
  const byTest = new Map<Unfitness['test'], string[]>();
  for (const { unfitness, name } of replicas) {
    if (unfitness !== null) byTest.set(unfitness.test, [...(byTest.get(unfitness.test) ?? []), name]);
  }
  return [...byTest].map(([test, names]) => UNFIT[test].cure(list(names)));
}

/** Why this replica is not the chosen one; null when nothing speaks against it. */
export function whyPassedOver(replica: ReplicaView, chosen: ReplicaView | undefined): Reason | null {
  const { unfitness } = replica;
  if (unfitness !== null) {
    const { forMs, limitMs, test } = unfitness;
    const numbers: Step['numbers'] = limitMs === 0 ? {} : { forMs, limitMs };
    return { because: UNFIT[test].because(unfitness, replica), rule: 'S-SELECT-2', numbers };
  }
  if (chosen === undefined || compareCandidates(replica, chosen) < 0) return null;
  return { because: lostAgainst(replica, chosen), rule: 'S-SELECT-3', numbers: {} };
}

/** Both are fit, and the other one comes first. */
function lostAgainst(replica: ReplicaView, other: ReplicaView): string {
  const { slavePriority, slaveReplOffset, runId } = replica;
  if (slavePriority !== other.slavePriority) {
    return `replica-priority ${slavePriority}; ${other.name} has ${other.slavePriority}, and the lower number is preferred`;
  }
  const offset = thousands(slaveReplOffset);
  if (slaveReplOffset !== other.slaveReplOffset) {
    return `${thousands(other.slaveReplOffset - slaveReplOffset)} bytes behind ${other.name} by its last INFO (offset ${offset} against ${thousands(other.slaveReplOffset)})`;
  }
  return `same priority and offset (${offset}) as ${other.name}, but a greater run id: ${runId.slice(0, 8)}… against ${other.runId.slice(0, 8)}…`;
}

/** What put the chosen one first. */
export function whyChosen(chosen: ReplicaView, all: readonly ReplicaView[]): string {
  const rivals = all.filter((replica) => replica !== chosen && replica.unfitness === null);
  if (rivals.length === 0)
    return all.length === 1 ? 'the only replica, and fit' : 'the only one fit to be promoted';
  if (rivals.every(({ slavePriority }) => slavePriority > chosen.slavePriority)) {
    return `the lowest replica-priority, ${chosen.slavePriority}`;
  }
  const equal = rivals.filter(({ slavePriority }) => slavePriority === chosen.slavePriority);
  if (equal.every(({ slaveReplOffset }) => slaveReplOffset < chosen.slaveReplOffset)) {
    return `the greatest offset by its last INFO, ${thousands(chosen.slaveReplOffset)}`;
  }
  return 'the lowest run id among those with the same priority and offset: by chance';
}
