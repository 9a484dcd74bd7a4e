import type { LoadOptions } from '../deployment/loadOptions.ts';
import type { Scenario } from './scenario.ts';

export interface PreparedRun {
  readonly scenario: Scenario;
  /** A deployment alone: the built-in failover test is played and judged step by step. */
  readonly isDeployment: boolean;
  readonly path: string;
  /** What was said beside the path. */
  readonly reading?: LoadOptions;
}

/** A scenario that was built in code, ready to run. */
export function preparedFrom(scenario: Scenario): PreparedRun {
  return { scenario, isDeployment: false, path: '' };
}
