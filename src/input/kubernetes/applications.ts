/** Reads how the other workloads reach the cluster, and reports those whose variables lead to the servers, and to no Sentinel. */

import { REDIS_PORT, SENTINEL_PORT } from '../../../models/network/ports.ts';
import { listensOn } from '../../../models/tls.ts';
import { machineOf } from '../../domain/deployment/addressResolution.ts';
import {
  APPLICATION_RULE,
  type ApplicationWiring,
  loginOf,
  type Variable,
} from '../../domain/deployment/applicationWiring.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { MISSING_SECRET_VALUE } from '../../domain/deployment/missingSecret.ts';
import { addWarning } from '../../util/parsing/problems.ts';
import { entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { isToolName } from '../compose/serverHeuristics.ts';
import { decodeBase64 } from './configData.ts';
import { field, listAt, scalarsBelow, textAt } from './fields.ts';
import { findObject, type KubernetesObject, type Manifests } from './objects.ts';
import { podSpecOf } from './pods.ts';

const ADDRESS = /^(?:(?:rediss?|valkeys?):\/\/(?:.*@)?)?([a-z][a-z\d.-]*)(?::(\d+))?(?:[/?].*)?$/;
const HOST_VARIABLE = /(?:HOST|HOSTNAME|ADDR|ADDRESS|UR[LI]|SERVER|ENDPOINT|DSN)$/i;
const SENTINEL = /sentinel|26379|master_?(?:name|set)/i;

function variablesOf(container: YamlNode, { namespace }: KubernetesObject, manifests: Manifests): Variable[] {
  const dataOf = (kind: 'ConfigMap' | 'Secret', reference: YamlNode | undefined): Variable[] => {
    const { root } = findObject(manifests, kind, namespace, textAt(reference, 'name') ?? '') ?? {};
    return ['data', 'stringData'].flatMap((section) =>
      entriesOf(field(root, section)).map(([name, { value }]) => {
        const isEncoded = kind === 'Secret' && section === 'data' && value.kind === 'scalar';
        return {
          name,
          value: isEncoded ? decodeBase64(value, name, []).text : (textAt(value) ?? ''),
          at: value.at,
        };
      }),
    );
  };
  const whole = listAt(container, 'envFrom').flatMap((each) => [
    ...dataOf('ConfigMap', field(each, 'configMapRef')),
    ...dataOf('Secret', field(each, 'secretRef')),
  ]);
  const single = listAt(container, 'env').map((entry): Variable => {
    const name = textAt(entry, 'name') ?? '';
    const own = field(entry, 'value');
    if (own !== undefined) return { name, value: textAt(own) ?? '', at: own.at };
    const [map, secret] = ['configMapKeyRef', 'secretKeyRef'].map((key) => field(entry, 'valueFrom', key));
    const found = dataOf(map ? 'ConfigMap' : 'Secret', map ?? secret).findLast(
      (each) => each.name === textAt(map ?? secret, 'key'),
    );
    return { name, value: found?.value ?? MISSING_SECRET_VALUE, at: found?.at ?? entry.at };
  });
  return [...new Map([...whole, ...single].map((each) => [each.name, each])).values()];
}

/** The pods behind an address, and their port. */
function targetOf(
  host: string,
  port: number,
  from: string,
  { kubernetes }: DeploymentDraft,
): { readonly pods: readonly string[]; readonly port: number } | undefined {
  for (const { name, namespace, pods, ports, clusterIp } of kubernetes!.services) {
    const labels = host.replace(/\.svc(?:\..*)?$/, '').split('.');
    const named = pods.includes(labels[0]!) && labels[1] === name ? [labels.shift()!] : pods;
    if (labels[0] === name && (labels[1] ?? from) === namespace && labels.length <= 2)
      return {
        pods: named,
        port: clusterIp === null ? port : (ports.find((each) => each.port === port)?.targetPort ?? 0),
      };
  }
  return undefined;
}

/** The pods behind an address, if they include the first master. An application that uses replicas may only read. */
function serverPodsAt(address: string, from: string, draft: DeploymentDraft): readonly string[] {
  const [, host = '', port = REDIS_PORT] = ADDRESS.exec(address) ?? [];
  const master = draft.redis.find(({ node }) => node.config.replicaof === null)?.node;
  const target = targetOf(host, Number(port), from, draft);
  return master && target?.pods.includes(master.name) && listensOn(master.config, target.port)
    ? target.pods
    : [];
}

/** Null if no address of the variable leads to a pod with a Sentinel. Empty if none has the Sentinels' port. */
function sentinelsAt({ name, value }: Variable, from: string, draft: DeploymentDraft): string[] | null {
  const found = [...value.replace(/[^\s/,]*@/g, '').matchAll(/([a-z][a-z\d.-]*)(?::(\d+))?/g)].flatMap(
    ([, host, port]) => {
      const isStated = port !== undefined;
      if (!isStated && !(/SENTINEL/i.test(name) && /(?:HOST|NODE|ADDR|ADDRESS|SENTINEL)S?$/i.test(name)))
        return [];
      const target = targetOf(host!, Number(port ?? SENTINEL_PORT), from, draft);
      const nodes = draft.sentinels
        .map(({ node }) => node)
        .filter((node) => target?.pods.includes(machineOf(node.name, draft.wiring)));
      const listening = nodes.filter(({ config }) => !isStated || listensOn(config, target!.port));
      // Servers may share these pods, so another port is a mistake only in a variable for Sentinels.
      return nodes.length > 0 && (listening.length > 0 || /SENTINEL/i.test(name))
        ? [listening.map((node) => node.name)]
        : [];
    },
  );
  return found.length === 0 ? null : found.flat();
}

function routeToServers(
  { name, namespace }: KubernetesObject,
  { name: key, value, at }: Variable,
  draft: DeploymentDraft,
): ApplicationWiring['route'] | null {
  const pods =
    HOST_VARIABLE.test(key) && !/READ|REPLICA|SLAVE/i.test(key) ? serverPodsAt(value, namespace, draft) : [];
  if (pods.length === 0) return null;
  const address = ADDRESS.exec(value)![1]!;
  const effect =
    pods.length === 1
      ? `always leads to ${pods[0]}. After a failover, that server is a read-only replica`
      : `leads to any of ${pods.length} pods. The replicas among them refuse writes`;
  addWarning(draft.problems, at, `${name} connects to ${address}, which ${effect}`, {
    rule: APPLICATION_RULE,
  });
  // A Service keeps a connection on the pod that it has picked, which may be any.
  const servers = draft.redis.map(({ node }) => node).filter((node) => pods.includes(node.name));
  const server = servers.find(({ config }) => config.replicaof !== null) ?? servers[0]!;
  return {
    at,
    value: {
      server: server.name,
      address: pods.length === 1 ? address : `${address}, which can pick the replica ${server.name},`,
    },
  };
}

export function readApplications(draft: DeploymentDraft, manifests: Manifests): ApplicationWiring[] {
  // A script that labels the master makes a Service follow it.
  const movesLabels = manifests.lines.files
    .flatMap(({ text }) => text.split('\n'))
    .some((line) => /kubectl\b.* (?:label|patch) /.test(line));
  if (draft.sentinels.length === 0 || draft.redis.length < 2) return [];
  const others = manifests.objects.filter(
    (object) => !draft.kubernetes!.workloads.some(({ at }) => at === object.at),
  );
  return others.flatMap((object) =>
    listAt(podSpecOf(object), 'containers').flatMap((container): ApplicationWiring[] => {
      if (isToolName(textAt(container, 'image') ?? '')) return [];
      const variables = variablesOf(container, object, manifests);
      // The hostname of a server may have "sentinel" in it.
      const isServerAddress = (value: string) =>
        ADDRESS.exec(value)?.[2] !== undefined && serverPodsAt(value, object.namespace, draft).length > 0;
      const texts = [
        ...variables.flatMap(({ name, value }) => (isServerAddress(value) ? name : [name, value])),
        ...scalarsBelow(field(container, 'args')).map(({ text }) => text),
      ];
      const usesSentinel = texts.some((text) => SENTINEL.test(text));
      const lists = variables.map((each) =>
        usesSentinel ? sentinelsAt(each, object.namespace, draft) : null,
      );
      for (const [index, variable] of variables.entries()) {
        const route = usesSentinel
          ? lists[index] && {
              at: variable.at,
              value: { sentinels: [...new Set(lists.flatMap((each) => each ?? []))] },
            }
          : !movesLabels && routeToServers(object, variable, draft);
        const isHost = (host: string) => targetOf(host, 0, object.namespace, draft) !== undefined;
        if (route)
          return [
            { name: object.name, route, unreachable: [], ...loginOf(variables, variable.name, isHost) },
          ];
      }
      return [];
    }),
  );
}
