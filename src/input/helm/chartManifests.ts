/** Builds Kubernetes objects that behave like a rendered Bitnami chart. Their positions are those of the values. */

import { lookUp } from '../../../models/lookUp.ts';
import type { ConfLine } from '../../domain/deployment/config/confFile.ts';
import { child, entriesOf, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { quoteRedisString } from '../../util/text/redisCliQuoting.ts';
import type { Manifests } from '../kubernetes/objects.ts';
import { PREFERRED, REQUIRED } from '../kubernetes/pinning.ts';
import { SourceLines } from '../kubernetes/sourceLines.ts';
import { CHART_SCRIPTS } from './chartScripts.ts';
import {
  type ChartValues,
  fullNameOf,
  imageOf,
  isOn,
  isSet,
  masterNameOf,
  passwordOf,
  positionOf,
  RELEASE,
  serviceHostOf,
  textAt,
  valueAt,
} from './chartValues.ts';
import { COMPONENT_LABEL, zoneTermsOf } from './chartZoneTerms.ts';
import { toNode } from './helmYaml.ts';

type ChartContainer = 'replica' | 'sentinel';

const LABELS = { app: 'chart' };
/** The hooks leave this much of the grace period for the shutdown. */
const SHUTDOWN_S = 10;

function portOf(values: ChartValues, container: ChartContainer): number {
  return Number(
    textAt(
      values,
      container === 'sentinel' ? 'sentinel.containerPorts.sentinel' : 'replica.containerPorts.redis',
    ),
  );
}

function probesOf(values: ChartValues, container: ChartContainer): Record<string, YamlNode> {
  const entries = ['startupProbe', 'livenessProbe', 'readinessProbe'].flatMap((name) => {
    const path = `${container}.${name}`;
    if (!isOn(values, `${path}.enabled`)) return [];
    const settings = entriesOf(valueAt(values, path)).flatMap(([key, { value }]) =>
      key === 'enabled' ? [] : [[key, value]],
    );
    const replies =
      container === 'sentinel' || name === 'readinessProbe' ? ['PONG'] : ['PONG', 'LOADING', 'MASTERDOWN'];
    const timeoutS = textAt(values, `${path}.timeoutSeconds`) || '1';
    const command = ['bash', '/chart/ping.sh', String(portOf(values, container)), timeoutS, ...replies];
    return [[name, toNode({ ...Object.fromEntries(settings), exec: { command } }, positionOf(values, path))]];
  });
  return Object.fromEntries(entries);
}

function environmentOf(values: ChartValues, pods: readonly string[]): unknown[] {
  const variables = {
    DOMAIN: serviceHostOf(values, '-headless'),
    SERVICE: serviceHostOf(values, ''),
    PODS: pods.join(' '),
    USE_HOSTNAMES: isOn(values, 'useHostnames'),
    MASTER_NAME: masterNameOf(values),
    QUORUM: textAt(values, 'sentinel.quorum'),
    SERVER_PORT: textAt(values, 'master.containerPorts.redis'),
    SENTINEL_PORT: portOf(values, 'sentinel'),
    ASK_TIMEOUT_S: textAt(values, 'sentinel.getMasterTimeout'),
    HOOK_WAIT_S: Number(textAt(values, 'sentinel.terminationGracePeriodSeconds')) - SHUTDOWN_S,
    HOOK_TARGET: values.chart.hooksAskService ? `-h ${serviceHostOf(values, '')}` : undefined,
    HOOK_SKIPS_FAILOVER: values.chart.hookSkipsFailover || undefined,
    AWAITS_FAILOVER: isOn(values, 'sentinel.redisShutdownWaitFailover'),
    REDIS_PASSWORD: passwordOf(values) ?? undefined,
  };
  return Object.entries(variables)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => ({ name, value: String(value).replaceAll('$', '$$$$') }));
}

/** The memory limits of `resourcesPreset`, in MiB. */
const PRESET_MEMORY: Readonly<Record<string, number>> = {
  nano: 192,
  micro: 384,
  small: 768,
  medium: 1536,
  large: 3072,
  xlarge: 6144,
  '2xlarge': 12_288,
};

/** `resources` replaces the preset. */
function resourcesOf(values: ChartValues, container: ChartContainer): YamlNode | undefined {
  const own = valueAt(values, `${container}.resources`);
  const path = `${container}.resourcesPreset`;
  const mebibytes = lookUp(PRESET_MEMORY, textAt(values, path));
  if (isSet(own) || mebibytes === undefined) return own;
  return toNode(
    { limits: { memory: `${mebibytes}Mi`, 'ephemeral-storage': '2Gi' } },
    positionOf(values, path),
  );
}

function storeOf(
  values: ChartValues,
  container: ChartContainer,
  name: string,
): { isClaim: boolean; source: YamlNode } {
  const pathOf = (key: string) => `${container}.persistence.${key}`;
  const own = (key: string) =>
    isOn(values, pathOf(key))
      ? toNode(textAt(values, pathOf(key)), positionOf(values, pathOf(key)))
      : undefined;
  const isClaim = isOn(values, pathOf('enabled'));
  const source = isClaim
    ? { metadata: { name }, spec: { resources: { requests: { storage: own('size') } } } }
    : { name, emptyDir: { medium: own('medium'), sizeLimit: own('sizeLimit') } };
  return { isClaim, source: toNode(source, positionOf(values, pathOf('enabled'))) };
}

function containerOf(values: ChartValues, container: ChartContainer, pods: readonly string[]): unknown {
  const role = container === 'sentinel' ? container : 'server';
  const mount = (name: string, path: string) =>
    toNode({ name, mountPath: `/${name}` }, positionOf(values, path));
  return {
    name: container === 'sentinel' ? container : values.chart.product,
    image: imageOf(values, container),
    command: ['bash', `/chart/start-${role}.sh`],
    env: environmentOf(values, pods),
    resources: resourcesOf(values, container),
    lifecycle: { preStop: { exec: { command: ['bash', `/chart/stop-${role}.sh`] } } },
    ...probesOf(values, container),
    volumeMounts: [
      mount('chart', ''),
      mount('data', 'replica.persistence.enabled'),
      mount('sentinel', 'sentinel.persistence.enabled'),
    ],
  };
}

const OWN_NODE = { labelSelector: { matchLabels: LABELS }, topologyKey: 'kubernetes.io/hostname' };

/** Any rule of the user is taken to keep these pods on different nodes. */
function antiAffinityOf(values: ChartValues): unknown {
  const has = (path: string) => isOn(values, `replica.${path}`);
  const termsAt = (key: string) => itemsOf(valueAt(values, `replica.affinity.podAntiAffinity.${key}`));
  const preset = has('affinity') ? '' : textAt(values, 'replica.podAntiAffinityPreset');
  const isRequired = preset === 'hard' || has(`affinity.podAntiAffinity.${REQUIRED}`);
  const isPreferred =
    preset === 'soft' || has('affinity.podAntiAffinity') || has('topologySpreadConstraints');
  const avoided = zoneTermsOf(
    values,
    LABELS,
    termsAt(PREFERRED).map((each) => child(each, 'podAffinityTerm')),
  );
  return {
    [REQUIRED]: isRequired ? [OWN_NODE, ...zoneTermsOf(values, LABELS, termsAt(REQUIRED))] : [],
    [PREFERRED]: isPreferred
      ? [OWN_NODE, ...avoided].map((podAffinityTerm) => ({ weight: 1, podAffinityTerm }))
      : [],
  };
}

/** `affinity` replaces all presets. */
function affinityOf(values: ChartValues): unknown {
  const own = (path: string) => valueAt(values, `replica.${path}`);
  const required = (preset: string, terms: unknown) =>
    !isSet(own('affinity')) && textAt(values, `replica.${preset}`) === 'hard'
      ? toNode({ [REQUIRED]: terms }, own(preset)!.at)
      : undefined;
  const expression = {
    key: own('nodeAffinityPreset.key'),
    operator: 'In',
    values: own('nodeAffinityPreset.values'),
  };
  return {
    podAntiAffinity: antiAffinityOf(values),
    podAffinity: own('affinity.podAffinity') ?? required('podAffinityPreset', [OWN_NODE]),
    nodeAffinity:
      own('affinity.nodeAffinity') ??
      required('nodeAffinityPreset.type', { nodeSelectorTerms: [{ matchExpressions: [expression] }] }),
  };
}

/** Runbooks select the pods by the chart's own labels. */
function podLabelsOf({ chart }: ChartValues): Record<string, string> {
  return {
    ...LABELS,
    'app.kubernetes.io/name': chart.product,
    'app.kubernetes.io/instance': RELEASE,
    [COMPONENT_LABEL]: 'node',
  };
}

function statefulSetOf(values: ChartValues, pods: readonly string[]): unknown {
  const name = fullNameOf(values);
  const stores = [storeOf(values, 'replica', 'data'), storeOf(values, 'sentinel', 'sentinel')];
  return {
    serviceName: `${name}-headless`,
    replicas: pods.length,
    podManagementPolicy: textAt(values, 'replica.podManagementPolicy') || undefined,
    updateStrategy: {
      type: valueAt(values, 'replica.updateStrategy.type'),
      rollingUpdate: valueAt(values, 'replica.updateStrategy.rollingUpdate'),
    },
    minReadySeconds: valueAt(values, 'replica.minReadySeconds'),
    selector: { matchLabels: LABELS },
    template: {
      metadata: { labels: podLabelsOf(values) },
      spec: {
        terminationGracePeriodSeconds: valueAt(values, 'sentinel.terminationGracePeriodSeconds'),
        affinity: affinityOf(values),
        topologySpreadConstraints: zoneTermsOf(
          values,
          LABELS,
          itemsOf(valueAt(values, 'replica.topologySpreadConstraints')),
        ),
        nodeSelector: valueAt(values, 'replica.nodeSelector'),
        tolerations: valueAt(values, 'replica.tolerations'),
        containers: [containerOf(values, 'replica', pods), containerOf(values, 'sentinel', pods)],
        volumes: [
          { name: 'chart', configMap: { name } },
          ...stores.flatMap(({ isClaim, source }) => (isClaim ? [] : source)),
        ],
      },
    },
    volumeClaimTemplates: stores.flatMap(({ isClaim, source }) => (isClaim ? source : [])),
  };
}

/** Null if the chart creates none. */
function budgetOf(values: ChartValues): unknown {
  const path = isSet(valueAt(values, 'pdb')) ? 'pdb' : 'replica.pdb';
  if (!isOn(values, `${path}.create`)) return null;
  const [minAvailable, maxUnavailable] = ['minAvailable', 'maxUnavailable'].map((key) =>
    valueAt(values, `${path}.${key}`),
  );
  const limit = isSet(minAvailable)
    ? { minAvailable }
    : { maxUnavailable: isSet(maxUnavailable) ? maxUnavailable : 1 };
  return { ...limit, selector: { matchLabels: LABELS } };
}

function confText(lines: readonly ConfLine[]): string {
  const quote = (text: string) => (/^[^\s"'\\]+$/.test(text) ? text : quoteRedisString(text));
  return lines.map(({ words }) => `${words.map(({ text }) => quote(text)).join(' ')}\n`).join('');
}

export function chartManifests(
  values: ChartValues,
  pods: readonly string[],
  config: Readonly<Record<'redis' | 'sentinel', readonly ConfLine[]>>,
): Manifests {
  const name = fullNameOf(values);
  const namespace = textAt(values, 'namespaceOverride') || 'default';
  const at = positionOf(values, '');
  const object = (kind: string, objectName: string, fields: object) => ({
    kind,
    name: objectName,
    namespace,
    at,
    root: toNode({ kind, metadata: { name: objectName }, ...fields }, at),
  });
  const service = {
    selector: LABELS,
    ports: [{ port: portOf(values, 'replica') }, { port: portOf(values, 'sentinel') }],
  };
  const data = {
    ...CHART_SCRIPTS,
    'redis.conf': confText(config.redis),
    'sentinel.conf': confText(config.sentinel),
  };
  const budget = budgetOf(values);
  return {
    objects: [
      object('ConfigMap', name, { data }),
      object('Service', name, { spec: service }),
      object('Service', `${name}-headless`, {
        spec: { ...service, clusterIP: 'None', publishNotReadyAddresses: true },
      }),
      object('StatefulSet', `${name}-node`, { spec: statefulSetOf(values, pods) }),
      ...(budget === null ? [] : [object('PodDisruptionBudget', `${name}-node`, { spec: budget })]),
    ],
    clusterDomain: textAt(values, 'clusterDomain'),
    lines: new SourceLines([]),
  };
}
