/** Notes the unmet condition for each client's writes while a run goes on, as `run` would if the run ended there. */

import type { RunDocument } from '../domain/runResult/runDocument.ts';
import type { ClientPlan } from '../domain/scenario/scenario.ts';
import type { Track } from '../explain/trace/recordTrace.ts';
import type { UnmetCondition } from '../simulation/conditions/breakdown.ts';
import { toMs } from '../util/time.ts';
import {
  appendIfChanged,
  lastWritableUs,
  type Simulation,
  unmetConditionAt,
  writeRecordsOf,
} from './simulatorApi.ts';

/** Holds before the recorded part. The page shows it after a seek, until it has simulated that part again. */
const NOT_RECORDED: UnmetCondition = {
  condition: 'not-recorded',
  text: 'looking for the reason',
  reason: 'looking for the reason',
};

export class ConditionRecorder {
  readonly tracks: Record<string, Track<UnmetCondition | null>> = {};
  readonly #simulation: Simulation;
  readonly #writers: readonly ClientPlan[];
  /** Its events and actions stay valid until the next event. */
  #document: RunDocument;
  #lastEventUs = Number.NEGATIVE_INFINITY;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
    this.#document = simulation.said;
    this.#writers = simulation.cluster.scenario.clients.filter(
      ({ writeUs, measuresLossOnly }) => writeUs !== null && !measuresLossOnly,
    );
    for (const { name } of this.#writers)
      this.tracks[name] = [{ t: Number.NEGATIVE_INFINITY, snapshot: NOT_RECORDED }];
  }

  sample(isAfterEvent: boolean): void {
    const { cluster, nowUs } = this.#simulation;
    if (isAfterEvent) {
      this.#document = this.#simulation.said;
      this.#lastEventUs = cluster.world.nowUs;
    }
    for (const plan of this.#writers) {
      const track = this.tracks[plan.name]!;
      // Events come in bursts, so the reason for the same condition waits for the next regular sample.
      const known = isAfterEvent ? track.at(-1)!.snapshot : null;
      appendIfChanged(track, toMs(nowUs), this.#read(plan, known));
    }
  }

  #read(plan: ClientPlan, known: UnmetCondition | null): UnmetCondition | null {
    const { cluster, nowUs } = this.#simulation;
    const records = writeRecordsOf(cluster, plan);
    const sinceUs = Math.max(this.#lastEventUs, cluster.world.nowUs - plan.writeUs!);
    if (records.length === 0 || records.some((record) => lastWritableUs(cluster, record) > sinceUs))
      return null;
    const unmet = unmetConditionAt(
      { cluster, document: this.#document, nowMs: nowUs / 1000, omitsOrigins: true },
      plan,
      known,
    );
    return unmet.condition === 'write-interval' ? null : unmet;
  }
}
