/** A run can meet a limit on lost writes only because no client wrote to the old master. */

import { unmeasuredLossText } from '../domain/metrics/splitBrain.ts';
import { RUN_RULES } from '../domain/verdict/acceptance.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';

export function unmeasuredLossFailures([oldMaster]: readonly string[]): KnownFailure[] {
  if (oldMaster === undefined) return [];
  const text = `There is split brain, and ${unmeasuredLossText(oldMaster)}. In a scenario, give a client "at: ${oldMaster}" and "followsMaster: true" (or "connect: ${oldMaster}", which needs no Sentinel).`;
  return [{ source: 'run', code: RUN_RULES.lossNotMeasured, text, allow: RUN_RULES.lossNotMeasured }];
}
