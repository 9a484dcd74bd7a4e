/** The surroundings of a command that a user waits for. The caller runs what the user is to see or be told of. */

import type { Invocation, SkippedCall } from '../container.ts';
import type { ScriptStart } from '../scriptSteps.ts';
import type { ExecResult } from '../shell/execResult.ts';
import { execResult } from '../shell/execResult.ts';
import { type LoopRun, loopKindOf } from '../shell/interpreter/commandUse.ts';
import type { Interpreter } from '../shell/interpreter/interpreter.ts';
import type { ShellProcess, ToolEntry } from '../shell/scriptHost.ts';
import { invocationOf } from '../shell/tools/processTools.ts';
import { FIRST_JOB_PID, LiveHost } from './liveHost.ts';

/** A user watches an endless loop for this many iterations. */
const WATCHED_ITERATIONS = 20;

export class AttachedHost extends LiveHost {
  readonly tools: readonly ToolEntry[];
  override readonly skipsCommands = false;
  readonly hasExactDates = true;
  readonly #iterations = new Map<LoopRun, number>();

  constructor(start: ScriptStart, onInterpreter: (interpreter: Interpreter) => void) {
    super(start, onInterpreter);
    this.tools = start.attachment!.delegated.map((name) => [
      name,
      (args, context, process) => this.serve(process, invocationOf([name, ...args], context, process)),
    ]);
  }

  async runMissing(process: ShellProcess, call: Invocation): Promise<ExecResult | null> {
    const { use, remainingUs } = process;
    const answer = await this.askAndWait({
      do: 'delegate',
      words: call.words,
      input: call.input,
      environment: Object.fromEntries(call.environment),
      isPiped: use.isPiped,
      isCondition: use.isCondition,
      timeoutUs: remainingUs === Infinity ? null : remainingUs,
    });
    if (answer.kind !== 'result') return null;
    this.elapsedUs += answer.tookUs;
    return { ...answer.result };
  }

  override async serve(process: ShellProcess, call: Invocation): Promise<ExecResult> {
    const result = await this.runMissing(process, call);
    return result ?? execResult('', 127, `${call.words[0]}: command not found\n`);
  }

  override async signal(process: ShellProcess, name: string, target: number | 'servers'): Promise<boolean> {
    if (target !== 'servers' && target >= FIRST_JOB_PID) return super.signal(process, name, target);
    const words = ['kill', name, String(target)];
    return (await this.serve(process, { ...process.call, words })).exitCode === 0;
  }

  override endsLoop(_: ShellProcess, run: LoopRun): boolean {
    const iterations = (this.#iterations.get(run) ?? 0) + 1;
    this.#iterations.set(run, iterations);
    return iterations > WATCHED_ITERATIONS && loopKindOf(run) === 'endless';
  }

  /** The caller has been asked for a missing program already. */
  override async unsimulated(reason: string, missing: Omit<SkippedCall, 'reason'> = {}): Promise<void> {
    if (missing.program === undefined || missing.option !== undefined)
      await this.askAndWait({ do: 'skip', reason });
  }
}
