/** Ranks findings and steps, so that a short report can show the ones that matter most. */
import { outcomeRankOf } from '../domain/verdict/outcomes.ts';
import type { Finding, FindingKind, Step } from './explanation.ts';

type Category =
  | FindingKind
  | `ended:${FindingKind}`
  | 'settled:state'
  | 'open:symptom'
  | 'loss'
  | 'minor'
  | 'cannot-start'
  | 'outcome';

/** The most important first. A finding that has ended ranks with its kind, unless it is listed. */
const ORDER: readonly (readonly Category[])[] = [
  ['cannot-start'],
  ['lost-dataset'],
  ['cause'],
  ['oom-kill'],
  ['settled:state'],
  ['loss'],
  ['ended:period'],
  ['open:symptom'],
  ['state'],
  ['period'],
  ['no-failover'],
  // These follow their possible causes.
  ['outcome'],

  ['lost-writes', 'repeated-failovers'],
  ['waited', 'refused-writes'],
  ['failover'],
  ['pod', 'master-down'],
  ['attempt', 'replication', 'ended:no-failover', 'ended:master-down'],
  ['minor'],
  ['ended:waited', 'ended:refused-writes'],
  ['ended:pod'],
  ['observation', 'ended:attempt'],
  ['ended:replication'],
];
const RANKS = new Map(ORDER.flatMap((row, rank) => row.map((category) => [category, rank])));

/** Outages of about the same length stay in order of time. */
const SIMILAR_OUTAGE_MS = 5000;

const writesOf = ({ numbers }: Step) => numbers.writes ?? 0;

/** Returns the findings, most important first. Simulated failovers stay in order of time; outages go longest first. */
export function rankFindings<Point>(
  findings: readonly Finding<Point>[],
  durationMs: number,
): Finding<Point>[] {
  const replaced = new Set(findings.flatMap(({ kind, subject }) => (kind === 'failover' ? [subject] : [])));
  const hasWorseHarm = findings.some(({ kind }) => kind === 'lost-writes');
  // A loss matters more than the reason for the failover that led to it.
  const reasonsOfLosses = findings.flatMap(({ harm, diagnosis }) =>
    harm?.lostMs !== undefined && diagnosis?.candidates.length === 1 ? diagnosis.candidates : [],
  );
  const rankOf = ({
    kind,
    subject,
    until,
    isMinor,
    causes = [],
    diagnosis,
    unknown,
    harm,
    outcome,
    lasting,
  }: Finding<Point>) => {
    if (outcome === 'cannot-start') return RANKS.get(outcome)!;
    if (outcome !== undefined && kind !== 'lost-dataset') return RANKS.get('outcome')!;
    if (isMinor) return RANKS.get('minor')!;
    if (harm?.lostMs !== undefined) return RANKS.get('loss')!;
    if (harm && kind !== 'failover') return RANKS.get(kind === 'replication' ? kind : 'period')!;
    if (kind === 'cause' && reasonsOfLosses.includes(causes.join())) return RANKS.get('ended:period')!;
    // A reply that names its cause says more than a symptom in a log that leaves several.
    if (kind === 'cause' && diagnosis !== undefined && unknown.length > 0) return RANKS.get('open:symptom')!;
    if (kind === 'state' && causes.length === 1 && unknown.length === 0) return RANKS.get('settled:state')!;

    if (kind === 'no-failover' && until !== null && !lasting && hasWorseHarm && !replaced.has(subject))
      return RANKS.get('failover')!;
    // A master that was never replaced explains the other findings, even if it came back.
    const isOpen = until === null || (kind === 'no-failover' && !replaced.has(subject));
    return RANKS.get(isOpen ? kind : `ended:${kind}`) ?? RANKS.get(kind)!;
  };
  const sizeOf = ({ kind, at, until, steps, harm }: Finding<Point>) => {
    if (harm) return harm.lostMs ?? Math.floor(harm.downMs / SIMILAR_OUTAGE_MS) * SIMILAR_OUTAGE_MS;
    if (kind === 'lost-writes') return steps.reduce((sum, each) => sum + writesOf(each), 0);
    return ['failover', 'cause', 'period'].includes(kind) ? 0 : (until ?? durationMs) - at;
  };
  return findings.toSorted(
    (a, b) =>
      rankOf(a) - rankOf(b) || outcomeRankOf(a.outcome) - outcomeRankOf(b.outcome) || sizeOf(b) - sizeOf(a),
  );
}

/** The protocol rules whose step recurs in each attempt, with another epoch or duration. */
const ATTEMPT_RULES: ReadonlySet<string | null> = new Set([
  'S-START-2',
  'S-FORCE-1',
  'S-COORD-2',
  'S-COORD-5',
  'S-FSM-3',
  'S-FSM-4',
  'S-FSM-6',
]);

/** Equal for steps that repeat each other, such as the ODOWN of each Sentinel or a retry that fails again. */
function repetitionKey({ importance, rule, node, what }: Step): string {
  if (importance === 'medium' && rule !== null) return rule;
  return `${node} ${ATTEMPT_RULES.has(rule) ? rule : what}`;
}

/** Returns the steps that decided the outcome of a finding, most important first, without repetitions. */
export function decisiveSteps({ steps }: Finding): Step[] {
  const distinct = new Map<string, Step>();
  for (const each of steps.toSorted((a, b) => writesOf(b) - writesOf(a))) {
    const key = repetitionKey(each);
    if (each.importance !== 'low' && !distinct.has(key)) distinct.set(key, each);
  }
  // A cause with a reason explains more than one of several faults.
  const rankOf = ({ importance, because }: Step) => (importance === 'medium' ? 2 : because === '' ? 1 : 0);
  return [...distinct.values()].sort((a, b) => rankOf(a) - rankOf(b));
}
