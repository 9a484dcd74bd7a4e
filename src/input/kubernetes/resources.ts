/** The resources of containers, as the downward API shows them. */
import { addError, addWarning, CHOICE_RULE, type Problems } from '../../util/parsing/problems.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import { field, listAt, type ManifestField, textAt } from './fields.ts';
import type { PlannedPod } from './pods.ts';

const QUANTITY = /^\+?(\d+\.?\d*|\.\d+)(?:([KMGTPE])i|([numkMGTPE])|[eE]([-+]?\d{1,2}))?$/;
const DECIMAL_PREFIXES = 'num kMGTPE';
const RESOURCE = /^(limits|requests)\.(cpu|memory|ephemeral-storage|hugepages-\w+)$/;
/** Stands for the capacity of the node, which Kubernetes gives for a missing limit. */
const ASSUMED_NODE: Readonly<Record<string, string>> = {
  cpu: '4',
  memory: '16Gi',
  'ephemeral-storage': '100Gi',
};

/** The value of a quantity such as `512Mi` or `250m` in thousandths, rounded up. Null if it is none. */
export function parseMilliQuantity(text: string): number | null {
  const [, digits, binary, decimal = ' ', exponent] = QUANTITY.exec(text) ?? [];
  if (digits === undefined) return null;
  const powerOfTen = exponent === undefined ? 3 * (DECIMAL_PREFIXES.indexOf(decimal) - 3) : Number(exponent);
  const factor = binary === undefined ? 1 : 1024 ** ('KMGTPE'.indexOf(binary) + 1);
  return Math.ceil(Number(`${digits}e${powerOfTen + 3}`) * factor);
}

/** The value of a `resourceFieldRef`. `own` is the container that it means if it names none. */
export function resourceField(
  reference: YamlNode,
  own: ManifestField,
  { spec }: PlannedPod,
  problems: Problems,
): string {
  const name = textAt(reference, 'containerName');
  const all = [...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')];
  const container = name ? all.find((each) => textAt(each, 'name') === name) : own;
  const path = textAt(reference, 'resource') ?? '';
  const [, section, resource] = RESOURCE.exec(path) ?? [];
  if (container === undefined || section === undefined || resource === undefined) {
    addError(problems, reference.at, 'the pod does not start, because this resourceFieldRef leads nowhere', {
      found: container === undefined ? (name ?? '') : path,
      expected:
        container === undefined
          ? 'containerName with a container of the pod'
          : 'a resource such as limits.memory or requests.cpu',
    });
    return '';
  }
  const amountIn = (owner: ManifestField, key: string) =>
    parseMilliQuantity(textAt(owner, 'resources', key, resource) ?? '');
  // A missing request is set to the limit.
  let amount = amountIn(container, section) ?? amountIn(container, 'limits') ?? 0;
  if (amount === 0 && section === 'limits') amount = amountIn(spec, 'limits') ?? 0;
  const capacity = ASSUMED_NODE[resource];
  if (amount === 0 && section === 'limits' && capacity !== undefined) {
    amount = parseMilliQuantity(capacity)!;
    addWarning(
      problems,
      field(reference, 'resource')!.at,
      `the container has no ${path}, so this is the capacity of its node, which is assumed to be ${capacity}`,
      { hint: `set resources.${path}`, rule: CHOICE_RULE },
    );
  }
  const divisor = parseMilliQuantity(textAt(reference, 'divisor') ?? '') || 1000;
  return String(Math.ceil(amount / divisor));
}
