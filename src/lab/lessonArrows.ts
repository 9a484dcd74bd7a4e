/** Reads which messages a step plays: from its `arrows` lines, or else from its text. */

import { nodeNamesOf } from '../domain/deployment/deployment.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { MESSAGE_TOPICS, type MessageTopic } from '../explain/trace/messageLabels.ts';
import { addWarning, type Problems } from '../util/parsing/problems.ts';
import { typoSuggestion } from '../util/parsing/typoSuggestion.ts';
import type { KeyLine } from './lessonBody.ts';
import type { MessageSelector } from './lessonSteps.ts';
import { plainTextOf, type RichText } from './richText.ts';

const TOPIC_WORDS: readonly (readonly [MessageTopic, RegExp])[] = [
  ['PING', /\bPINGs?\b/],
  ['INFO', /\bINFO\b/],
  ['hello', /\bhellos?\b/i],
  ['is-master-down', /\bis-master-down/],
  ['vote', /\bvote[sd]?\b/i],
  ['promotion', /\bREPLICAOF NO ONE\b/],
  ['REPLICAOF', /\bREPLICAOF\b(?! NO ONE)/],
  ['lookup', /\bget-master-addr/],
  ['ROLE', /\bROLE\b/],
  ['WAIT', /\bWAIT\b/],
  ['PSYNC', /\bPSYNC\b/],
  ['snapshot', /\bsnapshots?\b/i],
];

export function arrowsImpliedBy(text: RichText): MessageSelector[] {
  return TOPIC_WORDS.filter(([, word]) => word.test(plainTextOf(text))).map(([topic]) => ({
    topic,
    isImplied: true,
  }));
}

/** Null, with a warning, if the line has an unknown name. */
function readLine(
  { value, position }: KeyLine,
  nodes: readonly string[],
  warnings: Problems,
): MessageSelector[] | null {
  const reject = (found: string, known: readonly string[]): null => {
    addWarning(warnings, position, 'unknown name in arrows, so this list has no effect', {
      shown: found,
      expected: known.join(', '),
      hint: typoSuggestion(found, known) || 'write entries such as: PING to r1, vote from s1 to s2 s3',
    });
    return null;
  };
  const selectors: MessageSelector[] = [];
  for (const entry of value.split(',').map((each) => each.trim().replaceAll(/\s+/g, ' '))) {
    if (entry === '' || entry === 'none') continue;
    const [, name = '', ...ends] = /^(.*?)(?: from (.+?))?(?: to (.+))?$/.exec(entry)!;
    const topic = MESSAGE_TOPICS.find((each) => each.toLowerCase() === name.toLowerCase());
    if (topic === undefined) return reject(name, [...MESSAGE_TOPICS, 'none']);
    const [from, to] = ends.map((names) => names?.split(' '));
    const unknown = [...(from ?? []), ...(to ?? [])].find((node) => !nodes.includes(node));
    if (unknown !== undefined) return reject(unknown, nodes);
    selectors.push({ topic, ...(from && { from }), ...(to && { to }) });
  }
  return selectors;
}

/** `arrows` is missing if the step names no message. */
export function readArrows(
  lists: readonly KeyLine[],
  text: RichText,
  { deployment, clients }: Scenario,
  warnings: Problems,
): { readonly arrows?: readonly MessageSelector[]; readonly rejected: readonly KeyLine[] } {
  const nodes = [
    ...nodeNamesOf(deployment),
    ...clients.map(({ name }) => name),
    '{node}',
    '{leader}',
    '{new-master}',
  ];
  const lines = lists.filter(({ key }) => key === 'arrows');
  const read = lines.map((line) => readLine(line, nodes, warnings));
  const rejected = lines.filter((_, index) => read[index] === null);
  if (rejected.length < lines.length) return { arrows: read.flatMap((each) => each ?? []), rejected };
  const arrows = lists.some(({ key }) => key === 'goal') ? [] : arrowsImpliedBy(text);
  return arrows.length > 0 ? { arrows, rejected } : { rejected };
}
