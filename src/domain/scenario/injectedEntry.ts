/** Reads a timeline entry that a program passes as a value instead of in a file. */

import { isRecord } from '../../util/parsing/options.ts';
import { addError, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { readYaml } from '../../util/parsing/yamlTree.ts';
import { durationText } from '../../util/text/durations.ts';
import type { ActionName } from './actionTable.ts';
import type { FaultWord } from './faultTable.ts';
import type { TimelineEntry } from './scenario.ts';
import type { ScenarioNames } from './targets.ts';
import { readTimeline } from './timelineSyntax.ts';

/** An entry of a scenario's timeline, such as `{ pause: '@master', for: '40s' }`. */
export type InjectedEntry = { readonly [Name in ActionName | FaultWord | 'from']?: unknown } & {
  /** The time after time zero, which in a test is the start of its body. Default: now. */
  readonly at?: string;
  readonly for?: string;
};

const DURATION_KEYS = ['at', 'for', 'by', 'after', 'within', 'latency', 'jitter'];

/** In code, a number is milliseconds. */
function withUnit(key: string, value: unknown): unknown {
  if (typeof value !== 'number' || !DURATION_KEYS.includes(key)) return value;
  return Number.isFinite(value) ? durationText(Math.round(1000 * value)) : String(value);
}

/**
 * `at` is optional here, and defaults to zero. `source` takes the place of the file name in diagnostics.
 * @throws InputError if the entry is invalid.
 */
export function readInjectedEntry(
  value: unknown,
  names: Omit<ScenarioNames, 'problems'>,
  source: string,
): TimelineEntry {
  const entry = isRecord(value) ? { ...value, at: value.at ?? '0s' } : value;
  const problems: Problems = [];
  const root = readYaml(JSON.stringify([entry], withUnit), source, problems);
  const [parsed] = readTimeline(root ?? undefined, { ...names, problems });
  if (parsed?.after !== undefined)
    addError(problems, root!.at, 'only the timeline of a scenario file can wait for an event', {
      hint: 'wait for the event first, with waitFor or on, or give a time with at',
    });
  throwIfErrors(problems);
  return parsed!;
}
