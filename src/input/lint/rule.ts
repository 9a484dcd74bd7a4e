/** A rule of `sentinelsim check`: when it applies, what it costs in an outage, and how to mend it. */
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import type { Fault } from './fault.ts';
import type { LintContext } from './site.ts';

export type Severity = Diagnostic['severity'];

/** Lines in the place of one. */
export interface Edit {
  readonly at: Position;
  /** The line as it was read, without what stands before and after it. */
  readonly found: string;
  readonly lines: readonly string[];
}

/** A place where a rule applies. */
export interface Hit {
  readonly at: Position;
  /** What is the case here and what comes of it, with the names of this deployment. */
  readonly message: string;
  /** Where it is not the rule's usual one. */
  readonly severity?: Severity;
  /** Where there is something better to say than the rule does. */
  readonly mend?: string;
  /** Lines that would mend it. */
  readonly edits?: readonly Edit[];
}

/** With the outage that it is about; null: none that a run could show, unlike others of its rule. */
export interface PlayedHit extends Hit {
  readonly fault: Fault | null;
}

/** Why no run shows what a rule is about. */
export const UNPLAYED = {
  harmless: 'No write waits for it, and none is lost.',
  'said-elsewhere': 'Where what it does not set is missed, another rule says so, with a figure.',
  'needs-an-intruder': 'It takes somebody who knows a password.',
  'until-somebody-comes': 'It lasts until somebody comes.',
  'at-the-start': 'It is over once the cluster has run for a minute or so.',
  'hangs-on-writes': 'It hangs on how much is written, which no file tells.',
  'outside-of-redis':
    'It fails outside of the cluster: in Docker, in a registry, on the way to clients elsewhere.',
} as const;

interface Described {
  readonly id: string;
  readonly severity: Severity;
  /** When it applies, in a sentence. */
  readonly when: string;
  /** What that costs. */
  readonly costs: string;
  readonly mend: string;
  /** Where one can look it up. */
  readonly source: string;
}

/** Its findings say which outage they are about, and a run tells what that costs. */
export interface PlayedRule extends Described {
  readonly find: (site: LintContext) => readonly PlayedHit[];
}

export interface UnplayedRule extends Described {
  readonly unplayed: keyof typeof UNPLAYED;
  readonly find: (site: LintContext) => readonly Hit[];
}

export type Rule = PlayedRule | UnplayedRule;
