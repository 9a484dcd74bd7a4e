/**
 * The surroundings of a script in a running simulation. Each need becomes a request. Only one process of the
 * script runs at a time, and it runs until it waits.
 */

import type { ScriptGap } from '../../../simulation/run/scriptAssumptions.ts';
import {
  type Container,
  type Invocation,
  type SkippedCall,
  startedServerOf,
  subjectOfCall,
} from '../container.ts';
import { hasProgram } from '../images/imagePrograms.ts';
import { imageFromName } from '../images/knownImages.ts';
import { baseName } from '../programs.ts';
import type { ScriptAnswer, ScriptRequest, ScriptStart, ScriptStep } from '../scriptSteps.ts';
import type { ExecResult } from '../shell/execResult.ts';
import { execResult } from '../shell/execResult.ts';
import type { LoopRun } from '../shell/interpreter/commandUse.ts';
import { isAnyOpen } from '../shell/interpreter/inheritedOutputs.ts';
import { type Interpreter, onStatement } from '../shell/interpreter/interpreter.ts';
import { launcherOf } from '../shell/interpreter/shellProcess.ts';
import type { QueryOutcome, ScriptHost, ScriptQuery, ShellProcess } from '../shell/scriptHost.ts';
import { isDaemon } from '../startedConfig.ts';
import { LiveFileView } from './liveFiles.ts';

/** Statements between two waits, after which a script counts as endless. */
const MAX_STATEMENTS = 10_000;
export const FIRST_JOB_PID = 100;

interface Waiter {
  readonly untilUs: number;
  readonly isOver: () => boolean;
  readonly resume: () => void;
}

interface LiveJob {
  readonly process: ShellProcess;
  status: number | null;
  isReported: boolean;
}

/** A server that the script watches while it does other things. */
interface WatchedServer {
  readonly process: ShellProcess;
  readonly isMain: boolean;
  status: number | null;
}

function containerOf({ container, words, attachment }: ScriptStart, { files }: LiveFileView): Container {
  const { name, machine, hostname, environment, workingFolder, isRoot } = container;
  const image = imageFromName(container.image);
  const empty = new Map<never, never>();
  return {
    placement: {
      name,
      service: name,
      machine,
      addresses: [],
      extraHosts: empty,
      published: empty,
      version: image.server,
      needs: [],
      isRestarted: true,
    },
    hostname,
    address: '',
    fullName: hostname,
    hosts: empty,
    isAlpine: image.isAlpine,
    installed: `${container.installed}\n${container.command.join(' ')}`,
    files,
    build: [],
    call: {
      words,
      environment: new Map([...image.environment, ...Object.entries(environment)]),
      folder: workingFolder,
      isRoot,
      input: attachment?.input ?? '',
    },
  };
}

export class LiveHost implements ScriptHost {
  container: Container;
  readonly skipsCommands: boolean = true;
  /** Why the script first went on without a command. */
  skipped: ScriptGap | null = null;
  elapsedUs = 0;
  /** What the script has printed since this was last emptied. */
  output = '';
  readonly #start: ScriptStart;
  #launcher: ShellProcess | undefined;
  readonly #files: LiveFileView;
  readonly #onInterpreter: (interpreter: Interpreter) => void;
  readonly #requests: { readonly step: ScriptStep; readonly resume: (answer: ScriptAnswer) => void }[] = [];
  #waiters: Waiter[] = [];
  readonly #jobs = new Map<number, LiveJob>();
  readonly #servers = new Map<number, WatchedServer>();
  #serveRequests = 0;
  #children = 0;
  #lastChild: ShellProcess | null = null;
  #statements = 0;
  /** True while PID 1 is in `wait`, which a trapped signal interrupts. */
  #isMainWaiting = false;
  #hasTerm = false;
  /** Whether the simulation may be keeping a SIGTERM for the script. */
  #mayHaveTerm = false;

  constructor(start: ScriptStart, onInterpreter: (interpreter: Interpreter) => void) {
    this.#files = new LiveFileView(start.container, (request) => this.#ask(request));
    this.#onInterpreter = onInterpreter;
    this.container = containerOf(start, this.#files);
    this.#start = start;
  }

  /** Created at first use, when a subclass has set its tools. */
  get launcher(): ShellProcess {
    this.#launcher ??= launcherOf(this, this.#start.isMain);
    return this.#launcher;
  }

  /** The request for which the script waits. Null if a process was resumed instead, and has to run first. */
  pendingStep(): ScriptStep | null {
    if (this.#requests.length > 0) return this.#requests[0]!.step;
    const ready = this.#waiters.find(({ untilUs, isOver }) => untilUs <= this.elapsedUs || isOver());
    this.#waiters = this.#waiters.filter((waiter) => waiter !== ready);
    if (ready === undefined) this.#passTime();
    else ready.resume();
    return null;
  }

  answer(answer: ScriptAnswer): void {
    this.#requests.shift()!.resume(answer);
  }

  get hasServed(): boolean {
    return this.#serveRequests > 0;
  }

  get #main(): ShellProcess | null {
    let process = this.launcher;
    while (process.child?.isMain) process = process.child;
    return process.isMain ? process : null;
  }

  /** Under an init program the script is not PID 1, so SIGTERM ends it unless it has a trap. */
  get #diesOfTerm(): boolean {
    const hasInit = /^(?:tini|dumb-init|catatonit)$/.test(baseName(this.container.call.words[0] ?? ''));
    return hasInit && this.#main?.traps.has('TERM') === false;
  }

  get #mainServer(): number | undefined {
    return [...this.#servers].find(([, { isMain, status }]) => isMain && status === null)?.[0];
  }

  /** The `child` of the next step. A tool such as `redis-cli` has no `ShellProcess`, and makes one request. */
  #childField(): Pick<ScriptStep, 'child'> {
    if (this.launcher.isMain) return {};
    let process = this.launcher;
    // GNU's `timeout` forks, whereas BusyBox's replaces itself by its command.
    const isFork = ({ deadlineUs }: ShellProcess) => deadlineUs < Infinity && !this.container.isAlpine;
    while (process.isReplaced && process.child !== null && !isFork(process.child)) process = process.child;
    const { child, isReplaced, outputs } = process;
    if ((isReplaced && child === null) || !isAnyOpen(outputs)) return {};
    if (child === null || child !== this.#lastChild) this.#children++;
    this.#lastChild = child;
    return { child: this.#children };
  }

  #ask(request: ScriptRequest, trapsTerm = false): Promise<ScriptAnswer> {
    const handlesTerm =
      Boolean(this.#main?.traps.get('TERM')) || this.#diesOfTerm || this.#mainServer !== undefined;
    const defersTerm = handlesTerm && !trapsTerm;
    const step = { request, trapsTerm, ...(defersTerm ? { defersTerm } : {}), ...this.#childField() };
    return new Promise((resume) => this.#requests.push({ step, resume }));
  }

  protected async askAndWait(request: ScriptRequest, trapsTerm = false): Promise<ScriptAnswer> {
    const answer = await this.#ask(request, trapsTerm);
    this.#files.forget();
    this.#mayHaveTerm = !trapsTerm;
    return answer;
  }

  /** Waits for the next timer or the end of a server, while no process can run. */
  async #passTime(): Promise<void> {
    const durationUs = Math.min(...this.#waiters.map(({ untilUs }) => untilUs)) - this.elapsedUs;
    const request: ScriptRequest = [...this.#servers.values()].some(({ status }) => status === null)
      ? { do: 'wait-server', timeoutUs: durationUs === Infinity ? null : durationUs }
      : { do: 'sleep', durationUs };
    const server = this.#mainServer;
    const hasTrap = this.#isMainWaiting && Boolean(this.#main?.traps.get('TERM'));
    const answer = await this.askAndWait(request, hasTrap || this.#diesOfTerm || server !== undefined);
    this.#statements = 0;
    if (answer.kind === 'exited') this.#servers.get(answer.server!)!.status = answer.status;
    else if (answer.kind !== 'terminated') this.elapsedUs += durationUs;
    else if (server !== undefined) await this.#ask({ do: 'signal-server', signal: 'TERM', server });
    else if (hasTrap) this.#hasTerm = true;
    else this.launcher.killedBy = 'TERM';
  }

  #block(untilUs: number, isOver: () => boolean): Promise<void> {
    return new Promise((resume) => this.#waiters.push({ untilUs, isOver, resume }));
  }

  /** Lets the other processes run, if they can. */
  #yield(): Promise<void> {
    return this.#block(0, () => true);
  }

  watch(interpreter: Interpreter): void {
    onStatement(interpreter, () =>
      ++this.#statements > MAX_STATEMENTS ? this.#abort({ reason: 'it loops without waiting' }) : null,
    );
    this.#onInterpreter(interpreter);
  }

  endsLoop(_process: ShellProcess, _run: LoopRun): boolean {
    return false;
  }

  withFiles<Result>(use: () => Result): Promise<Result> {
    return this.#files.use(use);
  }

  sleep(process: ShellProcess, durationUs: number): Promise<void> {
    return this.#block(this.elapsedUs + durationUs, () => process.fatalSignal !== null);
  }

  async unixTimeUs(): Promise<number> {
    const answer = await this.#ask({ do: 'now' });
    return answer.kind === 'time' ? answer.wallUs : 0;
  }

  async #names(request: ScriptRequest): Promise<readonly string[]> {
    const answer = await this.askAndWait(request);
    return answer.kind === 'names' ? answer.names : [];
  }

  addressesOf(name: string): Promise<readonly string[]> {
    // A script may poll a name without sleeping, and each look-up takes time.
    this.#statements = 0;
    return this.#names({ do: 'resolve', name });
  }

  namesOf(name: string): Promise<readonly string[]> {
    return this.#names({ do: 'reverse', name });
  }

  async ownAddress(): Promise<string> {
    return (await this.#names({ do: 'own-address' }))[0] ?? '';
  }

  async ownFullName(): Promise<string> {
    return (await this.#names({ do: 'own-name' }))[0] ?? this.container.hostname;
  }

  async query(process: ShellProcess, query: ScriptQuery): Promise<QueryOutcome> {
    if (process.fatalSignal !== null) return { replies: [], failure: 'timed-out' };
    const { remainingUs, deadlineUs, parent } = process;
    // The time differs in every run, so it is asked for only if a timer goes on after this query.
    const isTimed =
      this.#waiters.some(({ untilUs }) => untilUs < Infinity) || (parent?.deadlineUs ?? Infinity) < Infinity;
    const startUs = isTimed ? await this.unixTimeUs() : 0;
    const timeoutUs = remainingUs === Infinity ? null : remainingUs;
    const answer = await this.askAndWait({ do: 'query', ...query, timeoutUs });
    const outcome: QueryOutcome = answer.kind === 'replies' ? answer : { replies: [], failure: 'closed' };
    this.#statements = 0;
    if (isTimed) this.elapsedUs += Math.max(0, (await this.unixTimeUs()) - startUs);
    else if (outcome.failure === 'timed-out') {
      this.elapsedUs = Math.min(deadlineUs, this.elapsedUs + (query.connectTimeoutUs ?? timeoutUs ?? 0));
    }
    await this.#yield();
    return outcome;
  }

  async serve(process: ShellProcess, call: Invocation, isMain: boolean): Promise<ExecResult> {
    const { words, folder, input, isRoot } = call;
    const request = { do: 'serve', words, folder, input, isRoot } as const;
    const hasOtherWork = process.isInBackground || this.#waiters.length > 0 || process.deadlineUs < Infinity;
    const isWatched =
      hasOtherWork &&
      !(await this.withFiles(() =>
        isDaemon({ ...startedServerOf(call, this.container.files), files: this.container.files }),
      ));
    const server = this.#serveRequests++;
    if (!isWatched) {
      const answer = await this.askAndWait({
        ...request,
        as: isMain || this.#diesOfTerm ? 'main' : 'child',
      });
      this.#statements = 0;
      return execResult('', answer.kind === 'exited' ? answer.status : 0);
    }
    const answer = await this.#ask({ ...request, as: 'background' });
    const watched: WatchedServer = {
      process,
      isMain,
      status: answer.kind === 'exited' ? answer.status : null,
    };
    this.#servers.set(server, watched);
    await this.#block(process.deadlineUs, () => watched.status !== null);
    if (watched.status === null) await this.#ask({ do: 'signal-server', signal: 'TERM', server });
    await this.#block(Infinity, () => watched.status !== null);
    return execResult('', watched.status!);
  }

  async startJob(process: ShellProcess, run: () => Promise<ExecResult>): Promise<number> {
    const job: LiveJob = { process, status: null, isReported: false };
    const pid = FIRST_JOB_PID + this.#jobs.size;
    this.#jobs.set(pid, job);
    this.#yield()
      .then(run)
      .then(
        ({ exitCode }) => {
          job.status = exitCode;
        },
        () => this.#abort({ reason: 'the shell cannot run one of its background jobs' }),
      );
    await this.#yield();
    return pid;
  }

  async wait(process: ShellProcess, args: readonly string[]): Promise<ExecResult> {
    const pids = args.filter((word) => /^\d+$/.test(word)).map(Number);
    const jobs =
      pids.length > 0
        ? pids.flatMap((pid) => this.#jobs.get(pid) ?? [])
        : [...this.#jobs.values()].filter((job) => job.process.parent === process && !job.isReported);
    const isAny = args.includes('-n');
    if (jobs.length === 0) return execResult('', isAny || pids.length > 0 ? 127 : 0);
    const hasEnded = ({ status }: LiveJob) => status !== null;
    const isOver = () => (isAny ? jobs.some(hasEnded) : jobs.every(hasEnded));
    const { isMain } = process;
    if (isMain) this.#isMainWaiting = true;
    await this.#block(
      process.deadlineUs,
      () => isOver() || (isMain && this.#hasTerm) || process.fatalSignal !== null,
    );
    if (isMain) this.#isMainWaiting = false;
    if (!isOver()) return execResult('', 143);
    const reported = isAny ? [jobs.find(hasEnded)!] : jobs;
    for (const job of reported) job.isReported = true;
    return execResult('', isAny || pids.length > 0 ? reported.at(-1)!.status! : 0);
  }

  async signal(_: ShellProcess, name: string, target: number | 'servers'): Promise<boolean> {
    const job = target === 'servers' ? undefined : this.#jobs.get(target);
    if (target !== 'servers' && target !== 1 && job?.status !== null) return false;
    // Signal 0 only tests for the process, and the servers ignore the others.
    if (!/^(?:TERM|INT|KILL)$/.test(name)) return true;
    const signal = name === 'KILL' ? name : 'TERM';
    if (job === undefined) {
      await this.#ask({ do: 'signal-server', signal, server: target === 1 ? 'main' : 'all' });
      return true;
    }
    let innermost = job.process;
    while (innermost.child !== null) innermost = innermost.child;
    const [server] =
      [...this.#servers].find(([, { process, status }]) => process === innermost && status === null) ?? [];
    if (server === undefined) job.process.killedBy = name;
    else await this.#ask({ do: 'signal-server', signal, server });
    return true;
  }

  async takeTerm(): Promise<boolean> {
    const hasTerm =
      this.#hasTerm ||
      (this.#mayHaveTerm && (await this.#ask({ do: 'sleep', durationUs: 0 }, true)).kind === 'terminated');
    this.#hasTerm = false;
    this.#mayHaveTerm = false;
    return hasTerm;
  }

  log(text: string): void {
    this.output += text;
  }

  /** A program that the image is known to lack is simply not found. */
  async unsimulated(reason: string, call: Omit<SkippedCall, 'reason'> = {}): Promise<void> {
    const { program, option, isInstalled, isNeeded } = call;
    const gap = { reason, subject: subjectOfCall(call) };
    if (!isNeeded && (option !== undefined || isInstalled)) {
      this.skipped ??= gap;
      await this.#ask({ do: 'skip', ...gap });
      return;
    }
    const { isMain, container } = this.#start;
    const image = imageFromName(container.image);
    const isAsPublished = image.vendor === 'official' && container.installed === '' && !isMain;
    if (program === undefined || !isAsPublished || hasProgram(image, program)) await this.#abort(gap);
  }

  #abort(gap: ScriptGap): Promise<never> {
    this.#requests.unshift({
      step: { request: { do: 'unsimulated', ...gap }, trapsTerm: false },
      resume() {},
    });
    return new Promise(() => {});
  }
}
