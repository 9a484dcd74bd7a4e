/** One execution of a test's body against a simulation: its clock, its connections and how it ends. */

import { createStream, drawUint32, type RandomStream } from '../../../../../models/random.ts';
import type { World } from '../../../../engine/world.ts';
import type { Simulation } from '../../../../simulation/run/simulation.ts';
import { EventReader } from '../../../../simulation/view/clusterEvents.ts';
import type { ExternalSimulation } from '../../external/externalSimulation.ts';
import { ExternalWrites } from '../../external/externalWrites.ts';
import { loadScriptEngine } from '../../scripting/luaEngine.ts';
import { BodyCalls } from './bodyCalls.ts';
import type { ConnectionLog } from './connectionLog.ts';
import {
  isOutside,
  type RunningTest,
  runInContext,
  runOutside,
  type SimulatedContext,
  simulatedContext,
} from './context.ts';
import { LoopbackServers } from './loopbackServers.ts';
import { NodeAddresses } from './nodeAddresses.ts';
import { OutsideWork } from './outsideWork.ts';
import { real } from './realTimers.ts';
import { RealWorkWatch } from './realWork.ts';
import { SimulationError } from './simulationError.ts';
import { TimeLimit } from './timeLimit.ts';
import { type LoopOwner, VirtualLoop } from './virtualLoop.ts';
import { releaseTimerIds } from './virtualTimeout.ts';
import { stuckError, timeLimitError } from './waitReport.ts';

/** Virtual time stands still within a callback, so a loop that waits for the clock would never end. */
const MAX_CLOCK_READS = 5_000_000;
/** See {@link ApplicationTestRun.load}. */
const LOAD_PATIENCE_MS = 1000;
const LOAD_STEP_US = 100_000;

const SCRIPT_COMMAND = /^(EVAL|SCRIPT)/i;

export type BodyOutcome<Value> = { readonly value: Value } | { readonly error: unknown };

export class ApplicationTestRun implements RunningTest, LoopOwner {
  readonly external: ExternalSimulation;
  readonly simulation: Simulation;
  readonly world: World;
  readonly loop: VirtualLoop;
  readonly addresses: NodeAddresses;
  readonly timeLimit: TimeLimit;
  readonly writes: ExternalWrites;
  readonly events: EventReader;
  readonly servers = new LoopbackServers();
  readonly connections: ConnectionLog[] = [];
  readonly openConnections = new Set<ConnectionLog>();
  readonly awaitedEvents = new Set<{ readonly text: string }>();
  readonly unusedCalls: BodyCalls = new BodyCalls(() => simulatedContext()?.run === this);
  isOver = false;
  /** True under `forAllFaults`, which prints the timeline of a failed run itself. */
  isPartOfSearch = false;
  #watch: RealWorkWatch | null = null;
  #settle: (outcome: BodyOutcome<never>) => void = () => {};
  readonly #outsideWork = new OutsideWork(this);
  readonly #cleanUps: (() => void)[] = [];
  #needsScriptEngine = false;
  #holds = 0;
  #loads = 0;
  /** While a module loads, the clock may run until this instant. */
  #loadUntilUs = -1;
  #random: { readonly atUs: number; readonly stream: RandomStream } | null = null;
  #clockReads = { atUs: -1, count: 0 };

  constructor(external: ExternalSimulation, timeLimitUs: number | null) {
    this.external = external;
    this.simulation = external.simulation;
    this.world = this.simulation.cluster.world;
    this.loop = new VirtualLoop(this.world, this);
    this.addresses = new NodeAddresses(external);
    this.writes = new ExternalWrites(this.simulation);
    this.events = new EventReader(this.simulation.cluster, this.simulation.zeroUs);
    this.timeLimit = new TimeLimit(this.simulation, timeLimitUs);
  }

  /** Runs `body` until it ends or the run fails. What it leaves open is never called again. */
  execute<Value>(context: SimulatedContext, body: () => Value): Promise<BodyOutcome<Awaited<Value>>> {
    return new Promise((resolve) => {
      this.#settle = resolve;
      this.#watch = new RealWorkWatch(this);
      const finish = (value: Awaited<Value>) => {
        if (this.isOver) return;
        const error = this.unusedCalls.errorAtEnd();
        this.#end(error === undefined ? { value } : { error });
      };
      runInContext(context, async () => {
        try {
          const value = await body();
          // Ends in a later turn, by when Node has reported the last unhandled rejections.
          this.loop.queue(() => finish(value));
        } catch (error) {
          this.fail(error);
        }
      });
      this.loop.wake();
    });
  }

  fail(error: unknown): void {
    this.#end({ error });
  }

  #end(outcome: BodyOutcome<unknown>): void {
    if (this.isOver) return;
    this.isOver = true;
    this.loop.stop();
    releaseTimerIds(this.loop);
    this.#watch!.stop();
    this.#outsideWork.stop();
    this.unusedCalls.stop();
    for (const cleanUp of this.#cleanUps.splice(0)) cleanUp();
    this.#settle(outcome as BodyOutcome<never>);
  }

  atEnd(cleanUp: () => void): void {
    this.#cleanUps.push(cleanUp);
  }

  hold(): () => void {
    this.#holds++;
    this.loop.isBetweenTurns = false;
    return () => {
      this.#holds--;
      this.loop.wake();
    };
  }

  /** Stops the clock while `work` runs in real time. */
  outside<Value>(work: () => Value): Promise<Awaited<Value>> {
    if (isOutside()) return Promise.resolve().then(work) as Promise<Awaited<Value>>;
    return this.#outsideWork.run(work);
  }

  /**
   * Stops the clock while simulated code loads modules. A module with a top-level `await` of its connection cannot
   * finish like that, and looks like one that loads slowly. So the clock runs a little whenever a load with an open
   * connection has taken another second.
   */
  async load<Value>(importer: () => Value): Promise<Awaited<Value>> {
    const known = this.connections.length;
    const letClockRun = () => {
      if (this.isOver) real.clearInterval(patience);
      if (this.isOver || this.connections.length === known) return;
      this.#loadUntilUs = this.world.nowUs + LOAD_STEP_US;
      this.loop.after(LOAD_STEP_US, () => {});
      this.loop.wake();
    };
    const patience = runOutside(this, () => real.setInterval(letClockRun, LOAD_PATIENCE_MS));
    this.#loads++;
    try {
      return await importer();
    } finally {
      real.clearInterval(patience);
      this.#loads--;
      this.loop.wake();
    }
  }

  answerOutside(connection: ConnectionLog): void {
    this.#outsideWork.awaitReplies(connection);
  }

  onOutsideCall(): void {
    this.#outsideWork.warnIfDisconnected();
  }

  /** Only a run that uses scripts loads the Lua engine. The clock stands still meanwhile. */
  prepareFor(commandName: string): void {
    if (this.#needsScriptEngine || !SCRIPT_COMMAND.test(commandName)) return;
    this.#needsScriptEngine = true;
    const release = this.hold();
    runOutside(this, async () => {
      try {
        this.world.scriptEngine = await loadScriptEngine();
        release();
      } catch (error) {
        this.fail(error);
      }
    });
  }

  get isLoading(): boolean {
    return this.#loads > 0;
  }

  /** The stream starts anew at each instant, so a module that draws once when it is first loaded changes nothing later. */
  drawUint32(): number {
    const atUs = this.world.nowUs;
    if (this.#random?.atUs !== atUs)
      this.#random = { atUs, stream: createStream(this.simulation.seed, `application/${atUs}`) };
    return drawUint32(this.#random.stream);
  }

  /** @throws SimulationError if the code waits for the clock in a busy loop. */
  countClockRead(): void {
    const atUs = this.world.nowUs;
    if (this.#clockReads.atUs !== atUs) this.#clockReads = { atUs, count: 0 };
    if (++this.#clockReads.count < MAX_CLOCK_READS) return;
    this.#clockReads.count = 0;
    throw new SimulationError(
      'Simulated code waits for the clock in a busy loop, but code takes no virtual time.\n' +
        'Fix: await a timer or cluster.sleep() in the loop.',
    );
  }

  // --- What the loop asks

  get limitUs(): number {
    return this.timeLimit.atUs;
  }

  isHeld(): boolean {
    if (this.isOver || this.#holds > 0 || this.#watch?.isAccessingFiles) return true;
    if (this.#outsideWork.isWaitingForReplies()) return false;
    if (this.#outsideWork.isRunning) return true;
    return this.isLoading && this.world.nowUs >= this.#loadUntilUs;
  }

  listensToWorld(): boolean {
    return this.openConnections.size > 0 || this.awaitedEvents.size > 0;
  }

  onStuck(): void {
    this.fail(stuckError(this));
  }

  onLimit(): void {
    if (!this.timeLimit.postpone(this.loop.pendingTimers)) this.fail(timeLimitError(this));
  }

  onError(error: unknown): void {
    this.fail(error);
  }
}
