import { loadLintContext } from '../../../src/analysis/check/loadLintContext.ts';
import { Revision } from '../../../src/analysis/repair/revision.ts';
import { tableRepairs } from '../../../src/input/lint/repairs/table.ts';
import { prepare } from '../../../src/input/load/prepare.ts';

/** A deployment before and after all repairs that can be written. None is simulated. */
export function withAllRepairs(path, options = {}) {
  const loadContext = () => loadLintContext(path, options);
  const before = new Revision(
    { loadContext, prepare: () => prepare(path, options), edits: 'all' },
    loadContext(),
  );
  return { before, after: before.withAll(tableRepairs(before.context)) };
}
