/** What the readers of logs, replies and configuration hand to the diagnosis. */

import type { Cause } from '../../../domain/causes/cause.ts';
import type { Denial } from '../../../domain/causes/denialAdvice.ts';
import type { FactKind } from '../../../domain/causes/facts.ts';
import type { Question } from '../../../domain/causes/questions.ts';
import type { SymptomId } from '../../../domain/causes/symptoms.ts';

/** What reports call the program whose errors were pasted. */
export const APPLICATION = 'the application';

/** The node or the group that a fact or an answer is about. */
export interface Subject {
  /** As `host:port`. Absent if the input does not say. */
  readonly address?: string | undefined;
  /** If the address is absent: addresses that the node does not have, such as that of its master. */
  readonly otherAddresses?: readonly string[];
  /** Absent if the input does not say what kind of node it is. */
  readonly isSentinel?: boolean | undefined;
  /** Set if another node reports on it. */
  readonly isSecondHand?: true;
  /** The name under which Sentinel monitors the master. Empty or absent if the input does not say. */
  readonly name?: string | undefined;
  /** The node whose log or reply it comes from. */
  readonly node: string;
}

export interface Fact extends Subject {
  readonly kind: FactKind;
  /** What the input shows. It follows the name of `node`. */
  readonly text: string;
  /** When it held, in ms on the clock of the logs. Absent for a reply or a setting, which have no time. */
  readonly period?: readonly [fromT: number, toT: number];
  /** Set if `period` comes from a clock in UTC, while the logs may have local time. */
  readonly isUtc?: true;
  /** The time of its log line. */
  readonly t?: number | undefined;
  /** Absent for a snapshot. */
  readonly source?: { readonly file: string; readonly line: number } | undefined;
  /** Set if the fact is the signature of this cause, and so has a finding of its own. */
  readonly cause?: Cause;
  /** The command or channel that it shows to be denied. */
  readonly denial?: Denial;
}

/** A question that the input answers, whether or not the answer gives a fact. */
export interface AnsweredQuestion extends Subject {
  readonly question: Question;
}

/** A finding of `check` in a deployment that came with the evidence. */
export interface RuleFinding {
  readonly rule: string;
  readonly cause: Cause | undefined;
  /** An error makes its cause likely. A warning only moves it to the front of the candidates. */
  readonly isError: boolean;
  readonly message: string;
  readonly fix: string;
  readonly source: { readonly file: string; readonly line: number };
}

/** A member of a group, as one Sentinel has it. */
export interface MemberEntry extends Pick<Fact, 'node' | 't' | 'source' | 'period'> {
  readonly name: string;
  readonly role: 'master' | 'replica';
  readonly address: string;
  readonly quorum?: number | undefined;
  readonly downAfterMs?: number | undefined;
  /** The state of a master in a reply. `waiting`: it gives no valid reply, but is not marked as down yet. */
  readonly state?: 'up' | 'waiting' | 'down' | undefined;
  /** Set if Sentinel told it to become a replica. */
  readonly wasConverted?: true | undefined;
  /** Set if a reply shows it, so that it is the present state. */
  readonly isReply?: true;
  /** The name of a Sentinel that was asked several times. */
  readonly sharedName?: string | undefined;
}

/** The ID that a Sentinel gives as its own: in its log, in its config file, or else in a reply. */
export interface SentinelId extends Pick<Fact, 'node' | 'source'> {
  readonly id: string;
  readonly isLogged?: true;
  readonly isConfig?: true;
}

export interface Facts {
  readonly memberEntries?: readonly MemberEntry[];
  readonly ids?: readonly SentinelId[];
  readonly facts: readonly Fact[];
  readonly answers: readonly AnsweredQuestion[];
  /** The kind of each pasted config file. */
  readonly configs?: readonly ('sentinel' | 'server')[];
  /** The notes of findings whose request a file is taken to answer. */
  readonly answeredNotes?: readonly string[];
  readonly ruleFindings?: readonly RuleFinding[];
}

export function combined(parts: readonly Facts[]): Facts {
  return {
    facts: parts.flatMap(({ facts }) => facts),
    memberEntries: parts.flatMap(({ memberEntries = [] }) => memberEntries),
    ids: parts.flatMap(({ ids = [] }) => ids),
    answers: parts.flatMap(({ answers }) => answers),
    configs: parts.flatMap(({ configs = [] }) => configs),
    answeredNotes: parts.flatMap(({ answeredNotes = [] }) => answeredNotes),
    ruleFindings: parts.flatMap(({ ruleFindings = [] }) => ruleFindings),
  };
}

/** One occurrence of a symptom. */
export interface Symptom {
  readonly id: SymptomId;
  /** The node that noticed it, as a question names it. */
  readonly observer?: string | undefined;
  /** The node that it concerns: its address, or else the name of its log. */
  readonly address?: string | undefined;
  readonly name?: string | undefined;
  /** When it was logged. Absent if a reply shows it. */
  readonly times?: readonly number[];
  /** What the lines or the reply that show it also establish. */
  readonly facts?: readonly FactKind[] | undefined;
}
