/** Runs a health check or a job in a copy of its container, and tells whether it succeeds. */

import type { Container, StartResult } from '../../platforms/containers/container.ts';
import { startContainers } from '../../platforms/containers/start.ts';
import { scriptCommand } from '../../util/text/shellCommand.ts';

/** `why` completes "depends_on waits for db to be healthy, but …". */
export type DependencyOutcome = 'met' | 'unknown' | { readonly why: string };

/** Enough for replicas to sync, and for Sentinels to find them and each other. */
const SETTLING_S = 30;

export function runBeside(
  container: Container,
  words: readonly string[],
  running: readonly Container[],
): StartResult {
  const { placement, call } = container;
  const probe = {
    ...container,
    placement: { ...placement, service: '', needs: [], isRestarted: false },
    call: { ...call, words: ['sh', '-c', `sleep ${SETTLING_S}; ${scriptCommand(words)}`] },
  };
  const copies = [...running, probe].map(({ trialVariables: _, ...each }) => ({
    ...each,
    files: { ...each.files, written: new Map(each.files.written) },
  }));
  return startContainers(copies).at(-1)!;
}

export function outcomeOfRun({ failure, skipped = [] }: StartResult, subject: string): DependencyOutcome {
  if (failure?.why === 'ended' && failure.status === 0)
    return skipped.every(({ query }) => query !== undefined) ? 'met' : 'unknown';
  if (skipped.length > 0) return 'unknown';
  if (failure === null || (failure.why === 'endless' && failure.awaited?.container))
    return { why: `${subject} never ends` };
  // The real image may have more files and programs, and the real network more hosts.
  if (
    failure.why !== 'ended' ||
    failure.awaited?.container === null ||
    /not found|no such file/i.test(failure.message)
  )
    return 'unknown';
  return { why: `${subject} exits with status ${failure.status}` };
}
