/** The environment variables of a pod's container, and the expansion of `$(NAME)`. */
import { POD_ADDRESS } from '../../domain/deployment/platforms/containerSetup.ts';
import type { Service } from '../../domain/deployment/platforms/kubernetes.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import { type ReadContext, referencedData } from './configData.ts';
import { expectedVariables } from './expectedKeys.ts';
import { field, labelsAt, listAt, type ManifestField, textAt } from './fields.ts';
import { findObject } from './objects.ts';
import { addressIn, type PlannedPod } from './pods.ts';
import { resourceField } from './resources.ts';

/** Replaces `$(NAME)` if the variable is defined, and `$$` by `$`. */
export function expandVariables(text: string, variables: ReadonlyMap<string, string>): string {
  return text.replace(/\$\$|\$\(([^)]*)\)/g, (whole, name: string | undefined) =>
    name === undefined ? '$' : (variables.get(name) ?? whole),
  );
}

/** The value of a `fieldRef` of the downward API. */
export function podField(path: string, { name, workload, labels, host, index, spec }: PlannedPod): string {
  const [, section, key = ''] = /^metadata\.(labels|annotations)\[['"](.*)['"]\]$/.exec(path) ?? [];
  if (section === 'labels') return labels.get(key) ?? '';
  if (section === 'annotations')
    return labelsAt(workload.root, 'spec', 'template', 'metadata', section).get(key) ?? '';
  if (path.startsWith('status.podIP')) return POD_ADDRESS;
  if (path.startsWith('status.hostIP')) return addressIn('192.168', index);
  const values = new Map([
    ['metadata.name', name],
    ['metadata.uid', name],
    ['metadata.namespace', workload.namespace],
    ['spec.nodeName', host],
    ['spec.serviceAccountName', textAt(spec, 'serviceAccountName') ?? 'default'],
  ]);
  return values.get(path) ?? '';
}

const variableName = (name: string) => name.toUpperCase().replaceAll('-', '_');

/** The variables that the kubelet sets for each Service with a cluster IP in the pod's namespace. */
function serviceVariables(
  services: readonly Service[],
  { manifests, namespace }: ReadContext,
): [string, string][] {
  return services.flatMap(({ name, namespace: own, clusterIp, ports }): [string, string][] => {
    const [first] = ports;
    if (own !== namespace || clusterIp === null || first === undefined) return [];
    const prefix = variableName(name);
    const entries = listAt(findObject(manifests, 'Service', namespace, name)!.root, 'spec', 'ports');
    return [
      [`${prefix}_SERVICE_HOST`, clusterIp],
      [`${prefix}_SERVICE_PORT`, String(first.port)],
      [`${prefix}_PORT`, `tcp://${clusterIp}:${first.port}`],
      ...entries.flatMap((entry): [string, string][] => {
        const [portName, port = ''] = [textAt(entry, 'name'), textAt(entry, 'port')];
        return [
          ...(portName === undefined
            ? []
            : [[`${prefix}_SERVICE_PORT_${variableName(portName)}`, port] as [string, string]]),
          [`${prefix}_PORT_${port}_TCP`, `tcp://${clusterIp}:${port}`],
          [`${prefix}_PORT_${port}_TCP_ADDR`, clusterIp],
          [`${prefix}_PORT_${port}_TCP_PORT`, port],
        ];
      }),
    ];
  });
}

const KINDS = [
  ['ConfigMap', 'configMap'],
  ['Secret', 'secret'],
] as const;

function valueFrom(
  source: ManifestField,
  container: YamlNode,
  pod: PlannedPod,
  context: ReadContext,
): string | undefined {
  for (const [kind, prefix] of KINDS) {
    const reference = field(source, `${prefix}KeyRef`);
    const key = textAt(reference, 'key') ?? '';
    if (reference !== undefined) return referencedData(kind, reference, [key], context).get(key)?.text;
  }
  const resource = field(source, 'resourceFieldRef');
  if (resource !== undefined) return resourceField(resource, container, pod, context.problems);
  return podField(textAt(source, 'fieldRef', 'fieldPath') ?? '', pod);
}

export function readEnvironment(
  container: YamlNode,
  pod: PlannedPod,
  services: readonly Service[],
  context: ReadContext,
): ReadonlyMap<string, string> {
  const hasLinks = textAt(pod.spec, 'enableServiceLinks') !== 'false';
  const variables = new Map(hasLinks ? serviceVariables(services, context) : []);
  for (const source of listAt(container, 'envFrom')) {
    const start = textAt(source, 'prefix') ?? '';
    const expectedKeys = () =>
      expectedVariables(pod, context.manifests).flatMap((name) =>
        name.startsWith(start) && !variables.has(name) ? name.slice(start.length) : [],
      );
    for (const [kind, prefix] of KINDS) {
      const reference = field(source, `${prefix}Ref`);
      for (const [key, { text }] of reference === undefined
        ? []
        : referencedData(kind, reference, [], { ...context, expectedKeys }))
        variables.set(start + key, text);
    }
  }
  for (const entry of listAt(container, 'env')) {
    const source = field(entry, 'valueFrom');
    const value =
      source === undefined
        ? expandVariables(textAt(entry, 'value') ?? '', variables)
        : valueFrom(source, container, pod, context);
    if (value !== undefined) variables.set(textAt(entry, 'name') ?? '', value);
  }
  return variables;
}
