/** One writer for each place where a setting lives. */

import { isEqual } from 'es-toolkit';
import type { NodeSetting } from '../../domain/deployment/config/nodeSettings.ts';
import { placeKeyOf, settingsOfNode } from '../../domain/deployment/config/nodeSettings.ts';
import type { NodeDraft } from '../../domain/deployment/deploymentDraft.ts';
import { withCompatibleDirectiveNames } from '../../domain/deployment/versions/versions.ts';
import type { NodeOrigin } from '../../input/compose/containerNodes.ts';
import { configPathOf } from '../../input/compose/lifecycles.ts';
import { chartValueFor } from '../../input/helm/chartConfig.ts';
import { type LintContext, nameOf } from '../lintContext.ts';
import { podOf } from '../podDetails.ts';
import { variableFor } from '../repairs/instruction.ts';
import { findNodeDraft, missingSettings, nodeDraftsOf } from '../repairs/repair.ts';
import { PER_NODE_SETTING } from '../repairs/reverts.ts';
import {
  addDirective,
  addOption,
  removeDirective,
  replaceDirective,
  writtenValueOf,
} from './directiveText.ts';
import type { TextPlace } from './fileEditor.ts';
import { type FileEditor, placeBelow } from './fileEditor.ts';
import { chartPlaceOf, commandPlacesOf, readVariable, servicePlaceOf, writeVariable } from './places.ts';
import { yamlParentOf } from './yamlEdits.ts';

/** A setting, and the node that is to get it. */
interface SettingWrite extends NodeSetting {
  readonly editor: FileEditor;
  readonly context: LintContext;
  readonly draft: NodeDraft;
  readonly origin: NodeOrigin | undefined;
  /** The setting that the node got just before, and that this one should follow. */
  readonly previous: string | undefined;
}

/** Returns false if the setting does not live in its kind of place. */
type SettingWriter = (request: SettingWrite) => boolean;

const PASSWORD_NAMES = ['requirepass', 'masterauth'];
const isPassword = (name: string): boolean =>
  /^(?:requirepass|masterauth|sentinel (?:auth|sentinel)-pass)/.test(name);
const unquoted = (word: string): string => word.replace(/^(\\?["'])(.*)\1$/, '$2');

/** A line that several services print has the position of the first, so the node's own command comes first. */
function placeOfSetting(
  { editor, context }: SettingWrite,
  { node, places }: NodeDraft,
  name: string,
): TextPlace | null {
  const line = places.get(placeKeyOf(name));
  if (line === undefined) return null;
  const { command, entrypoint } = context.compose?.origins.get(node.name)?.instance.service ?? {};
  const own = [command, entrypoint].flatMap(
    (each) => (each?.at.file === line.at.file && editor.placeOf(each.at)) || [],
  );
  return (
    own.find((place) => writtenValueOf(editor.read(place), name) !== undefined) ?? editor.placeOf(line.at)
  );
}

/** The value to write at `place`. A password is copied as it is written, and null if its variable means nothing there. */
function valueFor(request: SettingWrite, place: TextPlace): string | null {
  const { editor, context, draft, name, value } = request;
  if (!isPassword(name)) return value;
  const isCompose = ({ file }: TextPlace) => context.compose?.files.includes(file) === true;
  for (const other of [draft, ...nodeDraftsOf(context)])
    for (const source of [...PASSWORD_NAMES, name].filter(
      (each) => settingsOfNode(other.node).get(each) === value,
    )) {
      const from = placeOfSetting(request, other, source);
      const origin = context.compose?.origins.get(nameOf(other));
      const variable = origin && variableFor(origin, source);
      const written = variable
        ? readVariable(editor, origin.instance.service, variable)
        : from && writtenValueOf(editor.read(from), source);
      if (from === null || !written) continue;
      if (isEqual(from, place)) return written;
      if (unquoted(written) === unquoted(value!))
        return /^[\w.@%+=:/-]+$/.test(value!) || place.file.endsWith('.conf') ? value : null;
      if (isCompose(from) && isCompose(place) && /^\$[{\w]/.test(unquoted(written))) return unquoted(written);
    }
  return null;
}

function lineFor(request: SettingWrite, place: TextPlace): string | null {
  const value = valueFor(request, place);
  return value && `${withCompatibleDirectiveNames([request.draft.node.server], request.name)} ${value}`;
}

function editAt(request: SettingWrite, place: TextPlace | null): boolean {
  const { editor, draft, name } = request;
  if (place === null) return false;
  const text = editor.read(place);
  if (request.value === null) return editor.write(place, removeDirective(text, name));
  const value = valueFor(request, place);
  return editor.write(
    place,
    value && replaceDirective(text, name, settingsOfNode(draft.node).get(name) ?? '', value),
  );
}

/** Changes the setting where it is written. Nodes may share that place, so a line may be gone already. */
const inPlace: SettingWriter = (request) =>
  editAt(request, placeOfSetting(request, request.draft, request.name)) || request.value === null;

/** Adds a line to the node's config: in a file, in a ConfigMap, or in the script that prints it. */
const inConfig: SettingWriter = (request) => {
  const { editor, draft, name } = request;
  const masters =
    draft.node.kind === 'sentinel'
      ? draft.node.config.masters.map((each) => `sentinel monitor ${each.name}`)
      : [];
  const own = masters.filter((each) => each.split(' ')[2] === name.split(' ')[2]);
  // A script may print the role on a condition, and `save` may have several lines.
  const others = [...draft.places.keys()]
    .filter((key) => !/^(?:replicaof|save|client-output|loadmodule)/.test(key))
    .reverse();
  const related = isPassword(name)
    ? PASSWORD_NAMES
    : others.filter((key) => key.slice(0, 6) === name.slice(0, 6));
  return [...own, ...masters, ...related, ...others, 'replicaof'].some((anchor) => {
    const place = placeOfSetting(request, draft, anchor);
    const line = place && lineFor(request, place);
    return (
      line !== null &&
      (editAt(request, place) ||
        editor.write(
          place!,
          addDirective(editor.read(place!), request.previous ?? anchor, line) ??
            addDirective(editor.read(place!), anchor, line),
        ))
    );
  });
};

/** Adds an option to the command of the node's container, or to the script that it runs. */
const inCommand: SettingWriter = (request) => {
  const { editor, context, draft, origin } = request;
  const pod = podOf(context, draft)?.container;
  const container = pod && editor.placeOf(pod.at);
  const places =
    origin !== undefined
      ? commandPlacesOf(editor, origin)
      : container?.path
        ? ['args', 'command'].map((key) =>
            placeBelow({ ...container, path: yamlParentOf(container.path!) }, key),
          )
        : [];
  return places.some((place) => {
    if (editAt(request, place)) return true;
    const [line, command] = [lineFor(request, place), editor.value(place)];
    if (line === null) return false;
    const isDirect = /^(?:\S*(?:redis|valkey)-(?:server|sentinel)(?:,|\s|$)|--|\S+\.conf)/.test(
      String(command),
    );
    if (isDirect && Array.isArray(command))
      return editor.append(place, `--${line}`.match(/(?:\$\{[^}]*\}|"[^"]*"|\S)+/g)!.map(unquoted));
    return (
      editor.write(place, addOption(editor.read(place), `--${line}`, draft.node.kind === 'sentinel')) ||
      (isDirect && editor.set(place, `${String(command).trimEnd()} --${line}`))
    );
  });
};

const inBitnamiVariables: SettingWriter = (request) => {
  const { editor, origin, draft, name } = request;
  if (origin?.image.vendor !== 'bitnami' || !/bitnami/.test(configPathOf(origin) ?? '')) return false;
  const { service } = origin.instance;
  const place = servicePlaceOf(editor, service);
  const value = request.value === null ? '' : valueFor(request, place);
  if (value === null) return false;
  const [first = '', , quorum] = isPassword(name) ? [value] : value.split(' ');
  const [oldFirst, , oldQuorum] = settingsOfNode(draft.node).get(name)?.split(' ') ?? [];
  const [, disabled] = /^rename-command (.*)/.exec(name) ?? [];
  const variable = disabled === undefined ? variableFor(origin, name) : null;
  const set = (key: string, text: string) =>
    writeVariable(editor, service, key, text, !PER_NODE_SETTING.test(name));
  if (variable !== null)
    return (
      (first === oldFirst || set(variable, first)) &&
      (quorum === oldQuorum || set(variableFor(origin, 'quorum')!, quorum!))
    );
  const list = variableFor(origin, disabled === undefined ? '--' : 'rename-command')!;
  const written = readVariable(editor, service, list) ?? (service.environment.has(list) ? null : '');
  if (written === null || draft.node.kind === 'sentinel') return false;
  if (disabled !== undefined)
    return set(
      list,
      written
        .split(',')
        .filter((each) => each.trim().toLowerCase() !== disabled.toLowerCase())
        .join(),
    );
  return set(
    list,
    `${removeDirective(written, name) ?? written} ${value && `--${lineFor(request, place)}`}`.trim(),
  );
};

const inHelmValues: SettingWriter = (request) => {
  const { editor, context, draft, name, value } = request;
  if (context.draft.chart === undefined) return false;
  const key = chartValueFor(name);
  if (key !== undefined)
    return value !== null && editor.set(chartPlaceOf(editor, context, key), Number(value.split(' ').at(-1)));
  const place = chartPlaceOf(
    editor,
    context,
    draft.node.kind === 'redis' ? 'replica.configuration' : 'sentinel.configuration',
  );
  const line = value && lineFor(request, place);
  if (line === null || editAt(request, place)) return line !== null;
  return editor.set(place, `${String(editor.value(place) ?? '').trimEnd()}\n${line}\n`.trimStart());
};

/** Orders of preference. The later ones are for a setting that the first leaves without effect, or gives to other nodes too. */
export const WRITER_ORDERS: readonly (readonly SettingWriter[])[] = [
  [inPlace, inHelmValues, inBitnamiVariables, inConfig, inCommand],
  [
    inBitnamiVariables,
    (request) => request.draft.node.kind === 'redis' && inCommand(request),
    inPlace,
    inConfig,
    inCommand,
  ],
  [inPlace, inConfig, inCommand],
];

export function writeSettings(
  editor: FileEditor,
  context: LintContext,
  settings: readonly NodeSetting[],
  writers: readonly SettingWriter[],
): boolean {
  return missingSettings(context, settings).every((setting, index, all) => {
    const previous = all.slice(0, index).findLast(({ node }) => node === setting.node)?.name;
    const draft = findNodeDraft(context, setting.node);
    const origin = context.compose?.origins.get(setting.node);
    return (
      draft !== undefined &&
      writers.some((write) => write({ ...setting, editor, context, draft, origin, previous }))
    );
  });
}
