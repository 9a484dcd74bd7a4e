/** What a verb means to those who look at the cluster: whether it is a fault, what ends it, and what people call it. */
import type { ActionName } from './actionSyntax.ts';

interface Words {
  /** Of a verb that may mean this or that: the last of its arguments, in a run document, before a duration, when it means this. */
  readonly when?: string;
  /** What happens to a node, or to several. */
  readonly happens: string;
  /** The same in at most 7 letters. */
  readonly brief: string;
  /** After a node, to people who know no signals. */
  readonly plainly?: string;
  /** Whether the process runs no longer, or again. */
  readonly life?: 'ends' | 'begins';
}

interface Fault extends Words {
  readonly effect: 'fault';
  /** The verb that ends it; null: it is over at once. */
  readonly endedBy: ActionName | null;
  /** What the node was until then. */
  readonly meanwhile: string;
}

interface NoFault extends Words {
  /** `change`: it may take something away from a node, or give it back; `other`: it does neither. */
  readonly effect: 'repair' | 'change' | 'other';
  readonly endedBy?: never;
  readonly meanwhile?: never;
}

/** What a verb means to those who look at the cluster. */
export type Meaning = Fault | NoFault;
