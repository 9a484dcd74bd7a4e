/** Turns the explanation of a run into the lab's narration: a chronological list of steps. */

import { nodeNamesOf } from '../domain/deployment/deployment.ts';
import { describeAction, isFault, isRepair } from '../domain/runResult/actions/classifyActions.ts';
import type { RunAction } from '../domain/runResult/runDocument.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { actionStep } from '../explain/downDetectionSteps.ts';
import { type Explanation, type Step, step, stepSentence } from '../explain/explanation.ts';
import { formatList } from '../util/text/format.ts';
import { describeDomainAction } from './failureDomains.ts';
import type { MessageSelector } from './lessonSteps.ts';

export interface NarratedSentence {
  readonly node: string | null;
  readonly text: string;
  readonly because: string;
  readonly rule: string | null;
}

/** All sentences about one instant. */
export interface NarrationStep {
  /** Time in ms after time zero. */
  readonly t: number;
  readonly sentences: readonly [NarratedSentence, ...NarratedSentence[]];
  /** In the sandbox: the messages that are drawn until the next step. */
  readonly arrows?: readonly MessageSelector[];
}

const SAME_INSTANT_MS = 0.5;

function sentenceOf(step: Step): NarratedSentence {
  const { node, because, rule } = step;
  return { node, text: stepSentence(step), because, rule };
}

interface SimulatedActions {
  readonly scenario: Scenario;
  readonly actions: readonly RunAction[];
}

/**
 * Gives an action on a site or host one step instead of one for each node, and adds the faults and repairs that
 * the explanation omits because they had no consequence.
 */
function withActionSteps(
  explained: readonly Step[],
  { scenario, actions }: SimulatedActions,
): readonly Step[] {
  let steps = explained;
  for (const action of actions.filter((each) => isFault(each) || isRepair(each))) {
    const whole = describeDomainAction(action, scenario);
    if (whole !== null) {
      const isPart = ({ at, node, what }: Step) =>
        at === action.t &&
        (node === null
          ? what === actionStep(action, '').what
          : what === describeAction(action) && whole.nodes.includes(node));
      const because = `this affects ${formatList(whole.nodes)}`;
      steps = [step(action.t, null, whole.text, { because }), ...steps.filter((each) => !isPart(each))];
    } else if (!explained.some(({ at }) => at === action.t)) {
      const nodes = nodeNamesOf(scenario.deployment).filter((node) => action.args.flat().includes(node));
      steps = [...steps, ...nodes.map((node) => actionStep(action, node))];
    }
  }
  return steps;
}

export function narrationOf(
  { findings }: Explanation,
  fromMs: number,
  run?: SimulatedActions,
): NarrationStep[] {
  const explained = findings.flatMap((finding) => finding.steps);
  const steps = (run === undefined ? explained : withActionSteps(explained, run)).filter(
    ({ at }) => at !== null && at >= fromMs,
  );
  steps.sort((a, b) => a.at! - b.at!);
  const narration: { t: number; sentences: [NarratedSentence, ...NarratedSentence[]] }[] = [];
  for (const step of steps) {
    const sentence = sentenceOf(step);
    const last = narration.at(-1);
    if (last === undefined || step.at! - last.t > SAME_INSTANT_MS)
      narration.push({ t: step.at!, sentences: [sentence] });
    else if (!last.sentences.some(({ text }) => text === sentence.text)) last.sentences.push(sentence);
  }
  return narration;
}

/**
 * Returns remarks about the run as a whole: what would happen after its end, and which settings would change
 * the outcome.
 */
export function remarksOf({ findings }: Explanation): string[] {
  return findings.flatMap(({ subject, ahead, toChange }) => [
    ...(ahead === null ? [] : [`Outlook for ${subject}: ${ahead.text}`]),
    ...toChange,
  ]);
}
