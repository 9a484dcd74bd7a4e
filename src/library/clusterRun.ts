/** A run of a defined cluster, which a test advances by hand. */

import type { EventName } from '../../models/events.ts';
import { situationsOf } from '../domain/metrics/situations.ts';
import type { NextCrash } from '../domain/runResult/nextCrash.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import { eventMatcherText } from '../domain/scenario/eventMatchers.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { actionDurationUs } from '../domain/scenario/scenario.ts';
import { exceededLimitOf } from '../domain/scenario/scenarioLimits.ts';
import { asDerived, defaultDurationUs, extendedRunLength } from '../domain/scenario/timeSpans.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { clusterOriginOf, printableRun, scenarioText } from '../experiment/arbitraries/printableRun.ts';
import { withTestClients } from '../experiment/faults/testClients.ts';
import { explainRun } from '../explain/explain.ts';
import { breakdownOf } from '../simulation/conditions/breakdown.ts';
import { injectEntry } from '../simulation/run/injectEntry.ts';
import { masterGroupsOf } from '../simulation/run/masterGroups.ts';
import { judgeNextCrash } from '../simulation/run/nextCrash.ts';
import { copyOfRun } from '../simulation/run/referenceRun.ts';
import { Simulation, simulatorFor } from '../simulation/run/simulation.ts';
import { type ClusterEvent, EventReader, readSubscription } from '../simulation/view/clusterEvents.ts';
import { hasReadOnlyState, noteFiguresRead, noteStateRead } from '../simulation/view/failureMoment.ts';
import { type ClusterRunSummary, type RunSummary, summaryOf } from '../simulation/view/runSummary.ts';
import { RunView } from '../simulation/view/runView.ts';
import { lazy, memoize } from '../util/memoize.ts';
import {
  aBoolean,
  aString,
  type Duration,
  durationUs,
  isRecord,
  oneOf,
  warnIfMeantAsSeconds,
  warnOnce,
} from '../util/parsing/options.ts';
import { formatMs } from '../util/text/format.ts';
import type { CoveredRun } from './coverage.ts';
import { assertCommandsAreSound, assertUnsentCommandsAreSound, watchInjected } from './injectedCommands.ts';
import { notCheckedIn } from './notCheckedIn.ts';
import type { RunEntry } from './runEntry.ts';
import { documentAfter, type SetUp, setUpOf } from './setUp.ts';
import { MAX_ERROR_LINES } from './shortMessage.ts';
import { startedRuns } from './startedRuns.ts';
import { timelineValueOf } from './timelineValue.ts';
import { checkWait, defaultWaitUs, matchesWait } from './waiting.ts';
import { warnOfKnownFailures } from './warnOfKnownFailures.ts';
import { whyNoEvent } from './whyNoEvent.ts';

export interface WaitForOptions<Name extends EventName = EventName> {
  /** Default: enough for three failover attempts after the last injected entry. */
  readonly within?: Duration;
  /** Only an event that this node emits. */
  readonly node?: string;
  /** Only an event whose message starts with this. */
  readonly message?: string;
  /** Only an event for which this returns true. */
  readonly where?: (event: ClusterEvent<Name>) => boolean;
}

interface Subscription {
  readonly events: readonly EventName[];
  readonly handler: (event: never) => void;
}

/** Runs of one scenario object share what is derived from it. */
const openEndedRunOf = memoize((target: PreparedRun): PreparedRun => {
  const scenario = { ...withTestClients(target).scenario, about: '', timeline: [], durationUs: Infinity };
  return { ...target, scenario, isDeployment: false };
});

/** The getter simulates again, since the run may advance. It must not hold the run, because V8 keeps it for long. */
function withBreakdown(
  summary: RunSummary,
  prepared: PreparedRun,
  seed: number,
  setUp: SetUp | null,
): ClusterRunSummary {
  return Object.defineProperty(summary as ClusterRunSummary, 'breakdown', {
    get: lazy(() => {
      const replay = new Simulation(prepared, seed);
      replay.runTo(prepared.scenario.durationUs);
      return breakdownOf(prepared, documentAfter(setUp, replay));
    }),
  });
}

export class ConfiguredClusterRun extends RunView {
  readonly #target: PreparedRun;
  #simulation: Simulation;
  readonly #subscriptions = new Set<Subscription>();
  /** Events that the handlers have not received yet. Handlers run between the steps of the engine. */
  readonly #undelivered: ClusterEvent[] = [];
  /** One step emits several events, so the next `waitFor` starts with those after the last match. */
  #unexamined: ClusterEvent[] = [];
  #isInHandler = false;
  #isObserved = true;
  #setUp: SetUp | null = null;
  readonly #covered: [string, boolean][] = [];
  /** True in a predicate of `assertProperty`, which prints the runs of a failure itself. */
  readonly #isCollected: boolean;

  constructor(target: PreparedRun, seed: number) {
    const simulation = new Simulation(openEndedRunOf(target), seed);
    super(simulation.cluster, simulation.zeroUs);
    this.#target = target;
    this.#simulation = simulation;
    const started = startedRuns();
    this.#isCollected = started !== undefined;
    started?.ofClusters.push({
      toScenario: () => this.toScenario(),
      isOfMoment: () => hasReadOnlyState(this),
      end: () => assertUnsentCommandsAreSound(this.#simulation),
      covered: this.#covered,
      setUp: () => this.#setUp,
      coverage: () => this.#coverage(),
      replay: () => printableRun(this.#endingAt(this.#simulation.nowUs), seed, clusterOriginOf(target)),
    });
    this.#runToZero();
  }

  get seed(): number {
    return this.#simulation.seed;
  }

  /** What is not checked: parts of the input, scripts that the run could not simulate, and actions without effect. */
  get knownFailures(): readonly KnownFailure[] {
    return notCheckedIn(this.#simulation);
  }

  /** Adds a fault, also as the text of `--fault`, or any other timeline entry. It takes effect when the run advances. */
  inject(fault: RunEntry | string): void {
    const entry = timelineValueOf(this.#simulation, fault, 'run.inject');
    const at = isRecord(entry) ? entry.at : undefined;
    if (at !== undefined && durationUs(at as Duration, 'run.inject: at') === 0 && this.nowMs > 0)
      throw new RangeError('run.inject: at: time zero has passed. Leave it out to act now.');
    const action = injectEntry(
      this.#simulation,
      entry,
      `run.inject({ ${Object.keys(isRecord(entry) ? entry : {}).join(', ')} })`,
      undefined,
      (absent) => this.#restart(absent),
    );
    watchInjected(this.#simulation, action);
  }

  advance(duration: Duration): void {
    const endUs = this.#simulation.nowUs + durationUs(duration, 'run.advance');
    // 1 and 100 are common steps in milliseconds.
    if (duration !== 1 && duration !== 100) warnIfMeantAsSeconds(duration, 'run.advance', 200);
    this.#assertCanReach(endUs, 'run.advance');
    while (this.#simulation.nowUs < endUs) {
      if (this.#subscriptions.size === 0) this.#runUnobserved(endUs);
      else this.#step(endUs);
      this.#unexamined.length = 0;
    }
    assertCommandsAreSound(this.#simulation);
  }

  /** Calls `handler` for each such event from now on. It may inject faults. Returns a function that unsubscribes. */
  on<Name extends EventName>(
    event: Name | readonly Name[],
    handler: (event: ClusterEvent<Name>) => void,
  ): () => void {
    const subscription = { events: readSubscription(event, handler), handler };
    this.#subscriptions.add(subscription);
    return () => void this.#subscriptions.delete(subscription);
  }

  /** Marks where the subject of a test begins. `summary`, `waitFor` and `mustReach` count from here. */
  static endSetUp(run: ConfiguredClusterRun): void {
    run.#setUp = setUpOf(run.#simulation);
    run.#unexamined.length = 0;
  }

  /** Makes `assertProperty` inconclusive unless `condition` is true in one run and false in another. Returns it. */
  static coverBoth(run: ConfiguredClusterRun, label: string, condition: boolean): boolean {
    aString(label, 'coverBoth: the label');
    aBoolean(condition, 'coverBoth: the condition');
    run.#covered.push([label, condition]);
    return condition;
  }

  /**
   * Advances to the next such event, and returns it.
   * @throws Error if it does not come in time.
   */
  waitFor<Name extends EventName>(
    event: Name | readonly Name[],
    options: WaitForOptions<Name> = {},
  ): ClusterEvent<Name> {
    const simulation = this.#simulation;
    const names = checkWait(simulation.cluster, event, options);
    const { within, node = null, message = null } = options;
    const calledUs = simulation.nowUs;
    const actionEndsUs = simulation.timeline.entries.map(
      ({ atUs, verb }) => atUs + (actionDurationUs(verb) ?? 0),
    );
    const endUs =
      within === undefined
        ? Math.max(calledUs, ...actionEndsUs) + defaultWaitUs(simulation.cluster)
        : calledUs + durationUs(within, 'waitFor: within');
    this.#assertCanReach(endUs, 'run.waitFor');
    while (this.#unexamined.length > 0 || simulation.nowUs < endUs) {
      const next = this.#unexamined.shift();
      if (next === undefined) this.#step(endUs);
      else if (names.includes(next.event) && matchesWait(next, options)) {
        // An event that follows a disk write is later than the step that emits it.
        const atUs = Math.round(1000 * next.atMs);
        if (atUs > endUs) continue;
        while (simulation.nowUs < atUs) this.#step(atUs);
        assertCommandsAreSound(simulation);
        return next as ClusterEvent<Name>;
      }
    }
    assertCommandsAreSound(simulation);
    const calledMs = calledUs / 1000;
    const why = whyNoEvent(
      { names, node, message, calledMs },
      simulation.said,
      () => explainRun(this.#endingAt(endUs), this.seed).findings,
    );
    const text = `run.waitFor: no ${eventMatcherText({ event: names.join(' or '), node, message })} between ${formatMs(calledMs)} and ${formatMs(this.nowMs)}.${why === null ? '' : `\n${why}`}`;
    noteStateRead(this);
    if (this.#isCollected) throw new Error(text);
    const whole = `${text}\nThe run so far:\n${this.toScenario()}`;
    const isShort = whole.split('\n').length <= MAX_ERROR_LINES;
    throw new Error(isShort ? whole : `${text}\nrun.toScenario() gives the run so far.`);
  }

  summary(): ClusterRunSummary {
    const { timeline, nowUs } = this.#simulation;
    if (timeline.entries.some(({ atUs }) => atUs === nowUs + 1))
      warnOnce('run.summary: the injected entry has not happened yet. Call run.advance first.');
    warnOfKnownFailures(this.knownFailures);
    noteFiguresRead(this);
    const [prepared, setUp] = [this.#endingAt(nowUs), this.#setUp];
    const summary = summaryOf(documentAfter(setUp, this.#simulation), setUp?.endMs);
    return withBreakdown(summary, prepared, this.seed, setUp);
  }

  /**
   * Crashes the master in a copy of the run, once its timeline is over and the cluster has settled. This run stays as it is.
   * @param masterName Default: the worst of the masters that the run has touched.
   */
  nextCrash(masterName?: string): NextCrash {
    const { prepared, nowUs, seed } = this.#simulation;
    const { scenario } = prepared;
    const names = masterGroupsOf(scenario.deployment).map(({ name }) => name);
    if (names.length === 0) throw new Error('run.nextCrash: the cluster has no Sentinel.');
    if (masterName !== undefined) oneOf('master name', names)(masterName, 'run.nextCrash');
    const ended = { ...scenario, durationUs: nowUs };
    const length = asDerived(extendedRunLength(ended, defaultDurationUs));
    const simulate = simulatorFor(seed);
    const copy = copyOfRun({ ...prepared, scenario: { ...ended, ...length } }, simulate);
    return judgeNextCrash(copy, simulate, masterName)!;
  }

  /** The run result up to now. */
  result(): RunDocument {
    return this.#simulation.document();
  }

  /** The run up to now as YAML, which `sentinelsim run`, `explain` and `lab` replay with the same seed. */
  toScenario(): string {
    return scenarioText(
      { prepared: this.#endingAt(this.#simulation.nowUs), seed: this.seed },
      clusterOriginOf(this.#target),
      '',
    );
  }

  #coverage(): CoveredRun {
    const document = documentAfter(this.#setUp, this.#simulation);
    const fromMs = this.#setUp?.endMs ?? 0;
    const explain = () => explainRun(this.#endingAt(this.#simulation.nowUs), this.seed);
    return { document, fromMs, reached: situationsOf(document, fromMs), explain };
  }

  #runToZero(): void {
    const reader = new EventReader(this.#simulation.cluster, this.#simulation.zeroUs);
    this.#simulation.runTo(0);
    warnOfKnownFailures(this.knownFailures);
    this.#simulation.bus.on('announce', (raw) => {
      if (this.#isObserved) this.#undelivered.push(reader.read(raw));
    });
  }

  #restart(absent: readonly string[]): Simulation {
    const { seed, timeline } = this.#simulation;
    this.#simulation = new Simulation(openEndedRunOf(this.#target), seed, { literalTicks: false, absent });
    RunView.setCluster(this, this.#simulation.cluster, this.#simulation.zeroUs);
    this.#runToZero();
    for (const entry of timeline.entries) this.#simulation.add(entry);
    return this.#simulation;
  }

  #endingAt(endUs: number): PreparedRun {
    const { prepared } = this.#simulation;
    return { ...prepared, scenario: { ...prepared.scenario, durationUs: endUs } };
  }

  #assertCanReach(endUs: number, caller: string): void {
    if (this.#isInHandler) throw new Error(`${caller} cannot be called from a handler of run.on.`);
    const exceeded = exceededLimitOf(this.#endingAt(endUs).scenario);
    if (exceeded !== null)
      throw new RangeError(`${caller}: ${exceeded.message}; expected ${exceeded.expected}.`);
  }

  /** Advances without converting the events, which no handler would receive. */
  #runUnobserved(endUs: number): void {
    this.#undelivered.length = 0;
    this.#isObserved = false;
    try {
      this.#simulation.runTo(endUs);
    } finally {
      this.#isObserved = true;
    }
  }

  /** Advances to the next instant that has an event, but not beyond `endUs`. */
  #step(endUs: number): void {
    const simulation = this.#simulation;
    while (this.#undelivered.length === 0 && simulation.nowUs < endUs)
      simulation.runTo(Math.min(endUs, simulation.cluster.world.nextUs - simulation.zeroUs));
    this.#isInHandler = true;
    try {
      for (let event = this.#undelivered.shift(); event !== undefined; event = this.#undelivered.shift()) {
        this.#unexamined.push(event);
        for (const { events, handler } of [...this.#subscriptions])
          if (events.includes(event.event)) handler(event as never);
      }
    } finally {
      this.#isInHandler = false;
    }
  }
}

export const { endSetUp, coverBoth } = ConfiguredClusterRun;

/** A list that grows with each such event from now on. */
export function recordEvents<Name extends EventName>(
  run: ConfiguredClusterRun,
  event: Name | readonly Name[],
): readonly ClusterEvent<Name>[] {
  const events: ClusterEvent<Name>[] = [];
  run.on(event, (each) => events.push(each));
  return events;
}
