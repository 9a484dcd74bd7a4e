/** The options of a client that its model accepts and leaves out, although they may matter. */

import { findLibrary } from '../../../models/client/libraries/index.ts';
import { isOption, type Option, type OptionTable } from '../../../models/client/libraries/options.ts';
import { lookUp } from '../../../models/lookUp.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { fileStart, type Problems } from '../../util/parsing/problems.ts';
import { addNotChecked } from '../deployment/coverage.ts';
import type { LibraryPlan } from './libraryPlan.ts';

/** `option` is undefined for a name that the model lacks, which only a scenario built in code can have. */
export function noteUncheckedOption(
  problems: Problems,
  at: Position,
  name: string,
  option: Option<unknown> | undefined,
  value: unknown,
): void {
  const risk = option?.read(value) ? option.riskOf?.(value) : 'its name or value is unknown';
  if (risk) addNotChecked(problems, at, name, `the client option ${name} is not simulated: ${risk}`);
}

function noteAll(problems: Problems, options: unknown, table: OptionTable): void {
  for (const [name, value] of Object.entries(options ?? {})) {
    if (value === undefined) continue;
    const entry = lookUp(table, name);
    if (entry === undefined || isOption(entry))
      noteUncheckedOption(problems, fileStart(''), name, entry, value);
    else noteAll(problems, value, entry);
  }
}

/** Judges the options as a run gets them, so that it does not matter how they were given. */
export function uncheckedOptionsOf({ like, options }: LibraryPlan): Problems {
  const problems: Problems = [];
  noteAll(problems, options, findLibrary(like)!.options);
  return problems;
}
