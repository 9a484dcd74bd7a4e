/** An account of causes, as data: what `sentinelsim explain` prints, and its `--json`. Times in ms after time zero. */
import type { Position } from '../../util/parsing/diagnostic.ts';
import { list } from '../../util/text/numbers.ts';

/** One link of a chain of causes. */
export interface Step {
  /** Null: holds for the whole span. */
  readonly at: number | null;
  /** Who did or saw it; null: nobody in particular. */
  readonly node: string | null;
  readonly what: string;
  /** Empty: needs no reason. */
  readonly because: string;
  /** Id in the protocol references; null: no single rule. */
  readonly rule: string | null;
  /** What the sentence counts, by name, unit last. */
  readonly numbers: Readonly<Record<string, number>>;
}

/** What comes after the end of the run if nothing else is done: found by playing it on. */
export interface Ahead {
  /** How far it was played. */
  readonly until: number;
  /** When the first of each kind comes after the end; null: not by then. */
  readonly moments: Readonly<Partial<Record<'sdown' | 'attempt' | 'master' | 'write', number | null>>>;
  readonly text: string;
}

/** Why nothing ever takes the place of a master, for a reader who has never heard of Sentinel. */
export interface Lasting {
  /** Follows "nobody takes over when it dies: ". */
  readonly why: string;
  /** Where it is to be changed. */
  readonly at: Position;
  readonly mend: string;
}

export type FindingKind =
  /** A replica became the master. */
  | 'failover'
  /** An attempt that came to nothing while another one succeeded, or none was called for; or one that still goes on. */
  | 'attempt'
  /** The master was away, or held for down, and nothing took its place. */
  | 'no-failover'
  | 'refused-writes'
  | 'lost-writes'
  /** A client had nothing for a while, and waited for somebody. */
  | 'waited';

export interface Finding {
  readonly kind: FindingKind;
  /** The master's name, or the client's. */
  readonly subject: string;
  readonly title: string;
  readonly at: number;
  /** Null: lasts to the end of the run, or beyond. */
  readonly until: number | null;
  readonly steps: readonly Step[];
  /** Null: the matter is closed, or the run cannot be played on. */
  readonly ahead: Ahead | null;
  readonly toChange: readonly string[];
  /** Only where nobody took over: what stood in the way, in short. */
  readonly obstacle?: string;
  /** Only where nobody ever will. */
  readonly lasting?: Lasting;
  /** What cannot be told from what there is. */
  readonly unknown: readonly string[];
}

/** What an account says of a master that nothing replaced. */
export interface NoFailover {
  readonly master: string;
  readonly text: string;
  /** What stood in the way, in short. */
  readonly because: string;
  readonly lasting: Lasting | null;
}

export interface Explanation {
  readonly schema: 'sentinelsim/explanation/1';
  readonly scenario: string;
  readonly about: string;
  readonly seed: number | null;
  readonly source: string;
  readonly durationMs: number;
  /** `simulation`: every number is read from the simulated cluster; `document`: only from what a run document says. */
  readonly basis: 'simulation' | 'document';
  readonly findings: readonly Finding[];
}

/** A step with what most of them leave out. */
export function step(
  at: number | null,
  node: string | null,
  what: string,
  rest: Partial<Pick<Step, 'because' | 'rule' | 'numbers'>> = {},
): Step {
  return {
    at,
    node,
    what,
    because: rest.because ?? '',
    rule: rest.rule ?? null,
    numbers: rest.numbers ?? {},
  };
}

/** What one or several did, in words that fit both. */
export function stepOf(
  at: number | null,
  nodes: readonly string[],
  what: string,
  rest: Parameters<typeof step>[3] = {},
): Step {
  return nodes.length === 1
    ? step(at, nodes[0]!, what, rest)
    : step(at, null, `${list(nodes)} ${what}`, rest);
}

/** By time; a step without one stays behind the step before it. */
export function inOrder(steps: readonly Step[]): Step[] {
  let last = Number.NEGATIVE_INFINITY;
  const timed = steps.map((each) => {
    last = each.at ?? last;
    return { each, at: last };
  });
  return timed.sort((a, b) => a.at - b.at || 0).map(({ each }) => each);
}
