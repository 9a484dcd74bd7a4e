/** How long the steps of a failover may take, by the Sentinel's own clock, and how soon they may happen again. */
import type { EventName } from '../models/events.ts';
import { FAILOVER_IN_PROGRESS, S_DOWN } from '../models/sentinel/flags.ts';
import type { SentinelState } from '../models/sentinel/index.ts';
import { FAST_INFO_MS, MAX_DESYNC_MS } from '../models/sentinel/periods.ts';
import { masterByName } from '../models/sentinel/state.ts';
import { parseVote } from '../src/domain/document/payload.ts';
import type { SimulationEvent } from '../src/engine/world.ts';
import { type Course, courseChecker, heardBy, masterNamed } from './courses.ts';
import {
  entries,
  hears,
  isOwnVote,
  lifeOfSpeaker,
  processBehind,
  roundTripUs,
  type Speaker,
  sentinelOf,
  sentinels,
  speakerOf,
  wallOf,
} from './look.ts';
import { type CheckContext, type Checker, Findings, type Property } from './property.ts';
import { A_TICK, TICK_US } from './ticks.ts';

/** What takes a failover from its Sentinel. */
const TAKEN: readonly EventName[] = ['+switch-master', '+config-update-from'];

function courseProperty(
  property: Omit<Property, 'assumptions' | 'holds' | 'hears' | 'begin'>,
  courses: readonly Course[],
): Property {
  return {
    ...property,
    assumptions: ['its Sentinel is not stopped, nor its clock set, meanwhile'],
    holds: true,
    hears: heardBy(courses),
    begin: (context) => courseChecker(context, courses),
  };
}

export const electionWithin = courseProperty(
  {
    name: 'election-within',
    statement: 'An attempt is elected or given up in time, unless its Sentinel votes for another meanwhile.',
    arena: 'unattended',
    parameters: ['failover-timeout'],
    formula: `min(10 s, failover-timeout) + 1 s (drawn) + ${A_TICK}`,
    witness: 'an attempt was elected or given up',
    rules: ['S-FSM-3', 'S-START-3', 'S-VOTE-4'],
  },
  [
    {
      begins: '+try-failover',
      kept: ['+elected-leader', '-failover-abort-not-elected'],
      voids: [...TAKEN, '+vote-for-leader'],
      limitUs: ({ state, master }) =>
        1000 * (Math.min(state.periods.electionTimeoutMs, master.failoverTimeoutMs) + MAX_DESYNC_MS),
    },
  ],
);

const failoverTimeoutUs = ({ master }: Speaker) => 1000 * master.failoverTimeoutMs;

export const promotionWithin = courseProperty(
  {
    name: 'promotion-within',
    statement:
      'A chosen replica is told in time, and then seen as a master in time; otherwise it is given up by then.',
    arena: 'unattended',
    parameters: ['failover-timeout'],
    formula: `failover-timeout + ${A_TICK}, each`,
    witness: 'a chosen replica was told, seen as a master, or given up',
    rules: ['S-FSM-5', 'S-FSM-6'],
  },
  [
    {
      begins: '+selected-slave',
      kept: ['+failover-state-wait-promotion', '-failover-abort-slave-timeout'],
      voids: TAKEN,
      limitUs: failoverTimeoutUs,
    },
    {
      begins: '+failover-state-wait-promotion',
      kept: ['+promoted-slave', '-failover-abort-slave-timeout'],
      voids: TAKEN,
      limitUs: failoverTimeoutUs,
    },
  ],
);

export const promotedSoon = courseProperty(
  {
    name: 'promoted-soon',
    statement: 'A replica that was told to be a master, and is heard, is seen as one after its next INFO.',
    arena: 'calm',
    parameters: [],
    formula: `INFO period in a failover (1 s) + 2 × ${A_TICK} + 2 × the round trip, where failover-timeout is longer`,
    witness: 'a replica was told that was heard',
    rules: ['S-FSM-5', 'S-PERIOD-3', 'S-ROLE-4'],
  },
  [
    {
      begins: '+failover-state-wait-promotion',
      kept: ['+promoted-slave'],
      voids: [...TAKEN, '-failover-abort-slave-timeout'],
      isBrief: true,
      limitUs: (speaker, { cluster }, { process }) => {
        const { state, master } = speaker;
        // Another leader would tell the replica to follow its own choice.
        const leads = ({ state: each }: { state: SentinelState }) =>
          ((masterByName(each, master.name)?.flags ?? 0) & FAILOVER_IN_PROGRESS) !== 0;
        if (sentinels(cluster).filter(leads).length > 1) return null;
        const replica = state.instances[master.promotedSlaveId];
        if (replica === undefined || replica === null || !hears(cluster, speaker, replica)) return null;
        const tripUs = roundTripUs(cluster, process, processBehind(cluster, replica, speaker.node));
        const limitUs = 1000 * FAST_INFO_MS + TICK_US + 2 * tripUs;
        return limitUs + TICK_US < failoverTimeoutUs(speaker) ? limitUs : null;
      },
    },
  ],
);

export const switchWithin = courseProperty(
  {
    name: 'switch-within',
    statement:
      'A promotion ends in the leader’s switch in time, unless the promoted replica goes down again.',
    arena: 'unattended',
    parameters: ['failover-timeout'],
    formula: `failover-timeout + ${A_TICK} for each master that is watched`,
    witness: 'a leader switched',
    rules: ['S-RECONF-6', 'S-RECONF-8', 'S-SWITCH-2', 'S-TIMER-8'],
  },
  [
    {
      begins: '+promoted-slave',
      kept: ['+switch-master'],
      // S-RECONF-8: while any instance of the record is down the promoted one may be it.
      voids: ['+sdown', '+config-update-from'],
      limitUs: (speaker) => {
        const { state, master } = speaker;
        const down = entries(state, master.replicaIds).some(({ flags }) => (flags & S_DOWN) !== 0);
        return down ? null : failoverTimeoutUs(speaker) + (state.masterIds.length - 1) * TICK_US;
      },
    },
  ],
);

function retryChecker({ cluster }: CheckContext): Checker {
  const findings = new Findings();
  /** Life and master → when it last tried, or voted for another, and in which epoch it voted. */
  const starts = new Map<string, { readonly wallUs: number; readonly voted: number }>();
  const vote = (announcement: SimulationEvent) => {
    const state = sentinelOf(cluster, announcement)!;
    if (isOwnVote(cluster, announcement)) return;
    const { candidate, epoch } = parseVote(announcement.message);
    // A vote names no master, but the record has changed.
    for (const { name, leader, leaderEpoch } of entries(state, state.masterIds)) {
      const key = `${lifeOfSpeaker(cluster, announcement)} ${name}`;
      const isFresh = leader === candidate && leaderEpoch === epoch && starts.get(key)?.voted !== epoch;
      if (isFresh) starts.set(key, { wallUs: wallOf(cluster, announcement), voted: epoch });
    }
  };
  return {
    announced(announcement) {
      if (announcement.event === '+vote-for-leader') {
        vote(announcement);
        return;
      }
      const key = `${lifeOfSpeaker(cluster, announcement)} ${masterNamed(announcement)}`;
      const before = starts.get(key);
      const speaker = announcement.event === '+try-failover' ? speakerOf(cluster, announcement) : null;
      if (speaker === null) {
        starts.delete(key);
        return;
      }
      const { wallUs } = speaker;
      starts.set(key, { wallUs, voted: before?.voted ?? 0 });
      if (before === undefined) return;
      const limitUs = 2 * failoverTimeoutUs(speaker);
      findings.noSooner(wallUs - before.wallUs, limitUs, `${announcement.node} tries again after`);
    },
    end: () => findings.verdict(),
  };
}

export const retryDelay: Property = {
  name: 'retry-delay',
  statement:
    'A Sentinel that did not switch starts a failover of a master no sooner than this after its last, and after its last vote for another.',
  arena: 'unattended',
  assumptions: [
    'by the wall clock of the Sentinel; a switch or a restart forgets the last attempt (S-SWITCH-3)',
  ],
  parameters: ['failover-timeout'],
  formula: '2 × failover-timeout, at the least',
  witness: 'a Sentinel tried after an attempt or a vote',
  rules: ['S-START-2', 'S-START-3', 'S-VOTE-4'],
  holds: true,
  hears: ['+try-failover', '+vote-for-leader', '+switch-master'],
  begin: retryChecker,
};

/** The shortest interval of ticks: 1000 / 19 in whole milliseconds (S-TIMER-2). */
const SHORTEST_TICK_US = 52_000;

/** Each of these is reached a tick after the one before it. */
const STEPS: readonly EventName[] = ['+elected-leader', '+selected-slave', '+failover-state-wait-promotion'];

export const oneStepATick: Property = {
  name: 'one-step-a-tick',
  statement: 'A failover takes one step a tick: elected, chosen, told.',
  arena: 'always',
  assumptions: [],
  parameters: [],
  formula: 'a tick of 1000 / 19 ms, at the least',
  witness: 'a failover took two steps',
  rules: ['S-FSM-1', 'S-TIMER-2'],
  holds: true,
  hears: STEPS,
  begin({ cluster }) {
    const findings = new Findings();
    const last = new Map<string, { readonly step: number; readonly atUs: number }>();
    return {
      announced(announcement) {
        const step = STEPS.indexOf(announcement.event);
        const key = `${lifeOfSpeaker(cluster, announcement)} ${masterNamed(announcement)}`;
        const before = last.get(key);
        last.set(key, { step, atUs: announcement.atUs });
        if (before === undefined || before.step !== step - 1) return;
        findings.noSooner(announcement.atUs - before.atUs, SHORTEST_TICK_US, `${announcement.node} goes on`);
      },
      end: () => findings.verdict(),
    };
  },
};
