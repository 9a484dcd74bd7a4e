/**
 * The interface between a simulation and the in-memory shell. A command is a pure function from the answers
 * that it has received to its next request. So the state of a running script is plain data, and can be
 * snapshotted with the world.
 */

import type { Reply } from '../../../models/commands.ts';
import type { Transport } from '../../../models/process.ts';
import type { ContainerDefinition } from '../../domain/deployment/platforms/containerSetup.ts';
import type { ScriptGap } from '../../simulation/run/scriptAssumptions.ts';
import type { FileEntry } from './containerFiles.ts';

/** A command to run in a container: its main command, a hook or a probe. `POD_ADDRESS` is already replaced. */
export interface ScriptStart {
  readonly container: ContainerDefinition;
  readonly words: readonly string[];
  /** True for the main command, which is PID 1. */
  readonly isMain: boolean;
  readonly attachment?: ExecAttachment;
}

/** Set for a command that a user runs and waits for, as with `docker exec`. */
export interface ExecAttachment {
  readonly input: string;
  /** The programs that the caller runs itself, as it does servers, signals and missing programs. */
  readonly delegated: readonly string[];
}

export interface CommandOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** What a script waits for, with the kind of answer in the comment. */
export type ScriptRequest =
  /** `done`. May be infinite. */
  | { readonly do: 'sleep'; readonly durationUs: number }
  /** `time` */
  | { readonly do: 'now' }
  /** `names`: the addresses of a hostname, the hostnames of an address, or the container's own address or full name. */
  | { readonly do: 'resolve' | 'reverse'; readonly name: string }
  | { readonly do: 'own-address' | 'own-name' }
  /** `replies`. Connects, sends the commands (none for a port check) one by one, and closes. */
  | {
      readonly do: 'query';
      readonly host: string;
      readonly port: number;
      readonly commands: readonly (readonly string[])[];
      readonly connectTimeoutUs: number | null;
      readonly timeoutUs: number | null;
      readonly transport?: Transport;
      /** If set, the script ignores the lines of an `INFO` reply that lack this text. `|` separates alternatives. */
      readonly neededText?: string;
    }
  /** `entry`, `names` and `done`. For volumes that can change, and the container's own writable layer. */
  | { readonly do: 'read' | 'list'; readonly path: string }
  | { readonly do: 'write'; readonly path: string; readonly entry: FileEntry }
  /** `exited` when the server ends; `done` at once if it runs in the background. */
  | {
      readonly do: 'serve';
      readonly words: readonly string[];
      readonly folder: string;
      readonly input: string;
      readonly isRoot: boolean;
      /** `main` if it replaces PID 1 and so receives its signals. */
      readonly as: 'main' | 'child' | 'background';
    }
  /**
   * `exited`, with `server`, for the next background server that has ended and was not reported yet; `done`
   * after the time-out.
   */
  | { readonly do: 'wait-server'; readonly timeoutUs: number | null }
  /** `done`. The target is one server of this script, all servers of the container, or its PID 1. */
  | {
      readonly do: 'signal-server';
      readonly signal: 'TERM' | 'KILL';
      readonly server: number | 'all' | 'main';
    }
  /** Only with an attachment. `result`, or `done` if there is no such program. */
  | {
      readonly do: 'delegate';
      readonly words: readonly string[];
      readonly input: string;
      readonly environment: Readonly<Record<string, string>>;
      readonly isPiped: boolean;
      readonly isCondition: boolean;
      readonly timeoutUs: number | null;
    }
  /** `done`. The script goes on without something that is not simulated. */
  | ({ readonly do: 'skip' } & ScriptGap)
  /** The last step. `output` is the end of what the script printed; with an attachment, `result` has all of it. */
  | { readonly do: 'exit'; readonly status: number; readonly output: string; readonly result?: CommandOutput }
  /** The last step: the script needs something that is not simulated. */
  | ({ readonly do: 'unsimulated' } & ScriptGap);

export type ScriptAnswer =
  | { readonly kind: 'done' }
  | { readonly kind: 'time'; readonly wallUs: number }
  | { readonly kind: 'names'; readonly names: readonly string[] }
  | {
      readonly kind: 'replies';
      readonly replies: readonly Reply[];
      readonly failure: 'unresolvable' | 'refused' | 'unreachable' | 'closed' | 'timed-out' | null;
    }
  | { readonly kind: 'entry'; readonly entry: FileEntry | null }
  /** `server` is the number of `serve` requests that the script had made before this server's. */
  | { readonly kind: 'exited'; readonly status: number; readonly server?: number }
  | { readonly kind: 'result'; readonly result: CommandOutput; readonly tookUs: number }
  /** Answers a request with `trapsTerm` early, when SIGTERM arrives. */
  | { readonly kind: 'terminated' };

export interface ScriptStep {
  readonly request: ScriptRequest;
  /** True if SIGTERM interrupts this request, which is then a `sleep` or `wait-server`. */
  readonly trapsTerm: boolean;
  /**
   * True if SIGTERM is kept, and answers the next request with `trapsTerm`: a shell runs a trap only after its
   * foreground command. With neither flag, a script that is PID 1 ignores the signal.
   */
  readonly defersTerm?: boolean;
  /**
   * Set if the request comes from a child process that has the command's output open, and would outlive the
   * command. The requests of one child have the same number.
   */
  readonly child?: number;
  /** What the script has printed since the previous step. */
  readonly output?: string;
}

/** Returns the step that follows the answers. Synchronous and deterministic. */
export type NextScriptStep = (start: ScriptStart, answers: readonly ScriptAnswer[]) => ScriptStep;
