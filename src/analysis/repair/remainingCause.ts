/** The cause of a failure that no repair has removed. */

import { podsOf } from '../../domain/deployment/platforms/pods.ts';
import { isInApplication } from '../../input/compose/applicationErrors.ts';
import { BLOCKER_RULES } from '../../input/lint/failoverBlockers.ts';
import { isStartError } from '../../input/lint/findingOutcome.ts';
import { allServicesOf } from '../../input/lint/lintContext.ts';
import { repairSentence } from '../../input/lint/repairs/repair.ts';
import { defectOf, fixOutsideCheck, type LintFinding } from '../../input/lint/runRules.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { firstOfEach } from '../../util/sorted.ts';
import { symptomsOfCounterexample } from '../diagnosis/symptoms.ts';
import { findingFor, type RunSymptom } from '../explain/findingFor.ts';
import { interruptedLoadOf } from '../pods/interruptedLoad.ts';
import type { Remedy } from '../remedies/remedies.ts';
import type { Revision } from '../remedies/revision.ts';
import type { RecordedSearch } from '../search/recordedSearch.ts';
import type { Counterexample } from '../search/searchTasks.ts';
import { failedWorstFirst } from '../verdict/faultSummary.ts';
import { type FoundCause, findCause, findingsAbout, findSlowClient } from './findCause.ts';
import type { Trials } from './trials.ts';

export interface Defect {
  readonly cause: string;
  readonly at: Position;
  /** Whole sentences. */
  readonly fix: string;
}

export interface RemainingCause {
  /** Several only if the failure needs all their fixes. */
  readonly defects: readonly Defect[];
  /** The replays that show it, or `files` if those rule out a start or any failover. Null if it merely fits the symptoms. */
  readonly evidence: FoundCause | 'files' | null;
}

const defectOfFinding = (finding: LintFinding): Defect => ({
  cause: defectOf(finding),
  at: finding.at,
  fix: fixOutsideCheck(finding),
});

export const blocksEveryFailover = (
  { severity, rule }: LintFinding,
  { figures }: RecordedSearch['summary'],
): boolean => figures.promotionMs === null && severity === 'error' && BLOCKER_RULES.includes(rule);

function interruptedLoadIn({ prepared, seed }: Counterexample): Defect | null {
  const { deployment } = prepared.scenario;
  const problem =
    podsOf(deployment).size === 0
      ? null
      : interruptedLoadOf(simulate(prepared, seed).document.events, deployment);
  return problem && { cause: problem.why, at: problem.at, fix: problem.fix };
}

/** The run or a finding may know more than the part that has cured the run. */
export function defectOfPart(part: Remedy, revision: Revision, run?: Counterexample): Defect {
  const [finding] = findingsAbout(part, revision);
  return (
    (run && part.ideal?.id === 'probes' ? interruptedLoadIn(run) : null) ??
    (finding ? defectOfFinding(finding) : { cause: part.cause, at: part.at, fix: repairSentence(part) })
  );
}

/** `findings` are those that the repairs have left. Without `trials`, nothing is replayed. */
export async function remainingCauseOf(
  { plan, summary }: RecordedSearch,
  revision: Revision,
  findings: readonly LintFinding[],
  trials: Trials | null,
): Promise<RemainingCause | null> {
  const { context } = revision;
  const ofNodes = findings.filter(
    (each) => !isStartError(each) || !isInApplication(each.at, allServicesOf(context)),
  );
  const fitting = (symptoms: readonly RunSymptom[]) => findingFor(symptoms, ofNodes, context)?.finding;
  const startError = fitting([{ outcome: 'cannot-start', defects: ['no-sentinel'] }]);
  if (startError) return { defects: [defectOfFinding(startError)], evidence: 'files' };
  const failed = failedWorstFirst(summary.findings).flatMap(({ check, counterexample: run }) =>
    run ? { check, run } : [],
  );
  for (const { check, run } of failed) {
    const failing = { plan, index: run.index };
    const evidence =
      trials &&
      ((await findCause(revision, failing, trials)) ??
        (check.requirement &&
          (await findSlowClient(revision, { ...failing, threshold: check.name }, trials))));
    if (evidence)
      return { defects: evidence.parts.map((part) => defectOfPart(part, revision, run)), evidence };
  }
  const [first] = failed;
  const suspect = first && fitting(symptomsOfCounterexample(first.check, first.run));
  if (suspect && blocksEveryFailover(suspect, summary)) {
    const blockers = firstOfEach(
      [suspect, ...ofNodes.filter((each) => blocksEveryFailover(each, summary))],
      ({ rule }) => rule,
    );
    // Of several, no run has shown which one this failure is due to.
    return { defects: blockers.map(defectOfFinding), evidence: blockers.length === 1 ? 'files' : null };
  }
  const defect = (first && interruptedLoadIn(first.run)) ?? (suspect && defectOfFinding(suspect));
  return defect ? { defects: [defect], evidence: null } : null;
}
