/**
 * The run of the sandbox. It goes on from a checkpoint shortly before the playback position, so that an action
 * does not simulate all that came before it. Its events are those of the same scenario simulated in one go.
 */

import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Scenario, TimelineEntry } from '../domain/scenario/scenario.ts';
import type { MessageField } from '../explain/trace/messageFields.ts';
import type { Trace } from '../explain/trace/recordTrace.ts';
import { stringifyWithMaps } from '../util/text/jsonWithMaps.ts';
import { ConditionRecorder } from './conditionRecorder.ts';
import { type CrashForecast, crashForecastOf } from './crashForecast.ts';
import { joinTraces } from './joinTraces.ts';
import { liveNarrationOf } from './liveNarration.ts';
import { LossRecorder } from './lossRecorder.ts';
import type { ConditionTracks, TracedAnalysis } from './runView.ts';
import {
  analysisWithoutNarration,
  assertFitsInLab,
  copyOfRun,
  ExchangeLog,
  messageFields,
  recordFrom,
  rowsOf,
  Simulation,
  simulatorFor,
  TRACE_LEAD_MS,
  withStandIns,
} from './simulatorApi.ts';

interface Recording {
  readonly trace: Trace;
  readonly losses: LossRecorder;
  readonly conditions: ConditionTracks;
}

interface Checkpoint {
  readonly atUs: number;
  /** The timeline up to `atUs`, as JSON. */
  readonly history: string;
  readonly past: Recording | null;
  rewind(): void;
}

const START_US = -1000 * TRACE_LEAD_MS;
/** Just below the interval at which playback asks for more, so that an action seldom pays for a checkpoint. */
const CHECKPOINT_INTERVAL_US = 24_000_000;
/** Each holds the data of all servers. A position before the oldest is simulated from the start. */
const MAX_CHECKPOINTS = 6;

const entriesUntil = ({ timeline }: Scenario, us: number): TimelineEntry[] =>
  timeline.filter(({ atUs }) => atUs <= us);

export class LiveRun {
  #setup = '';
  #simulation!: Simulation;
  #log!: ExchangeLog;
  #checkpoints: Checkpoint[] = [];

  /** The run up to its duration. Before `fromMs`, the trace has only the states of the nodes. */
  view(prepared: PreparedRun, seed: number, fromMs: number): TracedAnalysis {
    assertFitsInLab(prepared);
    const { scenario } = prepared;
    const fromUs = Math.max(START_US, Math.floor(1000 * fromMs));
    const { trace, losses, conditions } = this.#fromCheckpoint(prepared, seed, fromUs, () => {
      if (fromUs - this.#simulation.nowUs >= CHECKPOINT_INTERVAL_US)
        this.#addCheckpoint(this.#recordUntil(scenario, fromUs, { isShown: false }));
      return this.#recordUntil(scenario, scenario.durationUs, { isShown: true });
    });
    return {
      trace,
      ...analysisWithoutNarration(trace.document),
      conditions,
      missingWrites: losses.missing,
      narration: liveNarrationOf(trace, scenario),
    };
  }

  /** What a crash of the master after the run's duration would do. */
  forecast(prepared: PreparedRun, seed: number): CrashForecast | null {
    const { scenario } = prepared;
    // The checkpoints lack the clients that such a trial adds.
    if (withStandIns(scenario) !== scenario) return crashForecastOf(copyOfRun(prepared, simulatorFor(seed)));
    return this.#fromCheckpoint(prepared, seed, scenario.durationUs, () => {
      this.#planUntil(scenario, scenario.durationUs);
      this.#simulation.cluster.world.traffic = null;
      this.#simulation.runTo();
      return crashForecastOf(this.#simulation);
    });
  }

  /** The fields of a message of the latest view. */
  fieldsOf(row: number): MessageField[] {
    return messageFields(rowsOf(this.#log.exchanges)[row]!, this.#simulation);
  }

  /** Calls `simulate` with the simulation at the last checkpoint up to `fromUs` that belongs to this run. */
  #fromCheckpoint<Result>(
    prepared: PreparedRun,
    seed: number,
    fromUs: number,
    simulate: () => Result,
  ): Result {
    const { scenario } = prepared;
    const setup = stringifyWithMaps([seed, { ...scenario, timeline: [], durationUs: 0 }]);
    this.#checkpoints = this.#checkpoints.filter(
      ({ atUs, history }) =>
        setup === this.#setup &&
        atUs <= fromUs &&
        history === stringifyWithMaps(entriesUntil(scenario, atUs)),
    );
    // After an error, the next call starts a new simulation.
    this.#setup = '';
    if (this.#checkpoints.length === 0) this.#start(prepared, seed);
    else this.#checkpoints.at(-1)!.rewind();
    const result = simulate();
    this.#setup = setup;
    return result;
  }

  #start(prepared: PreparedRun, seed: number): void {
    this.#simulation = new Simulation(
      { ...prepared, scenario: { ...prepared.scenario, timeline: [] } },
      seed,
    );
    this.#simulation.runTo(START_US);
    this.#addCheckpoint(null);
  }

  #addCheckpoint(past: Recording | null): void {
    const simulation = this.#simulation;
    const history = stringifyWithMaps(simulation.timeline.entries);
    const checkpoint = { atUs: simulation.nowUs, history, past, rewind: simulation.checkpoint() };
    this.#checkpoints = [...this.#checkpoints, checkpoint].slice(-MAX_CHECKPOINTS);
  }

  #planUntil(scenario: Scenario, endUs: number): void {
    const { atUs } = this.#checkpoints.at(-1)!;
    this.#simulation.endAt(endUs);
    for (const entry of entriesUntil(scenario, endUs)) if (entry.atUs > atUs) this.#simulation.add(entry);
  }

  /** Messages and conditions are recorded only in a part that the page shows. */
  #recordUntil(scenario: Scenario, endUs: number, { isShown }: { readonly isShown: boolean }): Recording {
    const simulation = this.#simulation;
    const { atUs, past } = this.#checkpoints.at(-1)!;
    this.#planUntil(scenario, endUs);
    this.#log = new ExchangeLog(isShown ? 0 : Infinity);
    simulation.cluster.world.traffic = this.#log;
    const losses = new LossRecorder(simulation, past?.losses ?? null);
    const conditions = new ConditionRecorder(simulation);
    const onSample = (isAfterEvent: boolean): void => {
      losses.sample();
      if (isShown) conditions.sample(isAfterEvent);
    };
    const part = recordFrom(simulation, this.#log, atUs, { followsWrites: false, onSample });
    const trace = past === null ? part : joinTraces(past.trace, part);
    return { trace: { ...trace, losses: losses.periods }, losses, conditions: conditions.tracks };
  }
}
