/** Runs the explain command in this process and collects its output. */

import { parseArguments } from '../../../src/cli/parseArguments.ts';
import { explainCommand } from '../../../src/commands/explain/command.ts';
import { prepare } from '../../../src/input/load/prepare.ts';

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
  explainCommand(request, prepare, output);
  return { out, err };
}
