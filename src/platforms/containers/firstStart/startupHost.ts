/** The surroundings of a start script before any simulation. The servers that it starts are recorded. */

import {
  type Container,
  type Invocation,
  type SkippedCall,
  type StartedServer,
  startedServerOf,
} from '../container.ts';
import { FIRST_START_S } from '../shell/durations.ts';
import type { ExecResult } from '../shell/execResult.ts';
import { execResult } from '../shell/execResult.ts';
import { type LoopRun, loopKindOf } from '../shell/interpreter/commandUse.ts';
import { type Interpreter, onStatement } from '../shell/interpreter/interpreter.ts';
import type { QueryOutcome, ScriptHost, ScriptQuery, ShellProcess } from '../shell/scriptHost.ts';
import { isDaemon } from '../startedConfig.ts';
import type { RunningServer } from './runningServer.ts';
import { answerStartupQuery } from './startupQueries.ts';
import type { StartingContainer, StartupScheduler } from './startupScheduler.ts';

/** Limits for a script that never ends. A typical one needs a few hundred statements. */
const MAX_STATEMENTS = 10_000;
const MAX_LOOP_ROUNDS = 500;
/** The limit for loops that still sleep after all containers have started. */
const MAX_IDLE_ROUNDS = 50;
/** A loop that has run this long beside a server is assumed to only supervise it. */
const SUPERVISING_AFTER_US = 60_000_000;
/** What a script does this long after starting a server or a job is not part of the start. */
const START_LIMIT_US = 300_000_000;
/** A query takes the time to start a process and connect. A loop without a pause is slowed down, as in a run. */
const QUERY_US = { quick: 20_000, slow: 200_000 };
const QUICK_QUERIES = 50;
const FIRST_JOB_PID = 100;
const MAX_LOG_LENGTH = 2000;
const UNFINISHED_LOOP = 'it is followed only up to a loop that keeps running';

interface StartupJob {
  readonly process: ShellProcess;
  /** `blocked` if it runs a server or never ends, `late` if it ends after the start. */
  status: 'running' | 'blocked' | 'late' | number;
  server: StartedServer | null;
  rounds: number;
}

export class StartupHost implements ScriptHost {
  readonly container: Container;
  readonly skipsCommands = true;
  readonly servers: StartedServer[] = [];
  readonly skipped = new Map<string, SkippedCall>();
  readonly questions = new Set<string>();
  /** Resolves when the script will never go on. */
  readonly #blocked: Promise<null>;
  /** Whether the script was stopped while waiting for something that will never happen. */
  gaveUp = false;
  /** What the script had printed, if it was stopped for running too long. */
  outputOfLoop: ExecResult | null = null;
  elapsedUs = 0;
  readonly #state: StartingContainer;
  readonly #scheduler: StartupScheduler;
  #signalBlocked = () => {};
  #statements = 0;
  #loopRounds = 0;
  #idleRounds = 0;
  #queries = 0;
  readonly #jobs: StartupJob[] = [];
  #main: 'running' | 'blocked' | 'ended' = 'running';
  #log = '';
  #servedUs = 0;
  readonly #loops = new Map<LoopRun, { readonly sinceUs: number; readonly queries: number }>();
  /**
   * The jobs, and `undefined` for the main script, that have slept past the start. They go on without time, commands
   * or signals, only to find what has to be reported.
   */
  readonly #late = new Set<StartupJob | undefined>();
  /** Those that stop at their next sleep, with the loop's note if it needs one. */
  readonly #supervising = new Map<StartupJob | undefined, string | null>();

  constructor(container: Container, state: StartingContainer, scheduler: StartupScheduler) {
    this.container = container;
    this.#state = state;
    this.#scheduler = scheduler;
    this.#blocked = new Promise((resolve) => {
      this.#signalBlocked = () => resolve(null);
    });
  }

  /** Waits for the script and its background jobs. Null if it never ends. */
  async finish(exit: Promise<ExecResult>): Promise<ExecResult | null> {
    const result = await Promise.race([exit.then((each) => this.#unlessLate(each)), this.#blocked]);
    const isOver = () => this.gaveUp || this.#jobs.every(({ status }) => status !== 'running');
    if (result === null) await this.#scheduler.until(isOver);
    this.#main = 'ended';
    return result;
  }

  /** A script that ends long after its server has started stops the container, which a run leaves out. */
  #unlessLate(exit: ExecResult): ExecResult | null {
    const isLate = this.#late.has(undefined);
    if (!isLate && !this.#isSupervising(0)) return exit;
    this.#skip(
      'it ends later and so stops its container, which is not simulated',
      isLate ? 'minor' : 'major',
    );
    this.#main = 'blocked';
    return null;
  }

  #skip(reason: string, query: 'minor' | 'major'): void {
    this.skipped.set(reason, { reason, query });
  }

  async #stopIfSupervising(job: StartupJob | undefined): Promise<void> {
    const note = this.#supervising.get(job);
    if (note) this.#skip(note, 'minor');
    if (note !== undefined) await this.#blockForever(job);
  }

  async #stopIfLate(process: ShellProcess, action: string): Promise<void> {
    const job = this.#jobOf(process);
    if (!this.#late.has(job)) return;
    this.#skip(`it ${action} more than 5 min after its start, which is not simulated`, 'major');
    await this.#blockForever(job);
  }

  #jobOf(process: ShellProcess | null): StartupJob | undefined {
    if (process === null) return undefined;
    return this.#jobs.find((job) => job.process === process) ?? this.#jobOf(process.parent);
  }

  #blockForever(job?: StartupJob): Promise<never> {
    if (job?.status === 'running') job.status = 'blocked';
    if (job !== undefined || this.#main !== 'running') this.#scheduler.yield();
    else {
      this.#main = 'blocked';
      this.#signalBlocked();
    }
    return new Promise(() => {});
  }

  #giveUp(job?: StartupJob): Promise<never> {
    this.gaveUp ||= job === undefined;
    if (this.servers.length > 0) this.#skip(UNFINISHED_LOOP, 'minor');
    return this.#blockForever(job);
  }

  /** Lets time pass for a process. It does not go on if its container has ended meanwhile. */
  async #suspend(process: ShellProcess, wait: Promise<void>, untilUs = 0): Promise<void> {
    await wait;
    const job = this.#jobOf(process);
    if (this.#main === 'ended' || typeof job?.status === 'number') await this.#blockForever(job);
    this.elapsedUs = Math.max(this.elapsedUs, untilUs);
  }

  #pass(process: ShellProcess, durationUs: number, isQuery = false): Promise<void> {
    return this.#suspend(
      process,
      this.#scheduler.sleep(durationUs / 1e6, isQuery),
      this.elapsedUs + durationUs,
    );
  }

  #isSupervising(sinceUs: number): boolean {
    return (
      this.servers.length > 0 && this.elapsedUs - Math.max(sinceUs, this.#servedUs) >= SUPERVISING_AFTER_US
    );
  }

  watch(interpreter: Interpreter): void {
    onStatement(interpreter, () => {
      if (++this.#statements <= MAX_STATEMENTS && this.#loopRounds <= MAX_LOOP_ROUNDS) return null;
      this.outputOfLoop = execResult(this.#log);
      return this.#giveUp();
    });
  }

  endsLoop(process: ShellProcess, run: LoopRun): boolean {
    const job = this.#jobOf(process);
    const start = this.#loops.get(run);
    if (start === undefined) this.#loops.set(run, { sinceUs: this.elapsedUs, queries: this.#queries });
    else if (this.#late.has(job) || this.#isSupervising(start.sinceUs)) {
      const kind = loopKindOf(run);
      const isIdle = kind === 'endless' && start.queries === this.#queries;
      if (kind !== 'counting') this.#supervising.set(job, isIdle ? null : UNFINISHED_LOOP);
    }
    if (job?.rounds === MAX_LOOP_ROUNDS - 1) this.#supervising.set(job, UNFINISHED_LOOP);
    if (job !== undefined) return ++job.rounds > MAX_LOOP_ROUNDS;
    this.#loopRounds++;
    return false;
  }

  async withFiles<Result>(use: () => Result): Promise<Result> {
    return use();
  }

  async sleep(process: ShellProcess, durationUs: number): Promise<void> {
    const job = this.#jobOf(process);
    await this.#stopIfSupervising(job);
    if (durationUs === Infinity) return this.#blockForever(job);
    if (this.#late.has(job)) return;
    if (this.#scheduler.isFinished && ++this.#idleRounds > MAX_IDLE_ROUNDS) return this.#giveUp(job);
    const hasLimit = job !== undefined || this.servers.length > 0;
    const leftUs = hasLimit ? Math.max(0, this.#servedUs + START_LIMIT_US - this.elapsedUs) : Infinity;
    await this.#pass(process, Math.min(durationUs, leftUs));
    if (durationUs > leftUs) this.#late.add(job);
  }

  async unixTimeUs(): Promise<number> {
    return (FIRST_START_S + Math.floor(this.#scheduler.nowS)) * 1e6;
  }

  async addressesOf(name: string): Promise<readonly string[]> {
    const extra = this.container.placement.extraHosts.get(name);
    return extra === undefined ? (this.container.hosts.get(name) ?? []) : [extra];
  }

  /** Docker answers with a name such as `project-redis-1.project_default`. */
  async namesOf(address: string): Promise<readonly string[]> {
    const { hosts, fullName, address: ownAddress } = this.container;
    if (address === ownAddress) return [fullName];
    return [...hosts].filter(([, known]) => known.includes(address)).map(([name]) => name);
  }

  async ownAddress(): Promise<string> {
    return this.container.address;
  }

  /** Docker gives a container no domain. */
  async ownFullName(): Promise<string> {
    const { fullName, hostname, pod } = this.container;
    return pod === undefined ? hostname : fullName;
  }

  async query(process: ShellProcess, query: ScriptQuery): Promise<QueryOutcome> {
    const { host, port, commands } = query;
    await this.#stopIfLate(process, `connects to ${host}:${port}`);
    if (commands.length > 0) this.questions.add([host, port, ...commands.flat()].join(' '));
    await this.#pass(process, ++this.#queries > QUICK_QUERIES ? QUERY_US.slow : QUERY_US.quick, true);
    const timeoutUs = process.remainingUs === Infinity ? null : process.remainingUs;
    const outcome = answerStartupQuery(
      { ...query, timeoutUs },
      {
        container: this.container,
        scheduler: this.#scheduler,
        state: this.#state,
        skip: (call) => this.skipped.set(call.reason, call),
        onShutdown: ({ started }: RunningServer) => this.#endServer(started),
      },
    );
    if (outcome.failure === 'timed-out' && timeoutUs !== null) await this.#pass(process, timeoutUs);
    const isEndless = this.#scheduler.shouldGiveUp(this.#state, host, port);
    return isEndless ? this.#giveUp(this.#jobOf(process)) : outcome;
  }

  async serve(process: ShellProcess, call: Invocation, isMain: boolean): Promise<ExecResult> {
    const job = this.#jobOf(process);
    // Proxies are read from their configuration files, not started.
    if (call.words[0] === 'haproxy') return this.#blockForever(job);
    await this.#stopIfLate(process, 'starts a server');
    this.#servedUs = this.elapsedUs;
    const isAlone = isMain && this.#jobs.length + this.servers.length === 0;
    const server: StartedServer = {
      ...startedServerOf(call, this.container.files),
      ...(isAlone && { isAlone }),
    };
    this.servers.push(server);
    this.#scheduler.addServer(this.#state, server);
    if (isDaemon(server)) return execResult();
    if (job !== undefined) job.server = server;
    return this.#blockForever(job);
  }

  #endServer(server: StartedServer): void {
    // In a later trial, the server of the first start answers for the one with the same command line.
    const own =
      this.servers.find((each) => each === server) ??
      this.servers.find(({ words }) => `${words}` === `${server.words}`);
    if (own !== undefined) this.servers.splice(this.servers.indexOf(own), 1);
    if (!this.#scheduler.isFinished)
      this.#state.servers = this.#state.servers.filter(({ started }) => started !== server);
    for (const job of this.#jobs) if (job.server === own) job.status = 0;
  }

  async startJob(process: ShellProcess, run: () => Promise<ExecResult>): Promise<number> {
    const job: StartupJob = { process, status: 'running', server: null, rounds: 0 };
    const pid = FIRST_JOB_PID + this.#jobs.push(job) - 1;
    if (this.#late.has(this.#jobOf(process.parent))) this.#late.add(job);
    this.#scheduler.spawn(async () => {
      const { exitCode } = await run().catch(() => execResult('', 1));
      job.status = this.#late.has(job) ? 'late' : exitCode;
    });
    await this.#pass(process.parent!, 0);
    return pid;
  }

  async wait(process: ShellProcess, args: readonly string[]): Promise<ExecResult> {
    await this.#stopIfSupervising(this.#jobOf(process));
    const pids = args.filter((word) => /^\d+$/.test(word));
    const jobs =
      pids.length > 0
        ? pids.flatMap((pid) => this.#jobs[Number(pid) - FIRST_JOB_PID] ?? [])
        : this.#jobs.filter((job) => job.process.parent === process);
    const hasEnded = ({ status }: StartupJob) => typeof status === 'number';
    const isOver = () => (args.includes('-n') ? jobs.some(hasEnded) : jobs.every(hasEnded));
    const isIdle = () =>
      this.gaveUp || this.#jobs.every(({ status, process: own }) => status !== 'running' || own === process);
    await this.#suspend(
      process,
      this.#scheduler.until(() => isOver() || isIdle()),
    );
    // A bare `wait` after a daemon is taken as meant to keep the container running.
    const keepsRunning = this.servers.length > 0 && pids.length === 0 && jobs.length === 0;
    if (keepsRunning) return this.#blockForever(this.#jobOf(process));
    if (jobs.length > 0 && !isOver()) {
      const waiter = this.#jobOf(process);
      const endsLate = jobs.every((job) => hasEnded(job) || job.status === 'late');
      if (!endsLate || this.servers.length === 0) return this.#blockForever(waiter);
      this.#late.add(waiter);
      return execResult();
    }
    return execResult('', pids.length > 0 ? Number(jobs.findLast(hasEnded)?.status ?? 127) : 0);
  }

  async signal(process: ShellProcess, signal: string, target: number | 'servers'): Promise<boolean> {
    const job = target === 'servers' ? undefined : this.#jobs[target - FIRST_JOB_PID];
    if (typeof job?.status === 'number') return false;
    if (!/^(?:TERM|INT|KILL)$/.test(signal)) return true;
    await this.#stopIfLate(process, 'sends a signal');
    if (job !== undefined) job.status = 143;
    for (const server of [...this.servers])
      if (target === 'servers' || job?.server === server) this.#endServer(server);
    return true;
  }

  async takeTerm(): Promise<boolean> {
    return false;
  }

  log(text: string): void {
    this.#log = (this.#log + text).slice(-MAX_LOG_LENGTH);
  }

  /** The script goes on. If it then fails, `runStartScript` names the unknown program. */
  async unsimulated(reason: string, missing?: Omit<SkippedCall, 'reason'>): Promise<void> {
    this.skipped.set(reason, { reason, ...(missing ?? { query: 'major' }) });
  }
}
