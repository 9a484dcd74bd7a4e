/** Describes why Sentinel selected or rejected a replica for promotion. */
import { compareCandidates, type Ineligibility } from '../../models/sentinel/selection.ts';
import { formatExactMs, formatMs, formatNumber, pluralize } from '../util/text/format.ts';
import type { Step } from './explanation.ts';
import type { ReplicaView } from './masterView.ts';

type SelectionReason = Pick<Step, 'because' | 'rule' | 'numbers' | 'importance'>;

type IneligibilityText = (ineligibility: Ineligibility, replica: ReplicaView) => string;

const INELIGIBILITY_TEXTS: Readonly<Record<Ineligibility['test'], IneligibilityText>> = {
  down: () => 'the leader has marked it as down (SDOWN)',
  disconnected: () => 'the leader has no connection to it',
  silent: ({ forMs, limitMs }) =>
    `its last valid reply is ${formatMs(forMs)} old (the limit is ${formatExactMs(limitMs)})`,
  'priority-0': () => 'replica-priority 0 excludes it from promotion',
  'old-info': ({ forMs, limitMs }, { lastInfoAt }) =>
    lastInfoAt === null
      ? 'the leader has never received an INFO reply from it'
      : `its last INFO reply is ${formatMs(forMs)} old (the limit is ${formatExactMs(limitMs)})`,
  'link-down': ({ forMs, limitMs }) =>
    `its link to the master has been down for ${formatMs(forMs)} (the limit is ${formatMs(limitMs)})`,
  'never-linked': () =>
    'it has had no link to the master since its start, which excludes it before Redis 6.2.2',
};

/**
 * Returns why this replica was not selected. Null if it is eligible and does not rank below a selected
 * replica.
 */
export function whyRejected(replica: ReplicaView, chosen: ReplicaView | undefined): SelectionReason | null {
  const { ineligibility } = replica;
  if (ineligibility !== null) {
    const { forMs, limitMs, test } = ineligibility;
    const numbers: Step['numbers'] = limitMs === 0 ? {} : { forMs, limitMs };
    return {
      because: INELIGIBILITY_TEXTS[test](ineligibility, replica),
      rule: 'S-SELECT-2',
      numbers,
      importance: 'high',
    };
  }
  if (chosen === undefined || compareCandidates(replica, chosen) < 0) return null;
  return {
    because: whyRankedLower(replica, chosen),
    rule: 'S-SELECT-3',
    numbers: rankingNumbers(replica, chosen),
    importance: 'low',
  };
}

function rankingNumbers(replica: ReplicaView, chosen: ReplicaView): Step['numbers'] {
  if (replica.slavePriority !== chosen.slavePriority)
    return { priority: replica.slavePriority, chosenPriority: chosen.slavePriority };
  const offsets = { offset: replica.slaveReplOffset, chosenOffset: chosen.slaveReplOffset };
  const behindBytes = offsets.chosenOffset - offsets.offset;
  return behindBytes === 0 ? offsets : { ...offsets, behindBytes };
}

/** Describes why an eligible replica ranks below another: priority, offset or run id. */
function whyRankedLower(replica: ReplicaView, other: ReplicaView): string {
  const { slavePriority, slaveReplOffset, runId } = replica;
  if (slavePriority !== other.slavePriority) {
    return `its replica-priority is ${slavePriority} and ${other.name} has ${other.slavePriority}. The lower number wins`;
  }
  const offset = formatNumber(slaveReplOffset);
  if (slaveReplOffset !== other.slaveReplOffset) {
    return `its last INFO reply put it ${pluralize(other.slaveReplOffset - slaveReplOffset, 'byte')} behind ${other.name} (offset ${offset} versus ${formatNumber(other.slaveReplOffset)})`;
  }
  return `it has the same priority and offset (${offset}) as ${other.name}, but a higher run ID (${runId.slice(0, 8)}… versus ${other.runId.slice(0, 8)}…)`;
}

/** Describes why the selected replica ranks first. */
export function whyChosen(chosen: ReplicaView, all: readonly ReplicaView[]): string {
  const rivals = all.filter((replica) => replica !== chosen && replica.ineligibility === null);
  if (rivals.length === 0)
    return all.length === 1 ? 'it is the only known replica' : 'it is the only eligible replica';
  if (rivals.every(({ slavePriority }) => slavePriority > chosen.slavePriority)) {
    return `it has the lowest replica-priority (${chosen.slavePriority}) of the eligible replicas`;
  }
  const equal = rivals.filter(({ slavePriority }) => slavePriority === chosen.slavePriority);
  if (equal.every(({ slaveReplOffset }) => slaveReplOffset < chosen.slaveReplOffset)) {
    return `it reported the highest replication offset (${formatNumber(chosen.slaveReplOffset)}) of the eligible replicas with its priority`;
  }
  return 'priority and offset are tied, so the lowest (random) run ID wins';
}
