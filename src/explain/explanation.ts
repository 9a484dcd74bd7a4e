/**
 * The data model of an explanation, which `sentinelsim explain` prints as text or with `--json`. Times are in
 * ms after time zero.
 */

import type { Question } from '../domain/causes/questions.ts';
import type { TimelineEntry } from '../domain/scenario/scenario.ts';
import type { BadOutcome } from '../domain/verdict/outcomes.ts';
import type { DowntimeBreakdown } from '../simulation/conditions/breakdown.ts';
import type { Position } from '../util/parsing/diagnostic.ts';
import { formatList } from '../util/text/format.ts';
import type { Effect, FigureName } from './figures.ts';

/** `high` for a cause of the outcome, `medium` for a milestone on the way, `low` for any other detail. */
export type Importance = 'high' | 'medium' | 'low';

/** One step in a chain of causes. */
export interface Step {
  /** Null if the step applies to the whole period of the finding. */
  readonly at: number | null;
  /** The node that acted or observed. Null if the step is not about a single node. */
  readonly node: string | null;
  readonly what: string;
  /** The reason. Empty if the step needs none. */
  readonly because: string;
  /** A rule id from docs/reference/protocol-rules.md. Null if no single rule applies. */
  readonly rule: string | null;
  /** The numbers behind the text, by name. Names end with the unit. */
  readonly numbers: Readonly<Record<string, number>>;
  readonly importance: Importance;
  /** The event of the run that the step tells. Not every such step has it. */
  readonly event?: string;
  /** Set if `what` has a subject of its own, such as the pod of `node`. */
  readonly isClause?: true;
}

/**
 * What happens after the end of the run if no further action is taken, found by continuing the simulation.
 */
export interface RunPrediction {
  /** The time up to which the simulation was continued. */
  readonly until: number;
  /** The first time of each kind of event after the end of the run. Null if it does not occur by `until`. */
  readonly moments: Readonly<Partial<Record<'sdown' | 'attempt' | 'master' | 'write', number | null>>>;
  readonly text: string;
}

/**
 * A configuration problem that prevents every failover of a master, worded for a reader who is new to
 * Sentinel.
 */
export interface PermanentProblem {
  /** The reason, as a clause that follows "No failover is possible: ". */
  readonly why: string;
  /** The place in the configuration to change. */
  readonly at: Position;
  readonly fix: string;
  /** The rule of `check` that reports it, if one does. */
  readonly rule?: string;
  /** Set if the fix has clearly helped in a replay. */
  readonly isFixConfirmed?: true;
}

export type FindingKind =
  /** A replica was promoted to master. */
  | 'failover'
  /**
   * A failover attempt that is still in progress, or that failed while another succeeded or none was needed.
   */
  | 'attempt'
  /** The master was unavailable or marked as down, and no replica was promoted. */
  | 'no-failover'
  /** What Kubernetes did with a pod: restarts, hooks, its replacement. */
  | 'pod'
  /** The data that existed before the faults is gone. */
  | 'lost-dataset'
  | 'oom-kill'
  | 'refused-writes'
  | 'lost-writes'
  /** A client was blocked for a long time, waiting for a reply, a connection or a message. */
  | 'waited'
  /** Imported logs show the signature of a known cause. */
  | 'cause'
  /** Imported logs show a period with no master, two masters, no quorum or a partition. */
  | 'period'
  /** Imported logs show a master that was marked as down, but not what became of it. */
  | 'master-down'
  /** A Sentinel's log has many failovers of one master. Each has a finding of its own as well. */
  | 'repeated-failovers'
  /** Full resyncs, and what else a server's own log shows. */
  | 'replication'
  /** A problem that the replies of real nodes show. */
  | 'state'
  /** What imported Sentinel logs show apart from their master. */
  | 'observation';

/** A symptom in real evidence, evaluated against the known causes. */
export interface Diagnosis {
  /** Its id in docs/reference/causes.md. */
  readonly symptom: string;
  /** The node that it concerns. Null if it concerns a whole group. */
  readonly about: string | null;
  /** The ids of the causes that fit best. */
  readonly candidates: readonly string[];
  /** The ids of the less likely causes that nothing excludes. */
  readonly otherCandidates: readonly string[];
  /** Whether the evidence proves the candidates. */
  readonly isConfirmed: boolean;
  /** The facts that confirmed or excluded causes. `at` is null for a reply or a setting. */
  readonly facts: readonly {
    readonly kind: string;
    readonly node: string;
    readonly at: number | null;
    readonly source: { readonly file: string; readonly line: number } | null;
  }[];
  /** What to add to the input to separate the candidates. Null if nothing would. */
  readonly question: string | null;
  /** The kind of that question. */
  readonly questionId: Question | null;
}

export interface Finding<Point = string> {
  readonly kind: FindingKind;
  /** The name of the master or client. */
  readonly subject: string;
  readonly title: string;
  readonly at: number;
  /** Null if the finding lasts to the end of the run or beyond. */
  readonly until: number | null;
  readonly steps: readonly Step[];
  /**
   * What happens after the end of the run. Null if the finding ended earlier or the run cannot be continued.
   */
  readonly ahead: RunPrediction | null;
  readonly toChange: readonly string[];
  /** Only set for the finding with the worst harm of a simulated run. */
  readonly cause?: string;
  /** A summary of what prevented the failover. Only set for `no-failover`. */
  readonly obstacle?: string;
  /** Set for a simulated finding that is worse than lost writes and write downtime. */
  readonly outcome?: BadOutcome;
  /** Only set if the configuration prevents every failover. */
  readonly lasting?: PermanentProblem;
  /** The ids of the known causes (docs/reference/causes.md). Several are candidates. */
  readonly causes?: readonly string[];
  /** Set if several known causes produce what the finding shows. */
  readonly diagnosis?: Diagnosis;
  /**
   * Only set for an outage in imported logs: the time from SDOWN to a new master, and the length of the period whose writes
   * are lost. `lostMs` is absent if the logs show no loss, and zero if they do not show its length.
   */
  readonly harm?: { readonly downMs: number; readonly lostMs?: number };
  /** Set for a known cause that was over or rarely explains an outage. */
  readonly isMinor?: true;
  /** Set if it is about an error that an application has logged. */
  readonly isApplicationError?: true;
  /** Only set for imported logs, whose `steps` are what the input shows: what follows from those steps. */
  readonly follows?: readonly string[];
  /** Questions that the available data cannot answer. For logs, each names what would settle it. */
  readonly unknown: readonly Point[];
}

/** The entry in a run report for a master that was not replaced. */
export interface NoFailover {
  readonly master: string;
  readonly text: string;
  /** A summary of what prevented the failover. */
  readonly because: string;
  /** Set if `because` is no clause, but the title with which `text` begins. */
  readonly isTitle?: boolean;
  readonly lasting: PermanentProblem | null;
}

/** What imported logs cover. Nothing is known of other nodes and times. */
export interface LogCoverage {
  /** Time zero on the clock of the logs, as Unix ms. Null if the lines have no timestamps. */
  readonly zeroLocalMs: number | null;
  readonly from: number;
  readonly until: number;
  /** The nodes with a log, and those that are only mentioned. */
  readonly nodes: readonly string[];
  readonly absent: readonly string[];
  readonly notUnderstood: number;
  readonly assumptions: readonly string[];
}

/** The nodes whose replies were read. */
export interface ReplyCoverage {
  /** The time of a snapshot, in ISO 8601. Null for pasted replies. */
  readonly takenAt: string | null;
  readonly nodes: readonly string[];
  readonly assumptions: readonly string[];
}

/** A change that has clearly helped in replays of the run. */
export interface TriedFix {
  /** An instruction in lower case. */
  readonly text: string;
  /** The arguments that apply it, to be added to the command. Empty for an edit of a client or of an action. */
  readonly options: readonly string[];
  /** The timeline entry that it replaces. */
  readonly entry?: { readonly index: number; readonly by: TimelineEntry };
  /** The indexes of the timeline entries that it leaves out. */
  readonly omittedEntries?: readonly number[];
  /** The client that it changes, and whose downtime the effects give. */
  readonly client?: string;
  /** The harm that it cures. */
  readonly aim: FigureName;
  /** Measured with the seed of the run. */
  readonly effects: readonly Effect[];
  /** A cost that no run measures. */
  readonly tradeOff?: string;
  /** The weakness that it removes. */
  readonly cause?: string;
  /** Its measured cost: the follow-up fault that it makes clearly worse, with both figures. */
  readonly limit?: string;
  /** Set if writes stop permanently in that fault. */
  readonly stopsWrites?: true;
  /** Set if it only ends a fault of the timeline sooner. */
  readonly endsFault?: true;
  /** The largest part of the downtime that it leaves, if that is long. */
  readonly rest?: string;
  /** Set for what an operator can do during this incident. It does not prevent the next one. */
  readonly isImmediate?: true;
  /** Set if it loses writes or weakens a safety setting, and writes never resume otherwise. */
  readonly isLastResort?: true;
}

export interface Explanation {
  readonly schema: 'sentinelsim/explanation/1';
  readonly scenario: string;
  readonly about: string;
  readonly seed: number | null;
  readonly source: string;
  readonly durationMs: number;
  /**
   * The source of the numbers: the state of the simulated cluster (`simulation`) or only a run result
   * (`document`).
   */
  readonly basis: 'simulation' | 'document';
  readonly findings: readonly Finding[];
  /** The headline figures of `run`. Only the command `explain` sets this and the next two, for a simulation. */
  readonly result?: readonly string[];
  /** The best first. Each is also in `toChange` of a finding. */
  readonly fixes?: readonly TriedFix[];
  /** The number of replayed changes, if none helps although the harm is serious. Otherwise 0. */
  readonly failedTries?: number;
  /** Where the write downtime went. Only the command `explain` sets it, for a simulation with an outage. */
  readonly breakdown?: DowntimeBreakdown;
  /** Only set for real evidence: the one note of `unknown` that is worth answering next. Null if there is none. */
  readonly question?: string | null;
  /** Only set for imported logs. */
  readonly logs?: LogCoverage;
  /** Only set for pasted replies and snapshots. */
  readonly replies?: ReplyCoverage;
}

/** Creates a step, with defaults for the reason, rule, numbers and importance. */
export function step(
  at: number | null,
  node: string | null,
  what: string,
  rest: Partial<Pick<Step, 'because' | 'rule' | 'numbers' | 'importance' | 'event' | 'isClause'>> = {},
): Step {
  return {
    at,
    node,
    what,
    because: rest.because ?? '',
    rule: rest.rule ?? null,
    numbers: rest.numbers ?? {},
    importance: rest.importance ?? 'low',
    ...(rest.event && { event: rest.event }),
    ...(rest.isClause && { isClause: true }),
  };
}

export function withImportance(importance: Importance, steps: readonly Step[]): Step[] {
  return steps.map((each) => ({ ...each, importance }));
}

/** Creates a step for one or more nodes. `what` must read correctly after a singular and a plural subject. */
export function stepForNodes(
  at: number | null,
  nodes: readonly string[],
  what: string,
  rest: Parameters<typeof step>[3] = {},
): Step {
  return nodes.length === 1
    ? step(at, nodes[0]!, what, rest)
    : step(at, null, `${formatList(nodes)} ${what}`, rest);
}

/** Joins the node and the text of a step. */
export function stepSentence({ node, what, isClause }: Step): string {
  if (node === null) return what;
  return `${node}${isClause ? ':' : ''} ${what}`;
}

/** Sorts steps by time and drops duplicates. A step without a time stays directly after its predecessor. */
export function sortSteps(steps: readonly Step[]): Step[] {
  let last = Number.NEGATIVE_INFINITY;
  const distinct = new Map(steps.map((each) => [`${each.at} ${stepSentence(each)}`, each]));
  const timed = [...distinct.values()].map((each) => {
    last = each.at ?? last;
    return { each, at: last };
  });
  return timed.sort((a, b) => a.at - b.at || 0).map(({ each }) => each);
}
