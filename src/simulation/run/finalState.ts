/** Describes what is wrong with a cluster at the end of a run. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { podOfNode } from '../../domain/deployment/platforms/pods.ts';
import { podEventText } from '../../domain/runResult/podEvents.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { formatList, pluralize, withoutFullStop } from '../../util/text/format.ts';
import type { ClusterState, HealthProblem } from './clusterHealth.ts';
import { healthProblemsOf } from './clusterHealth.ts';

/** The events that say why a pod or container does not run. */
const WAITING_EVENTS: ReadonlySet<string> = new Set(['pod-waiting', 'container-back-off']);

function describeMissingNode(missing: string, events: RunDocument['events'], deployment: Deployment): string {
  const refusal = events.findLast(({ node, event }) => node === missing && event === 'fatal-config');
  if (refusal !== undefined)
    return `${missing} is not running (it refuses to start: ${withoutFullStop(refusal.message)})`;
  const nodes = podOfNode(deployment, missing)?.nodes ?? [];
  const reason = events.findLast(({ node, event }) => nodes.includes(node) && WAITING_EVENTS.has(event));
  return `${missing} is not running${reason === undefined ? '' : ` (${podEventText(reason)})`}`;
}

export function describeHealthProblem({ code, nodes }: HealthProblem): string {
  const names = formatList(nodes);
  const are = nodes.length === 1 ? 'is' : 'are';
  switch (code) {
    case 'not-running':
      return `${names} ${are} not running`;
    case 'master-count':
      return nodes.length === 0
        ? 'there is no master'
        : `there ${are} ${pluralize(nodes.length, 'master')} (${names})`;
    case 'loading':
      return `${names} ${are} still loading data`;
    case 'out-of-sync':
      return `${names} ${are} not in sync with a master`;
    case 'lagging':
      return `${names} ${are} still behind the master`;
    case 'follows-replica':
      return `${nodes[0]} still replicates from ${nodes[1]}, which is a replica`;
    case 'wrong-master':
      return `${names} ${nodes.length === 1 ? 'reports' : 'report'} the wrong master`;
    case 'stale-address':
      return `${nodes[0]} cannot reach the master at the address that it knows`;
    case 'failover-in-progress':
      return `${names} ${are} still in a failover`;
    case 'outdated-pods':
      return `the rolling update has not reached ${names}`;
    case 'terminating-pods':
      return `${names} ${are} still terminating`;
  }
}

/** Describes how the state differs from a healthy one, once all faults have ended. Null if it is healthy. */
export function describeUnhealthyState(
  run: ClusterState & Pick<RunDocument, 'events'>,
  deployment: Deployment,
): string | null {
  const texts = healthProblemsOf(run, deployment).map((problem) =>
    problem.code === 'not-running'
      ? describeMissingNode(problem.nodes[0]!, run.events, deployment)
      : describeHealthProblem(problem),
  );
  return texts.length === 0 ? null : texts.join(', and ');
}
