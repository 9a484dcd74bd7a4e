/** Plays losses, and no run twice: clusters that differ in the place of one node have most runs in common. */
import type { Scenario } from '../../domain/scenario/scenario.ts';
import type { Workers } from '../../experiment/pool/workers.ts';
import type { Outcome } from '../../experiment/runner/outcome.ts';
import { fateOf, isSurvivedIn, type SurvivalSummary } from './fates.ts';
import type { Played } from './lines.ts';
import { blowOf, type Ground, type Loss } from './losses.ts';
import { sceneOf, sceneText, type Task } from './playing.ts';
import { remainsOf } from './remains.ts';

export interface Extent {
  readonly seed: number;
  /** Of each loss. */
  readonly runs: number;
  readonly workers: Workers<Task, Outcome[]>;
  readonly stop: AbortSignal;
  /** Hears of so many more runs. */
  readonly progress: (runs: number) => void;
}

interface Thoroughness {
  readonly runs: number;
  /** Only whether a loss is survived is asked: one run in which it is not will do. */
  readonly isHasty: boolean;
}

/** Blow, as text → what came of it with the first seed, the next one, and so on. */
type Memory = Map<string, readonly Outcome[]>;

/** A master that is alive and replaced all the same is still there for whoever asks the Sentinel beside it. */
function whyOf(
  { stopped, inVain, replaced }: SurvivalSummary,
  isMasterLost: boolean,
  why: string | null,
): string | null {
  const isBesideNew = replaced > 0 && !isMasterLost;
  if (inVain > 0 && isBesideNew)
    return 'the application still finds the old master, which gives up its data in the end';
  if (stopped === 0) return null;
  return isBesideNew && why !== null ? `the application still finds the old master, and ${why}` : why;
}

export class Trials {
  readonly #around: Scenario;
  readonly #extent: Extent;
  readonly #memories = new Map<string, Memory>();

  constructor(around: Scenario, extent: Extent) {
    this.#around = around;
    this.#extent = extent;
  }

  async play(ground: Ground, losses: readonly Loss[], how: Thoroughness): Promise<Played[]> {
    const { deployment } = ground;
    const blows = losses.map((loss) => JSON.stringify(blowOf(loss, deployment)));
    const memory = await this.#remember(sceneText(sceneOf(ground, this.#around)), new Set(blows), how);
    return losses.flatMap((loss, place) => {
      const outcomes = memory.get(blows[place]!)?.slice(0, how.runs);
      // It was interrupted.
      if (outcomes === undefined) return [];
      const { isMasterLost, canReplace, why } = remainsOf(loss, deployment);
      const fate = fateOf(outcomes, canReplace);
      return [{ loss, fate, isMasterLost, why: whyOf(fate, isMasterLost, why) }];
    });
  }

  /** Plays what is not known yet. */
  async #remember(cluster: string, blows: ReadonlySet<string>, how: Thoroughness): Promise<Memory> {
    const { workers, seed, stop, progress } = this.#extent;
    const { runs, isHasty } = how;
    const memory: Memory = this.#memories.get(cluster) ?? new Map();
    this.#memories.set(cluster, memory);
    const known = (blow: string) => memory.get(blow) ?? [];
    const unknown = [...blows].filter((blow) => {
      const outcomes = known(blow);
      return outcomes.length < runs && (!isHasty || outcomes.every(isSurvivedIn));
    });
    const tasks = unknown.map((blow): Task => {
      const { length } = known(blow);
      return { cluster, blow: JSON.parse(blow), seed: seed + length, runs: runs - length, isHasty };
    });
    let place = 0;
    for await (const outcomes of workers.results(tasks, stop)) {
      const blow = unknown[place++]!;
      memory.set(blow, [...known(blow), ...outcomes]);
      progress(outcomes.length);
    }
    return memory;
  }
}
