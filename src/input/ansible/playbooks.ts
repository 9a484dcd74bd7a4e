/** Walks through the plays of a playbook, and the batches of their hosts. */

import { dirname } from 'node:path';
import { InputError } from '../../util/parsing/diagnostic.ts';
import { pathFrom } from '../../util/parsing/readFiles.ts';
import { child, childText, entriesOf, itemsOf, toPlain, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { doubtAssumptions, type Omission, omitTask, type PlaybookWalk } from './hosts.ts';
import { flatten } from './jinja/builtins.ts';
import { countSteps, nested, setPosition, withOwnSteps } from './jinja/limits.ts';
import {
  attempt,
  type Dict,
  dictOf,
  type JinjaValue,
  LazyDict,
  storedValue,
  toText,
  Unknown,
  unsupported,
} from './jinja/values.ts';
import { isNeverRun, roleNameOf, runBatch, startPlay } from './plays.ts';
import { findRole, hostsHint } from './project.ts';
import { ABOUT_REDIS, wayToGive } from './projectFiles.ts';
import { mayConcernRedis } from './task.ts';
import { dictFromYaml, fromYaml, lookupOf, resolve } from './variables.ts';

/** `serial` is a number or a percentage of the hosts, or a list of them whose last one repeats. */
function batchesOf(names: readonly string[], serial: JinjaValue): string[][] {
  const sizes = flatten([serial ?? 0]).map((each) => {
    const [, number, percent] = /^(-?\d+)(%?)$/.exec(toText(each)) ?? unsupported('a serial');
    return percent ? Math.max(1, Math.trunc((Number(number) / 100) * names.length)) : Number(number);
  });
  const rest = [...names];
  const batches: string[][] = [];
  while (rest.length > 0) {
    const size = sizes[batches.length] ?? sizes.at(-1) ?? 0;
    batches.push(rest.splice(0, size > 0 ? size : rest.length));
  }
  return batches;
}

/** `selected` gets the hosts of the play, before any task can stop the walk. */
function runPlay(walk: PlaybookWalk, node: YamlNode, imports: readonly YamlNode[], selected: string[]): void {
  const prompted: Dict = new Map(
    itemsOf(child(node, 'vars_prompt')).map((each) => [
      childText(each, 'name') ?? '',
      childText(each, 'default') ?? storedValue('a prompt', childText(each, 'name') ?? ''),
    ]),
  );
  const variables = [...[node, ...imports].map((each) => dictFromYaml(child(each, 'vars'))), prompted];
  const groups = dictOf({ groups: new LazyDict((group) => walk.inventory.membersOf(group)) });
  const lookup = lookupOf([groups, ...variables, ...walk.extraVariables]);
  const pattern = flatten([resolve(fromYaml(child(node, 'hosts')), lookup)])
    .map(toText)
    .join(',');
  const names = pattern === 'localhost' ? [pattern] : walk.inventory.select(pattern);
  if (names.length === 0) {
    walk.omissions.push({
      at: node.at,
      item: 'ansible-task',
      text: `no host of the inventory matches ${pattern}`,
      wayOut: hostsHint(walk.project),
      isOnlyCause: !/master|slave|replica|redis|sentinel/i.test(pattern),
    });
    return;
  }
  selected.push(...names);
  let batches = attempt(() => batchesOf(names, resolve(fromYaml(child(node, 'serial')), lookup)));
  if (batches instanceof Unknown) {
    const text = `serial depends on ${batches.subject}. All hosts are taken as one batch`;
    walk.doubts.push(...names.map((host) => ({ at: node.at, text, host })));
    batches = [names];
  }
  const when = imports.flatMap((each) => itemsOf(child(each, 'when')));
  for (const batch of batches) {
    const [play, scopes] = startPlay(walk, names, batch, node);
    const inner = scopes.map((scope) => ({ ...scope, when, variables: [...scope.variables, ...variables] }));
    withOwnSteps(() => runBatch(play, node, inner));
    if (play.hasEnded === 'end_play') return;
  }
}

export function omissionFor(error: InputError): Omission {
  return {
    at: error.diagnostics[0]!.at,
    item: 'ansible-file',
    text: 'this file cannot be read, so the rest of its play was not followed',
    error,
  };
}

/** Marks the omissions of a play with its hosts, and with whether it leaves Redis alone. */
function followPlay(walk: PlaybookWalk, node: YamlNode, imports: readonly YamlNode[]): void {
  const { project, omissions, usedFiles, playbookFolder } = walk;
  const [omissionCount, fileCount] = [omissions.length, usedFiles.size];
  const selected: string[] = [];
  doubtAssumptions(walk);
  try {
    runPlay(walk, node, imports, selected);
  } catch (error) {
    if (error instanceof InputError) omissions.push(omissionFor(error));
    else if (error instanceof Unknown)
      omitTask(walk, node.at, `the play depends on ${error.subject}`, wayToGive(error));
    else throw error;
  }
  const hosts = selected.length > 0 ? selected : undefined;
  doubtAssumptions(walk, hosts);
  const own = omissions.splice(omissionCount);
  if (own.length === 0) return;
  const roles = itemsOf(child(node, 'roles')).flatMap(
    (entry) => findRole(project, roleNameOf(entry), [playbookFolder]) ?? [],
  );
  const files = [...usedFiles].slice(fileCount).filter((file) => !/(?:group|host)_vars/.test(file));
  const texts = [JSON.stringify(toPlain(node)), ...files.map((file) => project.files.textOf(file))];
  const isAside =
    !/master|replica|slave/i.test(childText(node, 'hosts') ?? '') &&
    !texts.some((text) => ABOUT_REDIS.test(text)) &&
    !roles.some((role) => mayConcernRedis({ walk, roles: [role] }));
  for (const omission of own) omissions.push({ hosts, ...omission, isAside });
}

/** `imports` are the entries that lead to this playbook. */
export function runPlaybook(walk: PlaybookWalk, file: string, imports: readonly YamlNode[] = []): void {
  const { files } = walk.project;
  walk.usedFiles.add(file);
  for (const node of itemsOf(files.yamlOf(file)).filter((each) => !isNeverRun(each))) {
    const { at } = node;
    setPosition(at);
    countSteps(100);
    walk.playbookFolder = dirname(file);
    walk.layersByHost.clear();
    const [key] = entriesOf(node).find(([name]) => /import_playbook$|^include$/.test(name)) ?? [];
    if (key === undefined) {
      followPlay(walk, node, imports);
      continue;
    }
    const imported = files.firstFile([pathFrom(dirname(file), childText(node, key) ?? '')]);
    if (imported === undefined)
      walk.omissions.push({ at, item: 'ansible-file', text: 'the imported playbook is not in the project' });
    else nested(() => runPlaybook(walk, imported, [...imports, node]));
  }
}
