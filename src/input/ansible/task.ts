/** One task on one host: its arguments, conditions, loop and lookups. */

import { basename, dirname, join, relative, resolve as resolvePath } from 'node:path';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { pathFrom, readText, requireText } from '../../util/parsing/readFiles.ts';
import { child, childText, entriesOf, itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { shownKey } from '../../util/text/shownWords.ts';
import {
  type AnsibleHost,
  type PlaybookWalk,
  type PlayVariables,
  type TaskCondition,
  variablesOf,
} from './hosts.ts';
import { applyFilter, flatten } from './jinja/builtins.ts';
import { countLength, countSteps } from './jinja/limits.ts';
import { decideCondition, renderValue, type SourceFile } from './jinja/render.ts';
import {
  attempt,
  type Callable,
  type Dict,
  dictOf,
  isTrue,
  type JinjaValue,
  known,
  LazyDict,
  OMITTED,
  storedValue,
  toList,
  toText,
  Unknown,
  unsupported,
  type VariableLookup,
} from './jinja/values.ts';
import { ABOUT_REDIS } from './projectFiles.ts';
import type { AnsibleTask } from './taskSyntax.ts';
import { dictFromYaml, fromYaml, isEncrypted, pairsIn, resolve, splitWords } from './variables.ts';

export interface TaskScope extends PlayVariables {
  readonly walk: PlaybookWalk;
  readonly host: AnsibleHost;
  /** The folders of the enclosing roles, innermost first. */
  readonly roles: readonly string[];
  /** The `when` of enclosing blocks and imports, which each task evaluates anew. */
  readonly when: readonly YamlNode[];
  /** The task, and the play, roles, imports and blocks whose keywords it inherits. Outermost first. */
  readonly owners: readonly YamlNode[];
  /** The hosts on which the innermost role has run a task. */
  readonly roleHosts?: Set<AnsibleHost>;
  readonly isHandler?: true;
  /** Set if it is unknown whether the tasks run. */
  readonly condition?: TaskCondition | undefined;
}

/** Lookups that may give each host another value. */
const DRAWS_ANEW = /^\S*\b(?:pipe|lines|url|random\w*|password \/dev\/null)\b/;

/** Searches as Ansible does. `part` is the usual subfolder, such as `templates`. */
export function findFile(
  { walk, roles }: TaskScope,
  from: Position,
  part: string,
  name: string,
): string | undefined {
  countSteps(50);
  const own = dirname(from.file);
  const folders = [...(part === 'tasks' ? [own] : []), ...roles, own, walk.playbookFolder];
  const found = walk.project.files.firstFile(
    folders.flatMap((folder) => [pathFrom(join(folder, part), name), pathFrom(folder, name)]),
  );
  if (found === undefined) return undefined;
  const file = join(walk.project.root, relative(walk.project.root, found));
  walk.usedFiles.add(file);
  return file;
}

export function openFile(scope: TaskScope, from: Position, part: string, name: string): SourceFile {
  const file = findFile(scope, from, part, name);
  // A lookup may be given a password in place of its file.
  const subject = /^[\w./~-]+\.[a-z]\w{0,5}$/.test(name) ? `the file ${name}` : 'a file';
  if (file === undefined)
    throw storedValue(
      `${subject}, which is not at that path in the project`,
      name.replace(resolvePath(scope.walk.project.root), ''),
    );
  const opened = readText(file);
  if ('error' in opened || isEncrypted(opened.text)) {
    const reason = 'error' in opened ? opened.error : 'it is encrypted';
    throw storedValue(
      `the file ${name}, which cannot be read (${reason})`,
      scope.walk.project.files.textOf(file),
    );
  }
  return { ...opened, text: requireText(file) };
}

function firstFound(terms: JinjaValue[], scope: TaskScope, at: Position): JinjaValue[] {
  for (const term of flatten(terms)) {
    const spec = term instanceof Map ? term : dictOf({ files: term });
    for (const folder of flatten([spec.get('paths') ?? '.']))
      for (const name of flatten([spec.get('files') ?? []])) {
        // Such a name usually has the version of the system, and a more general one follows.
        if (name instanceof Unknown && name.variable?.startsWith('ansible_distribution')) continue;
        const path = pathFrom(toText(folder), toText(name));
        const file = ['vars', 'tasks', 'templates', 'files']
          .map((part) => findFile(scope, at, part, path))
          .find(Boolean);
        if (file !== undefined) return [resolvePath(file)];
      }
  }
  return [];
}

function sequence(term: string): JinjaValue[] {
  const { start = '1', end, count, ...others } = Object.fromEntries(pairsIn(splitWords(term)));
  const length = Number(count ?? Number(end) - Number(start) + 1);
  if (Number.isNaN(length) || Object.keys(others).length > 0) unsupported('a sequence');
  countLength(length);
  return Array.from({ length }, (_, index) => String(Number(start) + index));
}

function unknownLookup(name: string, terms: JinjaValue[], { project }: PlaybookWalk): Unknown {
  const subject = `the lookup ${shownKey(name)}, which is not run`;
  const call = attempt(() => [name, ...terms].map(toText).join(' '));
  if (call instanceof Unknown || DRAWS_ANEW.test(call)) return new Unknown(subject);
  return storedValue(subject, call.replaceAll(resolvePath(project.root), ''));
}

/** Any other lookup, such as `pipe` or `env`, gives an unknown value. */
function runLookup(
  name: string,
  terms: JinjaValue[],
  scope: TaskScope,
  at: Position,
  lookup: VariableLookup,
  named: Dict = new Map(),
): JinjaValue[] {
  switch (name.split('.').at(-1)) {
    case 'list':
      return terms;
    case 'items':
      return flatten(terms, 1);
    case 'indexed_items':
      return [...flatten(terms, 1).entries()];
    case 'dict':
      return terms.flatMap((term) => applyFilter('dict2items', term, []));
    case 'sequence':
      return sequence(toText(terms[0]));
    case 'first_found':
      return firstFound(terms, scope, at);
    case 'inventory_hostnames':
      return scope.walk.inventory.select(terms.map(toText).join(','));
    case 'vars':
      return terms.map((term) => known(lookup(toText(term))));
    case 'file':
      return terms.map((term) => openFile(scope, at, 'files', toText(term)).text.trimEnd());
    case 'template':
      return terms.map((term) => renderValue(openFile(scope, at, 'templates', toText(term)).text, lookup));
    default:
      throw unknownLookup(name, [...terms, ...[...named].flat()], scope.walk);
  }
}

export function lookupFor(scope: TaskScope, at: Position): VariableLookup {
  countSteps(4);
  const query: Callable = ([name, ...terms], named) => {
    if (named.has('default') || named.has('template_vars')) unsupported('an argument of a lookup');
    return runLookup(toText(name), terms, scope, at, lookup, named);
  };
  const single: Callable = (args, named) => {
    const results = toList(query(args, named));
    if (isTrue(named.get('wantlist'))) return results;
    if (results.length === 1) return results[0]!;
    return results.every((each) => typeof each === 'string') ? results.join(',') : results;
  };
  const functions = dictOf({ query, q: query, lookup: single, vars: new LazyDict((name) => lookup(name)) });
  const lookup: VariableLookup = variablesOf(scope.walk, scope.host, {
    ...scope,
    defaults: [functions, ...scope.defaults],
  });
  return lookup;
}

/** Adds the `vars` and `when` of a task, block or role. */
export function enter(scope: TaskScope, node: YamlNode): TaskScope {
  return {
    ...scope,
    owners: [...scope.owners, node],
    taskVariables: [...scope.taskVariables, dictFromYaml(child(node, 'vars'))],
    when: [...scope.when, ...itemsOf(child(node, 'when'))],
  };
}

/** The rendered value of a keyword that tasks inherit. */
export function keywordOf(scope: TaskScope, name: string): JinjaValue | undefined {
  const node = scope.owners.map((owner) => child(owner, name)).findLast(Boolean);
  const value = node && resolve(fromYaml(node), lookupFor(scope, node.at));
  return value === OMITTED ? undefined : value;
}

/** Empty if a condition is false. */
function withConditionsDecided(scope: TaskScope): TaskScope[] {
  let { condition } = scope;
  for (const node of scope.when) {
    const text = toText(fromYaml(node) ?? true);
    const holds = decideCondition(text, lookupFor(scope, node.at));
    if (holds === false) return [];
    if (holds === true || condition?.text.split('\n').includes(text)) continue;
    condition = { text: `${condition?.text ?? ''}\n${text}`, at: node.at, unknown: holds };
  }
  return [{ ...scope, when: [], condition }];
}

/** One scope for each time that the task may run. */
export function iterationsOf({ node, at }: AnsibleTask, scope: TaskScope): TaskScope[] {
  const [key, loop] = entriesOf(node).find(([name]) => /^(?:loop$|with_)/.test(name)) ?? [];
  if (loop === undefined) return withConditionsDecided(scope);
  const lookup = lookupFor(scope, at);
  const items = attempt(() => {
    const terms = known(resolve(fromYaml(loop.value), lookup));
    return key === 'loop'
      ? toList(terms)
      : runLookup(key!.slice('with_'.length), [terms].flat(), scope, at, lookup);
  });
  const control = child(node, 'loop_control');
  const condition = items instanceof Unknown ? { text: items.subject, at, unknown: items } : scope.condition;
  return (items instanceof Unknown ? [items] : items.filter((item) => item !== OMITTED)).flatMap(
    (item, index) => {
      countSteps(20);
      const variables = dictOf({
        [childText(control, 'loop_var') ?? 'item']: item,
        [childText(control, 'index_var') ?? '']: index,
      });
      return withConditionsDecided({ ...scope, condition, parameters: [...scope.parameters, variables] });
    },
  );
}

/** The rendered argument with one of the names. Empty if there is none. */
export function argumentOf({ args, at }: AnsibleTask, scope: TaskScope, ...names: string[]): string {
  const name = names.find((each) => args.has(each));
  const value = name === undefined ? null : resolve(args.get(name)!, lookupFor(scope, at));
  return value === OMITTED ? '' : toText(value ?? '');
}

/** False within a role for something else. */
export function mayConcernRedis({ walk, roles: [role] }: Pick<TaskScope, 'walk' | 'roles'>): boolean {
  if (role === undefined) return true;
  const texts = ['tasks', 'defaults']
    .flatMap((part) => walk.project.files.filesAt(join(role, part)))
    .map((file) => walk.project.files.textOf(file));
  return [basename(role), ...texts].some((text) => ABOUT_REDIS.test(text));
}
