/** Safety properties of votes, leader elections and epochs (S-VOTE-1..6, S-ELECT-2). */

import type { Hello } from '../../../models/commands.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import type { Precondition } from '../../definition/precondition.ts';
import type { MasterRecord, PeerReport } from '../../records/masterRecord.ts';
import { helloIn } from '../../records/messages.ts';
import {
  observeSentinels,
  onSentinelMessage,
  sentinelRecordsOf,
  type View,
} from '../../records/observeSentinels.ts';
import { electedLeader, keptVotes, trackedSentinel } from '../../records/preconditions.ts';
import type { SentinelRecord } from '../../records/sentinelRecord.ts';

export const oneVoteAnEpoch = defineProperty({
  name: 'one-vote-an-epoch',
  statement:
    'A Sentinel votes only in its current epoch, and once per master and epoch, even across restarts.',
  preconditions: [trackedSentinel, keptVotes],
  exercisedWhen: 'a Sentinel voted',
  rules: ['S-VOTE-1', 'S-VOTE-2', 'S-VOTE-6'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const lastEpochs = new Map<string, number>();
    sentinels.on('+vote-for-leader', ({ node, epoch }, { sentinel, master }) => {
      const key = `${node} ${master.config.name}`;
      const last = Math.max(
        master.vote.epoch,
        keptVotes.holds(sentinel, epoch) ? (lastEpochs.get(key) ?? 0) : 0,
      );
      lastEpochs.set(key, epoch);
      scope.assert(
        epoch === sentinel.epoch,
        `${node} voted in epoch ${epoch}, but its current epoch is ${sentinel.epoch}`,
      );
      scope.assert(epoch > last, `${node} voted in epoch ${epoch} after voting in epoch ${last}`);
    });
  },
});

export const noRival: Precondition<[rivalMs: number, sinceMs: number]> = {
  name: 'no-rival',
  text: 'No other Sentinel runs a failover at the same time, and none learns of a higher epoch or a new Sentinel meanwhile.',
  holds: (rivalMs, sinceMs) => rivalMs <= sinceMs,
};

const knownMajority: Precondition<[leader: View, all: readonly SentinelRecord[]]> = {
  name: 'known-majority',
  text: 'A leader that has forgotten its peers, as after SENTINEL RESET, has discovered enough of them again to need a true majority.',
  holds({ sentinel, master }, all) {
    const voters = all.filter(({ masters, hasForgotten }) => hasForgotten || masters.has(master.config.name));
    return !(sentinel.hasForgotten || sentinel.nowMs < 0) || 2 * master.votesNeeded > voters.length;
  },
};

export const ownEpoch: Precondition<[leader: View, epoch: number]> = {
  name: 'own-epoch',
  text: 'The failover of another master has not advanced the leader’s epoch since its attempt began. Its earlier vote for itself would still count (S-ELECT-3, S-ELECT-7).',
  holds: ({ sentinel }, epoch) => epoch >= sentinel.epoch,
};

export const EXCLUSIVE_ELECTION = [trackedSentinel, electedLeader, keptVotes, knownMajority, ownEpoch];

/** Calls the handler for each election whose votes rule out another leader in the leader's current epoch. */
export function onExclusiveElection(scope: PropertyScope, handler: (leader: View) => void): void {
  const records = sentinelRecordsOf(scope);
  observeSentinels(scope).on('+elected-leader', (_, view) => {
    const { sentinel, master } = view;
    if (
      electedLeader.holds(master) &&
      (master.vote.candidate !== sentinel.id || ownEpoch.holds(view, master.vote.epoch)) &&
      knownMajority.holds(view, records) &&
      records.every((each) => keptVotes.holds(each, sentinel.epoch))
    )
      handler(view);
  });
}

export const oneLeaderAnEpoch = defineProperty({
  name: 'one-leader-an-epoch',
  dependsOnSettings: true,
  statement: 'At most one leader is elected per master and epoch.',
  preconditions: EXCLUSIVE_ELECTION,
  parameters: ['quorum'],
  exercisedWhen: 'a leader was elected',
  rules: ['S-VOTE-2', 'S-ELECT-2', 'S-ELECT-3', 'S-ELECT-7'],
  check(scope) {
    const leaders = scope.cluster.world.rewindable(new Map<string, string>());
    onExclusiveElection(scope, ({ sentinel: { node, epoch }, master }) => {
      const key = `${master.config.name} ${epoch}`;
      scope.assert(
        !leaders.has(key),
        () => `${leaders.get(key)} and ${node} were both elected in epoch ${epoch}`,
      );
      leaders.set(key, node);
    });
  },
});

/** A candidate counts its own vote in the epoch of its attempt, and those of peers in the current epoch (S-ELECT-3). */
export function countVotes(
  { sentinel, master }: View,
  counts: (vote: NonNullable<PeerReport['vote']>, peer: string) => boolean,
): number {
  const hasOwn = master.vote.candidate === sentinel.id && master.vote.epoch === master.attemptEpoch;
  return (
    Number(hasOwn) +
    master.countReports(
      ({ vote }, peer) =>
        vote?.candidate === sentinel.id && vote.epoch === sentinel.epoch && counts(vote, peer),
    )
  );
}

export const electionNeedsMajority = defineProperty({
  name: 'election-needs-majority',
  statement: 'A leader needs votes from a quorum and from a majority of all Sentinels it has ever known.',
  preconditions: [trackedSentinel, electedLeader],
  parameters: ['quorum'],
  formula: 'votes ≥ max(quorum, floor(known / 2) + 1)',
  exercisedWhen: 'a leader was elected',
  rules: ['S-ELECT-2', 'S-ELECT-3', 'S-ELECT-7'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const cast = scope.cluster.world.rewindable(new Set<string>());
    scope.on('+vote-for-leader', ({ node }, { message }) => cast.add(`${node} ${message}`));
    sentinels.on('+elected-leader', ({ node }, view) => {
      if (!electedLeader.holds(view.master)) return;
      const votes = countVotes(view, ({ candidate, epoch }, peer) =>
        cast.has(`${peer} ${candidate} ${epoch}`),
      );
      const { votesNeeded, peerIds } = view.master;
      scope.assert(
        votes >= votesNeeded,
        `${node} was elected with ${votes} of ${peerIds.size + 1} votes, but needed ${votesNeeded}`,
      );
    });
  },
});

export const epochsGrow = defineProperty({
  name: 'epochs-grow',
  statement:
    'A Sentinel’s epoch never decreases, and each is logged once, even across restarts. Its configuration epochs never exceed it. While it runs, only its own promotion of a replica can lower one.',
  preconditions: [trackedSentinel, keptVotes],
  exercisedWhen: 'a Sentinel logged a new epoch',
  rules: ['S-HELLO-9', 'S-HELLO-10', 'S-VOTE-1', 'S-START-3'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const logged = new Map<string, number>();
    /** By Sentinel and master: the epochs that its next hello must at least have. */
    const floors = new Map<MasterRecord, { current: number; config: number }>();
    const raise = (master: MasterRecord, { currentEpoch, masterConfigEpoch }: Hello) => {
      const { current = 0, config = 0 } = floors.get(master) ?? {};
      if (currentEpoch <= current && masterConfigEpoch <= config) return;
      floors.set(master, {
        current: Math.max(current, currentEpoch),
        config: Math.max(config, masterConfigEpoch),
      });
    };
    scope.on('+new-epoch', ({ node, epoch }) => {
      const before = logged.get(node) ?? 0;
      const sentinel = sentinelRecordsOf(scope).find((each) => each.node === node)!;
      scope.assert(
        epoch > before || !keptVotes.holds(sentinel, epoch),
        `${node} logged +new-epoch ${epoch} after epoch ${before}`,
      );
      logged.set(node, epoch);
    });
    sentinels.on('+promoted-slave', (_, { master }) =>
      floors.set(master, { current: 0, config: master.attemptEpoch }),
    );
    for (const { helloHandlers, traits } of sentinelRecordsOf(scope))
      helloHandlers.push((hello, master) => {
        if (!master.peerIds.has(hello.sentinelRunId)) return;
        // Such a Sentinel may ignore the configuration in a hello through a server (S-HELLO-15).
        raise(master, traits.limitsRelayedHellos ? { ...hello, masterConfigEpoch: 0 } : hello);
      });
    onSentinelMessage(scope, 'sent', ['PUBLISH'], (message, { node, masters, epoch }) => {
      const hello = helloIn(message);
      const master = hello && masters.get(hello.masterName);
      if (!master) return;
      const { current = 0, config = 0 } = floors.get(master) ?? {};
      if (hello.currentEpoch !== epoch || epoch < current)
        scope.fail(`${node} announced epoch ${hello.currentEpoch} instead of ${Math.max(epoch, current)}`);
      if (hello.masterConfigEpoch < config || hello.masterConfigEpoch > epoch)
        scope.fail(
          `${node} announced configuration epoch ${hello.masterConfigEpoch}, outside ${config} to ${epoch}`,
        );
      raise(master, hello);
    });
  },
});
