/** The sandbox's sentence on an edit that is no event of the run: Undo, or a change to the whole run. */

import type { Trace } from '../explain/trace/recordTrace.ts';
import { settingChangedBy, settingTextAt } from './liveSettings.ts';
import type { ScenarioChange } from './scenarioChanges.ts';

export interface EditDescription {
  readonly change: ScenarioChange;
  /** As the list of actions has it. */
  readonly label: string;
  readonly isUndone: boolean;
}

export function editText({ change, label, isUndone }: EditDescription, trace: Trace, t: number): string {
  if (!isUndone) return `The whole run has changed: ${label}.`;
  const setting = change.kind === 'entries' ? settingChangedBy(change.entries[0]!.verb) : undefined;
  const value = setting && settingTextAt(trace, setting, t);
  return value ? `Undone: ${setting!.label} is ${value} again.` : `Undone: ${label}.`;
}
