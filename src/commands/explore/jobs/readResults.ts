/** Reads the result files of a study: its cache, and the parts that other machines ran. */

import type { Outcome } from '../../../experiment/runner/outcome.ts';
import { LIMITS } from '../../../util/limits.ts';
import { decodeText } from '../../../util/parsing/decodeText.ts';
import { findJsonSyntaxError, findTooDeepJson } from '../../../util/parsing/jsonOffsets.ts';
import { addError, fileStart, type Problems, throwIfErrors } from '../../../util/parsing/problems.ts';
import { readTextBytes } from '../../../util/parsing/readFiles.ts';
import type { JobResult } from './jobs.ts';

/** Maps a job key to the JSON line of its result. */
export type CachedResults = ReadonlyMap<string, string>;

const EXPECTED = 'a result file of sentinelsim explore';

const isAmount = (value: unknown) => Number.isFinite(value) && (value as number) >= 0;
const isFlag = (value: unknown) => typeof value === 'boolean';
const isTrueOrAbsent = (value: unknown) => value === true || value === undefined;

const OUTCOME_FIELDS: Readonly<Record<keyof Outcome, (value: unknown) => boolean>> = {
  withoutWrites: isAmount,
  needless: isAmount,
  lost: isAmount,
  twoMasters: isAmount,
  withoutReplicas: isAmount,
  downtime: isAmount,
  failover: (value) => value === null || Number.isFinite(value),
  isStuck: isFlag,
  isEmptied: isFlag,
  isRolledBack: isTrueOrAbsent,
  isUnwritable: isTrueOrAbsent,
};

interface Damage {
  readonly column: number;
  readonly reason: string;
}

function parseLine(line: string): JobResult | Damage {
  const tooDeep = findTooDeepJson(line, LIMITS.nestingDepth);
  if (tooDeep !== null) return { column: tooDeep + 1, reason: 'it is nested too deeply' };
  let value: Partial<JobResult> | null;
  try {
    value = JSON.parse(line);
  } catch {
    const { offset, expected } = findJsonSyntaxError(line)!;
    return { column: offset + 1, reason: `expected ${expected}` };
  }
  const { key, outcomes } = value ?? {};
  if (typeof key !== 'string' || !/^[0-9a-f]+$/.test(key))
    return { column: 1, reason: 'it has no valid key' };
  if (!Array.isArray(outcomes)) return { column: 1, reason: 'it has no outcomes' };
  for (const [name, isValid] of Object.entries(OUTCOME_FIELDS)) {
    const index = outcomes.findIndex((outcome) => !isValid(outcome?.[name]));
    if (index >= 0) return { column: 1, reason: `outcomes[${index}].${name} is missing or invalid` };
  }
  return { key, outcomes };
}

/** Whether a last line without a line end is what a kill or a power failure leaves of a result. */
function isCutOff(line: string): boolean {
  const start = '{"key":"';
  return start.startsWith(line.split('\0', 1)[0]!.slice(0, start.length));
}

function readFile(file: string, results: Map<string, string>, problems: Problems): void {
  const opened = readTextBytes(file, LIMITS.resultFileBytes);
  if ('error' in opened) {
    addError(problems, fileStart(file), opened.error, { expected: EXPECTED, hint: opened.hint });
    return;
  }
  const lines = decodeText(opened.bytes).split('\n');
  for (const [index, line] of lines.entries()) {
    if (line.trim() === '') continue;
    const parsed = parseLine(line);
    if ('key' in parsed) results.set(parsed.key, line);
    else if (index < lines.length - 1 || !isCutOff(line)) {
      const { column, reason } = parsed;
      addError(problems, { file, line: index + 1, column }, `this line is not a study result: ${reason}`, {
        found: line.slice(Math.max(0, column - 20)),
        expected: EXPECTED,
        hint: 'if the file is damaged, delete this line; its runs are then simulated again',
      });
      return;
    }
  }
}

/**
 * Reads result files. An incomplete last line is ignored.
 * @throws InputError with the first damaged line of each file.
 */
export function readResults(files: readonly string[]): CachedResults {
  const results = new Map<string, string>();
  const problems: Problems = [];
  for (const file of files) readFile(file, results, problems);
  throwIfErrors(problems);
  return results;
}
