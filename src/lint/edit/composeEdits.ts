/** Changes the addresses, volumes and services of a Compose file. */

import { posix } from 'node:path';
import type { NodeDraft } from '../../domain/deployment/deploymentDraft.ts';
import { numberedNames } from '../../domain/deployment/placement.ts';
import { entryPointOf } from '../../domain/deployment/versions/entryPointTable.ts';
import { withCompatibleDirectiveNames } from '../../domain/deployment/versions/versions.ts';
import type { NodeOrigin } from '../../input/compose/containerNodes.ts';
import { configPathOf } from '../../input/compose/lifecycles.ts';
import { mountOf } from '../../platforms/containers/containerFiles.ts';
import { bitnamiVariableFor } from '../../platforms/containers/images/bitnami/directiveVariables.ts';
import { parseServerCommandLine } from '../../platforms/containers/serverCommandLine.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { scriptQuote, shellCommand } from '../../util/text/shellCommand.ts';
import { allServicesOf, type LintContext } from '../lintContext.ts';
import { freeAddressesOf } from '../repairs/addressPlan.ts';
import type { AddNodes, AddressPlan } from '../repairs/repair.ts';
import { addOption, removeDirective } from './directiveText.ts';
import type { TextPlace } from './fileEditor.ts';
import { type FileEditor, placeBelow } from './fileEditor.ts';
import { readVariable, servicePlaceOf, writeVariable } from './places.ts';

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

const mountTargetOf = (mount: string | { target?: string }): string =>
  (typeof mount === 'string' ? (mount.split(':')[1] ?? '') : String(mount.target)).replace(/\/$/, '');

/** Replaces the mount at `path` with a new volume. */
export function writeOwnVolume(
  editor: FileEditor,
  { instance: { service } }: NodeOrigin,
  path: string,
): boolean {
  const place = placeBelow(servicePlaceOf(editor, service), 'volumes');
  const mounts = editor.value(place);
  const index = Array.isArray(mounts) && service.count === 1 ? mounts.map(mountTargetOf).indexOf(path) : -1;
  return (
    index >= 0 &&
    editor.set(placeBelow(place, index), `${declareVolume(editor, place, `${service.name}-data`)}:${path}`)
  );
}

/** Runs `commands` before the entry point of the official image. False if the service does not start its server with that. */
function writeEntryPoint(
  editor: FileEditor,
  { instance: { service }, image, container }: NodeOrigin,
  commands: readonly string[],
): boolean {
  const [program = ''] = service.command?.words ?? image.command;
  const hasOwn = service.entrypoint !== null || image.entrypoint.join() !== 'docker-entrypoint.sh';
  if (hasOwn || !/-(?:server|sentinel)$|^-|\.conf$/.test(program)) return false;
  // Without its capabilities, root cannot write to the server's folder.
  if (container.call.isRoot && child(service.yaml, 'cap_drop') !== undefined) return false;
  const place = servicePlaceOf(editor, service);
  // With an entry point, Compose no longer uses the command of the image.
  const command = placeBelow(place, 'command');
  if (editor.read(command).replace(/^\*.*/, '') === '')
    editor.set(command, editor.value(command) ?? shellCommand(image.command));
  const script = [...commands, 'exec docker-entrypoint.sh "$@"'].join(' && ');
  return editor.set(placeBelow(place, 'entrypoint'), ['sh', '-c', script.replaceAll('$', '$$$$'), 'sh']);
}

/**
 * Deletes the lines that the entry point makes redundant, so none with arguments. `sed` may fail, because a server
 * cannot have saved any in a folder that is not writable. `configWord` is shell code for the path.
 */
function moduleRemovalOf({ node }: NodeDraft, configWord: string): string[] {
  const [module] = node.kind === 'redis' ? entryPointOf(node.server).modules : [];
  if (module === undefined) return [];
  return [`{ sed -i '\\|^loadmodule ${posix.dirname(module)}[^ ]*$|d' ${configWord} || true; }`];
}

export function writeModuleRemoval(editor: FileEditor, origin: NodeOrigin, draft: NodeDraft): boolean {
  // The path is taken from the command, where it may be a variable.
  const configWord = origin.instance.service.command?.words[0]?.endsWith('.conf') ? '"$1"' : '"$2"';
  const commands = draft.node.configFile === 'writable' ? moduleRemovalOf(draft, configWord) : [];
  return commands.length > 0 && writeEntryPoint(editor, origin, commands);
}

/** The users who may write to /data of the official images. */
const DATA_USER = /^(?:root|0|redis|valkey|999)(?::|$)/;

/** Redis saves these options in its file, and refuses to start if it then gets them twice. */
const UNREPEATABLE_OPTION = /^--(?:user|loadmodule|include)$|^monitor$/;

/** The entry point copies the config to the volume at the first start, and the command uses that copy. */
export function writeConfigVolume(editor: FileEditor, origin: NodeOrigin, draft: NodeDraft): boolean {
  const {
    instance: { service },
    image,
    server,
  } = origin;
  const { node } = draft;
  if ((service.command?.words ?? image.command).some((word) => UNREPEATABLE_OPTION.test(word))) return false;
  const { configPath, options } = parseServerCommandLine(server.words, service.at);
  const copy = `/data/${service.name}.conf`;
  if (copy === configPathOf(origin) || (service.count > 1 && mountOf(server.files, copy) !== undefined))
    return false;
  const place = servicePlaceOf(editor, service);
  if (mountOf(server.files, copy)?.source == null && !DATA_USER.test(service.user ?? 'root')) return false;
  const role = options.findLast(({ text }) => /^(?:replica|slave)of /.test(text));
  const sources = [
    ...(configPath === null
      ? []
      : [`${node.kind === 'sentinel' ? "sed '/^sentinel myid/d'" : 'cat'} ${scriptQuote(configPath)}`]),
    ...(role === undefined ? [] : [`printf ${scriptQuote(`\\n${role.text}\\n`)}`]),
  ];
  const create = sources.length > 1 ? `{ ${sources.join(' && ')}; }` : (sources[0] ?? 'echo');
  // The entry point of Redis 8 no longer changes the owner of a mounted folder once that has a config file.
  const needsOwner =
    node.kind === 'redis' &&
    entryPointOf(node.server).chowns === 'known-files' &&
    server.owned === '/data' &&
    mountOf(server.files, copy)?.source != null;
  const firstStart = `${needsOwner ? 'chown -R redis /data; ' : ''}[ -s ${copy} ] || ${create} > ${copy}`;
  if (!writeEntryPoint(editor, origin, [firstStart, ...moduleRemovalOf(draft, copy)])) return false;
  const command = placeBelow(place, 'command');
  const written = editor.value(command);
  // The command may leave the program to the entry point.
  if (service.command?.words[0]?.startsWith('-'))
    editor.set(
      command,
      Array.isArray(written) ? [server.words[0], ...written] : `${server.words[0]} ${written}`,
    );
  const text = removeDirective(editor.read(command), 'replicaof') ?? editor.read(command);
  const isWritten =
    configPath !== null
      ? editor.write(command, text.replace(configPath, copy))
      : editor.write(command, text) && insertArgument(editor, command, copy);
  if (mountOf(server.files, copy) === undefined) writeVolume(editor, origin, '/data');
  return isWritten;
}

function insertArgument(editor: FileEditor, command: TextPlace, word: string): boolean {
  const words = editor.value(command);
  return Array.isArray(words)
    ? editor.set(command, words.toSpliced(1, 0, word))
    : editor.write(command, editor.read(command).replace(/-server\b/, `$& ${word}`));
}

/** Makes the copy `name` of a master's service a replica. */
function writeReplicaRole(
  editor: FileEditor,
  { instance, image }: NodeOrigin,
  name: string,
  { host, port }: NonNullable<AddNodes['replicaOf']>,
): boolean {
  const service = { ...instance.service, name };
  if (image.server === null) return false;
  if (image.vendor === 'bitnami' && service.command === null) {
    const { product } = image.server;
    const hostVariable = bitnamiVariableFor('replicaof ', product)!;
    const password = readVariable(editor, instance.service, bitnamiVariableFor('requirepass ', product)!);
    return Object.entries({
      [`${product.toUpperCase()}_REPLICATION_MODE`]: product === 'redis' ? 'slave' : 'replica',
      [hostVariable]: host,
      [hostVariable.replace('HOST', 'PORT_NUMBER')]: String(port),
      ...(password && { [bitnamiVariableFor('masterauth ', product)!]: password }),
    }).every(([variable, value]) => writeVariable(editor, service, variable, value, false));
  }
  const place = placeBelow(servicePlaceOf(editor, service), 'command');
  const option = `--${withCompatibleDirectiveNames([image.server], 'replicaof')} ${host} ${port}`;
  const command = editor.value(place) ?? shellCommand(image.command);
  const extend = (text: string) => addOption(text, option, false) ?? `${text.trimEnd()} ${option}`;
  if (!Array.isArray(command)) return editor.set(place, extend(String(command)));
  return command.includes('-c')
    ? editor.set(place, command.with(-1, extend(String(command.at(-1)))))
    : editor.append(place, option.split(' '));
}

/** A copy has no published ports, and its own data and address. */
export function writeCopies(
  editor: FileEditor,
  context: LintContext,
  origin: NodeOrigin,
  { count, replicaOf }: AddNodes,
  dataPath: string | null,
): boolean {
  const { service } = origin.instance;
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
  const like = replicaOf === undefined ? service.name : service.name.replace(/master|primary/, 'replica');
  const stem = /\d$/.test(like) ? like.replace(/\d+$/, '') : `${like}-`;
  const first = like === service.name ? 2 : 1;
  const names = Array.from({ length: taken.length + count }, (_, index) => `${stem}${first + index}`).filter(
    (name) => !taken.includes(name),
  );
  return names.slice(0, count).every((name, index) => {
    const own = (Array.isArray(volumes) ? volumes : []).map((mount) => {
      const target = mountTargetOf(mount);
      return target === dataPath || /\/data\/?$|^\/bitnami/.test(target)
        ? `${declareVolume(editor, place, `${name}-data`)}:${target}`
        : mount;
    });
    const addresses = service.networks.map(({ network, address }) => {
      const free = address && freeAddressesOf(context, network)[index];
      return [network, free ? { ipv4_address: free } : null] as const;
    });
    const attached = addresses.some(([, address]) => address !== null)
      ? Object.fromEntries(addresses)
      : addresses.map(([network]) => network);
    const copy = placeBelow(rootOf(place), 'services', name);
    editor.set(copy, {
      ...rest,
      ...(networks !== undefined && { networks: attached }),
      ...(own.length > 0 && { volumes: own }),
    });
    // The address that the original announces does not lead to the copy.
    const command = placeBelow(copy, 'command');
    for (const directive of ['replica-announce-ip', 'replica-announce-port'])
      editor.write(command, removeDirective(editor.read(command), directive));
    return replicaOf === undefined || writeReplicaRole(editor, origin, name, replicaOf);
  });
}

export function writeRestartPolicy(editor: FileEditor, { instance }: NodeOrigin): boolean {
  return editor.set(placeBelow(servicePlaceOf(editor, instance.service), 'restart'), 'unless-stopped');
}
