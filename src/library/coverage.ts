/** The situations that the runs of a test have reached, and what kept them from those of `mustReach`. */

import { SITUATION_NAMES, type Situation, zeroSituationCounts } from '../domain/metrics/situations.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';
import { whyNoFailover } from '../explain/explain.ts';
import type { Explanation, NoFailover } from '../explain/explanation.ts';
import { escapeLine } from '../util/text/escapes.ts';
import { formatList, formatNumber, withoutFullStop } from '../util/text/format.ts';

export interface CoveredRun {
  readonly document: RunDocument;
  /** Earlier events are the set-up. */
  readonly fromMs: number;
  readonly reached: readonly Situation[];
  explain(): Explanation;
}

/** How far a run gets towards a failover, in order. */
const STAGES = ['start', 'fault', 'sdown', 'odown', 'election', 'failover'] as const;
type FailoverStage = (typeof STAGES)[number];

interface SituationNeeds {
  /** How far a run usually has to get. */
  readonly stage: FailoverStage;
  /** Completes "It takes …". Left out for a stage. */
  readonly takes?: string;
  /** True if another seed can give it, with the same faults. */
  readonly isChance?: true;
}

const NEEDS: Readonly<Record<Situation, SituationNeeds>> = {
  odown: { stage: 'odown' },
  election: { stage: 'election' },
  failover: { stage: 'failover' },
  'second-election': { stage: 'election', takes: 'a fault of the new master, or a leader that fails' },
  'split-vote': { stage: 'odown', takes: 'Sentinels that start a failover at once', isChance: true },
  'aborted-failover': { stage: 'odown', takes: 'a split vote, or a fault during a failover', isChance: true },
  'two-masters': { stage: 'failover', takes: 'an old master that goes on accepting writes' },
  'lost-writes': { stage: 'failover', takes: 'a new or restarted master that lacks the latest writes' },
  'writes-refused': {
    stage: 'fault',
    takes: 'min-replicas-to-write above 0, and replicas that are down or lag',
  },
  'partial-resync': { stage: 'fault', takes: 'a replica that reconnects while the backlog covers its gap' },
  'full-resync': { stage: 'fault', takes: 'a replica that the backlog cannot serve' },
  tilt: { stage: 'fault', takes: 'a Sentinel that is paused for over 2 s, or whose clock jumps' },
};

/** If fewer runs were stopped at a stage, the next one may well get past it. */
const ENOUGH_STOPPED_RUNS = 20;

const rankOf = (stage: FailoverStage): number => STAGES.indexOf(stage);

function stageOf({ document: { events, actions }, fromMs, reached }: CoveredRun): FailoverStage {
  const stage = STAGES.findLast((each) => reached.some((name) => name === each));
  if (stage !== undefined) return stage;
  if (
    events.some(({ t, event, message }) => t >= fromMs && event === '+sdown' && message.startsWith('master '))
  )
    return 'sdown';
  return actions.some(({ t }) => t >= fromMs) ? 'fault' : 'start';
}

export class SituationCoverage {
  /** The number of cases that reached each situation. */
  readonly reached = zeroSituationCounts();
  readonly #required: readonly Situation[];
  readonly #seeds = new Set<number>();
  readonly #timelines = new Set<string>();
  #runs = 0;
  /** The first of the runs that got furthest, and their number. */
  #furthest: { readonly run: CoveredRun; readonly stage: FailoverStage; runs: number } | undefined;

  constructor(mustReach: readonly Situation[] = []) {
    this.#required = mustReach;
  }

  get unreached(): Situation[] {
    return this.#required.filter((name) => this.reached[name] === 0);
  }

  addCase(runs: readonly CoveredRun[]): void {
    for (const name of new Set(runs.flatMap(({ reached }) => reached))) this.reached[name]++;
    if (this.unreached.length === 0) return;
    for (const run of runs) this.#note(run);
  }

  /**
   * @param sample How many cases were drawn, and from which seed.
   * @param others Sentences on other evidence that is missing.
   * @throws Error if any evidence is missing.
   */
  assertComplete(sample: string, others: readonly string[] = []): void {
    const missing = [...others, ...this.unreached.map((name) => `No run reached ${name}.`)];
    if (missing.length === 0) return;
    const advice =
      this.unreached.length === 0
        ? ['Fix: raise maxRuns, draw other values or faults, or let the runs go on for longer.']
        : this.#adviceLines();
    throw new Error(
      [`INCONCLUSIVE after ${sample}. ${missing.join(' ')}`, ...advice].map(escapeLine).join('\n'),
    );
  }

  #note(run: CoveredRun): void {
    const stage = stageOf(run);
    this.#runs++;
    this.#seeds.add(run.document.seed);
    this.#timelines.add(String(run.document.actions.map((action) => `${action.t} ${action.do}`)));
    if (this.#furthest === undefined || rankOf(stage) > rankOf(this.#furthest.stage))
      this.#furthest = { run, stage, runs: 0 };
    if (stage === this.#furthest.stage) this.#furthest.runs++;
  }

  #adviceLines(): string[] {
    if (this.#furthest === undefined) return ['Fix: start a cluster in the predicate.'];
    const { run, stage, runs } = this.#furthest;
    if (stage === 'start') return ['No fault has begun in any run.', 'Fix: inject one, and let time pass.'];
    const needs = this.unreached.map((name) => ({ name, ...NEEDS[name] }));
    const isStopped = needs.some((each) => rankOf(each.stage) > rankOf(stage));
    const obstacle = isStopped ? obstacleOf(run) : undefined;
    const dependsOnDraw = isStopped && stage !== 'fault' && this.#timelines.size > 1;
    const isRare = dependsOnDraw && runs < Math.min(this.#runs, ENOUGH_STOPPED_RUNS);
    const isChance = !isStopped && needs.every((each) => each.isChance) && this.#seeds.size > 1;
    return [
      this.#progressText(stage, runs),
      ...(obstacle === undefined ? [] : [`The furthest, with seed ${run.document.seed}: ${obstacle.text}`]),
      ...needs.flatMap(({ name, takes }) => (takes === undefined ? [] : `For ${name}, it takes ${takes}.`)),
      ...fixLines(obstacle, isRare || isChance),
    ];
  }

  #progressText(stage: FailoverStage, runs: number): string {
    const counts = SITUATION_NAMES.filter((name) => this.reached[name] > 0).map(
      (name) => `${name} (${formatNumber(this.reached[name])})`,
    );
    const reached = counts.length === 0 ? 'no situation' : formatList(counts);
    if (stage === 'fault') return `The runs reached ${reached}, and no Sentinel marked a master as down.`;
    if (stage !== 'sdown') return `The runs reached ${reached}.`;
    return `The runs reached ${reached}. In ${formatNumber(runs)}, a Sentinel marked a master as down.`;
  }
}

function obstacleOf({ explain, fromMs }: CoveredRun): NoFailover | undefined {
  const explanation = explain();
  const findings = explanation.findings.filter(({ until }) => until === null || until >= fromMs);
  const obstacles = whyNoFailover({ ...explanation, findings }).filter(({ master }) => master !== '');
  return (
    obstacles.find(({ lasting }) => lasting !== null) ??
    obstacles.find(({ isTitle }) => !isTitle) ??
    obstacles[0]
  );
}

function fixLines(obstacle: NoFailover | undefined, couldMoreRunsHelp: boolean): string[] {
  if (obstacle?.lasting)
    return [
      `No failover is possible: ${obstacle.lasting.why}.`,
      `Fix: ${withoutFullStop(obstacle.lasting.fix)}.`,
    ];
  const draws = 'draw other or longer faults, or let the runs go on for longer';
  return [couldMoreRunsHelp ? `Fix: raise maxRuns, ${draws}.` : `Fix: ${draws}.`];
}
