/** Runs the explain command in this process and collects its output. */

import { INCIDENT_READER } from '../../src/addons/incidents/explain/reader.ts';
import { explainTarget } from '../../src/commands/explain/command.ts';
import { parseArguments } from '../../src/main.ts';
import { commandHost } from '../support/commandHost.ts';

export function runExplain(...args: string[]): { out: string; err: string } {
  const { output, printed } = commandHost();
  explainTarget(parseArguments(['explain', ...args]), output, INCIDENT_READER);
  return printed;
}
