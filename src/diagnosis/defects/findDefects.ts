/**
 * Finds the defects that cause the harm of a run. A suspect is a defect if replays without it do no harm,
 * with other seeds too, or if the state of the run proves it.
 */

import { failedServersOf, hasFailedStart } from '../../domain/metrics/failedServers.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { searchChangesSync } from '../../experiment/changeSearch.ts';
import type { FigureName } from '../../explain/figures.ts';
import { conditionNamed } from '../../simulation/conditions/writeConditions.ts';
import { isLeftDown } from '../../simulation/run/builtInChecks.ts';
import { memoize } from '../../util/memoize.ts';
import { isSameLine } from '../../util/parsing/diagnostic.ts';
import { withDeployment } from '../../verdict/search/replayRun.ts';
import { aimOf, CureTrials } from '../cure.ts';
import type { Harm } from '../harms.ts';
import { isSerious, mainConditionOf } from '../harms.ts';
import { clientPartsOf, partsOfFindings } from '../remedies/idealParts.ts';
import type { Remedy } from '../remedies/remedies.ts';
import type { Revision } from '../remedies/revision.ts';
import { revisionOfRun } from '../remedies/revisionOfRun.ts';
import type { ReplayedRun } from '../replay.ts';
import type { Defect, FoundDefects } from './defect.ts';
import { cureOf, defectOfFinding, NO_DEFECTS } from './defect.ts';
import type { Suspect } from './fileSuspects.ts';
import { type FileSuspects, suspectsIn } from './fileSuspects.ts';
import { layoutFindingOf } from './missingVotes.ts';
import { type ProvenDefect, provenDefectsOf } from './provenDefects.ts';
import { timelineSuspectsOf } from './timelineSuspects.ts';

export interface DefectSources {
  /** The files of the run, if the caller has them at hand, or has repaired them. */
  readonly revision?: Revision;
  /** The masters that have lost their data in a related run, such as a restart of their pod. */
  readonly emptiedMasters?: readonly string[];
}

/** The search ends after this many simulated events, but not before `MIN_REPLAYS` replays. */
const BUDGET_EVENTS = 2_000_000;
const MIN_REPLAYS = 12;

/**
 * The most ideal parts in a cure; with more, it says little about any. Two, since disk and memory can both be
 * too small.
 */
const MAX_IDEAL_PARTS = 2;

/** Harms for which no defect is searched, since almost any change lowers them a little. */
const LESSER_HARMS: readonly FigureName[] = ['failoverMs', 'falseFailovers', 'fullResyncs', 'readDowntimeMs'];

/** True if the harm is more than the settings lead one to expect. */
function mayHaveDefect(harm: Harm | undefined, run: ReplayedRun): harm is Harm {
  // In a rollout, a change would apply only to the old version.
  if (!harm?.needsFix || run.prepared.scenario.next !== undefined) return false;
  return !LESSER_HARMS.includes(harm.figure) && isSerious(aimOf(harm), run);
}

function clientSetsOf({ prepared }: ReplayedRun, suspects: FileSuspects): Suspect[][] {
  const suspectOf = (remedy: Remedy): Suspect => ({
    remedy,
    defect: { ...suspects.ofRemedy(remedy).defect, choice: 'client' },
  });
  return clientPartsOf(prepared.scenario).map((set) => set.map(suspectOf));
}

/** True if the timeline leaves no partition and no node down, so that the cluster should have recovered. */
function hasOnlyPassingFaults({ document, prepared, nextCrash }: ReplayedRun): boolean {
  const { deployment } = prepared.scenario;
  if (nextCrash()?.hasPartition) return false;
  return !document.final.some((view) => 'down' in view && isLeftDown(view.node, document, deployment));
}

/**
 * The sets to try after the real edits: ideal parts, client options and reverted choices. If a defect is
 * already proven, only the ideal parts that can confirm it.
 */
function* idealSetsOf(
  run: ReplayedRun,
  harm: Harm,
  suspects: FileSuspects,
  proven: Defect | undefined,
): Generator<Suspect[]> {
  const { document } = run;
  if (proven !== undefined) {
    const { rule = '', at } = proven;
    const sets = suspects.idealParts(
      (part) => part.ideal!.rules.includes(rule) || (at !== undefined && isSameLine(at, part.at)),
    );
    const confirming = ({ defect, ...suspect }: Suspect): Suspect => {
      const repairs = [...(defect.repairs ?? []), ...(proven.repairs ?? [])];
      return { ...suspect, defect: { ...defect, ...proven, repairs } };
    };
    return yield* sets.map((set) => set.map((each) => (each.defect.ideal ? confirming(each) : each)));
  }
  // Skip ideal parts after a failed start: one could replace the failing script, and be blamed for the harm.
  if (!failedServersOf(document).some((name) => hasFailedStart(document, name))) yield* suspects.idealParts();
  yield* clientSetsOf(run, suspects);
  const endsBadly = harm.figure === 'unsyncedReplicas' || writeDowntimeOf(document)?.isOpen;
  if (endsBadly && hasOnlyPassingFaults(run)) yield* suspects.reverts();
}

/** The sets of suspects to replay, the likeliest first. */
function* suspectSetsOf(
  run: ReplayedRun,
  harm: Harm,
  suspects: FileSuspects,
  proven: ProvenDefect | undefined,
): Generator<Suspect[]> {
  // A longer grace period hides no other defect, so it comes first.
  const grace = partsOfFindings(suspects.revision.findings()).find(({ ideal }) => ideal!.id === 'grace');
  if (grace && mayHaveDefect(harm, run)) yield [suspects.ofRemedy(grace)];
  const own = proven?.finding && suspects.ofFinding(proven.finding);
  // A suspect with a condition has the safe part of the finding's advice.
  const safeFix = own?.defect.condition === undefined ? {} : { fix: own.defect.fix };
  const named = own && { ...own, defect: { ...own.defect, ...proven!.defect, ...safeFix } };
  if (named) yield [named];
  if (harm.figure === 'downtimeMs' && harm.needsFix) {
    const isOfClient = conditionNamed(mainConditionOf(run)).isOfClient;
    if (isOfClient || !mayHaveDefect(harm, run)) return yield* clientSetsOf(run, suspects);
  }
  if (!mayHaveDefect(harm, run)) return;
  // If a proven defect has no repair to replay, skip the real edits: they could only hide it.
  for (const set of proven && !named ? [] : suspects.realEdits()) {
    const others = set.filter((each) => each !== own);
    if (others.length > 0) yield named ? [named, ...others] : others;
  }
  yield* idealSetsOf(run, harm, suspects, proven?.defect);
}

/** The first set that cures the run, without the suspects that it does not need. */
function firstCureOf(
  run: ReplayedRun,
  trials: CureTrials,
  suspects: FileSuspects,
  sets: Iterable<Suspect[]>,
  isWanted = (_: PreparedRun): boolean => true,
): FoundDefects | null {
  const known = new Map<string, PreparedRun | null>();
  let count = 0;
  const idOf = memoize((_change: object) => count++);
  const preparedOf = (set: readonly Suspect[]): PreparedRun | null => {
    const key = set.map(({ remedy, edits }) => idOf(remedy ?? edits!)).join();
    if (!known.has(key)) {
      const deployment = suspects.deploymentWithout(set);
      known.set(key, deployment && withDeployment(run.prepared, deployment));
    }
    return known.get(key)!;
  };
  const confirm = memoize((prepared: PreparedRun) => trials.confirm({ prepared }));
  const curing = new Set<Suspect>();
  const cures = (set: readonly Suspect[]): boolean | null => {
    const prepared = preparedOf(set);
    const isCured = prepared && trials.cures({ prepared }) && isWanted(prepared);
    if (isCured) for (const suspect of set) curing.add(suspect);
    return isCured;
  };
  const isCure = (set: readonly Suspect[]): boolean =>
    cures(set) === true && confirm(preparedOf(set)!) !== null;
  const { found } = searchChangesSync<Suspect, boolean>(
    {
      candidates: () => sets,
      judge: cures,
      isGoal: (isCured) => isCured,
      confirm: (set) =>
        set.filter(({ defect }) => defect.ideal).length <= MAX_IDEAL_PARTS &&
        confirm(preparedOf(set)!) !== null,
      isOver: () => trials.events > BUDGET_EVENTS && trials.count >= MIN_REPLAYS,
    },
    { changes: [], outcome: false },
  );
  if (found === null) return null;
  let needed = found.changes;
  // Minimize again, from the start of the set: the search removes suspects from the end, and returns the
  // whole set if other seeds refute the smaller one.
  for (const suspect of found.changes) {
    const rest = needed.filter((each) => each !== suspect);
    if (rest.length > 0 && isCure(rest)) needed = rest;
  }
  // Several changes can hide a defect that one of those which were dropped removes.
  const single = needed.length > 1 && [...curing].find((each) => !needed.includes(each) && isCure([each]));
  if (single) needed = [single];
  return { defects: needed.map(({ defect }) => defect), evidence: confirm(preparedOf(needed)!)! };
}

function replayedDefectsOf(
  run: ReplayedRun,
  harm: Harm,
  suspects: FileSuspects,
  proven: ProvenDefect | undefined,
): FoundDefects | null {
  const trials = new CureTrials(run, aimOf(harm));
  for (const { defect, prepared } of mayHaveDefect(harm, run) ? timelineSuspectsOf(run) : []) {
    const evidence = trials.cures({ prepared }) && trials.confirm({ prepared });
    if (evidence) return { defects: [defect], evidence };
  }
  const found = firstCureOf(run, trials, suspects, suspectSetsOf(run, harm, suspects, proven));
  const [defect, other] = found?.defects ?? [proven?.defect];
  if (defect === undefined || other !== undefined || !mayHaveDefect(harm, run)) return found;
  if (defect.edit === undefined)
    return firstCureOf(run, trials, suspects, suspects.ownEditsOf(defect)) ?? found;
  if (found === null) return null;
  // An edit can hide a better one: if it only lessens the harm, or cures it through another that it needs.
  const { prepared } = cureOf(found)!;
  const isBundle = suspects.needsOtherEdits(defect);
  if (!isBundle && !isSerious(aimOf(harm), trials.replayOf(prepared))) return found;
  const isBetter = (single: PreparedRun): boolean =>
    isBundle ? !trials.improves(single, prepared) : trials.improves(prepared, single);
  const singles = suspects.harmlessEdits().map((each) => [each]);
  return firstCureOf(run, trials, suspects, singles, isBetter) ?? found;
}

/** No replay can move a node to another host, so the count of the votes and replicas that remain must prove that defect. */
function withoutReplay(run: ReplayedRun, harm: Harm, suspects: FileSuspects): FoundDefects {
  const finding = harm.figure === 'downtimeMs' ? layoutFindingOf(run, suspects) : undefined;
  if (finding === undefined) return { defects: [], untried: suspects.untried() };
  return { defects: [defectOfFinding(finding)], evidence: 'proven' };
}

export function findDefects(
  run: ReplayedRun,
  harm: Harm | undefined,
  { revision = revisionOfRun(run.prepared), emptiedMasters = [] }: DefectSources = {},
): FoundDefects {
  const suspects = suspectsIn(revision);
  const [proven] = provenDefectsOf(run, harm, suspects, emptiedMasters);
  const canReplay = harm !== undefined && run.prepared.scenario.next === undefined;
  const replayed = canReplay ? replayedDefectsOf(run, harm, suspects, proven) : null;
  if (replayed !== null) return replayed;
  if (proven === undefined) return mayHaveDefect(harm, run) ? withoutReplay(run, harm, suspects) : NO_DEFECTS;
  const refuted = mayHaveDefect(harm, run) && proven.finding && suspects.ofFinding(proven.finding);
  if (!refuted) return { defects: [proven.defect], evidence: 'proven' };
  return { defects: [{ ...proven.defect, edit: refuted.defect.edit }], evidence: 'insufficient' };
}
