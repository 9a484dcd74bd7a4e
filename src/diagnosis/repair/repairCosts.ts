/** Measures what repairs cost: the worst figures of `test` that they worsen. */

import { uniqBy } from 'es-toolkit';
import type { LintFinding } from '../../lint/runRules.ts';
import { formatBytes, formatDowntime, formatNumber } from '../../util/text/format.ts';
import type { SearchSummary } from '../../verdict/search/search.ts';
import type { Revision } from '../remedies/revision.ts';

/** By the name of the check that measures it. */
const FIGURES = {
  'lost-writes': { figure: 'lostWrites', label: 'lost writes', format: formatNumber },
  'takes-over': { figure: 'downtimeMs', label: 'write downtime', format: formatDowntime },
  'second-master': { figure: 'splitBrainMs', label: 'split brain', format: formatDowntime },
  'comes-back': { figure: 'timeToSyncMs', label: 'time to sync', format: formatDowntime },
};

const LOST_LOAD = { figure: 'lostLoadBytes', label: 'lost load', format: formatBytes };

export interface RepairCost {
  readonly figure: string;
  readonly before: number;
  readonly after: number;
  readonly text: string;
}

/** Empty if the figure was not measured twice, or if rounding hides the difference. */
function costOf(
  { figure, label, format }: typeof LOST_LOAD,
  before: number | undefined,
  after: number | undefined,
): RepairCost[] {
  if (before === undefined || after === undefined || after <= before || format(after) === format(before))
    return [];
  return [{ figure, before, after, text: `${label} from ${format(before)} to ${format(after)}` }];
}

export function repairCostsOf(before: SearchSummary, after: SearchSummary): RepairCost[] {
  const worstOf = ({ findings }: SearchSummary, name: string) => {
    const { verdict, worst } = findings.find(({ check }) => check.name === name) ?? {};
    // The figures of a failed check leave out the runs that failed it.
    return verdict === 'held' && !worst?.isOpen ? worst?.value : undefined;
  };
  return [
    ...Object.entries(FIGURES).flatMap(([name, figure]) =>
      costOf(figure, worstOf(before, name), worstOf(after, name)),
    ),
    ...costOf(LOST_LOAD, before.figures.lostLoad?.bytes, after.figures.lostLoad?.bytes),
  ];
}

/** The findings that `check` has only after the repairs, one for each rule. */
export function newFindingsOf(before: Revision, after: Revision): LintFinding[] {
  const severeOf = (each: Revision) => each.findings().filter(({ severity }) => severity !== 'note');
  return uniqBy(severeOf(after), ({ rule }) => rule.id).filter(
    ({ rule }) => !severeOf(before).some((each) => each.rule === rule),
  );
}
