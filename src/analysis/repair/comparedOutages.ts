/** The outages of `check` on which a deployment is compared before and after its repairs. */

import { mountOf } from '../../containers/containerFiles.ts';
import type { Deployment, RedisNode, SentinelNode } from '../../domain/deployment/deployment.ts';
import { configPathOf } from '../../input/compose/lifecycles.ts';
import type { FindingFault, OutageName } from '../../input/lint/findingFault.ts';
import { type LintContext, nameOf, type ReplicationGroup } from '../../input/lint/lintContext.ts';
import { podOf } from '../../input/lint/podDetails.ts';
import { firstOfEach } from '../../util/sorted.ts';
import { OUTAGES } from '../check/outages/allOutages.ts';
import { CLIENT_OUTAGES } from '../check/outages/clientOutages.ts';
import type { Revision } from './revision.ts';

export interface ComparedOutage {
  /** Follows "recover from". */
  readonly text: string;
  readonly fault: FindingFault;
  /** Set if the containers are replaced, so that only mounted config files keep their state. */
  readonly recreatesContainers?: true;
}

/** These leave servers down. That writes then stop is the known cost of `min-replicas-to-write`. */
const UNENDING_OUTAGES: readonly OutageName[] = ['late-replicas', 'new-master-crashes'];

/** An outage that changes the deployment assumes its defect, so it says nothing about a repair. */
const isComparable = ({ outage, unusableNodes }: FindingFault): boolean =>
  !(outage in CLIENT_OUTAGES || UNENDING_OUTAGES.includes(outage)) &&
  OUTAGES[outage].modifyDeployment === undefined &&
  unusableNodes === undefined;

/** Repairs change which state survives a restart, also where no rule has a finding. */
function restartsOf(group: ReplicationGroup, { compose }: LintContext): ComparedOutage[] {
  const afterFailover = { group, nextMasterCandidates: group.replicas.map(nameOf) };
  const fault = { outage: 'project-restart', ...afterFailover } as const;
  const nodes = group.monitors.map(({ sentinel }) => nameOf(sentinel));
  return [
    { text: 'a failover and a restart of all nodes', fault },
    { text: 'a restart of all nodes', fault: { outage: 'project-restart', group } },
    {
      text: 'a failover and a restart of the Sentinels',
      fault: { outage: 'sentinels-restart', ...afterFailover, nodes },
    },
    ...(compose === null
      ? []
      : [
          {
            text: 'a failover and the recreation of all containers',
            fault,
            recreatesContainers: true as const,
          },
        ]),
  ];
}

export function comparedOutages(before: Revision, after: Revision): ComparedOutage[] {
  const { context } = before;
  const outages: ComparedOutage[] = [
    ...context.groups
      .filter(({ master }) => podOf(context, master) === undefined)
      .flatMap((group) => restartsOf(group, context)),
    ...[...before.findings(), ...after.findings()].flatMap(({ rule, fault }) =>
      fault !== null && isComparable(fault) ? { text: `the outage of ${rule.id}`, fault } : [],
    ),
  ];
  return firstOfEach(outages, (each) => `${faultKeyOf(each.fault)} ${each.recreatesContainers}`);
}

export const faultKeyOf = ({ outage, group, nodes, nextMasterCandidates }: FindingFault): string =>
  [outage, group && nameOf(group.master), nodes, nextMasterCandidates?.[0]].join(' ');

/** Nodes whose config file is not mounted return to their first config at every start, as in a new container. */
export function withRecreatedContainers(deployment: Deployment, { compose }: LintContext): Deployment {
  const losesConfig = (name: string): boolean => {
    const origin = compose?.origins.get(name);
    const path = origin?.keepsFile === false ? null : origin && configPathOf(origin);
    return path != null && mountOf(origin!.server.files, path) === undefined;
  };
  const reset = <Node extends RedisNode | SentinelNode>(node: Node): Node =>
    node.configFile === 'writable' && losesConfig(node.name)
      ? { ...node, configFile: 'not-replaceable' }
      : node;
  const { redis, sentinels, containerSetup } = deployment;
  if ([...redis, ...sentinels].every((node) => reset(node) === node)) return deployment;
  return {
    ...deployment,
    redis: redis.map(reset),
    sentinels: sentinels.map(reset),
    ...(containerSetup && {
      containerSetup: {
        ...containerSetup,
        containers: containerSetup.containers.filter(({ nodes }) => !nodes.some(losesConfig)),
      },
    }),
  };
}
