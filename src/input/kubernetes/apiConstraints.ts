/** What the API server demands of an object beyond the types of its fields. */

import { entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { field, labelsAt, listAt, type ManifestField, matchesSelector, textAt } from './fields.ts';
import { parseMilliQuantity } from './resources.ts';

export interface ConstraintViolation {
  readonly node: YamlNode;
  readonly reason: string;
  readonly hint: string;
}

const PROBES = ['startupProbe', 'livenessProbe', 'readinessProbe'];
const HANDLERS = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep'];
const PORT_NAME_MAX = 15;
const PORT_FIELDS = ['port', 'targetPort', 'nodePort', 'containerPort', 'hostPort'];
const DNS_LABEL = /^(?!-)[a-z\d-]{0,63}(?<!-)$/;

const violation = (node: ManifestField | false, reason: string, hint: string): ConstraintViolation[] =>
  node ? [{ node, reason, hint }] : [];

function oneHandler(node: YamlNode): ConstraintViolation[] {
  const count = HANDLERS.filter((key) => field(node, key) !== undefined).length;
  return violation(
    count !== 1 && node,
    `a probe or hook has ${count} handlers`,
    'give it exactly one, such as exec',
  );
}

/** Ports may repeat a number with another protocol or host address. */
function repeated(items: readonly YamlNode[], what: string, key = 'name'): ConstraintViolation[] {
  const scopeOf = (item: YamlNode) =>
    key === 'name' ? '' : `${textAt(item, 'protocol') ?? 'TCP'} ${textAt(item, 'hostIP') ?? ''}`;
  const values = items.map((item) => `${textAt(item, key)} ${scopeOf(item)}`);
  return items.flatMap((item, index) =>
    violation(
      values.indexOf(values[index]!) < index && !/^0?$/.test(textAt(item, key) ?? '') && field(item, key),
      `two ${what} have the ${key} ${textAt(item, key)}`,
      key === 'name' ? 'rename one' : 'change or remove one',
    ),
  );
}

function invalidNames(items: readonly YamlNode[], what: string): ConstraintViolation[] {
  return [
    ...repeated(items, what),
    ...items.flatMap((item) =>
      violation(
        !DNS_LABEL.test(textAt(item, 'name') ?? '') && field(item, 'name'),
        `one of its ${what} has an invalid name`,
        'use at most 63 lower-case letters, digits and inner dashes',
      ),
    ),
  ];
}

function invalidPorts(ports: readonly YamlNode[]): ConstraintViolation[] {
  const numbers = ports.flatMap((port) => PORT_FIELDS.map((key) => field(port, key)));
  return [
    ...invalidNames(ports, 'ports'),
    ...numbers.flatMap((node) =>
      violation(
        (Number(textAt(node)) < 0 || Number(textAt(node)) > 65_535) && node,
        'a port is out of range',
        'use 1 to 65535',
      ),
    ),
  ];
}

function workload(root: YamlNode): ConstraintViolation[] {
  const [spec, selector] = [field(root, 'spec'), field(root, 'spec', 'selector')];
  // The beta versions took the template's labels.
  if (selector === undefined)
    return violation(
      textAt(root, 'apiVersion') === 'apps/v1' && spec,
      'it has no selector',
      "add selector.matchLabels with the template's labels",
    );
  return violation(
    !matchesSelector(selector, labelsAt(spec, 'template', 'metadata', 'labels')) && selector,
    'its selector does not match the labels of its template',
    'give both the same labels',
  );
}

function podSpec(spec: YamlNode): ConstraintViolation[] {
  const initContainers = listAt(spec, 'initContainers');
  return [
    ...invalidNames([...initContainers, ...listAt(spec, 'containers')], 'containers'),
    ...invalidNames(listAt(spec, 'volumes'), 'volumes'),
    ...repeated(
      listAt(spec, 'containers').flatMap((each) => listAt(each, 'ports')),
      'ports',
      'hostPort',
    ),
    ...violation(field(spec, 'activeDeadlineSeconds'), 'its pods have activeDeadlineSeconds', 'remove it'),
    ...initContainers
      .filter((each) => textAt(each, 'restartPolicy') !== 'Always')
      .flatMap((each) =>
        [...PROBES, 'lifecycle'].flatMap((key) =>
          violation(
            field(each, key),
            `an init container has a ${key}`,
            'remove it, or add restartPolicy: Always',
          ),
        ),
      ),
  ];
}

function container(node: YamlNode): ConstraintViolation[] {
  return [
    ...['startupProbe', 'livenessProbe'].flatMap((key) => {
      const threshold = field(node, key, 'successThreshold');
      return violation(
        Number(textAt(threshold)) > 1 && threshold,
        `a ${key} has a successThreshold above 1`,
        'remove it',
      );
    }),
    ...violation(
      field(node, 'readinessProbe', 'terminationGracePeriodSeconds'),
      'a readinessProbe has a grace period',
      'remove it',
    ),
    ...repeated(listAt(node, 'volumeMounts'), 'mounts', 'mountPath'),
    ...invalidPorts(listAt(node, 'ports')),
    ...listAt(node, 'ports').flatMap((port) =>
      violation(
        (textAt(port, 'name') ?? '').length > PORT_NAME_MAX && field(port, 'name'),
        `the name of a port has more than ${PORT_NAME_MAX} characters`,
        'shorten it',
      ),
    ),
  ];
}

function resources(node: YamlNode): ConstraintViolation[] {
  const amountOf = (value: ManifestField) => parseMilliQuantity(textAt(value) ?? '0');
  return [...entriesOf(field(node, 'limits')), ...entriesOf(field(node, 'requests'))].flatMap(
    ([name, { value }]) => {
      const [amount, limit] = [amountOf(value), amountOf(field(node, 'limits', name) ?? value)];
      if (amount === null)
        return violation(value, `${name} is not a quantity`, 'use a unit such as Mi, Gi or m');
      return violation(
        amount > (limit ?? amount) && value,
        `it requests more ${name} than its limit`,
        'raise the limit',
      );
    },
  );
}

function serviceSpec(spec: YamlNode): ConstraintViolation[] {
  const ports = listAt(spec, 'ports');
  const isHeadless = textAt(spec, 'clusterIP') === 'None';
  const type = textAt(spec, 'type') ?? '';
  return [
    ...violation(
      ports.length > 1 && ports.find((each) => !textAt(each, 'name')),
      'one of its several ports has no name',
      'name each port',
    ),
    ...invalidPorts(ports),
    ...repeated(ports, 'ports', 'port'),
    ...repeated(ports, 'ports', 'nodePort'),
    ...violation(
      isHeadless && /^(?:NodePort|LoadBalancer)$/.test(type) && field(spec, 'type'),
      `a ${type} cannot be headless`,
      'use a second Service',
    ),
  ];
}

/** By the types of `apiFields.ts`. */
const CONSTRAINTS: Readonly<Record<string, (node: YamlNode) => ConstraintViolation[]>> = {
  StatefulSet: workload,
  Deployment: workload,
  PodSpec: podSpec,
  Container: container,
  Resources: resources,
  Probe: oneHandler,
  Hook: oneHandler,
  ServiceSpec: serviceSpec,
  Variable: (node) =>
    violation(
      Boolean(textAt(node, 'value')) && field(node, 'valueFrom'),
      'a variable has both value and valueFrom',
      'remove one',
    ),
  BudgetSpec: (node) =>
    violation(
      field(node, 'minAvailable') && field(node, 'maxUnavailable'),
      'it has both minAvailable and maxUnavailable',
      'remove one',
    ),
};

export function violationsOf(type: string, node: YamlNode): readonly ConstraintViolation[] {
  return CONSTRAINTS[type]?.(node) ?? [];
}
