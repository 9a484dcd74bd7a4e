/** A finding in the replies of a real cluster, and the helpers that word one. */

import type { Cause, CauseNames } from '../../../domain/causes/cause.ts';
import {
  type LiveState,
  type MasterReport,
  type NodeState,
  parseEndpoint,
} from '../../../domain/liveState/liveState.ts';
import type { Diagnostic } from '../../../util/parsing/diagnostic.ts';
import type { Diagnosis } from '../../explanation.ts';
import { adviceFor, type DiagnosisAdvice } from '../diagnosis/advice.ts';
import type { Symptom } from '../diagnosis/fact.ts';
import { sentence } from '../diagnosis/notes.ts';
import type { OpenPoint } from '../diagnosis/requests.ts';

/** Texts are sentences without a full stop. */
export interface StateFinding {
  /** `error`: no failover is possible now, or writes are at risk. */
  readonly severity: Diagnostic['severity'];
  readonly topic: 'sentinels' | 'replication' | 'settings' | 'access';
  /** Findings with the same title are merged, so it names no observer. */
  readonly title: string;
  /** What the replies show. Each text follows the name of the node that replied. */
  readonly shown: readonly { readonly node: string; readonly text: string }[];
  readonly follows?: readonly string[];
  /** Each names what would settle it. */
  readonly unknown?: readonly OpenPoint[];
  readonly fixes?: readonly DiagnosisAdvice[];
  /** The ids of known causes. Several are candidates. */
  readonly causes?: readonly string[];
  /** Set if several causes produce it. Their evaluation adds to the notes, and sets `causes` and `diagnosis`. */
  readonly symptom?: Symptom;
  readonly diagnosis?: Diagnosis;
  readonly isApplicationError?: true;
}

/** One Sentinel's view of one master. */
export interface SentinelMasterView extends MasterReport {
  readonly node: NodeState;
  /** The master's name for a sentence, and for a command. */
  readonly label: string;
  readonly argument: string;
}

export function viewsOf(nodes: readonly NodeState[]): SentinelMasterView[] {
  return nodes.flatMap((node) =>
    node.masters.map((each) => ({
      ...each,
      node,
      label: each.name || 'the master',
      argument: each.name || 'NAME',
    })),
  );
}

export const shownBy = ({ name }: NodeState, ...texts: readonly string[]) =>
  texts.map((text) => ({ node: name, text }));

/** The values for the placeholders of a cause, for a problem that concerns the node at `address`. */
export function namesFor(address: string | null, name = ''): CauseNames {
  const endpoint = parseEndpoint(address ?? '');
  return {
    name,
    master: address ?? undefined,
    observer: 'that Sentinel',
    host: endpoint?.host,
    port: endpoint?.port.toString(),
  };
}

/** The notes for a cause that the replies prove. */
export function certainCause(cause: Cause, names: CauseNames = {}) {
  return {
    causes: [cause.id],
    follows: [sentence(cause.meaning, names)],
    fixes: [adviceFor(cause, names)],
  };
}

/** Pasted replies carry no time, so a comparison of two holds only on a condition. */
export function ifSimultaneous({ takenAt }: LiveState, command: string): string[] {
  return takenAt === null
    ? [
        `whether these replies come from one cluster at one time. ${command} on every node now would settle it`,
      ]
    : [];
}
