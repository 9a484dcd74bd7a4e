/** Runs the explain command in this process and collects its output. */

import { explainTarget } from '../../../src/commands/explain/command.ts';
import { parseArguments } from '../../../src/main.ts';

export function runExplain(...args: string[]): { out: string; err: string } {
  let out = '';
  let err = '';
  const stream = (append: (text: string) => void) => ({
    write: (text: string) => {
      append(text);
      return true;
    },
    once: () => {},
  });
  const output = {
    out: stream((text) => {
      out += text;
    }),
    err: stream((text) => {
      err += text;
    }),
    colour: false,
  };
  const request = parseArguments(['explain', ...args]);
  if (request.command !== 'explain') throw new Error('not understood');
  explainTarget(request, output);
  return { out, err };
}
