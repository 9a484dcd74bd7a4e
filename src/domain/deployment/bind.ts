/** `bind`: a server ends at once where it cannot listen at an address, unless a `-` stands before that. */

import { addError, type Problems } from '../../util/parsing/problems.ts';
import { type ConfLine, type ConfWord, TRAILING_COMMENT } from './confFile.ts';

/** Those without which it does not start. */
export function neededAddresses(line: ConfLine | undefined): readonly ConfWord[] {
  return line?.words.slice(1).filter(({ text }) => text !== '' && !text.startsWith('-')) ?? [];
}

/** An address, a host name, or all. */
const LISTENABLE = /^(?:[\w.-]+|[\da-f]*:[\da-f]*:[\w.:%*]*|\*)$/i;

export function checkBind(line: ConfLine | undefined, problems: Problems): void {
  const word = neededAddresses(line).find(({ text }) => !LISTENABLE.test(text));
  if (line === undefined || word === undefined) return;
  addError(
    problems,
    { ...line.at, column: word.column },
    `Redis does not start: it cannot listen at '${word.text}'`,
    {
      found: line.text,
      expected: 'addresses with blanks between them, without a port or a mask',
      hint: word.text.startsWith('#') ? TRAILING_COMMENT : 'bind 0.0.0.0',
      rule: 'bad-directive',
    },
  );
}
