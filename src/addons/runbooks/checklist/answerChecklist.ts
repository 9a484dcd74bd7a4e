/** Checks a runbook's checklist items and the claims in its prose against simulation results. */
import { NEGATION } from '../evaluation/claimPatterns.ts';
import type { Runbook } from '../parser/runbook.ts';
import type { ChecklistEvidence } from './evidence.ts';
import { findTopic, type TopicAnswer } from './topics.ts';

export interface CheckedStatement extends TopicAnswer {
  readonly line: number;
  /** The subject of its topic, and not the user's words. The name is a key of the JSON output. */
  readonly text: string;
}

/**
 * A sentence counts as a claim only if it has a number or one of these phrases; otherwise it merely mentions
 * a topic.
 */
const CLAIM_MARKER = /\d|\bsynchronous|\b(?:zero|no) downtime\b/i;

export function answerChecklist({ checklist }: Runbook, evidence: ChecklistEvidence): CheckedStatement[] {
  return checklist.map(({ text, line }) => {
    const topic = findTopic(text);
    const answer = topic?.answer(evidence, text) ?? {
      holds: null,
      what: 'cannot be checked by simulation',
    };
    return { line, text: topic?.subject ?? 'another subject', ...answer };
  });
}

/** Returns the false claims in the runbook's prose. Only the first claim on each topic is checked. */
export function findFalseClaims({ prose, steps }: Runbook, evidence: ChecklistEvidence): CheckedStatement[] {
  const checkedTopics = new Set<unknown>();
  const aroundSteps = steps
    .flatMap(({ before, after }) => [...before, ...after])
    .filter(({ text }) => findTopic(text)?.isGeneral);
  const sentences = [...prose, ...aroundSteps].sort((a, b) => a.line - b.line);
  return sentences.flatMap(({ text, line }) => {
    const topic =
      CLAIM_MARKER.test(text) && !/\?\W*$|https?:|^#|^\|/.test(text) ? findTopic(text) : undefined;
    if (topic?.isClaim === undefined || checkedTopics.has(topic)) return [];
    // `There is no synchronous replication` is true, and WAIT does make a client wait for replicas.
    if (
      topic.isGeneral &&
      (NEGATION.test(text.split(/[,;:]/).find((clause) => topic.pattern.test(clause)) ?? text) ||
        /\bWAIT\b/.test(text))
    )
      return [];
    checkedTopics.add(topic);
    const answer = topic.answer(evidence, text);
    return answer.holds === false ? [{ line, text: topic.subject, ...answer }] : [];
  });
}
