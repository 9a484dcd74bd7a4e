/** Applies any selection of repairs to one revision, in a fixed order. */

import { uniqBy } from 'es-toolkit';
import { minimizeChanges } from '../../experiment/changeSearch.ts';
import { deploymentOf } from '../../lint/lintContext.ts';
import type { Repair, RepairCandidate } from '../../lint/repairs/repair.ts';
import { isUnsafeRepair, withRepair } from '../../lint/repairs/repair.ts';
import { revertRepairs } from '../../lint/repairs/reverts.ts';
import { tableRepairs } from '../../lint/repairs/table.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { memoize } from '../../util/memoize.ts';
import type { Revision } from './revision.ts';

export type SelectedRepairs = readonly RepairCandidate[];

export interface WithheldRepair {
  readonly repair: Repair;
  /** Follows "because". */
  readonly reason: string;
}

const has = (selection: SelectedRepairs, { key }: RepairCandidate): boolean =>
  selection.some((each) => each.key === key);

export const without = (selection: SelectedRepairs, { key }: RepairCandidate): SelectedRepairs =>
  selection.filter((each) => each.key !== key);

export class RepairSelector {
  readonly base: Revision;
  readonly table: SelectedRepairs;
  readonly reverts: SelectedRepairs;
  /** The rejected repairs, by the key of their candidate. */
  readonly withheld = new Map<string, WithheldRepair>();
  readonly #order: SelectedRepairs;
  readonly #allowsUnsafe: boolean;

  /** The repair as it would be without any other. */
  readonly planOf = memoize(({ plan }: RepairCandidate) => this.base.read(() => plan(this.base.context)));

  constructor(base: Revision, allowsUnsafe: boolean) {
    const { context, source } = base;
    this.base = base;
    this.#allowsUnsafe = allowsUnsafe;
    // More Sentinels come only with the quorum that suits them.
    this.table = tableRepairs(context).filter(({ key }) => !key.startsWith('add-sentinels '));
    this.reverts = base.read(() => revertRepairs(context));
    // Files cannot be edited once the deployment differs from them.
    const rankOf = (each: RepairCandidate) => Number(source.edits === 'files' || this.#worksInMemory(each));
    this.#order = [...this.reverts, ...this.table].sort((a, b) => rankOf(a) - rankOf(b));
  }

  /** `effective` leaves out the repairs that change nothing, cannot be written, or need a rejected one. */
  apply(selection: SelectedRepairs): { readonly revision: Revision; readonly effective: SelectedRepairs } {
    const effective: RepairCandidate[] = [];
    let revision = this.base;
    const ordered = [...this.#order.filter((each) => has(selection, each)), ...selection];
    for (const candidate of uniqBy(ordered, ({ key }) => key)) {
      const next = this.withheld.has(candidate.key) ? null : revision.with(candidate);
      const added = next?.repairs.slice(revision.repairs.length) ?? [];
      if (added.length === 0 || added.some((each) => this.withheld.has(each.candidate.key))) continue;
      if (!this.#allowsUnsafe && added.some(isUnsafeRepair)) continue;
      revision = next!;
      effective.push(candidate);
    }
    return { revision, effective };
  }

  /** Whether a repair that could be tried in memory cannot be written to the files. */
  get hasUnwritable(): boolean {
    return this.#order.some(
      (each) => this.planOf(each) !== null && this.#worksInMemory(each) && this.base.with(each) === null,
    );
  }

  #worksInMemory(candidate: RepairCandidate): boolean {
    const repair = this.planOf(candidate);
    return repair === null || withRepair(deploymentOf(this.base.context), repair) !== null;
  }

  revisionOf(selection: SelectedRepairs): Revision {
    return this.apply(selection).revision;
  }

  /** Adds the repairs that the wanted findings name, also for findings that those repairs reveal. */
  withRepairsOf(selection: SelectedRepairs, isWanted: (finding: LintFinding) => boolean): SelectedRepairs {
    const revision = this.revisionOf(selection);
    const isSafe = ({ plan, needs }: RepairCandidate): boolean =>
      !revision.read(() => plan(revision.context))?.steps?.length && needs.every(isSafe);
    const added = revision
      .findings()
      .filter(isWanted)
      // A note does not justify a step on the running cluster.
      .flatMap(({ repairs, severity }) => repairs.filter((each) => severity !== 'note' || isSafe(each)))
      .filter((each) => !has(selection, each));
    return added.length === 0 ? selection : this.withRepairsOf([...selection, ...added], isWanted);
  }

  /** Adds reverts of the settings at which wanted findings point, where that ends all findings of their rule and cause. */
  withRevertsFor(start: SelectedRepairs, isWanted: (finding: LintFinding) => boolean): SelectedRepairs {
    let selection = start;
    for (const { rule, cause, at } of this.base.findings().filter(isWanted)) {
      const isReported = (each: SelectedRepairs) =>
        this.revisionOf(each)
          .findings()
          .some((finding) => finding.rule === rule && finding.cause === cause && finding.severity !== 'note');
      if (!isReported(selection)) continue;
      const revert = this.reverts.find((each) => {
        const place = this.planOf(each)?.at;
        return place?.file === at.file && place.line === at.line && !isReported([...selection, each]);
      });
      if (revert !== undefined) selection = [...selection, revert];
    }
    return selection;
  }

  /** Drops each repair without which the rest is still enough, the most intrusive first. */
  async minimize(
    start: SelectedRepairs,
    isEnough: (revision: Revision) => Promise<boolean>,
  ): Promise<SelectedRepairs> {
    const selection = this.apply(start).effective;
    const unsafe = selection.filter((each) => this.planOf(each)?.steps?.length);
    const order = new Set([...selection, ...unsafe].reverse());
    return this.apply(await minimizeChanges(selection, (rest) => isEnough(this.revisionOf(rest)), order))
      .effective;
  }

  withhold(selection: SelectedRepairs, { key }: RepairCandidate, reason: string): void {
    const upToIt = selection.slice(0, selection.findIndex((each) => each.key === key) + 1);
    this.withheld.set(key, { repair: this.revisionOf(upToIt).repairs.at(-1)!, reason });
  }
}
