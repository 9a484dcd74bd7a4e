/** A fix of an incident as data: a change of settings, of the timeline or of a client. */

import type { SettingMove } from '../../domain/deployment/changes/tradeOffs.ts';
import type { Change } from '../../domain/deployment/loadOptions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { loadOptionsToArgs } from '../../domain/scenario/shownOptions.ts';
import {
  asDerived,
  defaultDurationUs,
  extendedRunLength,
  hasDerivedDuration,
} from '../../domain/scenario/timeSpans.ts';
import { withFaults } from '../../load/faultOptions.ts';
import { unlessInputError } from '../../util/parsing/diagnostic.ts';

export interface Fix {
  /** An instruction in lower case. */
  readonly text: string;
  /** Fixes with the same group are alternatives, of which only the best is shown. */
  readonly group: string;
  /** What was wrong, if this fix helps. */
  readonly cause?: string;
  /**
   * The write condition, such as `no-eligible-replica`, whose part of the downtime the fix should shorten.
   */
  readonly condition?: string;
  /** Set for what an operator can do during the incident: the time of the action. */
  readonly actsAtMs?: number;
  /** Set if it only ends a fault of the timeline sooner. */
  readonly endsFault?: true;
  /** Set if it does what an action of the timeline was meant to do, in a safe way. */
  readonly correctsAction?: true;
  /** Values of `--change`. */
  readonly change?: readonly Change[];
  /** Values of `--fault`: what an operator does. */
  readonly fault?: readonly string[];
  /** Replaces the timeline entry with this index. */
  readonly entry?: { readonly index: number; readonly by: TimelineEntry };
  /** The indexes of the timeline entries that it leaves out. */
  readonly omittedEntries?: readonly number[];
  /** Replaces the client of the same name. Its effect is measured on that client. */
  readonly client?: ClientPlan;
  /** The settings that the fix raises or lowers. */
  readonly moves?: readonly SettingMove[];
  /** A cost that no follow-up fault shows. */
  readonly tradeOff?: string;
  /** Set if it changes nothing before the harm begins, so that it cannot avoid a rare race by chance. */
  readonly actsAfterOnset?: true;
}

/** Loads the run again with further `--change` options. */
export type Reload = (change: readonly Change[]) => PreparedRun;

export const optionsOf = ({ change = [], fault = [] }: Fix): readonly string[] =>
  loadOptionsToArgs({ change, fault });

function withEntries(scenario: Scenario, { entry, omittedEntries = [] }: Fix): Scenario {
  if (entry === undefined && omittedEntries.length === 0) return scenario;
  const timeline = (entry ? scenario.timeline.with(entry.index, entry.by) : scenario.timeline)
    .filter((_, index) => !omittedEntries.includes(index))
    .sort((a, b) => a.atUs - b.atUs);
  const edited = { ...scenario, timeline };
  return hasDerivedDuration(scenario)
    ? asDerived({ ...edited, ...extendedRunLength(edited, defaultDurationUs) })
    : edited;
}

/** Null if the command line would refuse the fix for this input. Without `reload`, no setting can change. */
export function applyFix(original: PreparedRun, fix: Fix, reload: Reload | null): PreparedRun | null {
  const { change, fault = [], client } = fix;
  if (change !== undefined && reload === null) return null;
  return unlessInputError(() => {
    const prepared = change === undefined ? original : reload!(change);
    const scenario = withFaults(withEntries(prepared.scenario, fix), fault);
    const clients = scenario.clients.map((each) => (each.name === client?.name ? client : each));
    return { ...prepared, scenario: { ...scenario, clients } };
  });
}
