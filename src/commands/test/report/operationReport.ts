/** What `test` says about the worst operation that the cluster has not survived. */

import { operationsJson } from '../../../cli/operationText.ts';
import { fileText } from '../../../cli/positionText.ts';
import type { OperationAdvice } from '../../../diagnosis/repair/adviseOnOperations.ts';
import type { OperationResults } from '../../../experiment/runner/operationRuns.ts';
import { fileStart } from '../../../util/parsing/problems.ts';

export interface OperationReport extends OperationResults {
  /** Set if a failure is reported. `replay` is null if its run could not be saved. */
  readonly failure?: OperationAdvice & { readonly state: string; readonly replay: string | null };
}

export function operationFields(report: OperationReport): object {
  const { failure } = report;
  const defects = failure?.defects.length ? failure.defects : failure?.cause.defects;
  const repairs = defects?.map(({ cause = null, fix, edit = fix, at = fileStart('') }) => ({
    cause,
    fix: edit,
    file: fileText(at.file),
    line: at.line,
  }));
  return {
    operations: operationsJson(report),
    ...(failure && {
      operationAdvice: {
        repairs,
        isTried: failure.defects.length > 0 && failure.defects.every(({ edit }) => edit !== undefined),
        replay: failure.replay,
      },
    }),
  };
}
