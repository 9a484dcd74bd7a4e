/** The signature of known causes in logs. */

import type { Cause } from '../../../../domain/causes/cause.ts';
import type { FactKind } from '../../../../domain/causes/facts.ts';
import type { SymptomId } from '../../../../domain/causes/symptoms.ts';
import type { ImportedLine } from '../../../../domain/runResult/importedLogs.ts';
import type { DiagnosisAdvice } from '../../../../explain/replies/diagnosis/advice.ts';
import { linesMatching, masterBefore, type NodeLog, recoveryAfter } from './nodeLogs.ts';

/** One occurrence of a signature. */
export interface SignatureMatch {
  /** The lines that show it. The first one names the node that noticed it. */
  readonly lines: readonly ImportedLine[];
  /** The address of the other node that it concerns. */
  readonly address?: string | undefined;
  /** The name under which Sentinel monitors the master. */
  readonly name?: string;
  /** What the log establishes besides, for the signature of a symptom. */
  readonly facts?: readonly FactKind[];
  /** What follows from these lines in particular, as a sentence without a full stop. */
  readonly follows?: string;
  /** A fix for these lines in particular. It replaces the meaning and the fix of the cause. */
  readonly fix?: DiagnosisAdvice;
  /** What the lines leave open, and what would settle it. */
  readonly unknown?: string;
  /** Set if the log shows a problem that this occurrence cannot explain. */
  readonly isMinor?: boolean;
  /** A later line that shows that the problem was over. */
  readonly endedBy?: ImportedLine | undefined;
}

interface SignatureBase {
  /** What the logs show, for the manual. */
  readonly shows: string;
  /** True if it rarely explains an outage, so that other findings come first. */
  readonly isMinor?: true;
  /** Finds the matches in one node's log. `all` are the logs of all nodes. */
  readonly find: (log: NodeLog, all: readonly NodeLog[]) => readonly SignatureMatch[];
}

export interface CertainSignature extends SignatureBase {
  readonly cause: Cause;
}

/** A signature that fits several causes. */
export interface SymptomSignature extends SignatureBase {
  /** What is certain, as a clause. */
  readonly title: string;
  readonly symptom: SymptomId;
  /** What its lines establish besides. */
  readonly facts?: readonly FactKind[];
}

export type Signature = CertainSignature | SymptomSignature;

/** Finds the lines that match a pattern. */
export function anyLine(pattern: RegExp): Signature['find'] {
  return (log) => {
    const lines = linesMatching(log, pattern);
    return lines.length === 0 ? [] : [{ lines }];
  };
}

/** Finds the lines in which a replica complains about its master, and whether it recovered. */
export function replicaLine(pattern: RegExp): Signature['find'] {
  return (log) => {
    const lines = linesMatching(log, pattern);
    if (lines.length === 0) return [];
    return [{ lines, address: masterBefore(log, lines[0]!), endedBy: recoveryAfter(log, lines) }];
  };
}
