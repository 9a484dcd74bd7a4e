/** What differs between the files of two deployments. */

import { join, relative, resolve } from 'node:path';
import { uniqBy } from 'es-toolkit';
import { linesText } from '../../../cli/positionText.ts';
import {
  isShownSetting,
  type NodeSetting,
  settingChangesOf,
} from '../../../domain/deployment/config/nodeSettings.ts';
import type { Deployment, RedisNode, SentinelNode } from '../../../domain/deployment/deployment.ts';
import { serverName } from '../../../domain/deployment/versions/serverVersion.ts';
import { textAt } from '../../../input/kubernetes/fields.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { folderOf, pathKind, readText } from '../../../util/parsing/readFiles.ts';
import { readGoYaml } from '../../../util/parsing/yamlTree.ts';
import { groupBy } from '../../../util/sorted.ts';
import { leavesOf } from './rollout/changes/treeEdits.ts';

export interface ChangedLines {
  readonly text: string;
  readonly at: readonly Position[];
  /** For a setting: its former values, which may be secret. */
  readonly undo?: readonly NodeSetting[];
  /** True of the only edit of a chart or playbook, from which the changed settings follow. */
  readonly isOnlySource?: boolean;
}

export const UNNAMED = { edited: 'new or edited lines', removed: 'removed lines' };

export const changedText = ({ text, at }: ChangedLines): string =>
  at.length === 0 ? text : `${text} (${linesText(at)})`;

/** The file that has the same place in the baseline as `file` has in the target. */
export function counterpartOf(file: string, target: string, baseline: string): string {
  if (resolve(file) === resolve(target) && pathKind(baseline) !== 'folder') return baseline;
  return join(folderOf(baseline), relative(folderOf(target), file));
}

function versionChangesOf(
  old: RedisNode | SentinelNode,
  { kind, server, at }: RedisNode | SentinelNode,
): ReturnType<typeof settingChangesOf> {
  const [before = null, after = null] = [old.server, server].map((each) => each && serverName(each));
  return before === after ? [] : [{ name: kind === 'redis' ? 'server' : 'Sentinel', before, after, at }];
}

const VERSION_NAMES = ['server', 'Sentinel'];

function changeText(name: string, before: string | null, after: string | null): string {
  if (VERSION_NAMES.includes(name) || [before, after].every((value) => isShownSetting(name, value)))
    return `${name}: ${before ?? 'default'} → ${after ?? 'default'}`;
  if (before === null) return `${name}: added`;
  return `${name}: ${after === null ? 'removed' : 'changed'}`;
}

/** Nodes pair by name, and renamed ones in their order. */
function nodeChanges<Node extends RedisNode | SentinelNode>(
  noun: string,
  olds: readonly Node[],
  nodes: readonly Node[],
): ChangedLines[] {
  const gone = olds.filter(({ name }) => nodes.every((each) => each.name !== name));
  const changes = nodes.flatMap((node) => {
    const old = olds.find(({ name }) => name === node.name) ?? gone.shift();
    return (old ? [...versionChangesOf(old, node), ...settingChangesOf(old, node)] : []).map(
      ({ name, before, after, at }) => ({
        text: changeText(name, before, after),
        at,
        undo: VERSION_NAMES.includes(name) ? [] : [{ node: node.name, name, value: before }],
      }),
    );
  });
  return [
    ...(olds.length === nodes.length ? [] : [{ text: `${noun}: ${olds.length} → ${nodes.length}`, at: [] }]),
    ...[...groupBy(changes, ({ text }) => text)].map(([text, alike]) => ({
      text,
      undo: alike.flatMap(({ undo }) => undo),
      at: uniqBy(
        alike.map(({ at }) => at),
        ({ file, line }) => `${file} ${line}`,
      ),
    })),
  ];
}

/** The lines of `file` that `other` lacks, without comments. */
function extraLinesOf(file: string, other: string): Position[] {
  const linesOf = (path: string) => {
    const opened = readText(path);
    return 'error' in opened ? [] : opened.text.split('\n').map((line) => line.trim());
  };
  const unmatched = groupBy(linesOf(other), String);
  return linesOf(file).flatMap((text, index) =>
    text === '' || text.startsWith('#') || unmatched.get(text)?.pop() !== undefined
      ? []
      : { file, line: index + 1, column: 1 },
  );
}

/** A line that names an image, or the version of a chart. */
const VERSION_LINE =
  /^(?:- )?(image|tag|digest|version|targetRevision):\s+["']?([\w./:@^~*+-]+)["']?(?:\s+#.*)?$|^(FROM)\s+([\w./:@-]+)/;

export function lineAt({ file, line }: Position): string {
  const opened = readText(file);
  return ('text' in opened && opened.text.split('\n')[line - 1]?.trim()) || '';
}

const versionAt = (at: Position): readonly string[] =>
  VERSION_LINE.exec(lineAt(at))?.slice(1).filter(Boolean) ?? [];

/** The paths of the YAML values on a line, which are several in an anchor. Any other file is one owner. */
function ownersAt({ file, line }: Position): string[] {
  const opened = readText(file);
  if (!/\.ya?ml$/.test(file) || 'error' in opened) return [''];
  const leaves = readGoYaml(opened.text, file, [])
    .flatMap((root) => leavesOf(root, `${textAt(root, 'kind')} ${textAt(root, 'metadata', 'name')}`))
    .filter(([, { at }]) => at.line <= line);
  const start = leaves.reduce((last, [, { at }]) => Math.max(last, at.line), 0);
  return leaves.flatMap(([id, { at }]) => (at.line === start ? id : []));
}

/** Pairs each new image or version with a removed line of the same key, in the same service or container. */
function newVersionsOf(added: readonly Position[], removed: readonly Position[]): ChangedLines[] {
  const olds = removed
    .filter((at) => versionAt(at).length > 0)
    .map((at) => ({ version: versionAt(at), owners: ownersAt(at) }));
  const changes = added.flatMap((at) => {
    const [key, value] = versionAt(at);
    const own = key === undefined ? [] : ownersAt(at);
    const index = olds.findIndex(
      ({ version, owners }) => version[0] === key && owners.some((id) => own.includes(id)),
    );
    if (index < 0) return [];
    return { text: `${key}: ${olds.splice(index, 1)[0]!.version[1]} → ${value}`, at };
  });
  return [...groupBy(changes, ({ text }) => text)].map(([text, alike]) => ({
    text,
    at: alike.map(({ at }) => at),
  }));
}

/** The edits of a chart or playbook come first. They replace the entries that only give positions. */
export function withSourceEdits(
  changed: readonly ChangedLines[],
  sources: readonly ChangedLines[],
): ChangedLines[] {
  const named = changed.filter(({ text }) => !Object.values(UNNAMED).includes(text));
  const places = named.flatMap(({ at }) => at);
  const isNamed = (at: Position): boolean =>
    places.some(({ file, line }) => line === at.line && resolve(file) === resolve(at.file));
  const rest = sources.filter(({ at }) => !at.every(isNamed));
  return [...rest.map((each) => ({ ...each, isOnlySource: sources.length === 1 })), ...named];
}

/** `files` pairs each file that the target has read with that of the baseline. */
export function changedLinesOf(
  before: Deployment,
  after: Deployment,
  files: readonly (readonly [string, string])[],
): ChangedLines[] {
  const settings = [
    ...nodeChanges('servers', before.redis, after.redis),
    ...nodeChanges('Sentinels', before.sentinels, after.sentinels),
  ];
  const shown = settings.flatMap(({ at }) => at);
  const others = files.flatMap(([file, old]) => {
    const inFile = shown.filter((each) => resolve(each.file) === resolve(file));
    const added = extraLinesOf(file, old);
    if (added.length + inFile.length === 0) return { text: UNNAMED.removed, at: extraLinesOf(old, file) };
    const versions = newVersionsOf(added, extraLinesOf(old, file));
    const named = [...inFile, ...versions.flatMap(({ at }) => at)];
    return [
      ...versions,
      {
        text: UNNAMED.edited,
        at: added.filter(({ line }) => named.every((each) => each.line !== line)),
      },
    ];
  });
  return [...settings, ...others.filter(({ at }) => at.length > 0)];
}
