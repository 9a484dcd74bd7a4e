/**
 * The meaning of an action for reports and analyses: whether it is a fault, which action ends it, and how it
 * is described.
 */
import type { ActionName } from './actionTable.ts';

/** What follows the names of nodes in a sentence: the verb for one node and for several, and the rest. */
export type Predicate = readonly [singular: string, plural: string, rest: string];

export const is = (state: string): Predicate => ['is', 'are', ` ${state}`];

/** For a verb whose singular adds an s. */
export const regular = (verb: string, rest = ''): Predicate => [`${verb}s`, verb, rest];

export const predicateText = ([singular, plural, rest]: Predicate, nodeCount: number): string =>
  (nodeCount > 1 ? plural : singular) + rest;

interface ActionTexts {
  /**
   * For an action with several meanings, the argument that selects this one: `disk` is a fault with `full`
   * and a repair with `writable`. It is compared with the last recorded argument, ignoring a trailing
   * duration.
   */
  readonly when?: string;
  /** Describes what happens to the target nodes. */
  readonly description: string;
  /** Set if the nodes are the subject of the description. */
  readonly predicate?: Predicate | undefined;
  /** Set if it happens to a part of each node, such as `pod is deleted`. */
  readonly partText?: string;
  /** What the description adds to either of these, such as ` (SIGKILL)`. */
  readonly aside?: string;
  /** A label of at most 7 characters. */
  readonly brief: string;
  /** The shortest predicate, such as `is partitioned`. */
  readonly plainPredicate?: Predicate;
  /** Whether the action stops the process from running or lets it run again. */
  readonly life?: 'ends' | 'begins';
}

interface FaultMeaning extends ActionTexts {
  readonly effect: 'fault';
  /** The action that ends the fault. Null if the fault is instantaneous. */
  readonly endedBy: ActionName | null;
  /** Describes the node during the fault, such as `was down`. */
  readonly meanwhile: string;
}

interface NonFaultMeaning extends ActionTexts {
  /** `change` may act as a fault or as a repair; `other` is neither. */
  readonly effect: 'repair' | 'change' | 'other';
  readonly endedBy?: never;
  readonly meanwhile?: never;
}

/** The meaning of an action for reports and analyses. */
export type ActionMeaning = FaultMeaning | NonFaultMeaning;
