/** The story of a run, moment by moment: the steps of `explain`, in the order of time. */
import type { Explanation, Step } from '../../analysis/explain/explanation.ts';
import { headlineOf, reasonOf } from './plainWords.ts';

export interface Sentence {
  readonly node: string | null;
  readonly text: string;
  readonly because: string;
  readonly rule: string | null;
}

/** All that is told of one instant. */
export interface Beat {
  /** Ms after time zero. */
  readonly t: number;
  readonly sentences: readonly [Sentence, ...Sentence[]];
}

const SAME_MS = 0.5;

/** Most steps go on from the name of their node; some are sentences of their own. */
function sentenceOf({ node, what, because, rule }: Step): Sentence {
  const { text, more = '', term = '' } = headlineOf(what);
  const isWhole = /^(the|its|no|a|an|[A-Z]{3,})\b/.test(text);
  const reason = [more, reasonOf(because)].filter(Boolean).join('; ');
  return {
    node,
    text: node === null ? text : `${node}${isWhole ? ': ' : ' '}${text}`,
    because: term === '' ? reason : `${reason} (${term})`.trim(),
    rule,
  };
}

export function beatsOf({ findings }: Explanation, fromMs: number): Beat[] {
  const steps = findings.flatMap(({ steps: own }) => own.filter(({ at }) => at !== null && at >= fromMs));
  steps.sort((a, b) => a.at! - b.at!);
  const beats: { t: number; sentences: [Sentence, ...Sentence[]] }[] = [];
  for (const step of steps) {
    const sentence = sentenceOf(step);
    const last = beats.at(-1);
    if (last === undefined || step.at! - last.t > SAME_MS) beats.push({ t: step.at!, sentences: [sentence] });
    else if (!last.sentences.some(({ text }) => text === sentence.text)) last.sentences.push(sentence);
  }
  return beats;
}

/** What holds for the whole run: what would change it, what comes after its end. */
export function remarksOf({ findings }: Explanation): string[] {
  return findings.flatMap(({ subject, ahead, toChange }) => [
    ...(ahead === null ? [] : [`${subject}: ${ahead.text}`]),
    ...toChange,
  ]);
}
