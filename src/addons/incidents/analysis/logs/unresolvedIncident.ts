/** The finding for a master that was marked as down, or for an attempt, after which the logs show no new master. */

import { parseInstance, parseSwitch, parseVote } from '../../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import type { Facts } from '../../../../explain/replies/diagnosis/fact.ts';
import { symptomNotes } from '../../../../explain/replies/diagnosis/notes.ts';
import { ask, type DraftFinding, type OpenPoint } from '../../../../explain/replies/diagnosis/requests.ts';
import { formatMs, formatNumber, pluralize } from '../../../../util/text/format.ts';
import { electionOf } from './election.ts';
import { type Episode, eventsOfIncident, isAbort, isOwnAttempt, type LogIncident } from './episodes.ts';
import { hostOf } from './eventSteps.ts';
import { incidentSteps, writersOf } from './incidentContext.ts';
import { covers, type LogView, redisCliFor, writerOf } from './logView.ts';

interface IncidentReading extends Pick<DraftFinding, 'kind' | 'title' | 'obstacle'> {
  readonly follows: readonly string[];
  readonly unknown: readonly OpenPoint[];
  /** Set if the logs show no quorum: what is unknown about that. */
  readonly noQuorum?: string | undefined;
}

type IncidentInterpreter = (
  view: LogView,
  incident: LogIncident,
  events: readonly RunEvent[],
) => IncidentReading | null;

const winnerQuestion = (winner: string) => `what ${winner} did as the leader. To settle it, add its log`;

function abortReading(
  view: LogView,
  incident: LogIncident,
  abort: RunEvent,
): Omit<IncidentReading, 'kind' | 'title'> & { obstacle: string } {
  const name = writerOf(view, abort.node);
  const { master } = incident;
  const election = electionOf(view, eventsOfIncident(incident), abort.node, abort.t);
  switch (abort.event) {
    case '-failover-abort-not-elected':
      if (election?.winner)
        return {
          obstacle: `${name} was not elected`,
          follows: [],
          unknown: [winnerQuestion(election.winner)],
        };
      return {
        obstacle: `${name} was not elected`,
        follows: [`${name} lacked the votes of a majority of the Sentinels that it knows, or of the quorum`],
        unknown: [
          ask(
            'whether the votes were split, or Sentinels were down, unreachable or stale entries',
            `SENTINEL CKQUORUM ${master} and SENTINEL SENTINELS ${master}`,
            'SENTINEL CKQUORUM',
          ),
        ],
      };
    case '-failover-abort-no-good-slave':
      return {
        obstacle: `${name} found no eligible replica`,
        follows: [`the election was no obstacle: only a leader looks for a replica`],
        unknown: [],
      };
    case '-failover-abort-slave-timeout':
      return {
        obstacle: `${name} could not confirm the promotion`,
        follows: [`${name} did not see the selected replica as a master within failover-timeout`],
        unknown: [],
      };
    default:
      return { obstacle: `${name} aborted its attempt`, follows: [], unknown: [] };
  }
}

/** At any time, also in another incident. */
function showsFailover({ run }: LogView, master: string): boolean {
  return run.events.some(
    ({ event, message }) =>
      (event === '+switch-master' && parseSwitch(message).master === master) ||
      (event === '+promoted-slave' && parseInstance(message).master === master),
  );
}

const attempted: IncidentInterpreter = (view, incident, events) => {
  const { master, episodes } = incident;
  const last = events.findLast(isOwnAttempt);
  if (last === undefined) return null;
  const unfinished = episodes.findLast(({ isAttempting }) => isAttempting);
  const abort = events.findLast(isAbort);
  if (
    abort === undefined ||
    (unfinished !== undefined && events.filter(isAbort).length === 1 && !isAbort(last))
  )
    return unfinishedReading(view, master, unfinished!);
  const count = events.filter(isAbort).length;
  // The attempt that got furthest says most.
  const furthest =
    events.findLast((each) => isAbort(each) && each.event !== '-failover-abort-not-elected') ?? abort;
  const { obstacle, follows, unknown } = abortReading(view, incident, furthest);
  return {
    kind: 'no-failover',
    title: `The logs show ${pluralize(count, 'aborted attempt')} for ${master}${showsFailover(view, master) ? '' : ' and no failover'}: ${obstacle}`,
    obstacle,
    follows,
    // A rival may have won, and then its log has the real obstacle.
    unknown:
      new Set(
        events
          .filter(({ event }) => event === '+vote-for-leader')
          .map(({ message }) => parseVote(message).candidate),
      ).size > 1 && view.sentinels.length === 1
        ? [laterQuestion(master), ...unknown]
        : [...unknown, laterQuestion(master)],
  };
};

interface IncidentProgress {
  readonly follows: readonly string[];
  readonly unknown: readonly string[];
}

/** How far an attempt got before its log ends, and what would settle the next step. */
function attemptProgress(view: LogView, { node, master, events: all }: Episode): IncidentProgress {
  const start = all.findLastIndex(({ event }) => event === '+try-failover');
  const events = all.slice(Math.max(0, start));
  const name = writerOf(view, node);
  const selected = events.findLast(({ event }) => event === '+selected-slave');
  if (selected !== undefined) {
    const replica = hostOf(selected);
    return {
      follows: [`${name} became the leader and selected ${replica}, so only the promotion was left`],
      unknown: [
        `whether ${replica} became a master. Run ${redisCliFor(view, replica)} ROLE. If it did not, look for a rename-command or an ACL rule that blocks SLAVEOF, CONFIG or CLIENT there`,
      ],
    };
  }
  const election = electionOf(view, all, node, Infinity);
  if (!election?.hasRivals || events.some(({ event }) => event === '+elected-leader'))
    return { follows: [], unknown: [] };
  if (election.winner) return { follows: [election.text], unknown: [winnerQuestion(election.winner)] };
  return {
    follows: [election.text],
    unknown: [
      `whether one of them got a majority. +elected-leader in its log would settle it. After a split vote, the next attempt for ${master} waits for twice failover-timeout`,
    ],
  };
}

function unfinishedReading(view: LogView, master: string, episode: Episode): IncidentReading {
  const { node, end } = episode;
  const name = writerOf(view, node);
  const { follows, unknown } = attemptProgress(view, episode);
  return {
    kind: 'attempt',
    title: `${name} began a failover of ${master}; the logs do not show its outcome`,
    follows: [
      ...follows,
      ...(end === 'reset' ? [`${name} exited, restarted or forgot ${master}, which ends an attempt`] : []),
    ],
    unknown: [...unknown, laterQuestion(master)],
  };
}

function laterQuestion(master: string): OpenPoint {
  return ask(
    'whether a replica was promoted later or by another Sentinel, and if not, why',
    `Only the leader logs that, so the logs of all Sentinels of ${master}, to their end,`,
    'all Sentinel logs',
  );
}

const recovered: IncidentInterpreter = (view, incident, events) => {
  const { master, host, episodes } = incident;
  const lastEpisodes = new Map(episodes.map((episode) => [episode.node, episode]));
  if (![...lastEpisodes.values()].every(({ end }) => end === 'recovered')) return null;
  const lengthsMs = episodes.flatMap(({ node, events: own, end, endT }) =>
    end === 'recovered' && own[0]!.event === '+sdown' && covers(view, node, own[0]!.t, endT)
      ? [endT - own[0]!.t]
      : [],
  );
  const longestMs = lengthsMs.reduce((a, b) => Math.max(a, b), 0);
  const isMeasured = view.isTimed && lengthsMs.length === episodes.length;
  const length = isMeasured ? ` for ${episodes.length > 1 ? 'up to ' : ''}${formatMs(longestMs)}` : '';
  const times = episodes.length > lastEpisodes.size ? ' repeatedly' : '';
  return {
    kind: 'no-failover',
    title: `${writersOf(view, [...lastEpisodes.keys()])}${times} marked ${host}, the master of ${master}, as down${length}, and then as up${showsFailover(view, master) ? '' : '. The logs show no failover'}`,
    obstacle: 'the master was marked as up again',
    follows: noQuorumNotes(view, incident, events),
    unknown: hasQuorumOrVote(events) ? [laterQuestion(master)] : [],
    noQuorum:
      hasQuorumOrVote(events) || (isMeasured && longestMs < MIN_QUORUM_WAIT_MS) ? undefined : WHY_NO_QUORUM,
  };
};

const hasQuorumOrVote = (events: readonly RunEvent[]) =>
  events.some(({ event }) => event === '+odown' || event === '+vote-for-leader');

const WHY_NO_QUORUM = 'whether the other Sentinels saw the master as up, or could not be asked';
const IF_SILENT =
  'whether anything followed. A Sentinel that logs nothing after +sdown has not reached the quorum';

/** Peers answer within a second, so a shorter wait for the quorum says nothing. */
const MIN_QUORUM_WAIT_MS = 2000;

function noQuorumNotes(view: LogView, { episodes }: LogIncident, events: readonly RunEvent[]): string[] {
  if (events.some(({ event }) => event.endsWith('odown'))) return [];
  const waits = episodes.flatMap(({ node, events: [first], endT }) =>
    first!.event === '+sdown' && covers(view, node, first!.t, endT) ? [{ node, ms: endT - first!.t }] : [],
  );
  const longest = waits.sort((a, b) => b.ms - a.ms)[0];
  return longest === undefined || longest.ms < MIN_QUORUM_WAIT_MS
    ? []
    : [
        `${longest.node} did not reach the quorum in the ${formatMs(longest.ms)} after its SDOWN, and cannot start a failover without it`,
      ];
}

const stillDown: IncidentInterpreter = (view, incident, events) => {
  const { master, host } = incident;
  const marks = events.filter(({ event }) => /^[+-][so]down$/.test(event));
  if (marks.length === 0) return null;
  const vote = events.findLast(({ event }) => event === '+vote-for-leader');
  const { candidate, epoch } = parseVote(vote?.message ?? '');
  const follows = noQuorumNotes(view, incident, events);
  const delay = events.findLast(({ event }) => event === 'next-failover-delay');
  if (delay !== undefined)
    follows.push(
      `${writerOf(view, delay.node)} had voted or tried a failover before, and then waits for twice failover-timeout`,
    );

  return {
    kind: 'master-down',
    title: `${writersOf(
      view,
      marks.map(({ node }) => node),
    )} marked ${host}, the master of ${master}, as down. The logs do not show the outcome`,
    follows:
      vote === undefined
        ? follows
        : [
            ...follows,
            `${candidate} asked for votes in epoch ${formatNumber(epoch)}, so it had begun a failover`,
          ],
    unknown: [laterQuestion(master)],
    noQuorum:
      hasQuorumOrVote(events) || delay !== undefined
        ? undefined
        : follows.length > 0
          ? WHY_NO_QUORUM
          : IF_SILENT,
  };
};

/** Evaluates why there was no quorum. A cause that fits gets a finding of its own. */
function withQuorumDiagnosis(
  finding: DraftFinding,
  unknown: string,
  { master, episodes, startT }: LogIncident,
  allFacts: Facts,
): DraftFinding[] {
  const symptom = { id: 'no-agreement', observer: episodes[0]!.node, name: master, times: [startT] } as const;
  const { diagnosis, verdict, isToldElsewhere, steps, follows, fixes } = symptomNotes(symptom, allFacts);
  if (isToldElsewhere) return [finding];
  const diagnosed = {
    ...finding,
    diagnosis,
    causes: diagnosis.candidates,
    steps: [...finding.steps, ...steps],
    toChange: fixes,
  };
  if (verdict !== null)
    return [
      finding,
      { ...diagnosed, kind: 'cause', title: `${verdict} (about ${master})`, follows, unknown: [] },
    ];
  if (diagnosis.question === null)
    return [{ ...diagnosed, follows: [...(finding.follows ?? []), ...follows] }];
  return [
    {
      ...diagnosed,
      unknown: [
        { text: `${unknown}. To find the reason, add ${diagnosis.question}`, diagnosis },
        ...finding.unknown,
      ],
    },
  ];
}

/** The finding of the incident comes first. Empty if the incident is only a configuration that changed nothing. */
export function unresolvedIncidentFindings(
  view: LogView,
  incident: LogIncident,
  allFacts: Facts,
): DraftFinding[] {
  const events = eventsOfIncident(incident);
  for (const read of [attempted, recovered, stillDown]) {
    const reading = read(view, incident, events);
    if (reading === null) continue;
    const { noQuorum, ...texts } = reading;
    const finding = {
      ...texts,
      subject: incident.master,
      at: incident.startT,
      until: incident.episodes.every(({ end }) => end === 'recovered') ? incident.endT : null,
      steps: incidentSteps(view, incident),
      ahead: null,
      toChange: [],
    };
    return noQuorum === undefined ? [finding] : withQuorumDiagnosis(finding, noQuorum, incident, allFacts);
  }
  return [];
}
