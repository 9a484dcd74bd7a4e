/** What the built-in failover test finds out. */
import type { RunDocument } from '../../domain/document/runDocument.ts';

/** One step, with its verdict: null when there is nothing to judge. */
export interface StepVerdict {
  readonly text: string;
  readonly verdict: boolean | null;
  /** What was observed, in a few words; empty when the verdict says it all. */
  readonly detail: string;
}

/** The test of one master. Times in ms after time zero. */
export interface MasterVerdict {
  /** As its Sentinels call it. */
  readonly name: string;
  /** The server that crashes. */
  readonly master: string;
  /** Without Sentinels there is nobody who could replace it. */
  readonly isWatched: boolean;
  /** All that have its data, itself too. */
  readonly servers: readonly string[];
  /** The application that writes to whoever is the master. */
  readonly client: string;
  readonly crashAt: number;
  /** When it is started again. */
  readonly backAt: number;
  readonly endAt: number;
  /** Who took over while it was away, and how long after the crash. */
  readonly heir: string | null;
  readonly tookMs: number | null;
  /** Some of the test data was acknowledged before the crash. */
  readonly isWritable: boolean;
  /** How much of the test data was acknowledged and is gone. */
  readonly missing: number;
  readonly steps: readonly StepVerdict[];
}

/** Nobody can write before the old master is back. */
export function isWaitingForReturn(run: RunDocument, { client, backAt }: MasterVerdict): boolean {
  const gaps = run.clients.find(({ name }) => name === client)?.gaps ?? [];
  return gaps.some(([from, to]) => from < backAt && to > backAt);
}
