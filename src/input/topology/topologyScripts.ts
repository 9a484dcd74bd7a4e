/**
 * The keys `containerSetup` and `kubernetes` of an inline topology. They let a saved scenario restart its
 * containers and pods without the files that it came from.
 */
import * as z from 'zod';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { ContainerSetup } from '../../domain/deployment/platforms/containerSetup.ts';
import type { Kubernetes } from '../../domain/deployment/platforms/kubernetes.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { validateYaml } from '../../util/parsing/validateYaml.ts';
import { child, type YamlNode } from '../../util/parsing/yamlTree.ts';

type Scripts = Pick<Deployment, 'containerSetup' | 'kubernetes'>;

const text = z.string();
const texts = z.array(text);
const count = z.int().min(0);
const positive = z.int().min(1);

/** An object whose position in the original files is replaced by `at`. */
function placed<Shape extends z.ZodRawShape>(at: Position, shape: Shape) {
  return z.looseObject(shape).transform((value) => ({ ...value, at }));
}

function setupSchema(at: Position): z.ZodType<ContainerSetup> {
  const files = z.record(text, z.object({ text, executable: z.boolean(), linkTo: text.optional() }));
  const calls = z.array(
    z.looseObject({
      node: text,
      words: texts,
      folder: text,
      input: text,
      sent: texts.exactOptional(),
      isAlone: z.literal(true).exactOptional(),
    }),
  );
  const container = placed(at, {
    ...{ name: text, machine: text, hostname: text, image: text, files, installed: text, command: texts },
    ...{ environment: z.record(text, text), workingFolder: text, isRoot: z.boolean(), nodes: texts },
    mounts: z.array(placed(at, { volume: text, target: text, subPath: text, readOnly: z.boolean() })),
    folders: texts.exactOptional(),
    firstStart: z
      .looseObject({ written: files, folders: texts.exactOptional(), created: texts.exactOptional(), calls })
      .exactOptional(),
  });
  const kind = z.enum(['emptyDir', 'persistent', 'config']);
  const volume = placed(at, { name: text, kind, files, folders: texts.exactOptional() });
  return z.looseObject({ containers: z.array(container), volumes: z.array(volume) });
}

function kubernetesSchema(at: Position): z.ZodType<Kubernetes> {
  const handler = z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('exec'), command: texts }),
    z.object({ kind: z.literal('tcp'), port: count }),
    z.object({ kind: z.literal('sleep'), durationMs: count }),
    z.object({ kind: z.literal('unsimulated') }),
  ]);
  const hook = placed(at, { handler }).exactOptional();
  const probe = placed(at, {
    ...{ handler, initialDelayMs: count, periodMs: positive, timeoutMs: positive },
    ...{ failureThreshold: positive, successThreshold: positive, terminationGraceMs: count.exactOptional() },
  }).exactOptional();
  const container = z.object({
    ...{ container: text, startupProbe: probe, livenessProbe: probe, readinessProbe: probe },
    ...{ postStart: hook, preStop: hook, sidecarAfter: count.exactOptional() },
  });
  const workload = placed(at, {
    ...{
      name: text,
      namespace: text,
      subdomain: text.nullable(),
      minReadyMs: count,
      terminationGraceMs: count,
    },
    kind: z.enum(['StatefulSet', 'Deployment']),
    podManagement: z.enum(['OrderedReady', 'Parallel']),
    updateStrategy: z.enum(['RollingUpdate', 'OnDelete', 'Recreate']),
    partition: count.exactOptional(),
    unreachableTolerationMs: count.nullable().exactOptional(),
    pinning: placed(at, { field: text, hosts: texts }).exactOptional(),
    keepsZone: z.literal(true).exactOptional(),
    antiAffinity: z.enum(['required', 'preferred', 'none']),
    pods: z.array(
      z.looseObject({ name: text, host: text, initContainers: texts, containers: z.array(container) }),
    ),
  });
  const service = placed(at, {
    ...{
      name: text,
      namespace: text,
      clusterIp: text.nullable(),
      publishNotReadyAddresses: z.boolean(),
      pods: texts,
    },
    ports: z.array(z.object({ port: count, targetPort: count })),
  });
  const range = z.object({ min: count, max: count });
  return z.looseObject({
    clusterDomain: text,
    workloads: z.array(workload),
    services: z.array(service),
    budgets: z.array(
      placed(at, {
        name: text,
        pods: texts,
        minAvailable: count,
        evictsUnready: z.literal(true).exactOptional(),
      }),
    ),
    zones: placed(at, {
      count,
      isCountAssumed: z.boolean(),
      restsOn: z.enum(['count', 'preference']).exactOptional(),
      formerHosts: z.record(text, text),
      pods: z.record(text, texts),
    }).exactOptional(),
    blockedTraffic: z
      .array(placed(at, { from: text.nullable(), to: text.nullable(), port: count, policy: text }))
      .exactOptional(),
    timing: z.looseObject({ podStartMs: range, dnsCacheMs: range }),
  });
}

/** The first container, volume or pod that is referred to but not defined. */
function findUndefined({ containerSetup, kubernetes }: Scripts): string | undefined {
  const { containers = [], volumes = [] } = containerSetup ?? {};
  const { workloads = [], services = [], budgets = [] } = kubernetes ?? {};
  const pods = workloads.flatMap((workload) => workload.pods);
  const missing = (names: readonly string[], defined: readonly { name: string }[]) =>
    names.find((name) => defined.every((each) => each.name !== name));
  return (
    missing(
      containers.flatMap(({ mounts }) => mounts.map(({ volume }) => volume)),
      volumes,
    ) ??
    missing(
      pods.flatMap((pod) => [...pod.initContainers, ...pod.containers.map(({ container }) => container)]),
      containers,
    ) ??
    missing(
      [...services, ...budgets].flatMap((each) => each.pods),
      pods,
    )
  );
}

export function readTopologyScripts(topology: YamlNode, problems: Problems): Scripts {
  const [setupNode, kubernetesNode] = [child(topology, 'containerSetup'), child(topology, 'kubernetes')];
  const containerSetup = setupNode && validateYaml(setupSchema(setupNode.at), setupNode, problems);
  const kubernetes =
    kubernetesNode && validateYaml(kubernetesSchema(kubernetesNode.at), kubernetesNode, problems);
  if (containerSetup === null || kubernetes === null) return {};
  const scripts = { ...(containerSetup && { containerSetup }), ...(kubernetes && { kubernetes }) };
  const name = findUndefined(scripts);
  if (name !== undefined)
    addError(
      problems,
      (setupNode ?? kubernetesNode)!.at,
      `the topology refers to ${name}, but does not define it`,
      { hint: 'save the scenario again' },
    );
  return scripts;
}

/** Without positions. Equal files become one object, so that YAML writes them once, with an anchor. */
export function scriptsValue({ containerSetup, kubernetes }: Scripts): Readonly<Record<string, unknown>> {
  const known = new Map<string, unknown>();
  return JSON.parse(JSON.stringify({ containerSetup, kubernetes }), (key, value) => {
    // The user may edit the file.
    if (key === 'isShipped') return undefined;
    if (key === 'at' && typeof value?.line === 'number') return undefined;
    if ((key !== 'files' && key !== 'environment') || Object.keys(value).length === 0) return value;
    const json = JSON.stringify(value);
    if (!known.has(json)) known.set(json, value);
    return known.get(json);
  });
}
