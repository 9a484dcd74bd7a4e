/** The copies of a run on which faults are tried: the run itself, and the same without some of its actions. */

import {
  endsProcess,
  isPartition,
  isRepair,
  toRecordedAction,
} from '../../domain/runResult/actions/classifyActions.ts';
import { absentAtStart } from '../../domain/scenario/absentNodes.ts';
import { DEFAULT_CLIENT } from '../../domain/scenario/defaults.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { ENDS_PROCESS, isLeftDown } from './builtInChecks.ts';
import { TOTAL_LOSS_PER_MILLION } from './clientReach.ts';
import type { GroupState } from './groupState.ts';
import type { MasterGroup } from './masterGroups.ts';
import { masterGroupsOf } from './masterGroups.ts';
import { processOf } from './nodeRoles.ts';
import type { TrialSimulation } from './settling.ts';
import { isStandIn, withDeployedLogin, withStandIns } from './trialClients.ts';

/** Creates a simulation with the seed of the run, which nobody observes. `absent` are the nodes that it starts without. */
export type Simulate<Copy = TrialSimulation> = (prepared: PreparedRun, absent: readonly string[]) => Copy;

/** The run once more, up to its end. */
export function copyOfRun<Copy extends TrialSimulation>(
  prepared: PreparedRun,
  simulate: Simulate<Copy>,
): Copy {
  const scenario = { ...withStandIns(prepared.scenario), expect: [] };
  const copy = simulate({ ...prepared, scenario }, absentAtStart(scenario));
  copy.runTo();
  copy.endAt(copy.nowUs);
  return copy;
}

/** True for a fault that takes nodes down or separates them, and for its repair. */
function isOutageOrRepair({ verb }: TimelineEntry): boolean {
  if (verb.do === 'network') return verb.conditions.lossPerMillion === TOTAL_LOSS_PER_MILLION;
  if ('words' in verb) return ENDS_PROCESS.test(verb.words.join(' '));
  const action = toRecordedAction(verb);
  return verb.do === 'pause' || endsProcess(action) || isPartition(action) || isRepair(action);
}

function hasOpenFault({ cluster, said }: TrialSimulation, { down, hasPartition }: GroupState): boolean {
  return (
    hasPartition ||
    down.some(
      (node) =>
        processOf(cluster, node).status === 'stopped' || isLeftDown(node, said, cluster.scenario.deployment),
    )
  );
}

/** No entry at all, unless the run has left a fault open. Its outages then stay, because they are no mistake. */
export function referenceTimelineOf(simulation: TrialSimulation, state: GroupState): TimelineEntry[] {
  return hasOpenFault(simulation, state)
    ? simulation.prepared.scenario.timeline.filter(isOutageOrRepair)
    : [];
}

/** The same run with only these entries. It lasts as long, because a later fault meets more data. */
export function referenceRunOf(
  prepared: PreparedRun,
  timeline: readonly TimelineEntry[],
  simulate: Simulate,
): TrialSimulation {
  const { failoverTest: _, ...scenario } = prepared.scenario;
  const clients = scenario.clients.map((client) => ({
    ...withDeployedLogin(client, scenario),
    fromUs: isStandIn(client) ? client.fromUs : Math.min(client.fromUs, DEFAULT_CLIENT.fromUs),
  }));
  const reference = { ...prepared, isDeployment: false, scenario: { ...scenario, timeline, clients } };
  const simulation = simulate(reference, absentAtStart(scenario));
  simulation.runTo(scenario.durationUs);
  return simulation;
}

/** All groups if the actions name no node of any. */
export function touchedGroupsOf({ cluster, said }: TrialSimulation): readonly MasterGroup[] {
  const groups = masterGroupsOf(cluster.scenario.deployment);
  const named = new Set(said.actions.flatMap(({ args }) => args.flat()));
  const touched = groups.filter(({ servers, sentinels }) =>
    [...servers, ...sentinels].some((node) => named.has(node)),
  );
  return touched.length > 0 ? touched : groups;
}
