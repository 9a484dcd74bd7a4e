import { withNames } from '../../domain/causes/cause.ts';
import { STOP_MONITORING, stepsText } from '../../domain/causes/manualRepairs.ts';
import { masterIsReplica } from '../../domain/causes/replicationCauses.ts';
import { replicaMonitored as secondName } from '../../domain/causes/sentinelCauses.ts';
import { findRedisDraft } from '../../domain/deployment/deploymentDraft.ts';
import { isClusterIpHost } from '../../domain/deployment/platforms/pods.ts';
import { oncePerLine } from '../hits.ts';
import { type LintContext, type Monitor, nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

interface ReplicaMonitor extends Monitor {
  readonly replica: string;
  readonly root: string;
  /** Set if the real master is monitored, but only under this other name. */
  readonly rightName: string | undefined;
  /** True if too few Sentinels monitor the real master under this name. */
  readonly lacksQuorum: boolean;
}

/** The `sentinel monitor` lines that lead to a replica. */
export function replicaMonitorsOf({ draft, groups }: LintContext): ReplicaMonitor[] {
  const targetOf = ({ master, sentinel }: Monitor) => findRedisDraft(draft, master, nameOf(sentinel))!;
  return groups.flatMap(({ master: root, monitors }) => {
    const names = monitors.flatMap((each) => (targetOf(each) === root ? each.master.name : []));
    // A saved state can repair the roles if a Sentinel knows the real master. A Service stands for several pods.
    const mayBeRight = monitors.some(
      ({ master }) =>
        (names.length > 0 && master.knownReplicas.length > 0) || isClusterIpHost(draft, master.host),
    );
    return monitors.flatMap((each) => {
      const { length } = names.filter((name) => name === each.master.name);
      const rightName = length === 0 ? names[0] : undefined;
      if (targetOf(each) === root || (mayBeRight && rightName === undefined)) return [];
      return {
        ...each,
        replica: nameOf(targetOf(each)),
        root: nameOf(root),
        rightName,
        lacksQuorum: length < each.master.quorum,
      };
    });
  });
}

export const replicaMonitored: StaticRule = {
  id: 'replica-monitored',
  severity: 'warning',
  when: 'A `sentinel monitor` line leads to a replica.',
  costs: 'Sentinel marks it as down, and gives clients an address that refuses writes.',
  outcome: 'writes-stop',
  cause: masterIsReplica,
  source: 'sentinelCheckSubjectivelyDown; https://github.com/redis/redis/issues/1776',
  notSimulated: 'needs-manual-recovery',
  find: (context) =>
    oncePerLine(
      replicaMonitorsOf(context).map(({ at, master: { name }, replica, root, rightName, lacksQuorum }) => ({
        at,
        message: `${replica} is monitored as the master ${name}, but it is a replica of ${root}.`,
        detail: `Sentinel marks a master that reports the role of a replica as down.`,
        fix:
          rightName === undefined
            ? `Use the address of ${root} in every sentinel monitor line of ${name}.`
            : `Remove the lines for ${name}, and run ${withNames(stepsText(STOP_MONITORING), { name })}. Sentinel finds the replicas of ${rightName} by itself.`,
        ...(rightName !== undefined && { cause: secondName }),
        ...(lacksQuorum && { consequence: 'stops-writes' as const }),
      })),
    ),
};
