import { deploymentSource, Revision } from '../../../src/diagnosis/remedies/revision.ts';
import { RepairSelector } from '../../../src/diagnosis/remedies/selection.ts';
import { tableRepairs } from '../../../src/lint/repairs/table.ts';

/** A deployment before and after all repairs that can be written, or those of `ids`. None is simulated. */
export function withAllRepairs(path, options = {}, { ids = undefined, allowsUnsafe = true } = {}) {
  const source = deploymentSource(path, options);
  const before = new Revision(source, source.loadContext());
  return {
    before,
    after: new RepairSelector(before, allowsUnsafe).revisionOf(tableRepairs(before.context, ids)),
  };
}
