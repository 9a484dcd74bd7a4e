/**
 * Lists the suspects of a deployment: possible defects, each with the change that removes it in a replay. A
 * change is a real edit of the files, or an ideal part, which only a simulation can have (such as an
 * unlimited disk).
 */

import { uniqBy } from 'es-toolkit';
import { NOT_CHECKED_RULE } from '../../domain/deployment/allowedRules.ts';
import { saferAlternativeTo } from '../../domain/deployment/changes/tradeOffs.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podsOf } from '../../domain/deployment/platforms/pods.ts';
import { isTopologyWithTimeline } from '../../domain/scenario/preparedRun.ts';
import type { RepairCandidate } from '../../lint/repairs/repair.ts';
import { repairClause } from '../../lint/repairs/repair.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { breaksLinks, losesData } from '../../lint/runRules.ts';
import { lazy, memoize } from '../../util/memoize.ts';
import { capitalize, joinSentences } from '../../util/text/format.ts';
import { isAboutApplication } from '../../verdict/check/reportOrder.ts';
import {
  limitPartsOf,
  networkPartsOf,
  orderedStartOf,
  partsOfFindings,
  separatePartsOf,
  withoutReplicaMonitors,
} from '../remedies/idealParts.ts';
import { proxyPartsOf } from '../remedies/proxyRemedies.ts';
import type { Remedy } from '../remedies/remedies.ts';
import {
  announcedNamesOf,
  outlierRemediesOf,
  plainRemediesOf,
  revertRemediesOf,
  unreadyNamesOf,
} from '../remedies/remedies.ts';
import type { Revision } from '../remedies/revision.ts';
import { RepairSelector } from '../remedies/selection.ts';
import type { Defect } from './defect.ts';
import { defectOfFinding } from './defect.ts';

export interface Suspect {
  readonly defect: Defect;
  /** The change that removes the defect. If absent, the replay applies `edits`. */
  readonly remedy?: Remedy;
  readonly edits?: readonly RepairCandidate[];
}

/** Findings that are not simulated for these reasons cannot explain any run. */
const HARMLESS_IN_RUNS: readonly string[] = ['harmless', 'needs-attacker'];
/** The most choices of the user that are reverted, one at a time. Each costs a replay. */
const MAX_REVERTS = 12;

const isReported = ({ severity, rule, causedBy }: LintFinding): boolean =>
  severity !== 'note' && causedBy === undefined && rule.id !== NOT_CHECKED_RULE;

const sharesRepair = (a: readonly RepairCandidate[], b: readonly RepairCandidate[] = []): boolean =>
  a.some(({ key }) => b.some((each) => each.key === key));

const isTradeOff = ({ edits = [] }: Suspect): boolean => edits.some((each) => each.isTradeOff);

const countsInTopologyWithTimeline = (finding: LintFinding): boolean =>
  (finding.severity === 'error' || breaksLinks(finding)) && !losesData(finding);

const oneSetEach = (suspects: readonly Suspect[]): Suspect[][] => suspects.map((each) => [each]);

/** An edit that opens the nodes to everyone only shows where the defect is. The Fix is the safe alternative. */
function withSafeFix(defect: Defect): Defect {
  const safer = defect.move?.setting === 'protected-mode' ? saferAlternativeTo(defect.move) : undefined;
  if (safer === undefined) return defect;
  const { edit: _, move: __, remark: ___, ...rest } = defect;
  return { ...rest, fix: capitalize(safer), condition: 'without protected mode' };
}

export class FileSuspects {
  readonly revision: Revision;
  readonly #deployment: Deployment;
  readonly #isTopologyWithTimeline: boolean;
  readonly #selector = lazy(() => new RepairSelector(this.revision.withEditsInMemory(), true));

  /** The revision must be one that can be simulated. */
  constructor(revision: Revision) {
    this.revision = revision;
    this.#isTopologyWithTimeline = isTopologyWithTimeline(revision.prepared()!);
    this.#deployment = revision.prepared()!.scenario.deployment;
  }

  readonly findings = lazy((): LintFinding[] => {
    const { revision } = this;
    return revision
      .findings()
      .filter((each) => isReported(each) && !isAboutApplication(each, revision.context))
      .filter((each) => !this.#isTopologyWithTimeline || countsInTopologyWithTimeline(each));
  });

  readonly #plainRemedies = lazy((): Remedy[] => {
    const { revision } = this;
    return this.#isTopologyWithTimeline
      ? []
      : revision.read(() => plainRemediesOf(revision.context, this.#deployment));
  });

  /** Null if the suspects cannot be removed together. */
  deploymentWithout(suspects: readonly Suspect[]): Deployment | null {
    const edited = this.#selector().revisionOf(suspects.flatMap(({ edits = [] }) => edits));
    const remedies = suspects.flatMap(({ remedy }) => remedy ?? []);
    return edited.withRemedies(remedies).prepared()?.scenario.deployment ?? null;
  }

  #takes(step: 'new-nodes' | 'new-addresses', candidate: RepairCandidate): boolean {
    return this.#selector().planOf(candidate)?.steps?.includes(step) === true;
  }

  #editsOf(finding: LintFinding): readonly RepairCandidate[] {
    const { repairs } = finding;
    // Repairs that add nodes are only an alternative, so they are used only if the others have no effect.
    const edits = repairs.filter((each) => !this.#takes('new-nodes', each));
    if (repairs.length > 0) return this.#selector().apply(edits).effective.length > 0 ? edits : repairs;
    if (finding.severity !== 'error' && finding.consequence === undefined) return [];
    return this.#selector().withRevertsFor([], (each) => each === finding);
  }

  /** Null if the edits change nothing, or leave nothing to simulate. */
  #withEdits(defect: Defect, edits: readonly RepairCandidate[]): Suspect | null {
    const { revision, effective } = this.#selector().apply(edits);
    if (effective.length === 0 || revision.prepared() === null) return null;
    // Only the applied repairs tell: after more Sentinels are added, the quorum may need no change.
    const applied = revision.repairs.slice(this.revision.repairs.length);
    const move = applied.find((each) => each.move)?.move;
    return { edits, defect: { ...defect, move, edit: joinSentences(applied.map(repairClause)) } };
  }

  needsOtherEdits({ repairs = [] }: Defect): boolean {
    return repairs.some(({ needs }) => needs.some((each) => this.#selector().planOf(each) !== null));
  }

  /** The repairs that `check` has for a defect, in place of its ideal part or its general advice. */
  ownEditsOf({ ideal: _, condition: __, ...defect }: Defect): Suspect[][] {
    const repairs = uniqBy(defect.repairs ?? [], ({ key }) => key);
    const suspects = repairs.flatMap((each) => this.#withEdits(defect, [each]) ?? []);
    return oneSetEach(suspects.filter((each) => withSafeFix(each.defect).edit !== undefined));
  }

  /** Null if the finding has no repair that can be replayed. */
  readonly ofFinding = memoize((finding: LintFinding): Suspect | null => {
    const edits = this.#editsOf(finding);
    const edited = this.#withEdits(defectOfFinding(finding), edits);
    const move = edited?.defect.move;
    const choice = finding.severity === 'warning' ? move?.setting : undefined;
    const setting = edits.find((each) => each.reverts !== undefined)?.reverts;
    const defect = { ...defectOfFinding(finding), move, choice, setting };
    const remedies = this.#plainRemedies().filter(
      ({ repairs, rules }) =>
        sharesRepair(finding.repairs, repairs) && rules?.includes(finding.rule.id) !== false,
    );
    // Prefer a remedy to edits: it needs no file to be written or read again. But it cannot add the nodes
    // that an edit depends on.
    const isCovered = (edit: RepairCandidate): boolean =>
      sharesRepair([edit], remedies[0]!.repairs) &&
      !edit.needs.some((each) => this.#takes('new-nodes', each));
    if (remedies.length === 1 && edits.every(isCovered))
      return { defect: { ...defect, edit: repairClause(remedies[0]!) }, remedy: remedies[0]! };
    return edited && { edits, defect: withSafeFix({ ...defect, edit: edited.defect.edit }) };
  });

  /**
   * The suspect for a remedy. If a lint finding reports the same ideal part, its more specific text is used.
   */
  ofRemedy(remedy: Remedy): Suspect {
    const { cause, at, ideal, move, steps, setting, repairs } = remedy;
    const findings = this.revision
      .findings()
      .filter((each) => isReported(each) && ideal?.rules.includes(each.rule.id));
    const own = { cause, at, fix: repairClause(remedy) };
    const defect = {
      ...(findings.length > 0 ? defectOfFinding(findings[0]!) : own),
      ideal,
      move,
      steps,
      setting,
      choice: setting === undefined ? move?.setting : undefined,
      ...(ideal ? { condition: ideal.condition } : { edit: own.fix }),
      repairs: [...repairs, ...findings.flatMap((each) => each.repairs)],
    };
    return { defect: withSafeFix(defect), remedy };
  }

  readonly #ofFindings = lazy((): Suspect[] => this.findings().flatMap((each) => this.ofFinding(each) ?? []));

  /** The suspects for lint errors. Every set includes them, since an error can hide a second defect. */
  readonly #errors = lazy((): Suspect[] =>
    this.findings().flatMap((each) => (each.severity === 'error' && this.ofFinding(each)) || []),
  );

  #ofRemedies(remedies: readonly Remedy[]): Suspect[] {
    return remedies
      .filter(
        ({ repairs }) => !this.#ofFindings().some(({ defect }) => sharesRepair(repairs, defect.repairs)),
      )
      .map((each) => this.ofRemedy(each));
  }

  #withErrors(sets: readonly (readonly Suspect[])[]): Suspect[][] {
    return sets.filter(({ length }) => length > 0).map((set) => [...new Set([...this.#errors(), ...set])]);
  }

  readonly #plain = lazy((): Suspect[] => this.#ofRemedies(this.#plainRemedies()));

  /** On pods, a remedy without repairs is tried separately, since it can also break the pods' first start. */
  #isSeparate({ defect }: Suspect): boolean {
    return podsOf(this.#deployment).size > 0 && defect.repairs!.length === 0;
  }

  /** The real edits that do no harm together. New addresses also remove other defects, so they come last. */
  harmlessEdits(): Suspect[] {
    const isBroad = ({ edits = [] }: Suspect): boolean =>
      edits.some((each) => this.#takes('new-addresses', each));
    return [
      ...this.#ofFindings().filter((each) => !isTradeOff(each)),
      ...this.#plain().filter((each) => !this.#isSeparate(each)),
    ].sort((a, b) => Number(isBroad(a)) - Number(isBroad(b)));
  }

  /** Sets of suspects that real edits remove, the likeliest first. Each set is in that order too. */
  *realEdits(): Generator<Suspect[]> {
    const { revision } = this;
    const { context } = revision;
    const deployment = this.#deployment;
    const harmless = this.harmlessEdits();
    const separate = this.#plain().filter((each) => this.#isSeparate(each));
    const tradeOffs = this.#ofFindings().filter((each) => isTradeOff(each) && !this.#errors().includes(each));
    yield* this.#withErrors([this.#errors(), harmless, ...oneSetEach(tradeOffs)]);
    if (tradeOffs.length > 0) yield* this.#withErrors([[...harmless, ...tradeOffs]]);
    const others = [
      ...proxyPartsOf(deployment).filter(({ ideal }) => ideal === undefined),
      ...announcedNamesOf(deployment),
      ...(context.draft.chart === undefined ? [] : unreadyNamesOf(context)),
      ...revision.read(() => outlierRemediesOf(context)),
    ];
    yield* this.#withErrors(oneSetEach([...separate, ...this.#ofRemedies(others)]));
    if (separate.length > 0) yield* this.#withErrors([[...harmless, ...separate]]);
  }

  /** Sets of ideal parts. The more specific a part is, the earlier it comes. */
  idealParts(isWanted: (part: Remedy) => boolean = () => true): Suspect[][] {
    const deployment = this.#deployment;
    const suspectsOf = (parts: readonly Remedy[]): Suspect[] =>
      parts.filter((each) => each.ideal && isWanted(each)).map((each) => this.ofRemedy(each));
    const separate = [
      ...partsOfFindings(this.revision.findings()),
      ...withoutReplicaMonitors(this.revision.context),
      ...separatePartsOf(deployment),
      ...networkPartsOf(deployment),
      ...orderedStartOf(deployment),
    ];
    return this.#withErrors([suspectsOf(limitPartsOf(deployment)), ...oneSetEach(suspectsOf(separate))]);
  }

  /** The findings for which no set has a change. */
  untried(): LintFinding[] {
    const covered = this.idealParts().flatMap((set) =>
      set.flatMap(({ defect }) => defect.ideal?.rules ?? []),
    );
    return this.findings()
      .filter(({ rule }) => !('notSimulated' in rule && HARMLESS_IN_RUNS.includes(rule.notSimulated)))
      .filter((each) => this.ofFinding(each) === null && !covered.includes(each.rule.id));
  }

  /** Sets that each revert one choice of the user: a setting, or the scripts of some nodes. */
  *reverts(): Generator<Suspect[]> {
    const { revision } = this;
    if (this.#isTopologyWithTimeline) return;
    const remedies = revision.read(() => revertRemediesOf(revision.context, this.#deployment));
    yield* this.#withErrors(oneSetEach(remedies.slice(0, MAX_REVERTS).map((each) => this.ofRemedy(each))));
  }
}

export const suspectsIn = memoize((revision: Revision) => new FileSuspects(revision));
