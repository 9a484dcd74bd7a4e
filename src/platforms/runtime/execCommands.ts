import { KILLED_STATUS } from '../../engine/controller.ts';
import type { World } from '../../engine/world.ts';
import type { ContainerIndex } from './containerIndex.ts';
import type { AnyContainer, AttachedCommand, ContainerNotice, UserCommand } from './containerRuntime.ts';
import {
  type Attached,
  type ContainerScript,
  type ContainerState,
  containerStateOf,
  runtimeStateOf,
  setRuntimeTimer,
} from './runtimeState.ts';
import { PROGRAM_START_US, type ScriptRunner } from './scriptRunner.ts';
import type { StartContext } from './serverStart.ts';

/** The kubelet's `runtimeRequestTimeout`, which it adds to the time-out of a probe. */
const RUNTIME_REQUEST_US = 120_000_000;

export class ExecCommands {
  readonly #world: World;
  readonly #index: ContainerIndex;
  readonly #runner: ScriptRunner;
  readonly #notify: (notice: ContainerNotice) => void;

  constructor(
    { world, index }: StartContext,
    runner: ScriptRunner,
    notify: (notice: ContainerNotice) => void,
  ) {
    this.#world = world;
    this.#index = index;
    this.#runner = runner;
    this.#notify = notify;
  }

  #stateOf(container: string): ContainerState {
    return containerStateOf(this.#world, container);
  }

  exec(container: string, words: readonly string[], timeoutUs: number | null): number {
    const script = this.#begin(container, words, timeoutUs);
    if (typeof script === 'number') return script;
    this.#runner.resumeIn(PROGRAM_START_US, script, null);
    return script.id;
  }

  cancel(id: number): void {
    const script = runtimeStateOf(this.#world).scripts.get(id);
    if (script !== undefined) this.#runner.cancel(script);
  }

  attach(container: AnyContainer, command: UserCommand): AttachedCommand {
    const outside = typeof container === 'string' ? null : container;
    const name = outside?.name ?? (container as string);
    const attached: Attached = { command, outside, output: '', end: null };
    const script = this.#runner.create(name, command.words, false, attached);
    const { starts } = this.#stateOf(name);
    this.#runner.resumeIn(0, script, null);
    return {
      get request() {
        return attached.end === null ? (script.step?.request ?? null) : null;
      },
      get end() {
        return attached.end;
      },
      answer: (answer) => {
        this.#runner.resume(script, answer);
        const hasLostContainer =
          outside === null && (!this.#stateOf(name).isRunning || this.#stateOf(name).starts !== starts);
        if (hasLostContainer) this.end(script, KILLED_STATUS);
      },
      interrupt: (status) => this.end(script, status),
    };
  }

  probeTcp(container: string, port: number, timeoutUs: number): number {
    const script = this.#begin(container, [], timeoutUs);
    if (typeof script === 'number') return script;
    const request = {
      do: 'query',
      host: script.address,
      port,
      commands: [],
      connectTimeoutUs: null,
      timeoutUs: null,
    } as const;
    script.step = { request, trapsTerm: false };
    this.#runner.answer(script);
    return script.id;
  }

  /** Returns only the id if the result is known at once. */
  #begin(container: string, words: readonly string[], timeoutUs: number | null): ContainerScript | number {
    const { isRunning } = this.#stateOf(container);
    if (!isRunning || !this.#index.containers.has(container)) {
      const id = ++runtimeStateOf(this.#world).lastId;
      this.#notify({
        kind: 'exec-ended',
        container,
        id,
        status: isRunning ? 0 : KILLED_STATUS,
        isTimedOut: false,
        output: '',
      });
      return id;
    }
    const script = this.#runner.create(container, words, false);
    if (timeoutUs !== null) setRuntimeTimer(this.#world, timeoutUs, { kind: 'time-out', script: script.id });
    return script;
  }

  end(script: ContainerScript, status: number, output = '', isTimedOut = script.orphan !== null): void {
    this.#runner.cancel(script);
    if (script.attached !== null) {
      script.attached.end ??= { stdout: script.attached.output, stderr: '', exitCode: status };
      return;
    }
    this.#notify({
      kind: 'exec-ended',
      container: script.container,
      id: script.id,
      status,
      isTimedOut,
      output,
    });
  }

  /** containerd kills only the command's own process, and then waits until its children have closed the output. */
  timeOut(script: ContainerScript): void {
    const child = script.step?.child;
    if (child === undefined || script.orphan !== null) {
      this.end(script, KILLED_STATUS, '', true);
      return;
    }
    script.orphan = child;
    setRuntimeTimer(this.#world, RUNTIME_REQUEST_US, { kind: 'time-out', script: script.id });
  }
}
