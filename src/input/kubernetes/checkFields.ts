/** Reports the fields of an object that Kubernetes does not accept, and those that are not simulated. */

import { addNotChecked, whyNotChecked } from '../../domain/deployment/coverage.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addWarning, INVALID_MANIFEST_RULE, type Problems } from '../../util/parsing/problems.ts';
import { intendedWord } from '../../util/parsing/typoSuggestion.ts';
import { entriesOf, type YamlNode, type YamlScalar } from '../../util/parsing/yamlTree.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import { violationsOf } from './apiConstraints.ts';
import { API_FIELDS, type ApiField } from './apiFields.ts';
import { coverageKeyOf, FIELD_COVERAGE } from './fieldCoverage.ts';
import { field, textAt } from './fields.ts';
import type { KubernetesObject, Manifests } from './objects.ts';
import { isRiskyValue } from './riskyValues.ts';

interface FieldWalk {
  readonly object: KubernetesObject;
  readonly manifests: Manifests;
  /** Containers and volumes that play no part in the simulation. */
  readonly leftOut: ReadonlySet<YamlNode>;
  /** The volumes and claim templates that hold the data of servers. */
  readonly dataVolumes: ReadonlySet<YamlNode>;
  readonly isInDataVolume: boolean;
  readonly problems: Problems;
}

/** The types from the object down to the mapping that is being checked. */
type Ancestors = readonly string[];

/** These keep a whole pod from becoming ready, also in a container that is left out. */
const STOPS_POD = ['imagePullPolicy', 'runAsNonRoot', 'requests', 'hostPort', 'persistentVolumeClaim'];

const YAML_1_1_BOOLEAN = /^(?:[yYnN]|[yY]es|YES|[nN]o|NO|[oO]n|ON|[oO]ff|OFF)$/;
const SCALAR_NAMES: Readonly<Record<string, string>> = {
  string: 'text',
  int: 'a number',
  bool: 'true or false',
};
/** The release that removed each old version of the simulated kinds. */
const REMOVED_VERSIONS: ReadonlyMap<string, readonly [release: string, current: string]> = new Map([
  ['extensions/v1beta1', ['1.16', 'apps/v1']],
  ['apps/v1beta1', ['1.16', 'apps/v1']],
  ['apps/v1beta2', ['1.16', 'apps/v1']],
  ['policy/v1beta1', ['1.25', 'policy/v1']],
]);

/** The simulation goes on, as it does for a Compose file whose meaning is clear. */
function refuse({ object, problems }: FieldWalk, at: Position, reason: string, hint: string): void {
  addWarning(problems, at, `Kubernetes refuses the ${object.kind} ${object.name}, because ${reason}`, {
    hint,
    rule: INVALID_MANIFEST_RULE,
  });
}

/** Kubernetes reads YAML 1.1, in which an unquoted `yes` is no text. */
function scalarTypeOf({ value, text, at }: YamlScalar, { lines }: Manifests): string {
  if (typeof value === 'number') return 'int';
  const isPlain = () => lines.lineAt(at)?.text.startsWith(text, at.column - 1) === true;
  return typeof value === 'boolean' || (YAML_1_1_BOOLEAN.test(text) && isPlain()) ? 'bool' : 'string';
}

/** Never quotes a value, which may be a password. */
function checkScalar(walk: FieldWalk, name: string, node: YamlNode, type: string): void {
  if (node.kind !== 'scalar') {
    refuse(
      walk,
      node.at,
      `${name} has a ${node.kind} instead of a single value`,
      'check the indentation and the quotes',
    );
    return;
  }
  const actual = scalarTypeOf(node, walk.manifests);
  const expected = SCALAR_NAMES[type];
  if (expected === undefined) {
    const values = type.split('|');
    if (node.text !== '' && !values.includes(node.text))
      refuse(walk, node.at, `${name} has an unknown value`, `use ${values.join(' or ')}`);
  } else if (actual !== type) {
    const hint = type === 'string' ? 'put the value in quotes' : `write ${expected} without quotes`;
    refuse(
      walk,
      node.at,
      `${name} has ${actual === 'bool' ? 'a boolean' : SCALAR_NAMES[actual]} instead of ${expected}`,
      hint,
    );
  }
}

function checkValue(
  walk: FieldWalk,
  name: string,
  node: YamlNode,
  { type, shape }: ApiField,
  ancestors: Ancestors,
): void {
  const expected = shape === 'one' ? (API_FIELDS.has(type) ? 'mapping' : node.kind) : shape;
  if (node.kind !== expected) {
    refuse(walk, node.at, `${name} is not a ${expected}`, 'check the indentation and the dashes');
    return;
  }
  let items: readonly (readonly [string, YamlNode])[] = [[name, node]];
  if (node.kind === 'list' && shape === 'list') items = node.items.map((item) => [name, item]);
  if (shape === 'mapping') items = entriesOf(node).map(([key, { value }]) => [`${name}.${key}`, value]);
  for (const [label, item] of items) {
    if (type === 'any' || field(item) === undefined) continue;
    if (!API_FIELDS.has(type)) checkScalar(walk, label, item, type);
    else if (item.kind === 'mapping') checkMapping(walk, item, [...ancestors, type]);
    else
      refuse(walk, item.at, `an entry of ${name} is not a mapping`, 'check the indentation and the dashes');
  }
}

/** A field that belongs a level or two away, or else one with a similar name. */
function intendedField(name: string, ancestors: Ancestors): readonly [ApiField, hint: string] | undefined {
  const own = API_FIELDS.get(ancestors.at(-1)!)!;
  for (const type of ancestors.slice(-3, -1).toReversed()) {
    const outer = API_FIELDS.get(type)!.get(name);
    if (outer !== undefined) return [outer, `indent ${name} less`];
  }
  const similar = intendedWord(name, [...own.keys()]);
  if (similar !== null) return [own.get(similar)!, `did you mean ${similar}?`];
  const owners = [...own].filter(([, { type }]) => API_FIELDS.get(type)?.has(name));
  const inner = owners.map(([, { type }]) => API_FIELDS.get(type)!.get(name)!)[0];
  return inner && [inner, `move it under ${owners.map(([owner]) => owner).join(' or ')}`];
}

function reportUnknownField(
  { object, problems }: FieldWalk,
  name: string,
  at: Position,
  ancestors: Ancestors,
): void {
  const [intended, hint = 'remove it, or move it to where it belongs'] = intendedField(name, ancestors) ?? [];
  const shownName = shownValue(
    name,
    [...API_FIELDS.values()].flatMap((fields) => [...fields.keys()]),
  );
  addWarning(
    problems,
    at,
    `the ${object.kind} ${object.name} has the unknown field ${shownName}, so Kubernetes refuses the object or drops the field`,
    {
      hint,
      rule: INVALID_MANIFEST_RULE,
      ...(intended?.use !== 'read' && { code: 'may-be-accepted', notChecked: 'unknown-field' }),
    },
  );
}

function checkMapping(outer: FieldWalk, node: YamlNode, ancestors: Ancestors): void {
  const type = ancestors.at(-1)!;
  const fields = API_FIELDS.get(type)!;
  const { object, leftOut, problems } = outer;
  const isLeftOut = leftOut.has(node);
  const walk = {
    ...outer,
    problems: isLeftOut ? [] : problems,
    isInDataVolume: outer.isInDataVolume || outer.dataVolumes.has(node),
  };
  const entries = entriesOf(node);
  const countBefore = walk.problems.length;
  for (const [name, { keyAt, value }] of entries) {
    const known = fields.get(name);
    if (known === undefined) reportUnknownField(walk, name, keyAt, ancestors);
    if (known === undefined || field(value) === undefined) continue;
    checkValue(walk, name, value, known, ancestors);
    const key = coverageKeyOf(type, name, known.use === 'read');
    const risk = key === undefined ? null : whyNotChecked(FIELD_COVERAGE, key);
    if (risk !== null && isRiskyValue(name, known.type, { ...walk, value, parent: node }))
      addNotChecked(walk.problems, keyAt, name, `${name} of ${object.name}: ${risk}`);
  }
  // A misspelt field is the reason why another one is missing.
  const lines = new Set(entries.map(([, { keyAt }]) => keyAt));
  if (!walk.problems.slice(countBefore).some(({ at, rule }) => rule !== undefined && lines.has(at))) {
    for (const [name, { isRequired }] of fields)
      if (isRequired && field(node, name) === undefined)
        refuse(walk, node.at, `${name} is missing`, `add ${name}`);
    for (const { node: culprit, reason, hint } of violationsOf(type, node))
      refuse(walk, culprit.at, reason, hint);
  }
  if (isLeftOut)
    problems.push(
      ...walk.problems.filter(
        ({ rule, notChecked = '' }) => rule !== undefined || STOPS_POD.includes(notChecked),
      ),
    );
}

export function checkFields(
  object: KubernetesObject,
  manifests: Manifests,
  leftOut: ReadonlySet<YamlNode>,
  problems: Problems,
  dataVolumes: FieldWalk['dataVolumes'] = new Set(),
): void {
  const { kind, name, root } = object;
  const version = textAt(root, 'apiVersion') ?? '';
  const [release, current] = REMOVED_VERSIONS.get(version) ?? [];
  if (release !== undefined)
    addWarning(
      problems,
      field(root, 'apiVersion')!.at,
      `Kubernetes ${release} and later refuse the ${kind} ${name}, because they have no ${version}`,
      {
        hint: `use ${current}`,
        rule: INVALID_MANIFEST_RULE,
        code: 'may-be-accepted',
        notChecked: 'apiVersion',
      },
    );
  // Other API groups, such as OpenKruise's, have kinds of the same name with more fields.
  else if (version.includes('.') && version !== 'networking.k8s.io/v1') {
    addNotChecked(
      problems,
      object.at,
      'apiVersion',
      `${name} is simulated as a plain ${kind}, without what ${version} adds`,
    );
    return;
  }
  checkMapping({ object, manifests, leftOut, problems, dataVolumes, isInDataVolume: false }, root, [kind]);
}
