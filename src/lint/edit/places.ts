/** Finds the services, variables and chart values that a writer edits. */

import { posix } from 'node:path';
import type { ComposeService } from '../../input/compose/composeProject.ts';
import type { NodeOrigin } from '../../input/compose/containerNodes.ts';
import { serviceArgs } from '../../input/compose/serviceArgs.ts';
import { entryOf, readFile } from '../../platforms/containers/containerFiles.ts';
import { fileStart } from '../../util/parsing/problems.ts';
import { child, entriesOf } from '../../util/parsing/yamlTree.ts';
import { shellCommand } from '../../util/text/shellCommand.ts';
import type { LintContext } from '../lintContext.ts';
import type { TextPlace } from './fileEditor.ts';
import { type FileEditor, placeBelow } from './fileEditor.ts';
import { yamlParentOf } from './yamlEdits.ts';

export const servicePlaceOf = (editor: FileEditor, { at, name }: ComposeService): TextPlace => ({
  file: at.file,
  path: editor.placeOf(at) && [0, 'services', name],
});

/** A service that uses the command of its image gets a copy of it. */
export function commandPlacesOf(editor: FileEditor, origin: NodeOrigin): TextPlace[] {
  const {
    instance: { service },
    image,
    server,
  } = origin;
  const own = [service.command, service.entrypoint].flatMap(
    (each) => (each && editor.placeOf(each.at)) ?? [],
  );
  const command = placeBelow(servicePlaceOf(editor, service), 'command');
  if (own.length === 0 && /^(?:\S*-(?:server|sentinel)|\S+\.conf)$/.test(image.command[0] ?? '')) {
    if (editor.value(command) === undefined)
      editor.set(command, shellCommand(image.command).replaceAll('$', '$$$$'));
    return [command];
  }
  const scripts =
    [...serviceArgs(service), ...image.entrypoint, ...image.command].join(' ').match(/\S+\.sh\b/g) ?? [];
  // Later loads share `server.files`, whose `read` must list only what the container has read.
  const copy = { ...server.files, read: new Set<string>() };
  const files = scripts
    .map((each) => posix.resolve(server.folder, each))
    .flatMap((path) => (entryOf(copy, path)?.kind === 'file' && readFile(copy, path).origin) || []);
  return [...own, ...files.flatMap((file) => editor.placeOf(fileStart(file)) ?? [])];
}

/** With `isShared`, an `environment` that comes from an anchor is edited there. */
function environmentPlaceOf(
  editor: FileEditor,
  service: ComposeService,
  name: string,
  isShared: boolean,
): TextPlace {
  const entries = new Map(entriesOf(child(service.yaml, 'environment')));
  const entry = isShared ? (entries.get(name) ?? [...entries.values()].at(-1)) : undefined;
  const place = entry && editor.placeOf(entry.keyAt);
  if (!place?.path) return placeBelow(servicePlaceOf(editor, service), 'environment');
  return Array.isArray(editor.value(place)) ? place : { ...place, path: yamlParentOf(place.path) };
}

/** The value as written, with its own variables. */
export function readVariable(editor: FileEditor, service: ComposeService, name: string): string | undefined {
  const all = editor.value(environmentPlaceOf(editor, service, name, true)) ?? {};
  const lines = Array.isArray(all)
    ? all.map(String)
    : Object.entries(all).map(([key, value]) => `${key}=${value ?? `\${${key}}`}`);
  return lines.findLast((each) => each.startsWith(`${name}=`))?.slice(name.length + 1);
}

export function writeVariable(
  editor: FileEditor,
  service: ComposeService,
  name: string,
  value: string,
  isShared: boolean,
): boolean {
  const place = environmentPlaceOf(editor, service, name, isShared);
  const all = editor.value(place);
  if (!Array.isArray(all))
    return editor.set(placeBelow(place, name), /^[1-9]\d{0,5}$/.test(value) ? Number(value) : value);
  const index = all.findLastIndex((each) => String(each).split('=')[0] === name);
  return editor.set(placeBelow(place, index < 0 ? all.length : index), `${name}=${value}`);
}

/** A value that no file has goes beside `sentinel.enabled`. */
export function chartPlaceOf(editor: FileEditor, { draft }: LintContext, key: string): TextPlace {
  const find = (wanted: string) => {
    const at = draft.findChartValue?.(wanted);
    const place = at && editor.placeOf(at);
    return place?.path?.join('.').endsWith(wanted) ? place : null;
  };
  const enabled = find('sentinel.enabled');
  const root = { file: enabled?.file ?? '', path: enabled && yamlParentOf(yamlParentOf(enabled.path!)) };
  return find(key) ?? placeBelow(root, ...key.split('.'));
}
