/** The values of ConfigMaps and Secrets. */

import { sha256 } from '../../../models/acl/sha256.ts';
import { MISSING_SECRET_VALUE } from '../../domain/deployment/missingSecret.ts';
import {
  addError,
  addNote,
  CHOICE_RULE,
  type Problems,
  UNSUPPORTED_RULE,
} from '../../util/parsing/problems.ts';
import { entriesOf, type YamlScalar } from '../../util/parsing/yamlTree.ts';
import { shellCommand } from '../../util/text/shellCommand.ts';
import { isPasswordKey } from './expectedKeys.ts';
import { field, isTrueAt, type ManifestField, textAt } from './fields.ts';
import { findObject, type KubernetesObject, type Manifests } from './objects.ts';

export type DataKind = 'ConfigMap' | 'Secret';
/** Key → value, with the decoded text. */
export type ConfigData = ReadonlyMap<string, YamlScalar>;

/** What the parts of a pod's definition are read with. */
export interface ReadContext {
  readonly manifests: Manifests;
  readonly namespace: string;
  readonly problems: Problems;
  /** The keys to assume for a missing Secret that is taken whole. */
  readonly expectedKeys?: () => readonly string[];
}

export function decodeBase64(value: YamlScalar, key: string, problems: Problems): YamlScalar {
  try {
    const bytes = Uint8Array.from(atob(value.text), (letter) => letter.charCodeAt(0));
    return { ...value, text: new TextDecoder().decode(bytes) };
  } catch {
    addError(problems, value.at, `Kubernetes rejects the value of ${key}, because it is not base64`, {
      expected: 'base64 under data',
      hint: 'move the entry to stringData, which takes plain text',
    });
    return value;
  }
}

function dataOf({ kind, root }: KubernetesObject, problems: Problems): ConfigData {
  const [encoded, plain] = kind === 'Secret' ? ['data', 'stringData'] : ['binaryData', 'data'];
  const entries = (section: string) =>
    entriesOf(field(root, section)).flatMap(([key, { value }]) =>
      value.kind === 'scalar' ? [[key, value] as const] : [],
    );
  return new Map([
    ...entries(encoded).map(([key, value]) => [key, decodeBase64(value, key, problems)] as const),
    ...entries(plain),
  ]);
}

function withAssumedDigests(data: ConfigData, { assumedSecret }: Manifests): ConfigData {
  if (assumedSecret === undefined) return data;
  const { digests, password } = assumedSecret;
  const replace = (text: string) =>
    digests.reduce((result, digest) => result.replaceAll(digest, sha256(password)), text);
  return new Map([...data].map(([key, value]) => [key, { ...value, text: replace(value.text) }]));
}

const TLS_FILE = /\.(?:crt|key|pem)$/;
const SETTINGS_FILE = /\.(?:conf|acl|sh|cfg|env)$/;

/** `reference` has the object's name under `nameKey`. `keys` are those that the pod is known to need. */
export function referencedData(
  kind: DataKind,
  reference: ManifestField,
  keys: readonly string[],
  { manifests, namespace, problems, expectedKeys }: ReadContext,
  nameKey = 'name',
): ConfigData {
  const name = textAt(reference, nameKey) ?? '';
  const object = findObject(manifests, kind, namespace, name);
  const isOptional = isTrueAt(reference, 'optional');
  const at = (field(reference, nameKey) ?? reference)!.at;
  if (object !== undefined) {
    const data = dataOf(object, problems);
    for (const key of keys.filter((each) => !data.has(each) && !isOptional)) {
      addError(problems, at, `the pod does not start, because the ${kind} ${name} has no key ${key}`, {
        shown: key,
        expected: [...data.keys()].join(', '),
      });
    }
    return withAssumedDigests(data, manifests);
  }
  if (isOptional) return new Map();
  if (kind === 'ConfigMap') {
    const elsewhere = manifests.objects.find((each) => each.kind === kind && each.name === name);
    const where = elsewhere === undefined ? 'these manifests' : `the namespace ${namespace}`;
    addError(problems, at, `the ConfigMap ${name} is not in ${where}`, {
      code: elsewhere === undefined ? 'missing-object' : undefined,
      shown: name,
      hint:
        elsewhere === undefined
          ? `pass the folder with all manifests, or add the output of ${shellCommand(['kubectl', 'get', 'configmap', name, ...(namespace === 'default' ? [] : ['-n', namespace]), '-o', 'yaml'])}`
          : `move it from the namespace ${elsewhere.namespace}`,
      rule: UNSUPPORTED_RULE,
    });
    return new Map();
  }
  const assumed = keys.length > 0 ? keys : (expectedKeys?.() ?? []);
  const hasOnlyCredentials = assumed.every((key) => isPasswordKey(key) || TLS_FILE.test(key));
  const isEnvFrom = keys.length === 0 && nameKey === 'name';
  const consequence = assumed.length > 0 ? 'its values are assumed to be right' : 'it is assumed to be empty';
  const report = assumed.some((key) => SETTINGS_FILE.test(key)) ? addError : addNote;
  report(problems, at, `the Secret ${name} is not in these manifests, so ${consequence}`, {
    shown: name,
    rule: CHOICE_RULE,
    code: hasOnlyCredentials && !isEnvFrom ? 'missing-secret' : 'missing-settings',
  });
  const text = manifests.assumedSecret?.password ?? MISSING_SECRET_VALUE;
  return new Map(
    assumed.map((key) => [key, { kind: 'scalar', at, value: text, text, textColumn: at.column }]),
  );
}
