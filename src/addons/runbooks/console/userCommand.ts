/** Runs a command in a container while a user waits, as `docker exec` and `kubectl exec` do. */
import type { CommandOutput, ScriptRequest } from '../../../platforms/containers/scriptSteps.ts';
import {
  type AnyContainer,
  runtimeOf,
  type UserCommand,
} from '../../../platforms/runtime/containerRuntime.ts';
import type { ContainerSpec, DockerDaemon } from './dockerDaemon.ts';

/** The user presses Ctrl-C after this time. */
const PATIENCE_US = 600_000_000;
const INTERRUPTED_STATUS = 130;

export type DelegatedCall = Extract<ScriptRequest, { do: 'delegate' }>;

export interface CommandCaller {
  /** The time until the caller is ended by `timeout`. */
  readonly remainingUs: number;
  /** Null if the container has no such program. */
  run(call: DelegatedCall): Promise<CommandOutput | null>;
  /** Told of each part of the command that is not simulated. `mayChangeState` unless only its output is unknown. */
  skip(reason: string, mayChangeState: boolean): void;
}

export async function runUserCommand(
  daemon: DockerDaemon<ContainerSpec>,
  container: AnyContainer,
  command: UserCommand,
  caller: CommandCaller,
): Promise<CommandOutput> {
  const { simulation } = daemon;
  const { world } = simulation.cluster;
  const attached = runtimeOf(world).attach(container, command);
  const untilUs = world.nowUs + Math.min(caller.remainingUs, PATIENCE_US);
  while (attached.end === null) {
    const { request } = attached;
    const fromUs = world.nowUs;
    daemon.refreshFiles();
    if (request?.do === 'skip') {
      caller.skip(request.reason, true);
      attached.answer({ kind: 'done' });
    } else if (request?.do === 'delegate' && fromUs < untilUs) {
      const leftUs = caller.remainingUs === Infinity ? Infinity : untilUs - fromUs;
      const timeoutUs = Math.min(request.timeoutUs ?? Infinity, leftUs);
      const result = await caller.run({ ...request, timeoutUs: timeoutUs === Infinity ? null : timeoutUs });
      attached.answer(
        result === null ? { kind: 'done' } : { kind: 'result', result, tookUs: world.nowUs - fromUs },
      );
    } else if (request?.do === 'sleep' && request.durationUs === Infinity) {
      caller.skip('it runs until it is interrupted', false);
      attached.interrupt(INTERRUPTED_STATUS);
    } else if (request?.do === 'delegate' || world.nextUs > untilUs || !simulation.step()) {
      daemon.advance(Math.max(0, untilUs - world.nowUs));
      if (caller.remainingUs > PATIENCE_US) caller.skip('it is still running after 10 min', true);
      attached.interrupt(INTERRUPTED_STATUS);
    }
  }
  daemon.advance(0);
  const { unsimulated, ...output } = attached.end;
  if (unsimulated !== undefined) caller.skip(unsimulated, true);
  return output;
}
