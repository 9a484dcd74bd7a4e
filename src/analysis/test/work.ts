/** The work of one process of a search: plays runs, judges them, shrinks what breaks a law. */
import fc from 'fast-check';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printed.ts';
import type { PropertyVerdict } from '../../experiment/requirements/propertyVerdict.ts';
import { judgeRequirement } from '../../experiment/requirements/requirements.ts';
import { drawing, drawn, patient, runsOf } from './draw.ts';
import type { JudgeLaws, SearchPlan } from './plan.ts';
import { answers } from './questions.ts';
import { simplify } from './simplify.ts';
import type { RunOutcome } from './tally.ts';

/** Plays run `index`, or finds a smaller one that breaks law number `law` too, or comes to as high a value. */
export type SearchTask =
  | { readonly do: 'play'; readonly index: number }
  | {
      readonly do: 'shrink';
      readonly index: number;
      readonly law: number;
      readonly least: number | null;
      readonly tries: number;
    };

export interface Counterexample {
  readonly law: number;
  /** The number of the run it was shrunk from. */
  readonly index: number;
  readonly seed: number;
  /** Null: it breaks nothing, and has the worst value. */
  readonly violation: string | null;
  /** How often a smaller one was found; null: it was not looked for. */
  readonly shrinks: number | null;
  readonly prepared: PreparedRun;
}

export type SearchResult = { readonly outcome: RunOutcome } | { readonly found: Counterexample };

const MOST_SIMPLER = 100;

function judge(plan: SearchPlan, judgeLaws: JudgeLaws, { prepared, seed }: ArbitraryRun): Judged {
  const { questions, properties, requirements } = plan;
  const scenario = { ...prepared.scenario, expect: requirements.map(({ expectation }) => expectation) };
  const names = properties.map(({ name }) => name);
  const run = judgeLaws({ ...prepared, scenario }, seed, names);
  const verdicts = [
    ...(questions.length === 0 ? [] : answers(run.document, scenario, questions)),
    ...run.verdicts,
    ...requirements.map((requirement, place) => judgeRequirement(requirement, run.document, place)),
  ];
  return { verdicts, simulatedMs: run.simulatedMs };
}

interface Judged {
  readonly verdicts: readonly PropertyVerdict[];
  readonly simulatedMs: number;
}

/** Run `index` with its verdicts; a question is answered with a no only after a longer wait. */
function judgeDrawn(plan: SearchPlan, judgeLaws: JudgeLaws, index: number): Judged & { run: ArbitraryRun } {
  const run = drawn(plan, index);
  const judged = judge(plan, judgeLaws, run);
  const isNo = judged.verdicts.slice(0, plan.questions.length).some(({ violation }) => violation !== null);
  const longer = isNo ? patient(plan, index) : null;
  return longer === null ? { run, ...judged } : { run: longer, ...judge(plan, judgeLaws, longer) };
}

function play(plan: SearchPlan, judgeLaws: JudgeLaws, index: number): RunOutcome {
  try {
    const { run, verdicts, simulatedMs } = judgeDrawn(plan, judgeLaws, index);
    const faults = plan.space.kind === 'single' ? 1 : run.prepared.scenario.timeline.length;
    return { index, faults, verdicts, simulatedMs };
  } catch (error) {
    throw new Error(`in the run with seed ${plan.seed + index}: ${(error as Error).message}`, {
      cause: error,
    });
  }
}

/** The plan with one law alone, so that shrinking pays for nothing else; of a percentile, its limit for a single run. */
function alone(plan: SearchPlan, law: number): SearchPlan {
  const { questions, properties, requirements } = plan;
  const without = { ...plan, questions: [], properties: [], requirements: [] };
  const question = questions[law];
  if (question !== undefined) return { ...without, questions: [question] };
  const property = properties[law - questions.length];
  if (property !== undefined) return { ...without, properties: [property] };
  const requirement = requirements[law - questions.length - properties.length]!;
  return { ...without, requirements: [{ ...requirement, percentile: null }] };
}

function withTimeline(run: ArbitraryRun, timeline: readonly TimelineEntry[]): ArbitraryRun {
  const { prepared, seed } = run;
  return { prepared: { ...prepared, scenario: { ...prepared.scenario, timeline } }, seed };
}

/** Without a try it is the run as it was drawn; a single fault is as small as can be. */
function shrink(
  whole: SearchPlan,
  judgeLaws: JudgeLaws,
  { index, law, least, tries }: SearchTask & { do: 'shrink' },
): Counterexample {
  const plan = alone(whole, law);
  const verdictOn = (run: ArbitraryRun) => judge(plan, judgeLaws, run).verdicts[0]!;
  const isFound = (run: ArbitraryRun) => {
    const { violation, value } = verdictOn(run);
    return least === null ? violation !== null : value !== undefined && value >= least;
  };
  const found = (run: ArbitraryRun, shrinks: number | null): Counterexample => {
    const { prepared, seed } = run;
    return { law, index, shrinks, violation: verdictOn(run).violation, seed, prepared };
  };
  if (tries === 0 || plan.space.kind === 'single')
    return found(judgeDrawn(whole, judgeLaws, index).run, plan.space.kind === 'single' ? 0 : null);
  let tried = 0;
  const holds = fc.property(runsOf(plan, index), (run) => ++tried > tries || !isFound(run));
  const details = fc.check(holds, drawing(plan, index));
  const shrunk = details.counterexample?.[0];
  if (shrunk === undefined) throw new Error(`the run with seed ${plan.seed + index} does not fail again`);
  const timeline = simplify(
    shrunk.prepared.scenario.timeline,
    (candidate) => isFound(withTimeline(shrunk, candidate)),
    MOST_SIMPLER,
  );
  return found(withTimeline(shrunk, timeline), details.numShrinks);
}

/** A function that carries out the tasks of a plan. */
export function performer(plan: SearchPlan, judgeLaws: JudgeLaws): (task: SearchTask) => SearchResult {
  return (task) =>
    task.do === 'shrink'
      ? { found: shrink(plan, judgeLaws, task) }
      : { outcome: play(plan, judgeLaws, task.index) };
}
