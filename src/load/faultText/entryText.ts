/** Reads a fault that is written as a timeline entry, such as `command: [@sentinels, SENTINEL, RESET, *] at 2s`. */

import { hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { readYaml, toPlain } from '../../util/parsing/yamlTree.ts';
import { QUOTED, rejectFault, splitTimes, withShortTimes } from './faultWords.ts';

const TIME = String.raw`(?:at|for)\s+[^\s\]}"']+`;
const PARTS = new RegExp(String.raw`^((?:${TIME}\s+)*)(.*?)((?:\s+${TIME})*)$`, 's');
const ENTRY_START = new RegExp(String.raw`^\s*(?:${TIME}\s+)*(?:[{?&!#]|["']?[\w-]+["']?\s*:)`);
/** A role or a pattern, which would need quotes in a file. */
const BARE_VALUE = new RegExp(String.raw`${QUOTED}|(?<=[[,]\s*|:\s+)(@[\w-]+|\*)(?=\s*[,\]}])`, 'g');

export const isEntryText = (text: string): boolean => ENTRY_START.test(withShortTimes(text));

export function readEntryText(text: string): Record<string, unknown> {
  const [, before, body = '', after] = PARTS.exec(withShortTimes(text).trim())!;
  const { times } = splitTimes(`${before} ${after}`);
  const mapping = body.startsWith('{') ? body : `{ ${body} }`;
  const quoted = mapping.replace(BARE_VALUE, (found, bare?: string) => (bare ? `"${bare}"` : found));
  const problems: Problems = [];
  const root = readYaml(quoted, '--fault', problems);
  if (root?.kind !== 'mapping' || hasErrors(problems))
    rejectFault('the colons, commas, brackets or quotes of this fault do not form one action');
  const repeated = Object.keys(times).find((key) => root.entries.has(key));
  if (repeated !== undefined) rejectFault(`"${repeated}" is given twice; for a sequence, repeat --fault`);
  return { ...(toPlain(root) as object), ...times };
}
