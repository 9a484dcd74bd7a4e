/** What `rehearse` and `shell` can do with the host's shell. */

import type { CommandResult } from './hostCommand.ts';
import type { LineOutput, LinePlan } from './lineObserver.ts';

export interface ScriptResult extends CommandResult {
  /** One entry for each call of `onLine`. */
  readonly lineOutputs: readonly LineOutput[];
}

export interface HostSession {
  cwd: string;
  onLine: NonNullable<LinePlan['onLine']>;
  export(name: string, value: string): void;
  runInput(input: string): Promise<ScriptResult>;
  runScript(
    path: string,
    text: string,
    args: readonly string[],
    plan: LinePlan,
    onEnd: () => void,
  ): Promise<ScriptResult>;
}
