/** Turns `--fault` options, such as `pause @master for 8s`, into the timeline of a scenario. */

import { EARLY_WRITES_FROM_US } from '../domain/metrics/earlierWrites.ts';
import { isEndedByStart } from '../domain/scenario/actionTable.ts';
import { completeEntry } from '../domain/scenario/faultSyntax.ts';
import { readInjectedEntry } from '../domain/scenario/injectedEntry.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Action, Scenario, TimelineEntry } from '../domain/scenario/scenario.ts';
import {
  asDerived,
  defaultDurationUs,
  extendedRunLength,
  hasDerivedDuration,
} from '../domain/scenario/timeSpans.ts';
import { clientBesideMaster, failoverTestScenario } from '../simulation/run/failoverTest.ts';
import { parseDuration } from '../util/text/durations.ts';
import { isEntryText } from './faultText/entryText.ts';
import { isMovingRole } from './faultText/faultTargets.ts';
import { withShortTimes } from './faultText/faultWords.ts';
import { type FaultTextContext, readFault } from './faultText/readFault.ts';

/** An invalid time is reported when the fault is read. */
const startUsOf = (text: string): number =>
  parseDuration(/\bat:? +([^\s,}]+)/.exec(withShortTimes(text))?.[1] ?? '') ?? 0;

/** The restart gets an entry of its own, which the lab can move. A role cannot say what to start again. */
function withSeparateStart({ atUs, verb }: TimelineEntry): TimelineEntry[] {
  if (!isEndedByStart(verb.do) || !('target' in verb && 'forUs' in verb) || verb.target.some(isMovingRole))
    return [{ atUs, verb }];
  const { forUs, ...fault } = verb;
  return [
    { atUs, verb: fault as Action },
    { atUs: atUs + forUs!, verb: { do: 'start', target: verb.target } },
  ];
}

function readEntries(text: string, context: FaultTextContext): TimelineEntry[] {
  const entry = readInjectedEntry(readFault(text, context), context.names, context.source);
  return isEntryText(text) ? [entry] : withSeparateStart(entry);
}

/**
 * Adds the faults to the timeline, and lets the run go on until the cluster has had time to recover.
 * @throws InputError if a fault is invalid.
 */
export function withFaults(scenario: Scenario, faults: readonly string[]): Scenario {
  if (faults.length === 0) return scenario;
  const firstActionUs = Math.min(
    ...faults.map(startUsOf),
    ...scenario.timeline.slice(0, 1).map(({ atUs }) => atUs),
  );
  const names = { deployment: scenario.deployment, clients: scenario.clients.map(({ name }) => name) };
  const context = { names, source: '--fault', initialRolesUntilUs: Math.max(0, firstActionUs) };
  const added = faults.flatMap((text) => readEntries(text, context));
  const length = extendedRunLength(scenario, (each) =>
    defaultDurationUs({ ...each, timeline: added }, 'failoverAndRepair'),
  );
  return {
    ...scenario,
    timeline: [
      ...scenario.timeline,
      ...added.flatMap((entry) => completeEntry(entry, [...scenario.timeline, ...added], names)),
    ].sort((a, b) => a.atUs - b.atUs),
    ...(hasDerivedDuration(scenario) || length.durationUs > scenario.durationUs ? asDerived(length) : length),
  };
}

/** Replaces the timeline of the built-in failover test by the faults. */
export function withOnlyFaults(test: Scenario, faults: readonly string[]): Scenario {
  const scenario = withFaults({ ...test, about: '', timeline: [], durationUs: 0 }, faults);
  const { clients, deployment, timeline } = scenario;
  const hasPartition = timeline.some(({ verb }) => verb.do === 'isolate' || verb.do.startsWith('cut'));
  const beside = (hasPartition ? failoverTestScenario(deployment).clients : []).map((client) =>
    clientBesideMaster(client, `${client.name}-beside-master`, deployment),
  );
  // The clients of `test` and the library start then too, so that one seed gives the same run in all.
  return {
    ...scenario,
    clients: [...clients, ...beside].map((each) => ({ ...each, fromUs: EARLY_WRITES_FROM_US })),
  };
}

/** The faults join the timeline of a scenario, and replace the failover test of a deployment. */
export function withFaultOptions(prepared: PreparedRun, faults: readonly string[]): PreparedRun {
  if (faults.length === 0) return prepared;
  const { scenario, isDeployment } = prepared;
  if (isDeployment)
    return {
      ...prepared,
      scenario: withOnlyFaults(scenario, faults),
      isDeployment: false,
      isDeploymentWithFaults: true,
    };
  return {
    ...prepared,
    scenario: withFaults(scenario, faults),
    ...(scenario.timeline.length === 0 && { hasOnlyFaultOptions: true }),
  };
}
