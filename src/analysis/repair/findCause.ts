/** Finds the cause of a failing run, by replaying it with one part of the world made ideal. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { PairedComparison } from '../../domain/metrics/pairedComparison.ts';
import { searchChanges } from '../../experiment/changeSearch.ts';
import type { LintFinding } from '../../input/lint/runRules.ts';
import {
  assumedVersionPartsOf,
  clientPartsOf,
  limitPartsOf,
  networkPartsOf,
  orderedStartOf,
  separatePartsOf,
  withoutReplicaMonitors,
  workloadPartsOf,
} from '../remedies/idealParts.ts';
import {
  announcedNamesOf,
  outlierRemediesOf,
  type Remedy,
  structuralRemediesOf,
  unreadyNamesOf,
} from '../remedies/remedies.ts';
import type { Revision } from '../remedies/revision.ts';
import type { TestRun } from '../search/replayRun.ts';
import type { Trials } from './trials.ts';

export interface FoundCause {
  /** Several only if none cures the run by itself. */
  readonly parts: readonly Remedy[];
  /** How many failing runs were replayed with them, and how many of those passed. */
  readonly replayed: number;
  readonly cured: number;
}

/** `threshold` must pass too, besides the built-in checks. */
type FailingRun = TestRun & { readonly threshold?: string };

/** Enough to confirm the cure of a race that is lost in about one run of five. */
const MAX_REPETITIONS = 20;
const MAX_OTHER_RUNS = 4;
/** Disk and memory can both be too small. A cure that needs more parts says little about any of them. */
const MAX_PARTS = 2;
const MAX_FAILED_SEARCHES = 2;

/** The sets of parts to replay. The more specific a part is, the earlier it comes. */
export function candidatesOf(revision: Revision): Remedy[][] {
  const { context } = revision;
  const { deployment } = revision.prepared()!.scenario;
  const unready = unreadyNamesOf(context);
  const structural = revision
    .read(() => structuralRemediesOf(context, deployment))
    .filter(({ at }) => unready.every((each) => each.at !== at));
  const singles = [
    ...workloadPartsOf(revision.findings()),
    ...withoutReplicaMonitors(context),
    ...separatePartsOf(deployment),
    ...unready,
    ...announcedNamesOf(deployment),
    ...networkPartsOf(deployment),
    ...structural,
    ...orderedStartOf(deployment),
    ...revision.read(() => outlierRemediesOf(context)),
  ];
  return [limitPartsOf(deployment), ...singles.map((each) => [each])].filter(({ length }) => length > 0);
}

/** A run is cured only if all its built-in checks pass. A change that clears some of them hides a symptom. */
async function fails(revision: Revision, run: FailingRun, trials: Trials): Promise<boolean> {
  const failed = await trials.failedChecks(revision, run);
  return (
    failed === null || failed.some((name) => name === run.threshold || run.plan.questions.includes(name))
  );
}

/**
 * Any change of timing lets some failing runs pass. So the same fault must fail less often with other seeds too, and
 * most failing runs of other faults must pass.
 */
async function confirmCure(
  before: Revision,
  after: Revision,
  run: FailingRun,
  trials: Trials,
): Promise<Omit<FoundCause, 'parts'> | null> {
  const others = trials.otherFailuresOf(run).slice(0, MAX_OTHER_RUNS);
  let [replayed, cured] = [0, 0];
  const replay = async (each: FailingRun): Promise<[number, number]> => {
    const [old, now] = [await fails(before, each, trials), await fails(after, each, trials)];
    replayed += Number(old);
    cured += Number(old && !now);
    return [Number(old), Number(now)];
  };
  for (const other of others) await replay(other);
  if (2 * cured < replayed) return null;
  const comparison = new PairedComparison();
  let stillFailing = 0;
  for (let repetition = 0; repetition <= MAX_REPETITIONS && !trials.isStopped; repetition++) {
    const [old, now] = await replay({ ...run, repetition });
    comparison.add(old, now);
    stillFailing += now;
    if (comparison.result === 'better') return { replayed, cured };
    if (stillFailing > comparison.better) break;
  }
  return null;
}

/** The search for the causes in one revision. Most failing runs share one, so those that are known come first. */
function causeSearchOf(revision: Revision, candidates: readonly Remedy[][]) {
  const all = candidates.flat();
  let failedSearches = 0;
  const revisions = new Map<string, Revision>();
  const known: FoundCause[] = [];
  const revisionOf = (parts: readonly Remedy[]): Revision => {
    const key = String(parts.map((each) => all.indexOf(each)));
    if (!revisions.has(key)) revisions.set(key, revision.withRemedies(parts));
    return revisions.get(key)!;
  };
  return async (run: FailingRun, trials: Trials): Promise<FoundCause | null> => {
    for (const cause of known) if (!(await fails(revisionOf(cause.parts), run, trials))) return cause;
    if (failedSearches >= MAX_FAILED_SEARCHES) return null;
    const { found } = await searchChanges<Remedy, boolean>(
      {
        candidates: () => candidates,
        judge: (parts) => fails(revisionOf(parts), run, trials),
        isGoal: (hasFailed) => !hasFailed,
        async confirm(parts) {
          if (parts.length > MAX_PARTS) return false;
          const evidence = await confirmCure(revision, revisionOf(parts), run, trials);
          if (evidence !== null) known.push({ ...evidence, parts });
          return evidence !== null;
        },
        isOver: () => trials.isStopped,
      },
      { changes: [], outcome: true },
    );
    if (found === null) failedSearches++;
    return found && known.at(-1)!;
  };
}

/** Revisions that differ only in where they write further repairs share their search. */
const searches = new WeakMap<Deployment, ReturnType<typeof causeSearchOf>>();

const clientPartsIn = ({ plan: { space } }: TestRun): Remedy[][] =>
  'base' in space ? clientPartsOf(space.base.scenario) : [];

/** Most ideal parts shorten any outage, so only the client is tried for a missed threshold. */
export const findSlowClient = (
  revision: Revision,
  run: FailingRun,
  trials: Trials,
): Promise<FoundCause | null> => causeSearchOf(revision, clientPartsIn(run))(run, trials);

/** Null unless the version is assumed, and the run passes on another. */
export function findDecidingVersion(
  revision: Revision,
  run: TestRun,
  trials: Trials,
): Promise<FoundCause | null> {
  const sets = assumedVersionPartsOf(revision.prepared()!.scenario.deployment).map((each) => [each]);
  return causeSearchOf(revision, sets)(run, trials);
}

/** Null if the run passes the built-in checks, or no part cures it. */
export async function findCause(
  revision: Revision,
  run: TestRun,
  trials: Trials,
): Promise<FoundCause | null> {
  const deployment = revision.prepared()?.scenario.deployment;
  if (deployment === undefined || !(await fails(revision, run, trials))) return null;
  if (!searches.has(deployment))
    searches.set(deployment, causeSearchOf(revision, [...clientPartsIn(run), ...candidatesOf(revision)]));
  return trials.withoutEventLimit(() => searches.get(deployment)!(run, trials));
}

/** The findings of `check` that concern the part, the most severe first. */
export function findingsAbout({ ideal }: Remedy, revision: Revision): LintFinding[] {
  return revision
    .findings()
    .filter(
      ({ rule, severity, causedBy }) => ideal?.rules.includes(rule.id) && severity !== 'note' && !causedBy,
    );
}
