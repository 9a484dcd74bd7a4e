/** Measures what a change of the deployment or of a client costs in other faults than the incident. */

import { type FollowUp, worstFollowUpsFirst } from '../domain/runResult/followUp.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { withActions } from '../domain/scenario/preparedRun.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { longFaultMs, MAX_FAULT_MS } from '../domain/scenario/timeSpans.ts';
import { worseFollowUpsOf } from '../experiment/followUps/compareStates.ts';
import { basicFollowUpsOf, type FollowUpRow } from '../experiment/followUps/followUpTable.ts';
import { masterGroupOf, masterGroupsOf } from '../simulation/run/masterGroups.ts';
import { copyOfRun } from '../simulation/run/referenceRun.ts';
import { settingValuesOf } from '../simulation/run/settingValues.ts';
import { type Simulation, simulatorFor } from '../simulation/run/simulation.ts';
import { formatExactMs } from '../util/text/format.ts';
import type { ReplayedRun } from './replay.ts';

/** Each timer, and the nodes for whose replies it waits. */
const TIMERS = [
  { name: 'down-after-milliseconds', unitMs: 1, waitsFor: 'master' },
  { name: 'failover-timeout', unitMs: 1, waitsFor: 'replicas' },
  { name: 'min-replicas-max-lag', unitMs: 1000, waitsFor: 'replicas' },
  { name: 'repl-timeout', unitMs: 1000, waitsFor: 'replicas' },
] as const;

/** Pings and checks come once a second, so a timer can run out up to two seconds late. */
const OUTLAST_MS = 2000;

function pauseOf(role: 'master' | 'replicas', forMs: number): FollowUpRow {
  const aimAt: FollowUpRow['faults'][number]['aimAt'] = ({ master, group }) => {
    const target = group.servers.filter((name) => (name === master) === (role === 'master'));
    if (target.length === 0) return undefined;
    return { verb: { do: 'pause', target, forUs: 1000 * forMs }, option: `pause ${target} for ${forMs}ms` };
  };
  return {
    name: `pause-${role}-${forMs}`,
    faults: [{ needsNoFailover: true, aimAt }],
    describe: (master) =>
      `a pause of ${role === 'master' ? master : `the replicas of ${master}`} for ${formatExactMs(forMs)}`,
  };
}

/** For each timer that has changed, a pause that just outlasts its new value. */
export function timerFollowUpsOf(before: Scenario, after: Scenario): FollowUpRow[] {
  return TIMERS.flatMap(({ name, unitMs, waitsFor }) => {
    const old = settingValuesOf(before, name);
    const values = settingValuesOf(after, name).filter((value) => old.some((each) => each !== value));
    const forMs = unitMs * Math.max(0, ...values.map(Number)) + OUTLAST_MS;
    return values.length === 0 || forMs > MAX_FAULT_MS ? [] : pauseOf(waitsFor, forMs);
  });
}

function untouchedCopyOf(prepared: PreparedRun, seed: number): Simulation {
  const { derivedDurationUs: _, resyncWait: __, ...scenario } = withActions(prepared, []).scenario;
  return copyOfRun(
    { ...prepared, isDeployment: false, scenario: { ...scenario, durationUs: 0 } },
    simulatorFor(seed),
  );
}

/** The worst follow-up fault that the change makes clearly worse. Undefined if there is none. */
export function costOf(
  { prepared, document: { seed } }: ReplayedRun,
  changed: PreparedRun,
): FollowUp | undefined {
  const [before, after] = [prepared.scenario.deployment, changed.scenario.deployment];
  const longMs = Math.max(longFaultMs(before, false), longFaultMs(after, false));
  const rows = [...basicFollowUpsOf(longMs), ...timerFollowUpsOf(prepared.scenario, changed.scenario)];
  const reference = () => untouchedCopyOf(prepared, seed);
  const costs = masterGroupsOf(before)
    .filter(({ name }) => masterGroupOf(after, name) !== undefined)
    .flatMap(({ name }) => {
      const states = { changed: untouchedCopyOf(changed, seed), reference, masterName: name };
      return worseFollowUpsOf(states, rows, true).next().value ?? [];
    });
  return worstFollowUpsFirst(costs)[0];
}

export const stopsWritesForGood = (cost: FollowUp | undefined): boolean =>
  cost?.harm === 'writes-stop' || cost?.harm === 'no-master';
