/** The situations that a run can reach. They show what a passing test has covered. */
import { groupBy } from '../../util/sorted.ts';
import type { RunDocument, RunFailover } from '../runResult/runDocument.ts';
import { countElections } from './elections.ts';
import { lostWritesOf, promotionsOf } from './runMetrics.ts';
import { splitBrainMs } from './splitBrain.ts';

interface SituationRow {
  readonly meaning: string;
  isReached(run: RunDocument, fromMs: number): boolean;
}

const hasEvent = (name: string) => (run: RunDocument, fromMs: number) =>
  run.events.some(({ t, event }) => t >= fromMs && event === name);

const attemptsOf = ({ failovers }: RunDocument): RunFailover[] => failovers.filter(({ tryAt }) => tryAt >= 0);

/** `SENTINEL FAILOVER` needs no votes. */
const winsOf = (run: RunDocument): RunFailover[] =>
  attemptsOf(run).filter(({ odownAt, electedAt }) => odownAt !== null && electedAt !== null);

export const SITUATIONS = {
  odown: { meaning: 'A quorum marks a master as down.', isReached: hasEvent('+odown') },
  election: { meaning: 'A Sentinel wins an election.', isReached: (run) => winsOf(run).length > 0 },
  'second-election': {
    meaning: 'Two elections are won for one master name.',
    isReached: (run) =>
      [...groupBy(winsOf(run), ({ master }) => master).values()].some(({ length }) => length > 1),
  },
  'split-vote': {
    meaning: 'An epoch has several candidates and no leader.',
    isReached: (run) => countElections({ failovers: attemptsOf(run) }).split > 0,
  },
  failover: {
    meaning: 'A leader promotes a replica.',
    isReached: (run) => promotionsOf({ failovers: attemptsOf(run) }).length > 0,
  },
  'aborted-failover': {
    meaning: 'A Sentinel gives up a failover attempt.',
    isReached: ({ events }, fromMs) =>
      events.some(({ t, event }) => t >= fromMs && event.startsWith('-failover-abort-')),
  },
  'two-masters': {
    meaning: 'Two masters of one group accept writes.',
    isReached: (run, fromMs) => splitBrainMs(run, fromMs) > 0,
  },
  'writes-refused': {
    meaning: 'A master has too few replicas for `min-replicas-to-write`.',
    isReached: hasEvent('writes-refused'),
  },
  'lost-writes': {
    meaning: 'The final master lacks an acknowledged write.',
    isReached: ({ clients }) => (lostWritesOf(clients) ?? 0) > 0,
  },
  'partial-resync': {
    meaning: 'A replica continues from the backlog.',
    isReached: hasEvent('partial-resync'),
  },
  'full-resync': { meaning: 'A replica begins a full resync.', isReached: hasEvent('full-resync-started') },
  tilt: { meaning: 'A Sentinel enters TILT mode.', isReached: hasEvent('+tilt') },
} satisfies Record<string, SituationRow>;

export type Situation = keyof typeof SITUATIONS;
export type SituationCounts = Record<Situation, number>;

export const SITUATION_NAMES = Object.keys(SITUATIONS) as readonly Situation[];

/** The situations from time zero on. Events before `fromMs` do not count. */
export function situationsOf(run: RunDocument, fromMs = 0): Situation[] {
  return SITUATION_NAMES.filter((name) => SITUATIONS[name].isReached(run, fromMs));
}

export function zeroSituationCounts(): SituationCounts {
  return Object.fromEntries(SITUATION_NAMES.map((name) => [name, 0])) as SituationCounts;
}
