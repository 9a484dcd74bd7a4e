/** Reports the applications whose variables lead to the servers, and to no Sentinel. */

import { REDIS_PORT } from '../../../models/network/ports.ts';
import { listensOn } from '../../../models/tls.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { isToolName } from '../compose/serverHeuristics.ts';
import { field, listAt, scalarsBelow, textAt } from './fields.ts';
import { findObject, type KubernetesObject, type Manifests } from './objects.ts';
import { podSpecOf } from './pods.ts';

const ADDRESS = /^(?:(?:rediss?|valkeys?):\/\/(?:.*@)?)?([a-z][a-z\d.-]*)(?::(\d+))?(?:[/?].*)?$/;
const HOST_VARIABLE = /(?:HOST|HOSTNAME|ADDR|ADDRESS|UR[LI]|SERVER|ENDPOINT|DSN)$/i;
const SENTINEL = /sentinel|26379|master_?(?:name|set)/i;

function variablesOf(container: YamlNode, { namespace }: KubernetesObject, manifests: Manifests) {
  const dataOf = (reference: YamlNode | undefined) =>
    field(findObject(manifests, 'ConfigMap', namespace, textAt(reference, 'name') ?? '')?.root, 'data');
  const whole = listAt(container, 'envFrom').flatMap((each) =>
    entriesOf(dataOf(field(each, 'configMapRef'))),
  );
  const single = listAt(container, 'env').map((entry) => {
    const reference = field(entry, 'valueFrom', 'configMapKeyRef');
    const value = field(entry, 'value') ?? field(dataOf(reference), textAt(reference, 'key') ?? '');
    return [textAt(entry, 'name') ?? '', value] as const;
  });
  return [...new Map([...whole.map(([name, { value }]) => [name, value] as const), ...single])];
}

/** The pods behind an address, if they include the first master. An application that uses replicas may only read. */
function serverPodsAt(
  address: string,
  from: string,
  { kubernetes, redis }: DeploymentDraft,
): readonly string[] {
  const [, host = '', port = REDIS_PORT] = ADDRESS.exec(address) ?? [];
  const master = redis.find(({ node }) => node.config.replicaof === null)?.node;
  for (const { name, namespace, pods, ports, clusterIp } of kubernetes!.services) {
    const labels = host.replace(/\.svc(?:\..*)?$/, '').split('.');
    const named = pods.includes(labels[0]!) && labels[1] === name ? [labels.shift()!] : pods;
    const target =
      clusterIp === null ? Number(port) : ports.find((each) => each.port === Number(port))?.targetPort;
    const isMeant = labels[0] === name && (labels[1] ?? from) === namespace && labels.length <= 2;
    if (
      isMeant &&
      master !== undefined &&
      listensOn(master.config, target ?? 0) &&
      named.includes(master.name)
    )
      return named;
  }
  return [];
}

export function reportDirectClients(draft: DeploymentDraft, manifests: Manifests, problems: Problems): void {
  // A script that labels the master makes a Service follow it.
  const movesLabels = [...manifests.lines.values()]
    .flat()
    .some((line) => /kubectl\b.* (?:label|patch) /.test(line));
  if (draft.sentinels.length === 0 || draft.redis.length < 2 || movesLabels) return;
  for (const object of manifests.objects) {
    const { name, namespace } = object;
    if (draft.kubernetes!.workloads.some(({ at }) => at === object.at)) continue;
    for (const container of listAt(podSpecOf(object), 'containers')) {
      const variables = variablesOf(container, object, manifests);
      const texts = [
        ...variables.flatMap(([key, value]) => [key, textAt(value) ?? '']),
        ...scalarsBelow(field(container, 'args')).map(({ text }) => text),
      ];
      if (isToolName(textAt(container, 'image') ?? '') || texts.some((text) => SENTINEL.test(text))) continue;
      for (const [key, value] of variables) {
        const pods =
          HOST_VARIABLE.test(key) && !/READ|REPLICA|SLAVE/i.test(key)
            ? serverPodsAt(textAt(value) ?? '', namespace, draft)
            : [];
        if (pods.length === 0) continue;
        const effect =
          pods.length === 1
            ? `always leads to ${pods[0]}. After a failover, that server is a read-only replica`
            : `leads to any of ${pods.length} pods. The replicas among them refuse writes`;
        addWarning(
          problems,
          value!.at,
          `${name} connects to ${ADDRESS.exec(textAt(value)!)![1]}, which ${effect}`,
          { rule: 'client-not-following' },
        );
        break;
      }
    }
  }
}
