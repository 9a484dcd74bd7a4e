/** Recognizes the custom resources with which an operator runs Redis or Sentinel, whichever operator it is. */
import { entriesOf, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { field, textAt } from './fields.ts';
import type { ManifestFile } from './manifestFiles.ts';
import { type KubernetesObject, parseManifests } from './objects.ts';

const COUNT_KEY = /^(?:replicas|replicaCount|size|count|instances|clusterSize)$/;

/** These API groups and kinds only refer to Redis: they monitor it, route to it or install a chart. */
const REFERRING =
  /k8s\.io|coreos|istio|cilium|calico|fluxcd|argoproj|helm\.|keda|dapr|cert-manager|chaos|openshift|tekton|(?:Monitor|Policy|Secret|Route\w*|Rule|Definition|Version)$/;
const SENTINEL = /^(?:(?:redis|valkey)-?)?sentinels?(?:-?(?:config|spec|replicas|size|count|ref|[\d.]+))?$/i;

/** A client's resource names Sentinels too, but gives no number of instances for them. */
function hasSentinels(node: YamlNode | undefined, isRedisKind: boolean, key = ''): boolean {
  if (node === undefined || textAt(node, 'enabled') === 'false') return false;
  if (node.kind === 'list') return itemsOf(node).some((item) => hasSentinels(item, isRedisKind, key));
  const entries = entriesOf(node);
  const isNamed = [key, ...entries.map(([name]) => textAt(node, name) ?? '')].some((word) =>
    SENTINEL.test(word),
  );
  if (isNamed && (isRedisKind || entries.some(([name]) => COUNT_KEY.test(name)))) return true;
  return entries.some(([name, { value }]) => hasSentinels(value, isRedisKind, name));
}

export function isSentinelResource({ kind, root }: KubernetesObject): boolean {
  const apiVersion = textAt(root, 'apiVersion') ?? '';
  if (!apiVersion.includes('.') || REFERRING.test(`${apiVersion} ${kind}`)) return false;
  const isRedisKind = /redis|valkey/i.test(`${apiVersion} ${kind}`);
  return (isRedisKind && /sentinel|failover/i.test(kind)) || hasSentinels(field(root, 'spec'), isRedisKind);
}

export function hasSentinelResource(file: ManifestFile): boolean {
  const mayHave = /apiVersion"?: *["']?[\w-]+\./.test(file.text) && /sentinel|failover/i.test(file.text);
  return mayHave && parseManifests([file], undefined, []).objects.some(isSentinelResource);
}
