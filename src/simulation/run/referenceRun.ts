/** The copies of a run on which faults are tried: the run itself, and the same without some of its actions. */

import { absentAtStart } from '../../domain/scenario/absentNodes.ts';
import { DEFAULT_CLIENT } from '../../domain/scenario/defaults.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import type { MasterGroup } from './masterGroups.ts';
import { masterGroupsOf } from './masterGroups.ts';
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
