/**
 * Validates the `bind` directive. A server exits if it cannot listen on an address, unless the address has a
 * `-` prefix.
 */

import { isLoopback } from '../../../../models/network/address.ts';
import { addRefusal, type Problems } from '../../../util/parsing/problems.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import { type ConfLine, type ConfWord, TRAILING_COMMENT_HINT } from './confFile.ts';
import { shownConfLine } from './shownConfLine.ts';

/** The first `bind` address that is neither loopback nor a wildcard. Null if there is none. */
export function bindAddressOf(line: ConfLine | undefined): string | null {
  const addresses = line?.words.slice(1).map(({ text }) => text.replace(/^-/, '')) ?? [];
  return addresses.find((address) => !isLoopback(address) && !/^(0\.0\.0\.0|::|\*|)$/.test(address)) ?? null;
}

/** The addresses of a `bind` line that the server needs in order to start: those without a `-` prefix. */
export function requiredBindAddresses(line: ConfLine | undefined): readonly ConfWord[] {
  return line?.words.slice(1).filter(({ text }) => text !== '' && !text.startsWith('-')) ?? [];
}

/** Matches an IP address, a hostname or `*`. */
const BIND_ADDRESS = /^(?:[\w.-]+|[\da-f]*:[\da-f]*:[\w.:%*]*|\*)$/i;

/** The usual mistakes are a comment, a port, a netmask and commas. */
const shownAddress = (word: string): string =>
  /^(?:#|(?:\d{1,3}(?:\.\d{1,3}){3}(?:[:/]\d{1,5})?(?:,|$))+)$/.test(word) ? word : OMITTED;

export function checkBind(line: ConfLine | undefined, problems: Problems): void {
  const word = requiredBindAddresses(line).find(({ text }) => !BIND_ADDRESS.test(text));
  if (line === undefined || word === undefined) return;
  addRefusal(
    problems,
    { ...line.at, column: word.column },
    'Redis does not start: it cannot bind to',
    shownAddress(word.text),
    {
      shown: shownConfLine(line),
      found: line.text,
      expected: 'space-separated addresses without a port or netmask',
      hint: word.text.startsWith('#')
        ? TRAILING_COMMENT_HINT
        : 'use an address of the host, as in bind 10.0.0.1',
      rule: 'bad-directive',
    },
  );
}
