/** The failover in the set-up of a drawn case. */

import type { SentinelState } from '../../../models/sentinel/index.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { healthProblemsOf } from '../../simulation/run/clusterHealth.ts';
import type { MasterGroup } from '../../simulation/run/masterGroups.ts';
import { runningSentinels } from '../../simulation/run/nodeRoles.ts';
import { finalViews } from '../../simulation/run/nodeViews.ts';
import { RunView } from '../../simulation/view/runView.ts';
import { formatList } from '../../util/text/format.ts';
import type { ConfiguredClusterRun } from '../clusterRun.ts';

const MAX_RECOVERY_MS = 300_000;

/** How many nodes of the group have answered every PING of a Sentinel, except perhaps the latest. */
function countReachable({ masterIds, instances, links }: SentinelState, group: MasterGroup): number {
  return masterIds
    .map((id) => instances[id]!)
    .filter(({ name }) => name === group.name)
    .flatMap(({ id, replicaIds, sentinelIds }) => [id, ...replicaIds, ...sentinelIds])
    .map((id) => links[instances[id]!.linkId]!)
    .filter((link) => !link.disconnected && (link.actPingUs === 0 || link.actPingUs >= link.lastPingUs))
    .length;
}

/** Returns a function that lists what keeps the group from being as ready for a failover as it is now. */
function recoveryCheckOf(cluster: Cluster, group: MasterGroup): () => string[] {
  const sentinels = () => runningSentinels(cluster).filter(({ name }) => group.sentinels.includes(name));
  const before = new Map(sentinels().map(({ name, state }) => [name, countReachable(state, group)]));
  return () => {
    const problems = healthProblemsOf({ final: finalViews(cluster) }, cluster.scenario.deployment, group).map(
      ({ code, nodes }) => `${code} (${formatList(nodes)})`,
    );
    for (const { name, state } of sentinels()) {
      if (state.tilt) problems.push(`${name} is in TILT mode`);
      // A new pod can be in sync long before the Sentinels reach its new address.
      if (countReachable(state, group) < (before.get(name) ?? 0))
        problems.push(`${name} reaches fewer nodes than before`);
    }
    return problems;
  };
}

/** Crashes the master, starts it again after the failover, and waits for the group to recover. */
export function failOver(
  run: ConfiguredClusterRun,
  group: MasterGroup,
  eventually: { readonly within: number },
): void {
  const from = run.currentMaster() ?? group.master;
  run.inject({ crash: from });
  const problems = recoveryCheckOf(RunView.clusterOf(run), group);
  const { to } = run.waitFor('+switch-master', eventually);
  run.inject({ start: from });
  const deadlineMs = run.nowMs + MAX_RECOVERY_MS;
  while (run.nowMs < deadlineMs) {
    while (run.nowMs < deadlineMs && problems().length > 0) run.advance('1s');
    // Wait one INFO period: until then, a Sentinel believes that the old master is still one, and could undo
    // its promotion (S-ROLE-5).
    run.advance('10110ms');
    if (problems().length === 0) return;
  }
  throw new Error(
    `The set-up failed: the cluster did not recover from the failover to ${to}: ${problems().join('; ')}.`,
  );
}
