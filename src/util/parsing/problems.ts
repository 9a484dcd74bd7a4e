/** Collects diagnostics. Parsers continue after an error, so that the user sees all problems at once. */

import { uniqBy } from 'es-toolkit';
import { withoutFullStop } from '../text/format.ts';
import { isShownValue } from '../text/shownWords.ts';
import { type Diagnostic, type DiagnosticCode, InputError, type Position } from './diagnostic.ts';
import { findLookalike } from './lookalikes.ts';

/** The diagnostics collected so far, in the order they were found. */
export type Problems = Diagnostic[];

/** The optional fields of a diagnostic. */
export interface DiagnosticDetails {
  /** The user's text at the position. It is shown only if it is a number with a unit, or nearly one of `keywords`. */
  readonly found?: string;
  readonly keywords?: readonly string[] | undefined;
  /** What is shown in the place of `found`: our own words, or a parsed name. */
  readonly shown?: string;
  readonly expected?: string;
  readonly hint?: string;
  readonly rule?: string;
  readonly code?: DiagnosticCode | undefined;
  readonly notChecked?: string;
  readonly quoted?: string | undefined;
  readonly choices?: readonly string[] | undefined;
}

/** Rule id for input that sentinelsim cannot interpret, which is not a defect of the deployment. */
export const UNSUPPORTED_RULE = 'unknown';

/**
 * Rule id for the warning that a substitute was read for a missing file, such as `.env.example` for `.env`.
 * Other errors may stem from the substitute.
 */
export const SUBSTITUTE_FILE_RULE = 'stand-in';

/**
 * Rule id for the warning that a program reads a line differently from how it looks. Other errors may stem from
 * that line.
 */
export const LOOKALIKE_RULE = 'invisible-character';

/** Rule id for a field that Kubernetes refuses or drops. Other errors may stem from that field. */
export const INVALID_MANIFEST_RULE = 'invalid-manifest';

/** Rule id for the diagnostics that say which deployment of a folder is used, and which are not. */
export const CHOICE_RULE = 'chosen-deployment';

/** Whether a diagnostic is about how the input was read, rather than a finding of a lint rule. */
export function isAboutReading({ rule }: Diagnostic): boolean {
  return rule === undefined || rule === SUBSTITUTE_FILE_RULE || rule === CHOICE_RULE;
}

const MAX_FOUND_LENGTH = 120;

/** Collapses a text to one line and truncates it for display. */
function shorten(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim();
  return line.length <= MAX_FOUND_LENGTH ? line : `${line.slice(0, MAX_FOUND_LENGTH - 3)}...`;
}

function shownTextOf({ found = '', keywords, shown }: DiagnosticDetails): string {
  if (shown !== undefined) return shown;
  return isShownValue(found, keywords) ? found : '';
}

function add(
  problems: Problems,
  severity: Diagnostic['severity'],
  at: Position,
  message: string,
  details: DiagnosticDetails,
  hasLookalike?: true,
): void {
  const { expected = '', hint = '', rule, code, notChecked, quoted, choices } = details;
  const ruleField = rule === undefined ? {} : { rule };
  problems.push({
    severity,
    at,
    message,
    found: shorten(shownTextOf(details)),
    expected,
    hint,
    ...ruleField,
    ...(code && { code }),
    ...(notChecked && { notChecked }),
    ...(quoted && { quoted }),
    ...(choices && { choices }),
    ...(hasLookalike && { hasLookalike }),
  });
}

/** Adds an error. If the offending text has an invisible or lookalike character, the error names it. */
export function addError(
  problems: Problems,
  at: Position,
  message: string,
  details: DiagnosticDetails = {},
): void {
  const cause = findLookalike(details.found ?? details.shown ?? '');
  if (cause === null) add(problems, 'error', at, message, details);
  else {
    const { hint = '' } = details;
    // A question suggests a spelling, which would look the same as the text that was found.
    const otherHint = hint === '' || hint.endsWith('?') ? '' : `; if that is not enough, ${hint}`;
    const withCause = `${withoutFullStop(message)}. The text has ${cause.name}`;
    add(problems, 'error', at, withCause, { ...details, hint: cause.fix + otherHint }, true);
  }
}

/** Adds an error that ends with what Redis would print, which a simulated server logs as it exits. */
export function addRefusal(
  problems: Problems,
  at: Position,
  lead: string,
  quoted: string,
  details: DiagnosticDetails,
): void {
  addError(problems, at, `${lead} '${quoted}'`, { ...details, quoted });
}

/**
 * Warns if a program takes an invisible or lookalike character of `text` literally. `at` is where the text
 * starts, and `subject` names it without quoting it, since it may be a password. Returns whether it warned.
 */
export function warnOfLookalike(
  problems: Problems,
  at: Position,
  text: string,
  subject: string,
  program: string,
): boolean {
  const cause = findLookalike(text);
  if (cause === null) return false;
  addWarning(problems, at, `${subject} has ${cause.name}, which ${program} takes as part of it`, {
    hint: cause.fix,
    rule: LOOKALIKE_RULE,
  });
  return true;
}

/** Adds an error for a limit of sentinelsim, which says nothing about the deployment. `hint` is the way out. */
export function addLimit(
  problems: Problems,
  at: Position,
  subject: string,
  reason: string,
  details: DiagnosticDetails & { readonly hint: string },
): void {
  add(problems, 'error', at, `could not simulate ${subject}: ${reason}`, {
    ...details,
    rule: UNSUPPORTED_RULE,
  });
}

export function addWarning(
  problems: Problems,
  at: Position,
  message: string,
  details: DiagnosticDetails = {},
): void {
  add(problems, 'warning', at, message, details);
}

export function addNote(
  problems: Problems,
  at: Position,
  message: string,
  details: DiagnosticDetails = {},
): void {
  add(problems, 'note', at, message, details);
}

export function hasErrors(problems: Problems): boolean {
  return problems.some((problem) => problem.severity === 'error');
}

/**
 * Removes duplicates, which occur because a file or YAML anchor that several nodes share is parsed once per
 * node.
 */
export function uniqueDiagnostics(problems: readonly Diagnostic[]): readonly Diagnostic[] {
  return uniqBy(problems, (problem) => JSON.stringify(problem));
}

/** The warnings of {@link LOOKALIKE_RULE}, except on lines where an error already names the character. */
export function lookalikeWarnings(problems: readonly Diagnostic[]): readonly Diagnostic[] {
  const lineOf = ({ at }: Diagnostic) => `${at.file}:${at.line}`;
  const explained = new Set(problems.filter((problem) => problem.hasLookalike).map(lineOf));
  return problems.filter((problem) => problem.rule === LOOKALIKE_RULE && !explained.has(lineOf(problem)));
}

/** More errors than this mean a file of another kind, and nobody reads them. */
export const MAX_ERRORS = 200;

/** Builds an InputError from the errors so far, plus the warnings that may be their cause. */
export function toInputError(problems: Problems): InputError {
  const all = uniqueDiagnostics(problems);
  const errors = all.filter(({ severity }) => severity === 'error').slice(0, MAX_ERRORS);
  const causes = [
    ...all.filter(({ rule }) => rule === SUBSTITUTE_FILE_RULE || rule === CHOICE_RULE),
    ...all.filter(({ rule }) => rule === INVALID_MANIFEST_RULE).slice(0, MAX_ERRORS),
    ...lookalikeWarnings(all).slice(0, MAX_ERRORS),
  ];
  return new InputError([...errors, ...causes]);
}

/** Throws an InputError with all errors, if there are any. */
export function throwIfErrors(problems: Problems): void {
  if (hasErrors(problems)) throw toInputError(problems);
}

/** Returns line 1, column 1, for diagnostics about a whole file. */
export function fileStart(file: string): Position {
  return { file, line: 1, column: 1 };
}
