/** An unread file or an unknown image may start Sentinels and replicas, so their absence is no finding. */

import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { addLimit, type Problems, toInputError } from '../../util/parsing/problems.ts';

/** The rules that count nodes, or that depend on their roles. */
const REFUTABLE_RULE =
  /^(?:no-(?:sentinel|replica|anti-affinity)|single-|quorum-|majority-|min-replicas-too-high|master-not-found|failover-test-fails|setting-without-effect|client-not-following|data-loss-on-restart)/;

const unknownSourceIn = (problems: readonly Diagnostic[]): Diagnostic | undefined =>
  problems.find(({ code }) => code === 'unknown-roles');

export const isRefutable = (rule: string, problems: readonly Diagnostic[]): boolean =>
  REFUTABLE_RULE.test(rule) && unknownSourceIn(problems) !== undefined;

/** @throws InputError with that file or image, in place of the errors that it may refute. */
export function rejectUnknownRoles(problems: Problems): void {
  if (!problems.some(({ severity, rule = '' }) => severity === 'error' && isRefutable(rule, problems)))
    return;
  const { at, message, hint } = unknownSourceIn(problems)!;
  const limits: Problems = [];
  addLimit(limits, at, 'this deployment', message, { hint });
  throw toInputError(limits);
}
