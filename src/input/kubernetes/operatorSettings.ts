/** Turns the counts and timers of an operator's resources into a command that simulates a plain cluster with them. */
import { entriesOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { field, textAt } from './fields.ts';
import type { KubernetesObject } from './objects.ts';

export const COUNT_KEY = /^(?:replicas|replicaCount|size|count|instances|clusterSize)$/;

/** The names of `--change`. Resources state them as keys in camel case, or as lines of a config file. */
const SETTINGS = [
  'quorum',
  'down-after-milliseconds',
  'failover-timeout',
  'parallel-syncs',
  'min-replicas-to-write',
  'min-replicas-max-lag',
];

/** What an operator sets if its resource does not, by API group. */
const DEFAULTS: readonly (readonly [RegExp, Readonly<Record<string, number>>])[] = [
  [/spotahome/, { servers: 3, sentinels: 3, 'down-after-milliseconds': 5000, 'failover-timeout': 10_000 }],
  [/opstreelabs/, { 'down-after-milliseconds': 5000, 'failover-timeout': 10_000 }],
];

type Setting = readonly [name: string, value: number];

const settingsInText = (text: string): Setting[] =>
  SETTINGS.flatMap((name): Setting[] => {
    const pattern = new RegExp(
      `^ *(?:sentinel +)?${name.replaceAll('-', '-?')} +(?:\\S+ +)?"?(\\d+)"? *$`,
      'im',
    );
    const [, value] = pattern.exec(text) ?? [];
    return value === undefined ? [] : [[name, Number(value)]];
  });

/** `path` has the kind, the keys and the names of the list items above the node. */
function settingsBelow(node: YamlNode | undefined, path: string): Setting[] {
  if (node?.kind === 'scalar') return settingsInText(node.text);
  if (node?.kind === 'list')
    return node.items.flatMap((item) => settingsBelow(item, `${path} ${textAt(item, 'name') ?? ''}`));
  return entriesOf(node).flatMap(([key, { value }]): Setting[] => {
    if (value.kind !== 'scalar') return settingsBelow(value, `${path} ${key}`);
    if (!COUNT_KEY.test(key)) return settingsInText(`${key} ${value.text}\n${value.text}`);
    const isCount = /^\d+$/.test(value.text) && !/proxy|exporter|storage|backup/i.test(path);
    return isCount ? [[/sentinel/i.test(path) ? 'sentinels' : 'servers', Number(value.text)]] : [];
  });
}

/** Null if the resources have no Sentinels. The first value of a setting counts. */
export function exampleCommandFor(resources: readonly KubernetesObject[]): string | null {
  const stated = resources.flatMap(({ kind, root }) => settingsBelow(field(root, 'spec'), kind));
  const defaults = DEFAULTS.find(([group]) =>
    group.test(textAt(resources[0]!.root, 'apiVersion') ?? ''),
  )?.[1];
  const { servers, sentinels, ...settings } = { ...defaults, ...Object.fromEntries(stated.toReversed()) };
  if (!sentinels) return null;
  const changes = {
    ...(servers && { replicas: servers - 1 }),
    sentinels,
    quorum: Math.floor(sentinels / 2) + 1,
    // The example sets this, but Redis does not by default.
    'min-replicas-to-write': 0,
    ...settings,
  };
  const options = Object.entries(changes).map(([name, value]) => `--change ${name}=${value}`);
  return `sentinelsim test example:basic ${options.join(' ')}`;
}
