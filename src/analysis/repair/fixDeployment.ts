/** Chooses what `check --fix` writes: the repairs of the findings, and those that the test then still needs. */

import { NOT_CHECKED_RULE } from '../../domain/deployment/allowedRules.ts';
import { fixFlagFor } from '../../input/edit/writeOperation.ts';
import type { LintContext } from '../../input/lint/lintContext.ts';
import type { Repair, RepairCandidate } from '../../input/lint/repairs/repair.ts';
import { tableRepairs } from '../../input/lint/repairs/table.ts';
import type { LintFinding } from '../../input/lint/runRules.ts';
import { memoize } from '../../util/memoize.ts';
import { firstOfEach } from '../../util/sorted.ts';
import { titleOf } from '../search/searchPlan.ts';
import type { FoundRepairs } from './findRepairs.ts';
import { findRepairs } from './findRepairs.ts';
import type { Revision } from './revision.ts';
import { failedChecksOf, regressionsOf, type Trials } from './trials.ts';

export interface FixOutcome {
  readonly revision: Revision;
  /** The repairs that were left out, each with the reason. */
  readonly withheld: readonly { readonly repair: Repair; readonly harm: string }[];
}

type FindingsOf = (revision: Revision) => readonly LintFinding[];

const isError = ({ severity }: LintFinding): boolean => severity === 'error';

/** In the order of the table. A note does not justify a step on the running cluster. */
function repairsOf(revision: Revision, findings: readonly LintFinding[]): RepairCandidate[] {
  const isSafe = ({ plan, needs }: RepairCandidate): boolean =>
    !revision.read(() => plan(revision.context))?.steps?.length && needs.every(isSafe);
  const keys = findings.flatMap(({ repairs, severity }) =>
    repairs.filter((each) => severity !== 'note' || isSafe(each)).map(({ key }) => key),
  );
  return tableRepairs(revision.context).filter(({ key }) => keys.includes(key));
}

/** Applies the repairs of all findings, also of those that earlier repairs reveal. Each is applied at most once. */
function applyFindings(
  base: Revision,
  findingsOf: FindingsOf,
  excluded: Iterable<string>,
): Map<RepairCandidate, Revision> {
  const [steps, done] = [new Map<RepairCandidate, Revision>(), new Set(excluded)];
  for (let current = base; ; ) {
    const candidate = repairsOf(current, findingsOf(current)).find(
      (each) => !done.has(each.key) && (current.with(each) ?? current) !== current,
    );
    if (candidate === undefined) return steps;
    current = current.with(candidate)!;
    steps.set(candidate, current);
    done.add(candidate.key);
  }
}

/** An error of `check`, or input that is not checked, that `before` does not have. Errors that stop a run hide others. */
function newFinding(before: Revision, after: Revision, findingsOf: FindingsOf): string | undefined {
  if (before.prepared() === null) return undefined;
  const idsOf = (each: Revision) =>
    findingsOf(each).flatMap((finding) =>
      isError(finding) || finding.rule.id === NOT_CHECKED_RULE ? (finding.allowId ?? finding.rule.id) : [],
    );
  const id = idsOf(after).find((each) => !idsOf(before).includes(each));
  return id !== undefined
    ? `check would report ${id}`
    : after.prepared() === null
      ? 'the files could not be simulated'
      : undefined;
}

/** Failing runs are slow, so the whole test runs only if its first failure does not lead to a complete fix. */
async function findFurtherRepairs(revision: Revision, trials: Trials): Promise<FoundRepairs | null> {
  const first = await trials.test(revision, true);
  if (first === null || failedChecksOf(first).length === 0) return null;
  const found = await findRepairs(revision, first, trials);
  if (found !== null && failedChecksOf(found.result).length === 0) return found;
  const whole = (await trials.test(revision))!;
  return found === null && failedChecksOf(whole).length === failedChecksOf(first).length
    ? null
    : findRepairs(revision, whole, trials);
}

const furtherRepairsOf = memoize((trials: Trials) =>
  memoize((revision: Revision) => findFurtherRepairs(revision, trials)),
);

async function fixOnce(base: Revision, findingsOf: FindingsOf, trials: Trials): Promise<FixOutcome> {
  const withheld = new Map<string, FixOutcome['withheld'][number]>();
  for (;;) {
    const steps = [...applyFindings(base, findingsOf, withheld.keys())];
    const linted = steps.at(-1)?.[1] ?? base;
    // Files that could not be simulated are compared with the first revision that can.
    const reference =
      [base, ...steps.map(([, each]) => each)].find((each) => each.prepared() !== null) ?? linted;
    const later = steps.filter(([, { repairs }]) => repairs.length > reference.repairs.length);
    let harm = newFinding(reference, linted, findingsOf);
    let isHarmful = async (each: Revision): Promise<boolean> =>
      newFinding(reference, each, findingsOf) === harm;
    if (harm === undefined) {
      const found = await furtherRepairsOf(trials)(linted);
      const objection = found === null ? undefined : newFinding(linted, found.revision, findingsOf);
      if (objection !== undefined)
        withheld.set('search', { repair: found!.revision.repairs.at(-1)!, harm: objection });
      const { revision, result } =
        found !== null && objection === undefined
          ? found
          : { revision: linted, result: await trials.test(linted) };
      const [check] =
        result === null || failedChecksOf(result).length === 0 || trials.isStopped
          ? []
          : regressionsOf((await trials.test(reference))!, result);
      if (check === undefined) return { revision, withheld: [...withheld.values()] };
      const { check: failed, counterexample } = result!.summary.findings.find(
        (each) => each.check.name === check,
      )!;
      const run = { plan: result!.plan, index: counterexample!.index };
      harm = `"${titleOf(failed)}" would fail`;
      isHarmful = async (each) => (await trials.failedChecks(each, run))?.includes(check) === true;
    }
    while (later.length > 1 && (await isHarmful(later.at(-2)![1]))) later.pop();
    const [culprit, { repairs }] = later.at(-1)!;
    withheld.set(culprit.key, { repair: repairs.at(-1)!, harm });
  }
}

/** The repairs that a finding announces, but whose edits did not have the intended effect. */
function unwritableIn(revision: Revision, findingsOf: FindingsOf): FixOutcome['withheld'] {
  const { context, source } = revision;
  // Without what it needs, a repair can be bad advice, such as a quorum of 1.
  const nextRepairOf = ({ needs, plan }: RepairCandidate): Repair | null =>
    needs.map(nextRepairOf).find((each) => each !== null) ?? plan(context);
  return repairsOf(revision, findingsOf(revision)).flatMap((candidate) => {
    const [flag, repair] = revision.read(
      () => [fixFlagFor(context, [candidate]), nextRepairOf(candidate)] as const,
    );
    const isAnnounced = flag === '--fix' || (flag !== null && source.edits === 'all');
    return isAnnounced && repair !== null && revision.with(candidate) === null
      ? { repair, harm: 'these files need an edit by hand' }
      : [];
  });
}

/** A repair that the search chose may lead to further findings. */
const MAX_PASSES = 4;

/** Repeats until nothing changes, so that a second `--fix` has nothing to do. */
export async function fixDeployment(
  base: Revision,
  lint: (context: LintContext) => readonly LintFinding[],
  trials: Trials,
): Promise<FixOutcome> {
  const findingsOf = memoize((each: Revision) => each.read(() => lint(each.context)));
  let outcome: FixOutcome = { revision: base, withheld: [] };
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    const { revision } = outcome;
    outcome = await fixOnce(revision, findingsOf, trials);
    if (outcome.revision === revision) break;
  }
  const withheld = [...outcome.withheld, ...unwritableIn(outcome.revision, findingsOf)];
  return { ...outcome, withheld: firstOfEach(withheld, ({ repair }) => repair.text) };
}
