/** Turns the explanation of a run into the lab's narration: a chronological list of steps. */
import type { Explanation, Step } from '../../analysis/explain/explanation.ts';
import { headlineOf, plainReason } from './plainLanguage.ts';

export interface Sentence {
  readonly node: string | null;
  readonly text: string;
  readonly because: string;
  readonly rule: string | null;
}

/** All sentences about one instant. */
export interface NarrationStep {
  /** Time in ms after time zero. */
  readonly t: number;
  readonly sentences: readonly [Sentence, ...Sentence[]];
}

const SAME_INSTANT_MS = 0.5;

/**
 * Joins a node's name and a step's text. Most texts are predicates and follow the name directly; a full
 * sentence follows a colon.
 */
function sentenceOf({ node, what, because, rule }: Step): Sentence {
  const { text, more = '', term = '' } = headlineOf(what);
  const isFullSentence = /^(the|its|no|a|an|[A-Z]{3,})\b/.test(text);
  const reason = [more, plainReason(because)].filter(Boolean).join('; ');
  return {
    node,
    text: node === null ? text : `${node}${isFullSentence ? ': ' : ' '}${text}`,
    because: term === '' ? reason : `${reason} (${term})`.trim(),
    rule,
  };
}

export function narrationOf({ findings }: Explanation, fromMs: number): NarrationStep[] {
  const steps = findings.flatMap(({ steps: findingSteps }) =>
    findingSteps.filter(({ at }) => at !== null && at >= fromMs),
  );
  steps.sort((a, b) => a.at! - b.at!);
  const narration: { t: number; sentences: [Sentence, ...Sentence[]] }[] = [];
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
    ...(ahead === null ? [] : [`${subject}: ${ahead.text}`]),
    ...toChange,
  ]);
}
