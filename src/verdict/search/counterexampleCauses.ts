/** Replays a counterexample of `sentinelsim test`, and finds the causes that concern the failed check. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { isThresholdName, THRESHOLDS } from '../../domain/scenario/thresholdTable.ts';
import { evidenceOfRun, type RunEvidence } from '../../explain/evidence.ts';
import { explanationOf } from '../../explain/explain.ts';
import type { Finding as Cause } from '../../explain/explanation.ts';
import { memoize } from '../../util/memoize.ts';
import type { Check } from './searchPlan.ts';
import type { Counterexample } from './searchTasks.ts';

const DOWNTIME_CAUSES: readonly Cause['kind'][] = ['no-failover', 'refused-writes', 'waited'];

/** Saving a run and reporting it share one replay. */
const evidenceOf = memoize(({ prepared, seed }: Counterexample) => evidenceOfRun(prepared, seed));

/** True if this kind of cause can explain a violation of the check. */
function isRelevant({ requirement, name }: Check, { kind, outcome }: Cause): boolean {
  const subject = requirement?.expectation.kind ?? '';
  if (isThresholdName(subject)) {
    const causes: readonly Cause['kind'][] = THRESHOLDS[subject].causes;
    return causes.includes(kind);
  }
  if (name === 'writes-go-on') return DOWNTIME_CAUSES.includes(kind);
  if (name === 'takes-over') return kind === 'no-failover';
  if (name === 'comes-back') return kind === 'oom-kill' || outcome === 'never-in-sync';
  return name === 'no-lost-write' || name === 'keeps-data'
    ? kind === 'lost-writes'
    : kind === 'no-failover' || kind === 'lost-writes';
}

/**
 * The causes that are relevant to a check. Reasons for a missing failover are left out if there was a failover,
 * unless a later outage lasts to the end of the run. A client's longest outage precedes its other ones.
 */
export function findRelevantCauses(
  check: Check,
  counterexample: Counterexample,
  loadFiles: RunEvidence['loadFiles'] = () => null,
): Cause[] {
  const all = explanationOf({ ...evidenceOf(counterexample), loadFiles }).findings;
  const isOvercome = ({ kind, at, until }: Cause) =>
    kind === 'no-failover' &&
    all.some((each) => each.kind === 'failover' && (until !== null || each.at >= at));
  return withLongestOutageFirst(all.filter((cause) => isRelevant(check, cause) && !isOvercome(cause)));
}

const isOutage = ({ kind }: Cause): boolean => kind === 'refused-writes' || kind === 'waited';

/** An outage that lasts to the end of the run counts as the longest. */
function withLongestOutageFirst(causes: Cause[]): Cause[] {
  const first = causes.find(isOutage);
  if (first === undefined) return causes;
  const lengthOf = ({ at, until }: Cause) => (until ?? Infinity) - at;
  const longest = causes
    .filter((each) => isOutage(each) && each.subject === first.subject)
    .reduce((a, b) => (lengthOf(b) > lengthOf(a) ? b : a));
  return causes.filter((each) => each !== longest).toSpliced(causes.indexOf(first), 0, longest);
}

export interface ExplainedCounterexample {
  readonly document: RunDocument;
  readonly causes: readonly Cause[];
}

export function explainCounterexample(
  check: Check,
  counterexample: Counterexample,
  loadFiles: RunEvidence['loadFiles'],
): ExplainedCounterexample {
  return {
    document: evidenceOf(counterexample).run!.document,
    causes: findRelevantCauses(check, counterexample, loadFiles),
  };
}
