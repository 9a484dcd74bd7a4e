/** The layer rule of docs/contributing/architecture.md, checked on the import graph. Type-only imports count too. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';

/** From top to bottom. */
const LAYERS = [
  'src/addons',
  'src/commands',
  'src/lab',
  'src/cli',
  'src/library',
  'src/diagnosis',
  'src/verdict',
  'src/explain',
  'src/experiment',
  'src/load',
  'src/lint',
  'src/input',
  'src/platforms',
  'properties',
  'src/simulation',
  'src/domain',
  'src/engine',
  'src/util',
  'models',
];
/** Test folders that mirror nothing: shared helpers and inputs, and tests of the whole product. */
const NOT_MIRRORED = [
  'compatibility',
  'conformance',
  'consistency',
  'mutations',
  'package',
  'deployments',
  'docs',
  'examples',
  'support',
  'addons/applications/testing/applications',
];

const sources = ['src', 'properties', 'models'].flatMap((root) =>
  readdirSync(root, { recursive: true })
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => `${root}/${file.replaceAll('\\', '/')}`),
);

const texts = new Map(sources.map((file) => [file, readFileSync(file, 'utf8')]));
const textOf = (file) => texts.get(file);

const specifiersIn = (file) => ts.preProcessFile(textOf(file)).importedFiles.map(({ fileName }) => fileName);

const imports = sources.flatMap((from) =>
  specifiersIn(from)
    .filter((specifier) => specifier.startsWith('.'))
    .map((specifier) => ({ from, to: posix.join(posix.dirname(from), specifier) })),
);

const foldersIn = (folder) =>
  readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);

/** -1 for the entry points directly in src/, which are above every layer. */
const layerOf = (file) => LAYERS.findIndex((layer) => file.startsWith(`${layer}/`));
const asText = ({ from, to }) => `${from} imports ${to}`;

/** The two sibling folders that an import leads between, at any depth; null if one of the files is in neither. */
function siblingsOf({ from, to }) {
  const [one, other] = [from, to].map((file) => posix.dirname(file).split('/'));
  const depth = one.findIndex((name, index) => name !== other[index]);
  if (depth < 1 || depth >= other.length) return null;
  return [one, other].map((parts) => parts.slice(0, depth + 1).join('/'));
}

function reaches(edges, from, to, seen = new Set()) {
  if (from === to) return true;
  if (seen.has(from)) return false;
  seen.add(from);
  return [...(edges.get(from) ?? [])].some((next) => reaches(edges, next, to, seen));
}

test('the folders directly in src/ are the layers', () => {
  const layers = LAYERS.filter((layer) => layer.startsWith('src/'));
  expect(
    foldersIn('src')
      .map((name) => `src/${name}`)
      .sort(),
  ).toEqual(layers.sort());
});

test('no import goes to a higher layer', () => {
  expect(imports.length).toBeGreaterThan(sources.length);
  expect(imports.filter(({ from, to }) => layerOf(from) > layerOf(to)).map(asText)).toEqual([]);
});

test('the core imports only itself, and the properties only the core', () => {
  const core = /^(models|src\/(util|engine|domain|simulation))\//;
  const fromCore = imports.filter(({ from }) => core.test(from));
  const fromProperties = imports.filter(
    ({ from, to }) => from.startsWith('properties/') && !to.startsWith('properties/'),
  );
  expect(fromCore.length).toBeGreaterThan(1000);
  expect([...fromCore, ...fromProperties].filter(({ to }) => !core.test(to)).map(asText)).toEqual([]);
});

test('sibling folders form no import cycle', () => {
  const pairs = imports.map(siblingsOf).filter((pair) => pair !== null);
  const edges = new Map();
  for (const [from, to] of pairs) edges.set(from, (edges.get(from) ?? new Set()).add(to));
  const cyclic = [...edges].flatMap(([from, targets]) =>
    [...targets].filter((to) => reaches(edges, to, from)).map((to) => asText({ from, to })),
  );
  expect(cyclic).toEqual([]);
});

test('the subfolders of verdict do not import each other', () => {
  const partOf = (file) => /^src\/verdict\/([^/]+)\//.exec(file)?.[1];
  const crossing = imports.filter(
    ({ from, to }) => partOf(from) && partOf(to) && partOf(from) !== partOf(to),
  );
  expect(crossing.map(asText)).toEqual([]);
});

test('the checkers of quorum, elections, min-replicas-to-write and timing import no state or decision of a model', () => {
  const checkers =
    /^properties\/(records\/|subjects\/\w+\/(quorum|voting|electionLiveness|minReplicas|failureDetection|failover))/;
  const internals = /^models\/(sentinel|redis)\/(?!(config\/)?config\.ts)/;
  expect(imports.filter(({ from, to }) => checkers.test(from) && internals.test(to)).map(asText)).toEqual([]);
});

test('only the table of evidence imports a source of warnings', () => {
  const table = 'src/verdict/evidence.ts';
  const sourcesIn = (file) =>
    textOf(file)
      .split(/^export (?:function|const) /m)
      .flatMap((text) => /^(\w+)[^;]*?\): (?:readonly )?KnownFailure\b/.exec(text)?.[1] ?? []);
  const names = sources
    .filter((file) => /^src\/(diagnosis|verdict|explain)\//.test(file) && file !== table)
    .flatMap(sourcesIn);
  expect(names).toContain('applicationFailures');
  const importersOf = (name) =>
    sources
      .filter((file) => layerOf(file) <= LAYERS.indexOf('src/explain'))
      .filter((file) => new RegExp(`import \\{[^}]*\\b${name}\\b`).test(textOf(file)));
  for (const name of [...names, 'notCheckedOf']) expect(importersOf(name), name).toEqual([table]);
});

test('no command, and nothing else above the diagnosis, makes a warning of its own', () => {
  const makers = sources.filter((file) =>
    /\bsource: '(check|library|snapshot|run|input)'/.test(textOf(file)),
  );
  expect(makers).toContain('src/verdict/evidence.ts');
  expect(makers.filter((file) => layerOf(file) < LAYERS.indexOf('src/diagnosis'))).toEqual([]);
});

test('models/ imports no package but those for SHA-256 and the order of versions', () => {
  const specifiers = sources.filter((file) => file.startsWith('models/')).flatMap(specifiersIn);
  expect(specifiers.filter((each) => !/^(?:\.|@noble\/hashes\/|compare-versions$)/.test(each))).toEqual([]);
});

const commandOf = (file) => /^src\/commands\/([^/]+)\//.exec(file)?.[1];

const addonOf = (file) => /^src\/addons\/([^/]+)\//.exec(file)?.[1];

test('only entry points import an add-on', () => {
  const entering = imports.filter(({ from, to }) => addonOf(to) && addonOf(from) !== addonOf(to));
  expect(entering.filter(({ from }) => layerOf(from) >= 0).map(asText)).toEqual([]);
  // An index.ts loads its command's code on demand.
  const fromTable = entering.filter(({ from }) => from === 'src/main.ts');
  expect(fromTable.filter(({ to }) => !to.endsWith('/index.ts')).map(asText)).toEqual([]);
  expect(new Set(entering.map(({ to }) => addonOf(to)))).toEqual(new Set(foldersIn('src/addons')));
});

test('each add-on has a README', () => {
  expect(foldersIn('src/addons').filter((name) => !existsSync(`src/addons/${name}/README.md`))).toEqual([]);
});

test('an add-on imports no command, except that incidents extends explain', () => {
  const pairs = imports
    .filter(({ from, to }) => addonOf(from) && commandOf(to))
    .map(({ from, to }) => `${addonOf(from)} imports ${commandOf(to)}`);
  expect(new Set(pairs)).toEqual(new Set(['incidents imports explain']));
});

test('besides add-ons, only main.ts, worker.ts and the study entry point import a command', () => {
  const isAllowed = ({ from, to }) =>
    from === 'src/study.ts'
      ? commandOf(to) === 'explore'
      : ['src/main.ts', 'src/worker.ts'].includes(from) && to === `src/commands/${commandOf(to)}/index.ts`;
  const entering = imports.filter(({ from, to }) => commandOf(to) && !commandOf(from) && !addonOf(from));
  expect(entering.filter((each) => !isAllowed(each)).map(asText)).toEqual([]);
  expect(new Set(entering.map(({ to }) => commandOf(to)))).toEqual(new Set(foldersIn('src/commands')));
});

test('a command imports no other command', () => {
  const crossing = imports.filter(
    ({ from, to }) => commandOf(from) && commandOf(to) && commandOf(from) !== commandOf(to),
  );
  expect(crossing.map(asText)).toEqual([]);
});

test('only cli, a command.ts and a report/ print, or lay text out for a terminal', () => {
  const mayPrint = /^src\/(main\.ts|cli\/|lab\/report\/|(commands|addons)\/.*\/(command\.ts|report\/))/;
  const prints = /\bprocess\.std(out|err)\b|\/util\/text\/wrap\.ts'|\/cli\/(printing|standardStreams)\.ts'/;
  expect(sources.filter((file) => !mayPrint.test(file) && prints.test(textOf(file)))).toEqual([]);
});

test('a report hides nothing itself, so that its formats cannot differ in that', () => {
  const hides =
    /from '[^']*\/(?:domain\/shown\/\w+|shown(?!Verdict)[A-Z]\w*|withoutSecrets|secretFields)\.ts'/;
  expect(sources.filter((file) => /\/report(?:\/|\.ts$)/.test(file) && hides.test(textOf(file)))).toEqual([]);
});

test('a reader records what it reads from outside, so that its result is not kept after a change', () => {
  const readsOutside =
    /\b(?:exists|l?stat|open|readFile|readdir|readlink|realpath)Sync\b|\bprocess\.env\b|\bDate\.now\(/;
  const unrecorded = sources.filter(
    (file) =>
      /^src\/(load|lint|input|domain)\//.test(file) &&
      readsOutside.test(textOf(file)) &&
      !/\brecorded\(/.test(textOf(file)),
  );
  // Helm's reads are repeated by its caller.
  expect(unrecorded).toEqual(['src/input/helm/charts/helmTemplate.ts']);
});

/** Lower it when a file stops asking. Wording that differs on pods belongs in the fault's row. */
const MAX_FILES_TESTING_FOR_PODS = 105;

test('no further file outside the Kubernetes folders tests deployment.kubernetes', () => {
  const readsIt = (node) =>
    ((ts.isPropertyAccessExpression(node) || ts.isBindingElement(node)) &&
      (node.propertyName ?? node.name).text === 'kubernetes') ||
    ts.forEachChild(node, readsIt);
  const testing = sources
    .filter((file) => !/\/(kubernetes|helm|pods|kubectl)\//.test(file) && textOf(file).includes('kubernetes'))
    .filter((file) => readsIt(ts.createSourceFile(file, textOf(file), ts.ScriptTarget.Latest)));
  expect(testing.length).toBeLessThanOrEqual(MAX_FILES_TESTING_FOR_PODS);
});

test('no two types share a name', () => {
  const declaration =
    /^\s*(?:export )?(?:abstract )?(?:interface|type|class) ([A-Z]\w*)(?:<| [={]| extends| implements|$)/gm;
  const names = sources
    .flatMap((file) => [...textOf(file).matchAll(declaration)].map(([, name]) => name))
    .sort();
  expect(names.length).toBeGreaterThan(sources.length);
  expect(names.filter((name, index) => name === names[index - 1])).toEqual([]);
});

test('test/ mirrors the source tree', () => {
  const roots = { models: 'models', properties: 'properties', scripts: 'scripts' };
  const unmatched = readdirSync('test', { recursive: true })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => file.endsWith('.test.ts') && file.includes('/'))
    .filter((file) => {
      const [top, ...below] = posix.dirname(file).split('/');
      const isExempt = NOT_MIRRORED.some((folder) => file.startsWith(`${folder}/`));
      return !isExempt && !existsSync(posix.join(roots[top] ?? `src/${top}`, ...below));
    });
  expect(unmatched).toEqual([]);
});
