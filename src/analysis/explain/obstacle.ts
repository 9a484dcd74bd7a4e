/** Why there was no failover: the first of Sentinel's conditions that was not met. The one place that decides it. */
import { majority } from '../../../models/sentinel/quorum.ts';
import { failingLookupMs } from '../../domain/document/actions/actions.ts';
import { parseInstance } from '../../domain/document/payload.ts';
import type { RunFailover } from '../../domain/document/runDocument.ts';
import { FAILOVER_OUTCOMES } from '../../domain/document/words.ts';
import { ringOf } from '../../domain/metrics/ring.ts';
import { splitView } from '../../domain/metrics/splitView.ts';
import { count, list, roughly, setting } from '../../util/text/numbers.ts';
import { noQuorumSteps } from './downSteps.ts';
import type { Episode } from './episodes.ts';
import { type Evidence, eventsIn, looksIn, quorumOf, viewAt } from './evidence.ts';
import type { Ahead, Step } from './explanation.ts';
import { attemptsForGood, type PermanentBlocker, placeForGood, quorumForGood } from './forGood.ts';
import { FIXED_ADDRESSES } from './forGoodWords.ts';
import type { Look } from './observe.ts';
import { curesOf } from './selection.ts';
import { ALIVE_MS, type UnseenGroup, unseenGroups } from './unseen.ts';
import { agreeing, knowsNobody, type MasterView, unreachable } from './view.ts';

export interface Obstacle {
  /** Ends the title of the finding: the answer in short. */
  readonly words: string;
  readonly steps: readonly Step[];
  readonly toChange: readonly string[];
  /** Null or left out: another time it may go well. */
  readonly forGood?: PermanentBlocker | null;
}

/** An episode without a failover that succeeded. */
export interface Situation {
  readonly evidence: Evidence;
  readonly episode: Episode;
  readonly attempts: readonly RunFailover[];
  readonly ahead: Ahead | null;
}

export function obstacleOf(situation: Situation): Obstacle {
  const obstacle =
    stoppedByLookups(situation) ??
    attemptsFailed(situation) ??
    tooSoon(situation) ??
    noQuorum(situation) ??
    notSeen(situation);
  const cures = curesOfState(situation);
  return cures.length === 0 ? obstacle : { ...obstacle, toChange: cures };
}

const TILT = new Set(['+tilt']);

/** A look-up that fails late stops the whole Sentinel; where that brings a majority into TILT, the rest can elect nobody. */
function stoppedByLookups({ evidence, episode }: Situation): Obstacle | null {
  const { host, from } = episode;
  const end = episode.until ?? evidence.document.durationMs;
  const lookups = evidence.document.actions.flatMap((action) =>
    action.t > end ? [] : (failingLookupMs(action, host) ?? []),
  );
  const stopped = [...new Set(eventsIn(evidence, TILT, from, end).map(({ node }) => node))].sort();
  const longest = Math.max(0, ...lookups);
  if (longest < HOLDS_UP_MS || stopped.length < majority(evidence.story.cast.sentinels.length)) return null;
  return {
    words: `each look-up of the name ${host} took ${setting(longest)} to fail and stopped the whole Sentinel for that long, which put ${list(stopped)} in TILT, where nobody is replaced`,
    steps: [],
    toChange: [FIXED_ADDRESSES],
  };
}

/** Shorter look-ups never add up to the 2 s between two ticks that bring TILT. */
const HOLDS_UP_MS = 100;

const ENDS_ATTEMPT = new Set(['exited', 'simulated-crash', 'ready', '+reset-master', '-monitor']);

/** True when the attempt goes on at the end of the run. */
export function isUnderWay(evidence: Evidence, attempt: RunFailover): boolean {
  const { leader, master, tryAt, abortedAt, outcome } = attempt;
  if (outcome !== 'unfinished' || abortedAt !== null) return false;
  const { durationMs } = evidence.document;
  if (evidence.run !== null)
    return viewAt(evidence, leader, master, 'end', durationMs)?.attemptUnderWay ?? false;
  return !eventsIn(evidence, ENDS_ATTEMPT, tryAt, durationMs).some(({ node }) => node === leader);
}

function attemptsFailed({ evidence, attempts: all }: Situation): Obstacle | null {
  // One that promoted the master itself has not failed, and explains nothing.
  const attempts = all.filter(({ outcome }) => outcome !== 'completed');
  if (attempts.length === 0) return null;
  const underWay = attempts.filter((attempt) => isUnderWay(evidence, attempt));
  const ended = attempts.filter((attempt) => !underWay.includes(attempt));
  const outcomes = [...new Set(ended.map(({ outcome }) => FAILOVER_OUTCOMES[outcome].ended))];
  const words = [
    ...(ended.length === 0 ? [] : [`${count(ended.length, 'attempt')} failed (${outcomes.join('; ')})`]),
    ...(underWay.length === 0
      ? []
      : [
          `the run ends during the attempt${underWay.length === 1 ? '' : 's'} of ${list(underWay.map(({ leader }) => leader))}`,
        ]),
  ];
  return {
    words: list(words),
    steps: [],
    toChange: [...new Set(ended.flatMap((each) => attemptCures(evidence, each)))],
    forGood: lastingReason(evidence, ended),
  };
}

/** Of the last attempt, or of the last that got as far as choosing a replica: that one Sentinel was not elected is luck. */
function lastingReason(evidence: Evidence, ended: readonly RunFailover[]): PermanentBlocker | null {
  const last = ended.at(-1);
  if (last === undefined) return null;
  const chose = ended.findLast(({ outcome }) => outcome !== 'not-elected');
  const reason = attemptsForGood(evidence, last);
  return reason !== null || chose === undefined ? reason : attemptsForGood(evidence, chose);
}

/** O_DOWN starts an attempt at once, unless the last one, or a vote for another, was too recent (S-START-2). */
function tooSoon({ evidence, episode }: Situation): Obstacle | null {
  const { from, until, master } = episode;
  const odowns = eventsIn(evidence, ODOWN, from, until ?? evidence.document.durationMs);
  if (!odowns.some(({ message }) => parseInstance(message).master === master)) return null;
  const words = '2 × failover-timeout have to pass after the last attempt or vote';
  return { words, steps: [], toChange: [], forGood: placeForGood(evidence, episode) };
}

const ODOWN = new Set(['+odown']);

/** Who was asked a moment ago answers within a second. */
const ANSWER_MS = 1100;

/** True when the run, and not Sentinel, stood in the way. */
function endsTooEarly({ evidence, episode, ahead }: Situation, neededMs: number): boolean {
  if (episode.until !== null) return false;
  return ahead === null
    ? evidence.document.durationMs - (episode.sdowns.at(-1)?.from ?? episode.from) < neededMs
    : ahead.moments.attempt !== null;
}

const TOO_EARLY = 'the run ends before one could start';

function noQuorum(situation: Situation): Obstacle | null {
  const { evidence, episode } = situation;
  const { sdowns, master, until } = episode;
  if (sdowns.length === 0) return null;
  if (endsTooEarly(situation, ANSWER_MS)) return { words: TOO_EARLY, steps: [], toChange: [] };
  const end = until ?? evidence.document.durationMs;
  const quorum = quorumOf(evidence, master);
  const looks = sdowns.flatMap(({ sentinel, from, until: over }) =>
    looksIn(evidence, master, from, (over ?? end) + 0.02).filter(
      (look) => look.node === sentinel && look.t > from && look.view.subjectivelyDown,
    ),
  );
  const [first, ...rest] = looks;
  if (first === undefined) {
    const holders = [...new Set(sdowns.map(({ sentinel }) => sentinel))];
    const needed = quorum === null ? '' : `, and the quorum is ${quorum}`;
    const words = `only ${list(holders)} held it for down${needed}`;
    return { words, steps: [], toChange: [] };
  }
  const most = rest.reduce((best, look) => (agreement(look) > agreement(best) ? look : best), first);
  const last = new Map(looks.map((look) => [look.node, look]));
  return {
    words: knowsNobody(most.view)
      ? `the Sentinels know no replica and not one another: they learn both from ${episode.host}, while it answers`
      : `${agreement(most)} of the ${most.view.quorum} Sentinels needed held it for down`,
    steps: noQuorumSteps([...last.values()]),
    toChange: quorumCures(most, episode.host),
    forGood: quorumForGood(evidence, most.view, episode),
  };
}

function agreement({ view, node }: Look): number {
  return agreeing(view, node).length;
}

function notSeen(situation: Situation): Obstacle {
  const { evidence, episode } = situation;
  const groups = unseenGroups(evidence, episode);
  const steps = groups.map((group) => group.step);
  const loads = eventsIn(evidence, LOADING, episode.from, episode.until ?? evidence.document.durationMs);
  if (loads.some(({ node }) => node === episode.host)) {
    return {
      words: 'a master that loads its data counts as alive',
      steps,
      toChange: [
        `Sentinel never replaces a master that loads: SENTINEL FAILOVER by hand does, as soon as a replica is up, at the price of what ${episode.host} alone has`,
      ],
    };
  }
  const silent = groups.find(({ reason }) => reason === 'silent');
  if (silent !== undefined && episode.until === null) {
    const isForetold = situation.ahead?.moments.attempt != null;
    return {
      words: isForetold ? TOO_EARLY : 'the run ends before down-after has passed',
      steps,
      toChange: [],
    };
  }
  return { words: groups.map(({ words }) => words).join('; '), steps, toChange: groups.flatMap(unseenCures) };
}

const LOADING = new Set(['loading']);

function unseenCures({ reason, numbers }: UnseenGroup): string[] {
  const { silenceMs = 0, downAfterMs = 0 } = numbers;
  if (reason === 'tilt') {
    return [
      'let the clocks of Sentinels run slower or faster, never jump: after a jump they judge nothing for 30 s',
    ];
  }
  if (reason !== 'silent' || silenceMs < ALIVE_MS) return [];
  return [
    `only a down-after-milliseconds below about ${roughly(silenceMs)} (now ${setting(downAfterMs)}) would have noticed; then every pause of that length is a failover`,
  ];
}

/** Where the Sentinels disagree for good, or replicas follow each other, no condition of a failover is to blame. */
function curesOfState({ evidence, episode }: Situation): string[] {
  if (episode.until !== null) return [];
  const split = splitView(evidence.document);
  const other = split?.sides.find(({ master }) => master !== episode.host);
  if (split?.name === episode.master && other !== undefined) {
    return [
      `SENTINEL FAILOVER at ${other.sentinels[0]}, while no attempt is under way: it gives a greater configuration epoch, and only that is followed (S-HELLO-10)`,
    ];
  }
  const ring = ringOf(evidence.document);
  if (!ring?.includes(episode.host)) return [];
  return [
    `REPLICAOF NO ONE at the one of ${list(ring)} that has the best data: they follow each other, and no Sentinel promotes one whose link has been down for so long (R-RSM-5, S-SELECT-2)`,
  ];
}

function attemptCures(evidence: Evidence, { leader, master, abortedAt, outcome }: RunFailover): string[] {
  if (abortedAt === null) return [];
  if (outcome === 'not-elected') {
    const view = viewAt(evidence, leader, master, '-failover-abort-not-elected', abortedAt);
    return view === undefined ? [] : electionCures(view);
  }
  if (outcome !== 'no-good-replica') return [];
  const view = viewAt(evidence, leader, master, '-failover-abort-no-good-slave', abortedAt);
  return view === undefined ? [] : replicaCures(view);
}

function electionCures(view: MasterView): string[] {
  const cut = unreachable(view);
  if (cut.length === 0) return [];
  const short = view.votesNeeded - view.voters.length;
  return [
    `bring ${cut.length === 1 ? cut[0]! : `${short >= cut.length ? 'all' : short} of ${list(cut)}`} back`,
    'place the Sentinels so that no single loss takes the majority of them; those that are gone for good still count until SENTINEL RESET, sent while the master is up, makes the others forget them',
  ];
}

function replicaCures(view: MasterView): string[] {
  if (view.replicas.length > 0) return curesOf(view.replicas);
  return [
    view.answersWithErrors
      ? 'give the Sentinels the password that the server asks for (sentinel auth-pass, auth-user): without it they get no valid PONG, no INFO and no hellos'
      : 'replicas and other Sentinels are learned from a master that answers: have them, and start or reset Sentinels, while it is up; now only a new master given by hand helps (SENTINEL REMOVE and MONITOR, after REPLICAOF NO ONE)',
  ];
}

function quorumCures({ view, node }: Look, host: string): string[] {
  const { peers, quorum } = view;
  if (knowsNobody(view)) return replicaCures(view);
  const known = peers.length + 1;
  const reached = peers.filter(({ reachable }) => reachable).length;
  const needed = majority(known);
  if (reached + 1 < needed) {
    return [
      `no quorum would help: a leader needs ${needed} votes of ${known} (S-ELECT-2), and ${node} reaches ${reached === 0 ? 'nobody' : `${reached} of the others`}. ${known < 3 ? 'Have three Sentinels at least, on three machines' : 'Place the Sentinels so that no single loss takes the majority of them'}`,
    ];
  }
  const agree = agreeing(view, node).length;
  return [
    `${count(quorum - agree, 'more Sentinel')} must hold ${host} for down, or the quorum must be ${agree}; a leader needs the votes of the majority in any case`,
  ];
}
