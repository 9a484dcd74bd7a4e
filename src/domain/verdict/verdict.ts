/** Decides the verdict of every command and of the library. Callers supply codes; no text is inspected. */

import type { Position } from '../../util/parsing/diagnostic.ts';
import type { Sentence } from '../../util/text/clauses.ts';
import type { IneffectiveAction } from '../runResult/runDocument.ts';
import type { BadOutcome } from './outcomes.ts';

/**
 * - `PASS`: everything asked for was measured and holds, and no failure is known.
 * - `WARN`: it holds, but a failure outside the question is known, or a part of the input is not checked.
 * - `FAIL`: something asked for does not hold, or a node cannot start.
 * - `INCONCLUSIVE`: something asked for by name was never exercised, or nothing was, or unread input may refute a failure.
 */
export type Verdict = 'PASS' | 'WARN' | 'FAIL' | 'INCONCLUSIVE';

export type CheckStatus = 'passed' | 'failed' | 'unexercised';

export interface CheckOutcome {
  readonly status: CheckStatus;
  /** True for a threshold, or a property that the user named. Other checks may go unexercised. */
  readonly isRequested?: boolean;
}

/** A failure that a command knows of, although it was not asked about it. */
export interface KnownFailure {
  /** Set for an application that cannot write as it is wired. `neverWrites`: not even without a fault. */
  readonly application?: { readonly name: string; readonly cause: string; readonly neverWrites: boolean };
  /** Set for an action that did not take effect. A report begins with it, whatever the verdict. */
  readonly ineffectiveAction?: IneffectiveAction;
  /** Set for unknown input. Unknown roles may refute any failed check, and an unknown value one that was asked for. */
  readonly mayRefute?: 'any' | 'requested';
  /** Set for an unknown value if others were tried, which then decide: the failed checks that pass with none of them. */
  readonly independentFailures?: readonly string[];
  /** `run`: a simulation showed it, but no check covers it. `input`: a part of the input is not checked. */
  readonly source: 'check' | 'library' | 'snapshot' | 'run' | 'input';
  /** The id of the rule or cause, or the name of the library. */
  readonly code: string;
  /** One sentence that names the failure, for the headline. */
  readonly text: string;
  /** Set if `text` is long: its parts, of which a headline may show only the first. */
  readonly sentences?: readonly Sentence[] | undefined;
  readonly at?: Position;
  /** The narrowest id with which `allow` accepts it. If it stands for several reasons, their ids, joined by commas. */
  readonly allow: string;
  /** Set for an error of `check`. */
  readonly isError?: true;
  /** Set for a file that may be part of the deployment, and was left out. Every verdict names it. */
  readonly isUnreadFile?: true;
  /** Sentences. Set if `text` does not give the cause, and the command has looked for it. */
  readonly cause?: string | undefined;
  /** Sentences. They say so if a run has tried it. */
  readonly fix?: string | undefined;
  /** The command that repeats its run, if that was saved. */
  readonly replay?: string | undefined;
  /** What it leads to, if that is known. */
  readonly outcome?: BadOutcome;
  /** Set if a requirement covers it, or for lost data, which needs none: the status of that requirement. */
  readonly required?: 'failed' | 'unexercised';
}

/** A node that is known not to start fails the deployment, whatever was asked. */
export const isStartFailure = ({ outcome }: KnownFailure): boolean => outcome === 'cannot-start';

/** An application of the files that could not write in a run. */
export const isApplicationFailure = ({ application }: KnownFailure): boolean => application !== undefined;

/** `hasHeld` is null if nothing was measured. */
export function checkStatusOf(hasHeld: boolean | null): CheckStatus {
  if (hasHeld === null) return 'unexercised';
  return hasHeld ? 'passed' : 'failed';
}

function mayBeRefuted({ isRequested }: CheckOutcome, knownFailures: readonly KnownFailure[]): boolean {
  return knownFailures.some(({ mayRefute, independentFailures }) => {
    if (independentFailures !== undefined) return independentFailures.length === 0;
    return mayRefute === 'any' || (mayRefute === 'requested' && isRequested);
  });
}

export function decideVerdict(own: readonly CheckOutcome[], knownFailures: readonly KnownFailure[]): Verdict {
  const checks = [
    ...own,
    ...knownFailures.flatMap(({ required }) => (required ? { status: required, isRequested: true } : [])),
  ];
  if (knownFailures.some(isStartFailure)) return 'FAIL';
  const failed = checks.filter(({ status }) => status === 'failed');
  if (failed.some((check) => !mayBeRefuted(check, knownFailures))) return 'FAIL';
  if (failed.length > 0) return 'INCONCLUSIVE';
  const unexercised = checks.filter(({ status }) => status === 'unexercised');
  if (unexercised.length === checks.length || unexercised.some(({ isRequested }) => isRequested))
    return 'INCONCLUSIVE';
  return knownFailures.length > 0 ? 'WARN' : 'PASS';
}

/** The verdict on a list of findings, such as those of `check`. Notes do not change it. */
export function verdictOfFindings(
  findings: readonly { readonly severity: 'error' | 'warning' | 'note' }[],
  hasUnreadInput = false,
): Verdict {
  if (findings.some(({ severity }) => severity === 'error')) return 'FAIL';
  if (findings.some(({ severity }) => severity === 'warning')) return 'WARN';
  return hasUnreadInput ? 'INCONCLUSIVE' : 'PASS';
}

/** The keys that a verdict adds to a JSON result. Known failures are listed if they decide it. */
export function verdictFields(verdict: Verdict | null, knownFailures: readonly KnownFailure[]) {
  return {
    verdict,
    knownFailures:
      verdict === 'WARN'
        ? knownFailures
        : knownFailures.filter(
            (each) =>
              isStartFailure(each) ||
              each.required ||
              each.ineffectiveAction ||
              each.isUnreadFile ||
              (each.mayRefute && verdict !== 'FAIL'),
          ),
  };
}

/** Whether all that was asked for holds. Null stands for no verdict, as of a harmless run without expectations. */
export function isAccepted(verdict: Verdict | null): boolean {
  return verdict !== 'FAIL' && verdict !== 'INCONCLUSIVE';
}
