/** What the simulation makes of each part of the input. A part that no table lists is not checked. */

import type { Position } from '../../util/parsing/diagnostic.ts';
import { addNote, type Problems } from '../../util/parsing/problems.ts';
import { coversId, narrowId } from './ids.ts';

export interface Coverage {
  readonly class: 'simulated' | 'irrelevant' | 'not-checked';
  /** A clause: what is simulated, why no value can matter, or what may go wrong. */
  readonly reason: string;
}

export type CoverageTable = ReadonlyMap<string, Coverage>;

/** For each class, maps a reason to the names that it applies to, separated by white space. */
export function coverageTable(
  groups: Partial<Record<Coverage['class'], Readonly<Record<string, string>>>>,
): CoverageTable {
  const table = new Map<string, Coverage>();
  for (const coverageClass of ['simulated', 'irrelevant', 'not-checked'] as const) {
    for (const [reason, names] of Object.entries(groups[coverageClass] ?? {})) {
      for (const name of names.trim().split(/\s+/)) {
        if (table.has(name)) throw new Error(`${name} is classified twice`);
        table.set(name, { class: coverageClass, reason });
      }
    }
  }
  return table;
}

/** Null if `name` is simulated or irrelevant. */
export function whyNotChecked(table: CoverageTable, name: string): string | null {
  const coverage = table.get(name) ?? { class: 'not-checked', reason: 'its effect is unknown' };
  return coverage.class === 'not-checked' ? coverage.reason : null;
}

/**
 * Records a part of the input that may matter and is not simulated. The verdict is then WARN at best, unless the
 * user allows `not-checked/<item>`. `item` is one word, such as a directive, a key or a program. `message` names
 * the part and the risk, and quotes no value that may be a secret.
 */
export function addNotChecked(problems: Problems, at: Position, item: string, message: string): void {
  addNote(problems, at, message, {
    notChecked: item,
    ...(isScriptItem(item) && { code: 'script-not-simulated' }),
  });
}

/** The item of a script that is simulated only in part. */
export const SCRIPT_ITEM = 'script';
/** The item of a step of a runbook that is skipped. */
export const RUNBOOK_STEP_ITEM = 'runbook-step';

/** `subject` is the program that is not simulated, as it may be shown, or else the part of the script. */
export const scriptItem = (subject: string): string => narrowId(SCRIPT_ITEM, subject);

export const isScriptItem = (item: string): boolean => coversId(SCRIPT_ITEM, item);

export const PLACEHOLDER_ITEM = 'placeholder';
export const ADDRESS_ITEM = 'address';
/** The item of a guess with which the files do not work, although they do with another choice. */
export const GUESS_ITEM = 'guess';
export const INCLUDE_ITEM = 'include';
/** The item of a file that may be part of the deployment, and was not read. */
export const SETUP_FILE_ITEM = 'setup-file';
