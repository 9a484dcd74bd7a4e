/** Names the objects that concern Redis but are not simulated: operators' resources, chart releases, other workloads. */
import {
  addError,
  addWarning,
  CHOICE_RULE,
  type Problems,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { COPY_HINT } from '../waysOut.ts';
import { isSentinelResource } from './customResources.ts';
import { field, listAt, scalarsBelow, textAt } from './fields.ts';
import type { KubernetesObject, Manifests } from './objects.ts';

/** By API group. */
const OPERATORS: readonly (readonly [RegExp, string])[] = [
  [/spotahome/, "spotahome's redis-operator"],
  [/opstreelabs/, "OT-CONTAINER-KIT's redis-operator"],
  [/kubeblocks/, 'KubeBlocks'],
  [/kubedb/, 'KubeDB'],
  [/redislabs/, 'the Redis Enterprise operator'],
];
const OPERATOR_NAME = /(?:redis|valkey).*operator|kubeblocks|kubedb/i;
const RELEASE_KINDS = ['HelmRelease', 'HelmChart', 'Application'];
const OTHER_WORKLOADS = [
  'Pod',
  'ReplicationController',
  'ReplicaSet',
  'DaemonSet',
  'DeploymentConfig',
  'Job',
];
const REDIS = /redis|valkey/i;
const SHAPES_CLUSTER =
  /\b(?:redis|valkey)-(?:server|sentinel)(?![\w.:-])|\bsentinel +monitor\b|\b(?:replicaof|slaveof)\b/i;
const SERVER_IMAGE = /(?:^|\/)(?:redis|valkey)(?:-sentinel)?(?:[:@]|$)/;

function operatorOf(apiVersion: string): string {
  return (
    OPERATORS.find(([pattern]) => pattern.test(apiVersion))?.[1] ?? `the operator ${apiVersion.split('/')[0]}`
  );
}

function runsRedis({ kind, root }: KubernetesObject): boolean {
  const spec = kind === 'Pod' ? field(root, 'spec') : field(root, 'spec', 'template', 'spec');
  return listAt(spec, 'containers').some((container) => {
    const words = [...scalarsBelow(field(container, 'command')), ...scalarsBelow(field(container, 'args'))];
    return words.length === 0
      ? SERVER_IMAGE.test(textAt(container, 'image') ?? '')
      : SHAPES_CLUSTER.test(words.map(({ text }) => text).join(' '));
  });
}

function isOperatorResource(object: KubernetesObject): boolean {
  const apiVersion = textAt(object.root, 'apiVersion') ?? '';
  return (
    apiVersion.includes('.') &&
    (/redis|valkey|sentinel/i.test(object.kind) ||
      isSentinelResource(object) ||
      (/kubeblocks/.test(apiVersion) &&
        scalarsBelow(field(object.root, 'spec')).some(({ text }) => REDIS.test(text))))
  );
}

function describe(object: KubernetesObject): readonly [message: string, hint: string] | null {
  const { kind, name, root } = object;
  const apiVersion = textAt(root, 'apiVersion') ?? '';
  const mentionsRedis = (...keys: string[]) =>
    scalarsBelow(field(root, ...keys)).some(({ text }) => REDIS.test(text));
  const [owner] = listAt(root, 'metadata', 'ownerReferences');
  if (owner !== undefined) {
    const ownerKind = textAt(owner, 'kind') ?? '';
    if (!REDIS.test(ownerKind) || (kind !== 'StatefulSet' && kind !== 'Deployment')) return null;
    return [
      `${name} belongs to a ${ownerKind}, and what ${operatorOf(textAt(owner, 'apiVersion') ?? '')} does to its pods is not modelled`,
      COPY_HINT,
    ];
  }
  // Exported or copied workloads often keep only their labels.
  const manager = textAt(root, 'metadata', 'labels', 'app.kubernetes.io/managed-by') ?? '';
  if (
    (kind === 'StatefulSet' || kind === 'Deployment') &&
    OPERATOR_NAME.test(manager) &&
    mentionsRedis('spec')
  )
    return [
      `${name} is managed by ${manager}, and what that operator does to its pods is not modelled`,
      COPY_HINT,
    ];
  if (isOperatorResource(object))
    return [
      `the ${kind} ${name} is a custom resource of ${operatorOf(apiVersion)}, which is not modelled`,
      COPY_HINT,
    ];
  if (
    RELEASE_KINDS.includes(kind) &&
    (mentionsRedis('spec', 'chart') || mentionsRedis('spec', 'source', 'chart'))
  )
    return [
      `the ${kind} ${name} installs a Helm chart, which sentinelsim does not download`,
      'run helm template with its chart and values, and pipe the result into sentinelsim check -',
    ];
  if (!OTHER_WORKLOADS.includes(kind) || !runsRedis(object)) return null;
  return [
    `the ${kind} ${name} runs or configures Redis, but only StatefulSets and Deployments are simulated`,
    COPY_HINT,
  ];
}

/** They are errors if the simulated workloads lack a server or a Sentinel, which these objects may provide. */
export function reportUnreadObjects({ objects }: Manifests, isComplete: boolean, problems: Problems): void {
  for (const object of objects) {
    const [message, hint = ''] = describe(object) ?? [];
    if (message === undefined) continue;
    if (isComplete && problems.some(({ at, notChecked }) => at === object.at && notChecked)) continue;
    if (isComplete)
      addWarning(problems, object.at, message, { hint, rule: CHOICE_RULE, notChecked: object.kind });
    else addError(problems, object.at, message, { hint, rule: UNSUPPORTED_RULE });
  }
}
