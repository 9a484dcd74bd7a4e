/**
 * The run of the sandbox. It goes on from a checkpoint shortly before the playback position, so that an action
 * does not simulate all that came before it. Its events are those of the same scenario simulated in one go.
 */

import { explainDocument } from '../../analysis/explain/explain.ts';
import type { Step } from '../../analysis/explain/explanation.ts';
import { ExchangeLog } from '../../analysis/trace/exchangeLog.ts';
import { type Field, messageFields } from '../../analysis/trace/messageFields.ts';
import { rowsOf } from '../../analysis/trace/messageTable.ts';
import { recordFrom, TRACE_LEAD_MS, type Trace } from '../../analysis/trace/recordTrace.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { assertFitsInLab } from '../../domain/scenario/scenarioLimits.ts';
import { Simulation } from '../../simulation/run/simulation.ts';
import { stringifyWithMaps } from '../../util/text/jsonWithMaps.ts';
import { joinTraces } from './joinTraces.ts';
import { narrationOf } from './narration.ts';
import { analysisWithoutNarration, type RunView } from './runView.ts';

interface Checkpoint {
  readonly atUs: number;
  /** The timeline up to `atUs`, as JSON. */
  readonly history: string;
  readonly past: Trace | null;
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
  view(prepared: PreparedRun, seed: number, fromMs: number): RunView {
    assertFitsInLab(prepared);
    const { scenario } = prepared;
    const setup = stringifyWithMaps([seed, { ...scenario, timeline: [], durationUs: 0 }]);
    const fromUs = Math.max(START_US, Math.floor(1000 * fromMs));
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
    if (fromUs - this.#simulation.nowUs >= CHECKPOINT_INTERVAL_US)
      this.#addCheckpoint(this.#recordUntil(scenario, fromUs, Infinity));
    const trace = this.#recordUntil(scenario, scenario.durationUs, 0);
    this.#setup = setup;
    const { document, startMs } = trace;
    const settings = { quorum: null, downAfterMs: null, failoverTimeoutMs: null };
    const explanation = explainDocument({ ...document, settings }, scenario.deployment);
    // These steps count a client's errors or lost writes over the whole run, which has no end here.
    const isTotal = ({ node }: Step): boolean => scenario.clients.some(({ name }) => name === node);
    const findings = explanation.findings
      .filter(({ kind }) => kind !== 'lost-writes')
      .map((finding) => ({ ...finding, steps: finding.steps.filter((step) => !isTotal(step)) }));
    const narration = narrationOf({ ...explanation, findings }, startMs, {
      scenario,
      actions: document.actions,
    });
    return { trace, ...analysisWithoutNarration(document), narration };
  }

  /** The fields of a message of the latest view. */
  fieldsOf(row: number): Field[] {
    return messageFields(rowsOf(this.#log.exchanges)[row]!, this.#simulation);
  }

  #start(prepared: PreparedRun, seed: number): void {
    this.#simulation = new Simulation(
      { ...prepared, scenario: { ...prepared.scenario, timeline: [] } },
      seed,
    );
    this.#simulation.runTo(START_US);
    this.#addCheckpoint(null);
  }

  #addCheckpoint(past: Trace | null): void {
    const simulation = this.#simulation;
    const history = stringifyWithMaps(simulation.timeline.entries);
    const checkpoint = { atUs: simulation.nowUs, history, past, rewind: simulation.checkpoint() };
    this.#checkpoints = [...this.#checkpoints, checkpoint].slice(-MAX_CHECKPOINTS);
  }

  #recordUntil(scenario: Scenario, endUs: number, messagesFromUs: number): Trace {
    const simulation = this.#simulation;
    const { atUs, past } = this.#checkpoints.at(-1)!;
    simulation.endAt(endUs);
    for (const entry of entriesUntil(scenario, endUs)) if (entry.atUs > atUs) simulation.add(entry);
    this.#log = new ExchangeLog(messagesFromUs);
    simulation.cluster.world.traffic = this.#log;
    const trace = recordFrom(simulation, this.#log, atUs, { followsWrites: false });
    return past === null ? trace : joinTraces(past, trace);
  }
}
