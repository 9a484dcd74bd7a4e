/** The differences between two versions that no run shows, and that are not known to be irrelevant. */

import type { RolloutObstacle } from '../../../../domain/scenario/rolloutObstacle.ts';
import type { Position } from '../../../../util/parsing/diagnostic.ts';
import { type ChangedLines, lineAt } from '../changedLines.ts';

export interface UncheckedChange {
  /** A clause. It quotes no value that may be a secret. */
  readonly text: string;
  readonly at: readonly Position[];
}

/** Names those of the changed lines that can cause the obstacle, or else all. */
export function locateObstacle(
  { text, lines }: RolloutObstacle,
  changedLines: readonly ChangedLines[],
): UncheckedChange {
  const all = changedLines.flatMap(({ at }) => at);
  const matching = all.filter((at) => lines?.test(lineAt(at)));
  return { text, at: matching.length > 0 ? matching : all };
}
