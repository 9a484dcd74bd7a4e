/** Finds the values of `--vary` that may have been meant in another unit. */
import { warnIfMeantAsBits } from '../../../domain/scenario/unitWarnings.ts';
import { formatDiagnostic } from '../../../util/parsing/diagnostic.ts';
import { addWarning, type Problems } from '../../../util/parsing/problems.ts';
import type { Dimension } from './dimensions.ts';
import { scaleOf } from './valueRange.ts';

/** These are usually given in bytes. */
const SMALL_SIZES = ['value-size', 'key-memory'];

export function unitWarningsOf(dimensions: readonly Dimension[]): string[] {
  const problems: Problems = [];
  for (const settings of dimensions) {
    const values = settings.flatMap((each) => each.value.split('..').map((value) => ({ ...each, value })));
    const bare = values.filter((each) => scaleOf(each)?.unit === 'bytes' && Number(each.value) > 0);
    const [first] = bare;
    if (first !== undefined && !(SMALL_SIZES.includes(first.name) && bare.length === values.length))
      addWarning(
        problems,
        first.valueAt,
        `${first.value} has no unit, so it is read as bytes; give each size its own, as in ${first.value}mb`,
      );
    for (const each of values)
      if (scaleOf(each)?.unit === 'bytes/s') warnIfMeantAsBits(each.value, each.valueAt, problems);
  }
  return problems.map((each) => formatDiagnostic(each));
}
