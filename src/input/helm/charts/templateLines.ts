/** Finds the line of a template from which each rendered line comes. */

import { diffArrays } from 'diff';

const ACTION = /\{\{.*?\}\}/;
const CONTROL = /\{\{-?\s*(?:if|else|end|range|with|\/\*|\$\w+ :?=).*?\}\}/g;
/** A longer comparison would take seconds. */
const MAX_EDITS = 2000;

function mayRender(literals: readonly string[], line: string): boolean {
  if (literals.length === 1) return line === literals[0];
  if (literals.join('') === '') return false;
  return (
    line.startsWith(literals[0]!) &&
    line.endsWith(literals.at(-1)!) &&
    literals.some((each) => each !== '' && line.includes(each))
  );
}

/** A line that the template does not spell out gets that of the next action with output, such as an `include`. */
export function templateLinesOf(template: string, rendered: string): number[] {
  const written = template.split('\n').map((line) => line.trim());
  const patterns = written.map((line) => line.split(ACTION));
  const lines = rendered.split('\n').map((line) => [line.trim()]);
  const changes = diffArrays(patterns, lines, {
    comparator: (pattern, [line]) => line !== '' && mayRender(pattern, line!),
    maxEditLength: MAX_EDITS,
  });
  if (changes === undefined) return lines.map(() => 1);
  const numbers: number[] = [];
  let next = 0;
  let lastMatch = 0;
  for (const { added, removed, count } of changes) {
    if (added) {
      const action = written
        .slice(lastMatch, next)
        .findIndex((line) => line.replace(CONTROL, '').includes('{{'));
      for (let index = 0; index < count; index++) numbers.push(Math.max(1, lastMatch + action + 1));
      continue;
    }
    next += count;
    if (removed) continue;
    for (let line = next - count + 1; line <= next; line++) numbers.push(line);
    lastMatch = next;
  }
  return numbers;
}
