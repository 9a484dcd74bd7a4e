/** The run result of a test, with what the code under test did. */
import { type LostWrite, summarizeLostWrites } from '../../../domain/runResult/lostWrites.ts';
import type { LostWrites, RunDocument } from '../../../domain/runResult/runDocument.ts';
import type { KnownFailure } from '../../../domain/verdict/verdict.ts';
import { notCheckedIn } from '../../../library/notCheckedIn.ts';
import type { ApplicationConnection } from './runtime/connectionLog.ts';
import type { RunningTest } from './runtime/context.ts';

/** The writes of the code on one host. A command, transaction or script that changed data counts as one. */
export interface ApplicationWrites {
  readonly name: string;
  readonly acked: number;
  /**
   * The acknowledged writes that never reached the present master's data. Null if that is unknown: there is no
   * single master, or its data comes from an AOF.
   */
  readonly lost: LostWrites | null;
}

/** `clients` has only the simulated clients of a scenario. */
export interface TestResult extends RunDocument {
  /** One entry for each host that opened a connection. */
  readonly apps: readonly ApplicationWrites[];
  /** What is not checked: parts of the input, and scripts that the run could not simulate. */
  readonly knownFailures: readonly KnownFailure[];
  /** Every connection that the code under test opened, in order. */
  readonly connections: readonly Readonly<ApplicationConnection>[];
}

export function lostWritesByHost(
  { writes }: RunningTest,
  document: RunDocument,
): Map<string, LostWrite[] | null> {
  return new Map([...writes.acknowledged].map(([name, acked]) => [name, writes.lostAmong(acked, document)]));
}

export function testResultOf(run: RunningTest & { readonly isPartOfSearch?: boolean }): TestResult {
  const document = run.simulation.document();
  const apps = [...lostWritesByHost(run, document)].map(([name, lost]) => ({
    name,
    acked: run.writes.acknowledged.get(name)!.length,
    lost: lost === null ? null : summarizeLostWrites(lost),
  }));
  return {
    ...document,
    apps,
    knownFailures: notCheckedIn(run.simulation, run.isPartOfSearch),
    connections: run.connections.map(({ record }) => ({ ...record })),
  };
}
