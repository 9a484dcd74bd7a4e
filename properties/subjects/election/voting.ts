/** Safety properties of votes, leader elections and epochs (S-VOTE-1..6, S-ELECT-2). */
import type { Hello } from '../../../models/commands.ts';
import type { ClusterEvent } from '../../../src/library/clusterEvents.ts';
import { defineProperty } from '../../definition/defineProperty.ts';
import type { MasterRecord, PeerReport } from '../../records/masterRecord.ts';
import { helloIn } from '../../records/messages.ts';
import { observeSentinels, type View } from '../../records/observeSentinels.ts';

export const oneVoteAnEpoch = defineProperty({
  name: 'one-vote-an-epoch',
  statement:
    'A Sentinel votes only in its current epoch, and once per master and epoch, even across restarts.',
  precondition: 'unattended',
  exercisedWhen: 'a Sentinel voted',
  rules: ['S-VOTE-1', 'S-VOTE-2', 'S-VOTE-6'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.on('+vote-for-leader', ({ node, epoch }, { sentinel, master }) => {
      scope.assert(
        epoch === sentinel.epoch,
        `${node} voted in epoch ${epoch}, but its current epoch is ${sentinel.epoch}`,
      );
      scope.assert(
        epoch > master.vote.epoch,
        `${node} voted in epoch ${epoch} after voting in epoch ${master.vote.epoch}`,
      );
    });
  },
});

export const oneLeaderAnEpoch = defineProperty({
  name: 'one-leader-an-epoch',
  statement: 'At most one leader is elected per master and epoch.',
  precondition: 'unattended',
  assumptions: [
    'the epoch of the votes counts, which another master’s failover may have advanced past the epoch of the attempt (S-ELECT-3)',
    'the leader has not voted for itself in an earlier epoch (that vote still counts, and it could vote again in this epoch: S-ELECT-7)',
  ],
  parameters: ['quorum'],
  exercisedWhen: 'a leader was elected',
  rules: ['S-VOTE-2', 'S-ELECT-2', 'S-ELECT-3', 'S-ELECT-7'],
  check({ on, assert, cluster }) {
    const epochs = new Map<string, number>();
    const votes = new Map<string, ClusterEvent<'+vote-for-leader'>>();
    const leaders = new Map<string, string>();
    cluster.world.rewindable([epochs, votes, leaders]);
    on('+new-epoch', ({ node, epoch }) => epochs.set(node, epoch));
    on('+vote-for-leader', (vote) => votes.set(`${vote.node} ${vote.master}`, vote));
    on('+elected-leader', ({ node, master }) => {
      const epoch = epochs.get(node) ?? 0;
      const ownVote = votes.get(`${node} ${master}`);
      if (ownVote?.candidate === node && ownVote.epoch < epoch) return;
      const key = `${master} ${epoch}`;
      assert(!leaders.has(key), () => `${leaders.get(key)} and ${node} were both elected in epoch ${epoch}`);
      leaders.set(key, node);
    });
  },
});

/** The own vote counts in the epoch of the attempt, and those of peers in the current epoch (S-ELECT-3). */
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
  precondition: 'unattended',
  parameters: ['quorum'],
  formula: 'votes ≥ max(quorum, floor(known / 2) + 1)',
  exercisedWhen: 'a leader was elected',
  rules: ['S-ELECT-2', 'S-ELECT-3', 'S-ELECT-7'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const cast = scope.cluster.world.rewindable(new Set<string>());
    scope.on('+vote-for-leader', ({ node }, { message }) => cast.add(`${node} ${message}`));
    sentinels.on('+elected-leader', ({ node }, view) => {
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
    'A Sentinel’s epoch never decreases, and each is logged once, even across restarts. Its configuration epochs never exceed it, nor decrease while it runs.',
  precondition: 'unattended',
  assumptions: [
    'a configuration epoch that arrives with an unchanged address is not saved, so a restart may lose it (S-HELLO-10)',
    'a leader’s promotion sets the configuration epoch to that of its attempt, even if it has since adopted a higher one (S-ROLE-4, S-HELLO-10)',
  ],
  exercisedWhen: 'a Sentinel logged a new epoch',
  rules: ['S-HELLO-9', 'S-HELLO-10', 'S-VOTE-1', 'S-START-3'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const logged = new Map<string, number>();
    /** By Sentinel and master: the epochs that its next hello must at least have. */
    const floors = new Map<MasterRecord, { current: number; config: number }>();
    const raise = (master: MasterRecord, { currentEpoch, masterConfigEpoch }: Hello) => {
      const { current = 0, config = 0 } = floors.get(master) ?? {};
      floors.set(master, {
        current: Math.max(current, currentEpoch),
        config: Math.max(config, masterConfigEpoch),
      });
    };
    scope.on('+new-epoch', ({ node, epoch }) => {
      const before = logged.get(node) ?? 0;
      scope.assert(epoch > before, `${node} logged +new-epoch ${epoch} after epoch ${before}`);
      logged.set(node, epoch);
    });
    scope.on('+monitor', ({ node, master }) => {
      for (const view of sentinels.viewsOf(master))
        if (view.sentinel.node === node) floors.delete(view.master);
    });
    sentinels.on('+promoted-slave', (_, { master }) =>
      floors.set(master, { current: 0, config: master.attemptEpoch }),
    );
    sentinels.onMessage('read', (message, { masters, id }, end) => {
      const hello = message.kind === 'message' && end.open ? helloIn(message) : null;
      const master = hello && masters.get(hello.masterName);
      if (master && hello.sentinelRunId !== id && master.peerIds.has(hello.sentinelRunId))
        raise(master, hello);
    });
    sentinels.onMessage('sent', (message, { node, masters, epoch }) => {
      const hello = message.kind === 'PUBLISH' ? helloIn(message) : null;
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
