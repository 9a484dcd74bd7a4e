/** Changes the addresses, volumes and services of a Compose file. */

import { mountOf } from '../../containers/containerFiles.ts';
import { parseServerCommandLine } from '../../containers/serverCommandLine.ts';
import { entryPointOf } from '../../domain/deployment/entryPointTable.ts';
import { numberedNames } from '../../domain/deployment/placement.ts';
import { scriptQuote, shellCommand } from '../../util/text/shellCommand.ts';
import type { NodeOrigin } from '../compose/containerNodes.ts';
import { configPathOf } from '../lint/configPersistence.ts';
import { allServicesOf, type LintContext } from '../lint/lintContext.ts';
import type { AddressPlan, NodeDraft } from '../lint/repairs/repair.ts';
import { removeDirective } from './directiveText.ts';
import type { TextPlace } from './fileEditor.ts';
import { type FileEditor, placeBelow } from './fileEditor.ts';
import { servicePlaceOf } from './places.ts';

const rootOf = ({ file }: TextPlace): TextPlace => ({ file, path: [0] });

export function writeAddress(
  editor: FileEditor,
  { instance }: NodeOrigin,
  { network, ipam }: AddressPlan,
  address: string,
): boolean {
  const place = placeBelow(servicePlaceOf(editor, instance.service), 'networks');
  const networks = editor.value(place);
  if (Array.isArray(networks)) editor.set(place, Object.fromEntries(networks.map((name) => [name, null])));
  const config = placeBelow(rootOf(place), 'networks', network, 'ipam', 'config');
  // An IPv6 subnet may be there already.
  const pools = [editor.value(config) ?? []].flat() as ({ subnet?: string } | null)[];
  return (
    editor.set(placeBelow(place, network, 'ipv4_address'), address) &&
    (ipam === null ||
      pools.some((each) => each?.subnet === ipam.subnet) ||
      editor.set(placeBelow(config, pools.length), ipam))
  );
}

function declareVolume(editor: FileEditor, place: TextPlace, stem: string): string {
  const volumes = placeBelow(rootOf(place), 'volumes');
  const taken = Object.keys(editor.value(volumes) ?? {});
  const name = taken.includes(stem) ? numberedNames(stem, 1, taken)[0]! : stem;
  editor.set(placeBelow(volumes, name), null);
  return name;
}

/** The containers of a scaled service would share a named volume. A folder with other files must stay visible. */
export function writeVolume(
  editor: FileEditor,
  { instance: { service } }: NodeOrigin,
  path: string,
): boolean {
  const place = servicePlaceOf(editor, service);
  const isFree =
    /\/data(?:\/|$)|^\/var\/lib\/./.test(path) && !service.mounts.some(({ target }) => target === path);
  if (place.path === null || service.count !== 1 || !isFree) return false;
  return editor.append(placeBelow(place, 'volumes'), [
    `${declareVolume(editor, place, `${service.name}-data`)}:${path}`,
  ]);
}

/** Redis saves these options in its file, and refuses to start if it then gets them twice. */
const UNREPEATABLE_OPTION = /^--(?:user|loadmodule|include)$|^monitor$/;

/** The entry point copies the config to the volume at the first start, and the command uses that copy. */
export function writeConfigVolume(editor: FileEditor, origin: NodeOrigin, { node }: NodeDraft): boolean {
  const {
    instance: { service },
    image,
    server,
  } = origin;
  const hasOwnEntrypoint = service.entrypoint !== null || image.entrypoint.join() !== 'docker-entrypoint.sh';
  const [program = '', ...args] = service.command?.words ?? image.command;
  if (
    hasOwnEntrypoint ||
    !/-(?:server|sentinel)$/.test(program) ||
    args.some((word) => UNREPEATABLE_OPTION.test(word))
  )
    return false;
  if (node.kind === 'redis' && entryPointOf(node.server).modules.length > 0) return false;
  const { configPath, options } = parseServerCommandLine(server.words, service.at);
  const copy = `/data/${service.name}.conf`;
  if (copy === configPathOf(origin) || (service.count > 1 && mountOf(server.files, copy) !== undefined))
    return false;
  const place = servicePlaceOf(editor, service);
  const role = options.findLast(({ text }) => /^(?:replica|slave)of /.test(text));
  const sources = [
    ...(configPath === null
      ? []
      : [`${node.kind === 'sentinel' ? "sed '/^sentinel myid/d'" : 'cat'} ${scriptQuote(configPath)}`]),
    ...(role === undefined ? [] : [`printf ${scriptQuote(`\\n${role.text}\\n`)}`]),
  ];
  const create = sources.length > 1 ? `{ ${sources.join(' && ')}; }` : (sources[0] ?? 'echo');
  const script = `[ -s ${copy} ] || ${create} > ${copy} && exec docker-entrypoint.sh "$@"`;
  const command = placeBelow(place, 'command');
  if (editor.read(command).replace(/^\*.*/, '') === '')
    editor.set(command, editor.value(command) ?? shellCommand(image.command));
  const text = removeDirective(editor.read(command), 'replicaof') ?? editor.read(command);
  const isWritten =
    configPath !== null
      ? editor.write(command, text.replace(configPath, copy))
      : editor.write(command, text) && insertArgument(editor, command, copy);
  if (mountOf(server.files, copy) === undefined) writeVolume(editor, origin, '/data');
  return (
    isWritten &&
    editor.set(placeBelow(place, 'entrypoint'), ['sh', '-c', script.replaceAll('$', '$$$$'), 'sh'])
  );
}

function insertArgument(editor: FileEditor, command: TextPlace, word: string): boolean {
  const words = editor.value(command);
  return Array.isArray(words)
    ? editor.set(command, words.toSpliced(1, 0, word))
    : editor.write(command, editor.read(command).replace(/-server\b/, `$& ${word}`));
}

/** A copy has no published ports or fixed address, and its own data. */
export function writeCopies(
  editor: FileEditor,
  context: LintContext,
  { instance: { service } }: NodeOrigin,
  count: number,
  dataPath: string | null,
): boolean {
  const place = servicePlaceOf(editor, service);
  const { container_name, hostname, ports, networks, volumes, ...rest } = (editor.value(place) ??
    {}) as Record<string, unknown>;
  if (place.path === null || service.networkMode !== null || service.scale !== undefined) return false;
  if (service.count > 1)
    return editor.set(
      placeBelow(place, ...('scale' in rest ? ['scale'] : ['deploy', 'replicas'])),
      service.count + count,
    );
  const taken = allServicesOf(context).map(({ name }) => name);
  const stem = /\d$/.test(service.name) ? service.name.replace(/\d+$/, '') : `${service.name}-`;
  const names = Array.from({ length: taken.length + count }, (_, index) => `${stem}${index + 2}`).filter(
    (name) => !taken.includes(name),
  );
  return names.slice(0, count).every((name) => {
    const own = (Array.isArray(volumes) ? volumes : []).map((mount) => {
      const target = typeof mount === 'string' ? (mount.split(':')[1] ?? '') : String(mount.target);
      return target.replace(/\/$/, '') === dataPath || /\/data\/?$|^\/bitnami/.test(target)
        ? `${declareVolume(editor, place, `${name}-data`)}:${target}`
        : mount;
    });
    const attached = networks !== undefined && { networks: service.networks.map(({ network }) => network) };
    return editor.set(placeBelow(rootOf(place), 'services', name), {
      ...rest,
      ...attached,
      ...(own.length > 0 && { volumes: own }),
    });
  });
}
