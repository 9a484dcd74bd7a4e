/** What a cluster survives: every loss of one and of two is played, and changes are tried that would help. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { timelineOf } from '../../experiment/runner/measureFault.ts';
import { enterAsReplica } from '../../input/lint/logins.ts';
import { firstMaster } from '../../simulation/run/groups.ts';
import { explainRun, whyNoFailover } from '../explain/explain.ts';
import type { NoFailover } from '../explain/explanation.ts';
import { type Candidate, CHANGES } from './changes.ts';
import { isSurvived } from './fates.ts';
import { type Line, linesOf, type Played } from './lines.ts';
import { blowOf, type Ground, groundsOf, type Loss, lossesOf } from './losses.ts';
import { sceneOf } from './playing.ts';
import { type Extent, Trials } from './trials.ts';

/** How many losses of a kind there are, and how many of them the cluster survives. */
export interface Score {
  readonly survived: number;
  readonly all: number;
}

export interface Scores {
  readonly one: Score;
  readonly two: Score;
}

export interface BetterChange extends Scores {
  readonly text: string;
  /** Without it, and with as many runs of each loss. */
  readonly before: Scores;
  readonly runs: number;
}

export interface Survival extends Scores {
  readonly ground: Ground;
  /** Each loss was played so often, with consecutive seeds from `seed` on. */
  readonly runs: number;
  readonly seed: number;
  readonly lines: readonly Line[];
  /** The cheapest single change that lets it survive more; null: none of those that were tried. */
  readonly change: BetterChange | null;
  /** Some server writes dumps and no log: it comes back with what was in the last one. A run is too short to write any. */
  readonly hasDumps: boolean;
}

function scoresOf(played: readonly Played[]): Scores {
  const score = (parts: number): Score => {
    const own = played.filter(({ loss }) => loss.parts.length === parts);
    return { survived: own.filter(({ fate }) => isSurvived(fate)).length, all: own.length };
  };
  return { one: score(1), two: score(2) };
}

const failed = ({ survived, all }: Score) => all - survived;

/** Less than zero: it stops after fewer losses of one, or after as many of those and fewer of two. */
function compare(a: Scores, b: Scores): number {
  return failed(a.one) - failed(b.one) || failed(a.two) - failed(b.two);
}

/** The cheapest kind of change that helps; of that kind the one that helps most. */
async function changeOf(
  ground: Ground,
  trials: Trials,
  { runs: most, stop }: Extent,
): Promise<BetterChange | null> {
  const scored = async (on: Ground, losses: readonly Loss[], times: number) =>
    scoresOf(await trials.play(on, losses, { runs: times, isHasty: true }));
  const isWhole = ({ one, two }: Scores) => failed(one) + failed(two) === 0;
  const few = Math.min(most, RUNS_OF_CHANGES);
  const runs = isWhole(await scored(ground, lossesOf(ground), few)) ? most : few;
  const current = await scored(ground, lossesOf(ground), runs);
  if (isWhole(current)) return null;
  // Without links, each loss once: enough to see what is worth a closer look.
  const glance = (on: Ground) => scored(on, lossesOf(on).filter(isWithoutLinks), 1);
  const before = await glance(ground);
  for (const changesOf of CHANGES) {
    const promising: { readonly candidate: Candidate; readonly scores: Scores }[] = [];
    for (const candidate of changesOf(ground).slice(0, MOST_CANDIDATES)) {
      const scores = await glance(candidate.ground);
      if (stop.aborted) return null;
      if (compare(scores, before) < 0) promising.push({ candidate, scores });
    }
    promising.sort((a, b) => compare(a.scores, b.scores));
    for (const { candidate } of promising.slice(0, MOST_CONFIRMED)) {
      const scores = await scored(candidate.ground, lossesOf(candidate.ground), runs);
      if (stop.aborted) return null;
      if (compare(scores, current) < 0) return { text: candidate.text, ...scores, before: current, runs };
    }
  }
  return null;
}

const isWithoutLinks = ({ parts }: Loss) => parts.every(({ kind }) => kind !== 'link');

/** Fewer than of the table, if they show something to mend: what a change is good for shows soon. */
const RUNS_OF_CHANGES = 5;
const MOST_CANDIDATES = 24;
const MOST_CONFIRMED = 2;

/** Why nobody takes over in one run of a loss; null where somebody does. */
function reasonOf(loss: Loss, scene: Scenario, seed: number): NoFailover | null {
  const blows = [blowOf(loss, scene.deployment)];
  const scenario = { ...scene, ...timelineOf(scene, blows, seed) };
  const [reason] = whyNoFailover(explainRun({ scenario, isDeployment: false, path: '' }, seed));
  return reason === undefined || reason.master === '' ? null : reason;
}

/** What stands in the way of every failover, whatever the seed, and its mend; null: nothing does. */
function lastingOf(played: readonly Played[], scene: Scenario, seed: number): string | null {
  const crash = played.find(({ loss, isMasterLost }) => isMasterLost && loss.parts.length === 1);
  if (crash === undefined || crash.fate.stopped < crash.fate.runs) return null;
  const lasting = reasonOf(crash.loss, scene, seed)?.lasting ?? null;
  return lasting && `${lasting.why} (${lasting.at.file}:${lasting.at.line}). ${lasting.mend}`;
}

/** Why an old master that is back cannot follow the new one; null: it can. */
function shutOut(deployment: Deployment): string | null {
  const master = firstMaster(deployment);
  const old = deployment.redis.find(({ name }) => name === master)!;
  const others = deployment.redis.filter((node) => node !== old);
  return others.length > 0 && others.every((node) => enterAsReplica(old, node) === null)
    ? `no other server lets ${master} in when it is back, as its masterauth does not fit`
    : null;
}

/** What neither numbers nor the configuration tell, one run does. */
function explained(line: Line, scene: Scenario, seed: number): Line {
  const { why, fate, losses, isMasterLost } = line;
  if (why === null && fate.stuck > 0 && isMasterLost) return { ...line, why: shutOut(scene.deployment) };
  if (why !== null || fate.stopped === 0 || !isMasterLost) return line;
  const reason = reasonOf(losses[0]!, scene, seed);
  return reason === null ? line : { ...line, why: `with seed ${seed}: ${reason.because}` };
}

/** Each master is judged for itself. Ends early, with what there is, when it is stopped. */
export async function survive({ scenario }: PreparedRun, extent: Extent): Promise<Survival[]> {
  const survivals: Survival[] = [];
  for (const ground of groundsOf(scenario.deployment))
    survivals.push(await survivalOf(ground, scenario, extent));
  return survivals;
}

async function survivalOf(ground: Ground, scenario: Scenario, extent: Extent): Promise<Survival> {
  const trials = new Trials(scenario, extent);
  const { seed, runs } = extent;
  const played = await trials.play(ground, lossesOf(ground), { runs, isHasty: false });
  const scores = scoresOf(played);
  const scene = sceneOf(ground, scenario);
  const { deployment } = ground;
  const lasting = lastingOf(played, scene, seed);
  const told = played.map((each) =>
    lasting !== null && each.isMasterLost && each.fate.stopped > 0 ? { ...each, why: lasting } : each,
  );
  return {
    ground,
    runs,
    seed,
    ...scores,
    lines: linesOf(told, ground).map((line) => explained(line, scene, seed)),
    change: await changeOf(ground, trials, extent),
    hasDumps: deployment.redis.some(({ config }) => !config.appendonly && config.save.length > 0),
  };
}
