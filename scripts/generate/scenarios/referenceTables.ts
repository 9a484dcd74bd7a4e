/** Builds the tables of docs/reference/scenarios.md from the JSON schema of scenario files. */

import { WORKLOAD_SETTINGS } from '../../../src/domain/scenario/workloadSettings.ts';
import { ACTION_EXAMPLES, EXPECTATION_EXAMPLES, EXTENSION_KEYS, ROLE_MEANINGS } from './examples.ts';
import { scenarioJsonSchema } from './jsonSchema.ts';

/** The subset of JSON Schema that Zod generates for scenario files. */
interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly string[];
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly description?: string;
  readonly default?: unknown;
}

const ROOT: Schema = JSON.parse(scenarioJsonSchema());

/** The page's names for the schema's shared definitions, where they differ from the ids. */
const TYPE_NAMES: Readonly<Record<string, string>> = {
  signedDuration: 'signed duration',
  durationRange: 'duration range',
  loss: 'share',
  moment: 'event',
};

const code = (value: unknown) => `\`${value}\``;
const typeName = (id: string) => TYPE_NAMES[id] ?? id;

function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n');
}

/** Names the types that a value can have. `mapping` formats a mapping with fixed keys. */
function typesOf(schema: Schema, mapping: (schema: Schema) => string): readonly string[] {
  if (schema.$ref !== undefined) return [typeName(schema.$ref.split('/').at(-1)!)];
  if (schema.anyOf !== undefined) return schema.anyOf.flatMap((each) => typesOf(each, mapping));
  if (schema.const !== undefined) return [code(schema.const)];
  if (schema.enum !== undefined) return schema.enum.map(code);
  if (schema.properties !== undefined) return [mapping(schema)];
  return [schema.type ?? []]
    .flat()
    .filter((type) => type !== 'null')
    .map((type) => (type === 'array' ? 'list' : type === 'object' ? 'mapping' : type));
}

/** Lists the keys of a mapping with their types. Optional keys end in `?`. */
function inlineKeys({ properties = {}, required = [] }: Schema): string {
  const keys = Object.entries(properties).map(
    ([key, value]) => `${code(required.includes(key) ? key : `${key}?`)}: ${typeText(value)}`,
  );
  return `{ ${keys.join(', ')} }`;
}

function typeText(schema: Schema, mapping = inlineKeys): string {
  return typesOf(schema, mapping).join(' or ');
}

/** The mappings that a value can be, or can have as list items. */
function mappingsOf(schema: Schema): readonly Schema[] {
  if (schema.properties !== undefined) return [schema];
  return (schema.anyOf ?? (schema.items === undefined ? [] : [schema.items])).flatMap(mappingsOf);
}

function schemaAt(path: readonly string[]): Schema {
  return path.reduce((schema, key) => mappingsOf(schema.properties![key]!)[0]!, ROOT);
}

function descriptionOf(key: string, { description }: Schema): string {
  if (description === undefined) throw new Error(`the scenario key ${key} has no description`);
  return description;
}

/** The mappings that have their own table on the page. */
const KEY_TABLES = [
  '',
  'deployment',
  'topology',
  'topology.containers',
  'topology.wiring',
  'network',
  'kubernetes',
  'dataset',
  'clients',
];

/** Keys that sentinelsim writes into saved runs. The page names them, and leaves their description to the schema. */
const SAVED_KEYS: Readonly<Record<string, readonly string[]>> = {
  '': ['nextDeployment', 'nextTopology', 'replacements', 'property', 'violationAt'],
  topology: ['containerSetup', 'kubernetes', 'isRandom', 'boxes'],
  'topology.containers': ['addedModules', 'ephemeralLimit', 'lifecycle', 'neverStarts', 'told'],
  'topology.wiring': ['publishedTls', 'gateway', 'dynamicAddresses'],
};

const isWorkloadKey = (key: string) => Object.hasOwn(WORKLOAD_SETTINGS, key);

const WORKLOAD_MEANING = 'See [Data and load](load.md).';

/** The key, and all keys below it that have no table of their own. */
function keysBelow(key: string, schema: Schema): string[] {
  if (key === 'nextTopology' || key === 'nextDeployment') return [key];
  const nested = mappingsOf(schema).flatMap(({ properties = {} }) => Object.entries(properties));
  return [key, ...nested.flatMap((entry) => keysBelow(...entry))];
}

function keyTable(path: string): string {
  const { properties = {}, required = [] } = schemaAt(path === '' ? [] : path.split('.'));
  const savedKeys = SAVED_KEYS[path] ?? [];
  const workloadKeys = path === '' ? Object.keys(properties).filter(isWorkloadKey) : [];
  const rows = Object.entries(properties)
    .filter(([key]) => !savedKeys.includes(key) && !workloadKeys.includes(key))
    .map(([key, value]) => {
      const hasOwnTable = KEY_TABLES.includes(path === '' ? key : `${path}.${key}`);
      const fallback = required.includes(key) ? 'required' : '';
      return [
        code(key),
        typeText(value, hasOwnTable ? () => 'mapping' : inlineKeys),
        value.default === undefined ? fallback : code(value.default),
        descriptionOf(key, value),
      ];
    });
  const groupRow = (keys: readonly string[], meaning: string) =>
    keys.length === 0 ? [] : [[[...new Set(keys)].map(code).join(', '), '', '', meaning]];
  const saved = savedKeys.flatMap((key) => keysBelow(key, properties[key]!));
  return table(
    ['key', 'type', 'default', 'meaning'],
    [...rows, ...groupRow(workloadKeys, WORKLOAD_MEANING), ...groupRow(saved, 'Written in saved runs.')],
  );
}

function extensionTable(): string {
  const workloadKeys = Object.keys(WORKLOAD_SETTINGS);
  const rows = Object.entries(EXTENSION_KEYS).map(([key, cells]) => [code(key), ...cells]);
  return table(
    ['key', 'type', 'meaning'],
    [...rows, [workloadKeys.map(code).join(', '), '', WORKLOAD_MEANING]],
  );
}

/** An action with such a value needs no example. */
const PLAIN_VALUES = ['target', 'target or `true`'];

/** One row for each kind of entry in the list `section`. */
function entryTable(section: string, title: string, examples: Readonly<Record<string, string>>): string {
  const entries = mappingsOf(ROOT.properties![section]!);
  const rows = Object.entries(examples).map(([name, example]) => {
    const { properties } = entries.find((entry) => entry.required!.includes(name))!;
    const value = properties![name]!;
    const undo = 'for' in properties! ? ' Accepts `for`.' : '';
    const type = typeText(value);
    return [
      code(name),
      type,
      descriptionOf(name, value) + undo,
      PLAIN_VALUES.includes(type) ? '' : code(example),
    ];
  });
  return table([title, 'value', 'meaning', 'example'], rows);
}

function tablesByName(): Readonly<Record<string, string>> {
  const types = Object.entries(ROOT.$defs!).map(([id, schema]) => [typeName(id), descriptionOf(id, schema)]);
  return {
    ...Object.fromEntries(KEY_TABLES.map((path) => [path || 'scenario', keyTable(path)])),
    types: table(['type', 'format'], types.sort()),
    timeline: entryTable('timeline', 'action', ACTION_EXAMPLES),
    expect: entryTable('expect', 'expectation', EXPECTATION_EXAMPLES),
    roles: table(
      ['role', 'meaning'],
      Object.entries(ROLE_MEANINGS).map(([role, meaning]) => [code(role), meaning]),
    ),
    'x-sentinelsim': extensionTable(),
  };
}

/** Replaces the table under each `<!-- generated: NAME -->` line of the page. */
export function withScenarioTables(page: string): string {
  return Object.entries(tablesByName()).reduce((text, [name, content]) => {
    const marker = `<!-- generated: ${name} -->\n`;
    const [before, after] = text.split(marker);
    if (after === undefined) throw new Error(`the page lacks the line ${marker}`);
    return `${before}${marker}\n${content}\n${after.replace(/^\n(?:\|.*\n)+/, '')}`;
  }, page);
}
