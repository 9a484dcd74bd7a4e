/** A failure of a layout's master in which the first election is a split vote. */

import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { electionFaultsOf, forceSplitVote } from '../../simulation/faults/elections.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { simulateLazily } from '../../simulation/run/simulate.ts';

export interface SplitVoteRun {
  readonly prepared: PreparedRun;
  readonly seed: number;
  /** Null if writes do not resume. */
  readonly downtimeMs: number | null;
}

const MAX_SEEDS = 3;

/** Null if the vote cannot be split. By chance the second election can split too; the next seed is then tried. */
export function splitVoteRunOf({ path, scenario }: PreparedRun): SplitVoteRun | null {
  const group = masterGroupsOf(scenario.deployment)[0]!;
  const faults = electionFaultsOf(scenario.deployment, group);
  let run: SplitVoteRun | null = null;
  for (let seed = 1; seed <= MAX_SEEDS; seed++) {
    const forced = forceSplitVote(scenario, group, faults, seed);
    if (forced === null) continue;
    const prepared = { path, isDeployment: false, scenario: forced };
    const { document } = simulateLazily(prepared, seed);
    const downtime = writeDowntimeOf(document);
    run = { prepared, seed, downtimeMs: downtime === null || downtime.isOpen ? null : downtime.ms };
    if (document.failovers.some(({ epoch, promotedAt }) => epoch === 2 && promotedAt !== null)) break;
  }
  return run;
}
