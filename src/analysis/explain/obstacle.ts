/** Determines why no failover happened. This is the only place that decides the reason. */
/** The reason why no failover happened: the first of Sentinel's conditions that was not met. */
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
  /** A short form of the reason, which ends the title of the finding. */
  readonly summary: string;
  readonly steps: readonly Step[];
  readonly toChange: readonly string[];
  /** Null or absent if a failover might succeed in another run. */
  readonly permanentBlocker?: PermanentBlocker | null;
}

/** An incident without a successful failover, with the data needed to explain it. */
export interface Situation {
  readonly evidence: Evidence;
  readonly incident: Episode;
  readonly attempts: readonly RunFailover[];
  readonly prediction: Ahead | null;
}

export function obstacleOf(incidentContext: Situation): Obstacle {
  const obstacle =
    blockedByLookups(incidentContext) ??
    attemptsFailed(incidentContext) ??
    attemptDelayed(incidentContext) ??
    noQuorum(incidentContext) ??
    notDetected(incidentContext);
  const fixes = finalStateFixes(incidentContext);
  return fixes.length === 0 ? obstacle : { ...obstacle, toChange: fixes };
}

const TILT_EVENTS = new Set(['+tilt']);

/**
 * Detects slow DNS failures. Each lookup blocks the whole Sentinel; if that puts a majority into TILT, no
 * leader can be elected.
 */
function blockedByLookups({ evidence, incident }: Situation): Obstacle | null {
  const { host, from } = incident;
  const end = incident.until ?? evidence.document.durationMs;
  const lookups = evidence.document.actions.flatMap((action) =>
    action.t > end ? [] : (failingLookupMs(action, host) ?? []),
  );
  const inTilt = [...new Set(eventsIn(evidence, TILT_EVENTS, from, end).map(({ node }) => node))].sort();
  const longest = Math.max(0, ...lookups);
  if (longest < MIN_BLOCKING_LOOKUP_MS || inTilt.length < majority(evidence.context.nodeLabels.sentinels.length))
    return null;
  return {
    summary: `each look-up of the name ${host} took ${setting(longest)} to fail and stopped the whole Sentinel for that long, which put ${list(inTilt)} in TILT, where nobody is replaced`,
    steps: [],
    toChange: [FIXED_ADDRESSES],
  };
}

/** Shorter lookups never add up to the 2 s between two ticks that trigger TILT. */
const MIN_BLOCKING_LOOKUP_MS = 100;

const ATTEMPT_END_EVENTS = new Set(['exited', 'simulated-crash', 'ready', '+reset-master', '-monitor']);

/** True if the attempt is still in progress at the end of the run. */
export function isUnderWay(evidence: Evidence, attempt: RunFailover): boolean {
  const { leader, master, tryAt, abortedAt, outcome } = attempt;
  if (outcome !== 'unfinished' || abortedAt !== null) return false;
  const { durationMs } = evidence.document;
  if (evidence.run !== null)
    return viewAt(evidence, leader, master, 'end', durationMs)?.attemptUnderWay ?? false;
  return !eventsIn(evidence, ATTEMPT_END_EVENTS, tryAt, durationMs).some(({ node }) => node === leader);
}

function attemptsFailed({ evidence, attempts: all }: Situation): Obstacle | null {
  // A completed attempt here promoted the master itself. It did not fail and explains nothing.
  const attempts = all.filter(({ outcome }) => outcome !== 'completed');
  if (attempts.length === 0) return null;
  const inProgress = attempts.filter((attempt) => isUnderWay(evidence, attempt));
  const ended = attempts.filter((attempt) => !inProgress.includes(attempt));
  const outcomes = [...new Set(ended.map(({ outcome }) => FAILOVER_OUTCOMES[outcome].ended))];
  const clauses = [
    ...(ended.length === 0 ? [] : [`${count(ended.length, 'attempt')} failed (${outcomes.join('; ')})`]),
    ...(inProgress.length === 0
      ? []
      : [
          `the run ends during the attempt${inProgress.length === 1 ? '' : 's'} of ${list(inProgress.map(({ leader }) => leader))}`,
        ]),
  ];
  return {
    summary: list(clauses),
    steps: [],
    toChange: [...new Set(ended.flatMap((each) => attemptFixes(evidence, each)))],
    permanentBlocker: permanentBlockerOf(evidence, ended),
  };
}

/**
 * Returns the permanent blocker of the last attempt, or else of the last one that reached replica selection,
 * since a single lost election can be chance.
 */
function permanentBlockerOf(evidence: Evidence, ended: readonly RunFailover[]): PermanentBlocker | null {
  const last = ended.at(-1);
  if (last === undefined) return null;
  const lastElected = ended.findLast(({ outcome }) => outcome !== 'not-elected');
  const reason = attemptsForGood(evidence, last);
  return reason !== null || lastElected === undefined ? reason : attemptsForGood(evidence, lastElected);
}

/**
 * Detects a delayed attempt. ODOWN starts an attempt at once, unless the Sentinel's last attempt or vote for
 * another was too recent (S-START-2).
 */
function attemptDelayed({ evidence, incident }: Situation): Obstacle | null {
  const { from, until, master } = incident;
  const odowns = eventsIn(evidence, ODOWN_EVENTS, from, until ?? evidence.document.durationMs);
  if (!odowns.some(({ message }) => parseInstance(message).master === master)) return null;
  const summary = '2 × failover-timeout have to pass after the last attempt or vote';
  return { summary, steps: [], toChange: [], permanentBlocker: placeForGood(evidence, incident) };
}

const ODOWN_EVENTS = new Set(['+odown']);

/** Sentinels learn each other's SDOWN state within about a second. */
const PEER_REPLY_MS = 1100;

/** True if the failover is missing only because the run ended too early. */
function endsTooEarly({ evidence, incident, prediction }: Situation, neededMs: number): boolean {
  if (incident.until !== null) return false;
  return prediction === null
    ? evidence.document.durationMs - (incident.sdowns.at(-1)?.from ?? incident.from) < neededMs
    : prediction.moments.attempt !== null;
}

const TOO_EARLY = 'the run ends before one could start';

function noQuorum(incidentContext: Situation): Obstacle | null {
  const { evidence, incident } = incidentContext;
  const { sdowns, master, until } = incident;
  if (sdowns.length === 0) return null;
  if (endsTooEarly(incidentContext, PEER_REPLY_MS)) return { summary: TOO_EARLY, steps: [], toChange: [] };
  const end = until ?? evidence.document.durationMs;
  const quorum = quorumOf(evidence, master);
  const observations = sdowns.flatMap(({ sentinel, from, until: over }) =>
    looksIn(evidence, master, from, (over ?? end) + 0.02).filter(
      (observation) =>
        observation.node === sentinel && observation.t > from && observation.view.subjectivelyDown,
    ),
  );
  const [first, ...rest] = observations;
  if (first === undefined) {
    const sdownSentinels = [...new Set(sdowns.map(({ sentinel }) => sentinel))];
    const needed = quorum === null ? '' : `, and the quorum is ${quorum}`;
    const summary = `only ${list(sdownSentinels)} held it for down${needed}`;
    return { summary, steps: [], toChange: [] };
  }
  const mostAgreed = rest.reduce(
    (best, observation) => (agreeingCount(observation) > agreeingCount(best) ? observation : best),
    first,
  );
  const last = new Map(observations.map((observation) => [observation.node, observation]));
  return {
    summary: knowsNobody(mostAgreed.view)
      ? `the Sentinels know no replica and not one another: they learn both from ${incident.host}, while it answers`
      : `${agreeingCount(mostAgreed)} of the ${mostAgreed.view.quorum} Sentinels needed held it for down`,
    steps: noQuorumSteps([...last.values()]),
    toChange: quorumFixes(mostAgreed, incident.host),
    permanentBlocker: quorumForGood(evidence, mostAgreed.view, incident),
  };
}

function agreeingCount({ view, node }: Look): number {
  return agreeing(view, node).length;
}

function notDetected(incidentContext: Situation): Obstacle {
  const { evidence, incident } = incidentContext;
  const groups = unseenGroups(evidence, incident);
  const steps = groups.map((group) => group.step);
  const loads = eventsIn(
    evidence,
    LOADING_EVENTS,
    incident.from,
    incident.until ?? evidence.document.durationMs,
  );
  if (loads.some(({ node }) => node === incident.host)) {
    return {
      summary: 'a master that loads its data counts as alive',
      steps,
      toChange: [
        `Sentinel never replaces a master that loads: SENTINEL FAILOVER by hand does, as soon as a replica is up, at the price of what ${incident.host} alone has`,
      ],
    };
  }
  const silent = groups.find(({ reason }) => reason === 'silent');
  if (silent !== undefined && incident.until === null) {
    const isAttemptPredicted = incidentContext.prediction?.moments.attempt != null;
    return {
      summary: isAttemptPredicted ? TOO_EARLY : 'the run ends before down-after has passed',
      steps,
      toChange: [],
    };
  }
  return {
    summary: groups.map(({ summary }) => summary).join('; '),
    steps,
    toChange: groups.flatMap(undetectedFixes),
  };
}

const LOADING_EVENTS = new Set(['loading']);

function undetectedFixes({ reason, numbers }: UnseenGroup): string[] {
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

/**
 * Returns fixes for final states that no failover condition explains: Sentinels that permanently disagree
 * about the master, or a replication cycle.
 */
function finalStateFixes({ evidence, incident }: Situation): string[] {
  if (incident.until !== null) return [];
  const split = splitView(evidence.document);
  const other = split?.sides.find(({ master }) => master !== incident.host);
  if (split?.name === incident.master && other !== undefined) {
    return [
      `SENTINEL FAILOVER at ${other.sentinels[0]}, while no attempt is under way: it gives a greater configuration epoch, and only that is followed (S-HELLO-10)`,
    ];
  }
  const cycle = ringOf(evidence.document);
  if (!cycle?.includes(incident.host)) return [];
  return [
    `REPLICAOF NO ONE at the one of ${list(cycle)} that has the best data: they follow each other, and no Sentinel promotes one whose link has been down for so long (R-RSM-5, S-SELECT-2)`,
  ];
}

function attemptFixes(evidence: Evidence, { leader, master, abortedAt, outcome }: RunFailover): string[] {
  if (abortedAt === null) return [];
  if (outcome === 'not-elected') {
    const view = viewAt(evidence, leader, master, '-failover-abort-not-elected', abortedAt);
    return view === undefined ? [] : electionFixes(view);
  }
  if (outcome !== 'no-good-replica') return [];
  const view = viewAt(evidence, leader, master, '-failover-abort-no-good-slave', abortedAt);
  return view === undefined ? [] : replicaFixes(view);
}

function electionFixes(view: MasterView): string[] {
  const unreachablePeers = unreachable(view);
  if (unreachablePeers.length === 0) return [];
  const missingVotes = view.votesNeeded - view.voters.length;
  return [
    `bring ${unreachablePeers.length === 1 ? unreachablePeers[0]! : `${missingVotes >= unreachablePeers.length ? 'all' : missingVotes} of ${list(unreachablePeers)}`} back`,
    'place the Sentinels so that no single loss takes the majority of them; those that are gone for good still count until SENTINEL RESET, sent while the master is up, makes the others forget them',
  ];
}

function replicaFixes(view: MasterView): string[] {
  if (view.replicas.length > 0) return curesOf(view.replicas);
  return [
    view.answersWithErrors
      ? 'give the Sentinels the password that the server asks for (sentinel auth-pass, auth-user): without it they get no valid PONG, no INFO and no hellos'
      : 'replicas and other Sentinels are learned from a master that answers: have them, and start or reset Sentinels, while it is up; now only a new master given by hand helps (SENTINEL REMOVE and MONITOR, after REPLICAOF NO ONE)',
  ];
}

function quorumFixes({ view, node }: Look, host: string): string[] {
  const { peers, quorum } = view;
  if (knowsNobody(view)) return replicaFixes(view);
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
