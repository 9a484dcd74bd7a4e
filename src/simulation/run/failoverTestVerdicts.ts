/** The result types of the built-in failover test. */
import type { RunDocument } from '../../domain/runResult/runDocument.ts';

/** One step of the test. `verdict` is null if there was nothing to check. */
export interface StepVerdict {
  readonly text: string;
  readonly verdict: boolean | null;
  /** A short description of what was observed. Empty if the verdict needs no detail. */
  readonly detail: string;
  /** Set if the step is about the client behind this proxy. */
  readonly proxy?: string;
}

/** The test result for one master. Times are in ms after time zero. */
export interface MasterVerdict {
  /** The master name in the Sentinels' configuration. */
  readonly name: string;
  /** The server that crashes. */
  readonly master: string;
  /** Set if the master's whole pod is killed. `backAt` is then the time at which the new pod is created. */
  readonly isPod?: true;
  /** True if Sentinels monitor the master. Otherwise no failover is possible. */
  readonly isWatched: boolean;
  /** The master and all its replicas. */
  readonly servers: readonly string[];
  /** The name of the test's client, which writes to the current master. */
  readonly client: string;
  readonly crashAt: number;
  /** When the crashed server is started again. */
  readonly backAt: number;
  readonly endAt: number;
  /**
   * The replica that was promoted while the master was down, or null. `tookMs` is the time from the crash to
   * the promotion.
   */
  readonly heir: string | null;
  readonly tookMs: number | null;
  /** True if any test data was acknowledged before the crash. */
  readonly isWritable: boolean;
  /** The number of test keys that were acknowledged and then lost. */
  readonly missing: number;
  readonly steps: readonly StepVerdict[];
}

/** True if the test's client could not write until the old master was restarted. */
export function isDownUntilRestart(run: RunDocument, { client, backAt }: MasterVerdict): boolean {
  const gaps = run.clients.find(({ name }) => name === client)?.gaps ?? [];
  return gaps.some(([from, to]) => from < backAt && to > backAt);
}
