/** The two sides of a rollout. */

import type { PreparedRun } from '../../../../domain/scenario/preparedRun.ts';

export interface Version extends PreparedRun {
  /** The repository, if the change moves the deployment within it. Otherwise both folders stand for one place. */
  readonly root?: string;
}
