/** The checklist of a document, and the claims with a number in its text, answered with evidence. */
import type { Runbook } from '../reading/step.ts';
import type { Evidence } from './evidence.ts';
import { type Answer, topicOf } from './topics.ts';

export interface Answered extends Answer {
  readonly line: number;
  readonly text: string;
}

/** What a claim in prose has to have: else it is only mentioned. */
const CLAIMS = /\d|\bsynchronous|\b(?:zero|no) downtime\b/i;

export function answerChecklist({ checklist }: Runbook, evidence: Evidence): Answered[] {
  return checklist.map(({ text, line }) => {
    const answer = topicOf(text)?.answer(evidence, text) ?? {
      isSo: null,
      what: 'nothing in the deployment tells',
    };
    return { line, text, ...answer };
  });
}

/** Claims of the text that are not so; each subject once. */
export function falseClaims({ prose }: Runbook, evidence: Evidence): Answered[] {
  const topics = new Set<unknown>();
  return prose.flatMap(({ text, line }) => {
    const topic = CLAIMS.test(text) && !/\?\W*$|https?:|^#|^\|/.test(text) ? topicOf(text) : undefined;
    if (topic?.isClaim === undefined || topics.has(topic)) return [];
    topics.add(topic);
    const answer = topic.answer(evidence, text);
    return answer.isSo === false ? [{ line, text: text.replace(/^[-*]\s+/, ''), ...answer }] : [];
  });
}
