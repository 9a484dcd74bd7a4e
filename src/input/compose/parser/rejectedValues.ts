/**
 * Warns of values that Docker Compose rejects although their meaning is clear; the project is still read as
 * intended. `scripts/verify/compose.ts` verifies these checks against a real Docker Compose.
 */

import { parseGoDurationMs } from '../../../util/parsing/goDuration.ts';
import { addWarning, type DiagnosticDetails, type Problems } from '../../../util/parsing/problems.ts';
import { typoSuggestion } from '../../../util/parsing/typoSuggestion.ts';
import { child, entriesOf, type YamlMapping, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { shownKey, shownValue } from '../../../util/text/shownWords.ts';
import { isNull, textOf, unsetIn } from './yamlNodes.ts';

/** The reason why a value is rejected. `at` optionally points to a position inside the value. */
type Rejection = DiagnosticDetails & { readonly why: string; readonly at?: YamlNode['at'] };
type RejectionCheck = (node: YamlNode) => Rejection | null;

const isText: RejectionCheck = (node) =>
  node.kind !== 'scalar' || typeof node.value === 'string' || node.value === null
    ? null
    : { why: 'this value must be quoted to be a string', hint: 'put it in quotes' };

const isSingle: RejectionCheck = (node) =>
  node.kind === 'scalar'
    ? null
    : { why: `the value of a variable cannot be a ${node.kind}`, hint: 'quote the value' };

const isList: RejectionCheck = (node) =>
  node.kind === 'list' ? null : { why: 'this value must be a list', hint: 'start each item with a dash' };

/**
 * Builds a check for scalar values. Values with unset variables pass, because their real content is unknown.
 */
function matches(
  isValid: (text: string) => boolean,
  what: string,
  expected: string,
  keywords?: readonly string[],
): RejectionCheck {
  return (node) =>
    node.kind !== 'scalar' || node.value === null || unsetIn(node).length > 0 || isValid(node.text)
      ? null
      : { why: `this is not a valid ${what}`, found: node.text, keywords, expected };
}

const isDuration = matches(
  (text) => parseGoDurationMs(text) !== null,
  'duration',
  'a number with a unit: 5s, 1m30s',
);
const isSize = matches(
  (text) => /^-?[\d.]+ ?(?:[kmgtp](?:i?b)?|b)?$/i.test(text),
  'size',
  'bytes, or a number with k, m or g: 512m',
);
const isAddress = matches((text) => /^[\d.]+$|:/.test(text), 'address', 'an IP address, such as 127.0.0.1');

const CONDITIONS = ['service_started', 'service_healthy', 'service_completed_successfully'];
const isCondition = matches(
  (text) => CONDITIONS.includes(text),
  'condition',
  CONDITIONS.join(', '),
  CONDITIONS,
);

/**
 * Checks that a `depends_on` entry has a `condition`. Null entries pass: they come from the short list
 * syntax, which has no conditions.
 */
const hasCondition: RejectionCheck = (node) =>
  isNull(node) || child(node, 'condition') !== undefined
    ? null
    : { why: 'the condition is missing', hint: 'add condition: service_started under the service name' };

const hasBareNames: RejectionCheck = (node) => {
  const [name, entry] = entriesOf(node).find(([each]) => each.endsWith(' ')) ?? [];
  return entry === undefined
    ? null
    : {
        why: `the variable name ${shownKey(name!.trim())} ends with a space`,
        hint: 'remove the spaces around =',
        at: entry.keyAt,
      };
};

function hasKeys(keys: string): RejectionCheck {
  const known = keys.split(' ');
  return (node) => {
    const [key, entry] =
      entriesOf(node).find(([each]) => !known.includes(each) && !each.startsWith('x-')) ?? [];
    if (entry === undefined) return null;
    const hint = typoSuggestion(key!, known);
    return {
      why: `the key ${shownValue(key!, known)} is not allowed here`,
      expected: known.join(', '),
      hint,
      at: entry.keyAt,
    };
  };
}

const hasOneCount: RejectionCheck = (node) => {
  const [scale, replicas] = [child(node, 'scale'), child(child(node, 'deploy'), 'replicas')];
  return scale === undefined || replicas === undefined || textOf(scale) === textOf(replicas)
    ? null
    : { why: 'scale and deploy.replicas differ', hint: 'remove one of them', at: scale.at };
};

/** Checks by path in the long syntax. `*` matches any key or list item, and `a|b` matches either key. */
const CHECKS: readonly (readonly [path: string, check: RejectionCheck])[] = [
  ['name|version', isText],
  ['networks.*.ipam', hasKeys('config driver options')],
  ['networks.*.ipam.config', isList],
  ['networks.*.ipam.config.*', hasKeys('aux_addresses gateway ip_range subnet')],
  ['services.*', hasOneCount],
  ['services.*.command|entrypoint|container_name|hostname|image|restart|user', isText],
  ['services.*.command|entrypoint.*', isText],
  ['services.*.depends_on.*', hasCondition],
  ['services.*.depends_on.*.condition', isCondition],
  [
    'services.*.deploy',
    hasKeys(
      'endpoint_mode labels mode placement replicas resources restart_policy rollback_config update_config',
    ),
  ],
  ['services.*.deploy.resources', hasKeys('limits reservations')],
  ['services.*.deploy.resources.limits', hasKeys('cpus memory pids')],
  ['services.*.deploy.resources.*.memory', isSize],
  ['services.*.deploy.restart_policy.delay|window', isDuration],
  ['services.*.environment', hasBareNames],
  ['services.*.environment.*', isSingle],
  ['services.*.healthcheck', hasKeys('disable interval retries start_interval start_period test timeout')],
  ['services.*.healthcheck.interval|timeout|start_period|start_interval', isDuration],
  ['services.*.healthcheck.test.*', isText],
  ['services.*.logging', hasKeys('driver options')],
  ['services.*.mem_limit|mem_reservation|shm_size', isSize],
  ['services.*.ports.*.host_ip', isAddress],
];

function childrenAt(node: YamlNode, step: string): readonly YamlNode[] {
  if (step !== '*') return step.split('|').flatMap((key) => child(node, key) ?? []);
  return node.kind === 'list' ? node.items : entriesOf(node).map(([, { value }]) => value);
}

export function warnOfRejectedValues(model: YamlMapping, problems: Problems): void {
  for (const [path, check] of CHECKS) {
    const nodes = path
      .split('.')
      .reduce<readonly YamlNode[]>(
        (parents, step) => parents.flatMap((node) => childrenAt(node, step)),
        [model],
      );
    for (const node of nodes) {
      const rejection = check(node);
      if (rejection === null) continue;
      const { why, at = node.at, ...details } = rejection;
      addWarning(problems, at, `Docker Compose refuses the file: ${why}`, {
        ...details,
        rule: 'does-not-start',
      });
    }
  }
}
