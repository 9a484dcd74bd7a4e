/** What the steps of a runbook did. */

import type { RdbRestore } from './console/dataFiles.ts';
import type { ClusterSnapshot } from './host/containers/clusterSnapshot.ts';
import type { CommandRecord } from './host/dockerHost.ts';
import type { SimulationGap } from './host/gaps.ts';
import type { RunbookStep } from './parser/runbook.ts';

/** One executed statement of a step, with its output and the commands that it ran. */
export interface LineResult {
  /** Line number in the runbook. */
  readonly line: number;
  readonly text: string;
  /** The whole statement, which may span several lines. */
  readonly source: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly records: readonly CommandRecord[];
  readonly gaps: readonly SimulationGap[];
  /** The volumes and bind mounts that had servers' data when the statement ended. */
  readonly keptData: readonly string[];
  /** The names of the shell's variables when the statement started. */
  readonly variables: ReadonlySet<string>;
}

/** The result of running one step, or in a script one uninterrupted part of it. */
export interface StepRun {
  readonly step: RunbookStep;
  readonly lineResults: readonly LineResult[];
  /** The shell's exit status and error output if it ended in this step. */
  readonly exitCode: number;
  readonly stderr: string;
  /** The cluster before the step, right after it, and after the pause before the next step. */
  readonly before: ClusterSnapshot;
  readonly after: ClusterSnapshot;
  readonly afterPause: ClusterSnapshot;
  /** The state that the cluster would reach if nothing else were done. */
  readonly eventual: ClusterSnapshot;
  readonly restorations: readonly RdbRestore[];
  /** Time of the first `+switch-master` since the step began, in ms. Null if there was none. */
  readonly switchedMs: number | null;
  /** True if the step cleaned up, and the cluster was then started again. */
  readonly isRestarted: boolean;
  /** How many `docker compose up` commands had run by the end of the step. */
  readonly composeStartCount: number;
}
