/**
 * The meaning of an action for reports and analyses: whether it is a fault, which action ends it, and how it
 * is described.
 */
import type { ActionName } from './actionTable.ts';

interface ActionTexts {
  /**
   * For an action with several meanings, the argument that selects this one: `disk` is a fault with `full`
   * and a repair with `writable`. It is compared with the last recorded argument, ignoring a trailing
   * duration.
   */
  readonly when?: string;
  /** Describes what happens to the target nodes. */
  readonly description: string;
  /** Set if that happens to a part of each: the description without "its", such as `pod is deleted`. */
  readonly partText?: string;
  /** A label of at most 7 characters. */
  readonly brief: string;
  /** A plain verb phrase that follows a node name and mentions no signals, such as `crashes`. */
  readonly plainText?: string;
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
