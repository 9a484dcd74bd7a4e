/**
 * The host runs one command at a time, so a background job runs at once. A redis-cli that it leaves waiting, as with
 * `DEBUG SLEEP` or `SUBSCRIBE`, goes on in the simulation.
 */
import type { CliCall } from '../../../../models/client/redisCli.ts';
import type { DockerHost } from './dockerHost.ts';
import type { CommandResult } from './shell/hostCommand.ts';

/** A job that takes longer would have overlapped with the commands after it. */
const INSTANT_MS = 2_000;

export interface BackgroundJob {
  readonly status: number;
  readonly waitingCalls: readonly CliCall[];
}

export async function runInBackground(
  host: DockerHost,
  run: () => Promise<CommandResult>,
): Promise<BackgroundJob> {
  const { runtime, records, onCliWaiting: outer } = host;
  const [fromMs, recordCount] = [runtime.nowMs, records.length];
  const waitingCalls: CliCall[] = [];
  let firstWaiting = Infinity;
  host.onCliWaiting = (call) => {
    waitingCalls.push(call);
    firstWaiting = Math.min(firstWaiting, records.length);
  };
  const { exitCode } = await run().finally(() => {
    host.onCliWaiting = outer;
  });
  const isOutOfOrder = records
    .slice(recordCount)
    .some(
      ({ index, atMs, exchanges, disrupted }) =>
        index > firstWaiting || (atMs - fromMs > INSTANT_MS && exchanges.length + disrupted.length > 0),
    );
  if (isOutOfOrder) host.notSimulated('a background job beside other commands', 'state');
  else host.notFollowed('the timing and output of a background job may differ', 'detail');
  return { status: waitingCalls.length > 0 ? 0 : exitCode, waitingCalls };
}
