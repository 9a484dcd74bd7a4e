/** Simulates the start-up of a cluster once for each seed, however many faults follow it. */
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import type { SimulationMode } from '../../simulation/run/cluster.ts';

/** The number of start-ups that stay in memory. */
const MAX_START_UPS = 24;

/** Returns the experiment of a seed, just before time zero. It is valid until the next call. */
export type StartUps = (seed: number) => Experiment;

/** Keeps experiments just before time zero, each with whatever observes it. */
export class Checkpoints<StartUp extends { readonly experiment: Experiment }> {
  readonly #started = new Map<string | number, readonly [StartUp, rewind: () => void]>();
  #rewindLatest: (() => void) | null = null;

  /** Calls `start` if the key is new. The result is valid until the next call. */
  at(key: string | number, start: () => StartUp): StartUp {
    // Rewinding now, and not when its key comes up again, frees the memory of the latest run early.
    this.#rewindLatest?.();
    if (!this.#started.has(key)) {
      if (this.#started.size >= MAX_START_UPS) this.#started.delete(this.#started.keys().next().value!);
      const startUp = start();
      this.#started.set(key, [startUp, startUp.experiment.checkpoint()]);
    }
    const [startUp, rewind] = this.#started.get(key)!;
    this.#rewindLatest = rewind;
    return startUp;
  }
}

/**
 * @param prepared Its timeline is left out. A run to which it is added again equals a run from scratch, except
 * that DNS faults must be in the timeline from the start for client libraries to use hostnames.
 */
export function shareStartUps(prepared: PreparedRun, modeOf?: (seed: number) => SimulationMode): StartUps {
  const { failoverTest: _, ...scenario } = prepared.scenario;
  const withoutFaults = { ...prepared, isDeployment: false, scenario: { ...scenario, timeline: [] } };
  const checkpoints = new Checkpoints();
  return (seed) =>
    checkpoints.at(seed, () => ({ experiment: new Experiment(withoutFaults, seed, modeOf?.(seed)) }))
      .experiment;
}
