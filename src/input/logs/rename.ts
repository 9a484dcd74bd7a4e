/** Messages of events with node names in place of addresses and ids. */
import { parseInstance, parseSwitch } from '../../domain/document/payload.ts';
import { type Address, addressKey, parseAddress } from './address.ts';
import type { Names } from './names.ts';
import type { LoggedEvent } from './sentinelLines.ts';

/** The message as a run document has it. */
export function renameMessage({ event, message }: LoggedEvent, names: Names): string {
  switch (event) {
    case '+switch-master':
      return renameSwitch(message, names);
    case '+sentinel-address-switch':
      return renameAddressSwitch(message, names);
    case 'replica-connecting':
    case 'replica-reconnecting':
      return dataNameOf(message, names);
    case 'role-changed':
      return message === 'master'
        ? message
        : `replica ${dataNameOf(message.slice('replica '.length), names)}`;
    default:
      return renamePayload(message, names) ?? renameWords(message, names);
  }
}

function dataNameOf(text: string, names: Names): string {
  const address = parseAddress(text);
  return address === null ? text : names.dataName(address);
}

function renamePayload(message: string, names: Names): string | null {
  const about = parseInstance(message);
  const { type, name, port, master, masterHost, masterPort, rest } = about;
  if (type === '') return null;
  const node = type === 'sentinel' ? sentinelNode(name, about, names) : names.dataName(about);
  const words = [type, instanceName(type, name, node, about), node, port];
  if (type !== 'master' && master !== '')
    words.push('@', master, names.dataName({ host: masterHost, port: masterPort }), masterPort);
  return [...words, ...rest.map((word) => names.sentinelName(word))].join(' ');
}

/** A master is called by its name, a replica by its address, a Sentinel by its id. */
function instanceName(type: string, name: string, node: string, address: Address): string {
  if (type === 'master') return name;
  if (type === 'sentinel') return node;
  return node === addressKey(address) ? node : `${node}:${address.port}`;
}

/** Up to 2.8 a Sentinel was called by its address. */
function sentinelNode(name: string, address: Address, names: Names): string {
  const known = names.sentinelName(name);
  return known === name ? addressKey(address) : known;
}

function renameSwitch(message: string, names: Names): string {
  const { master, from, fromPort, to, toPort } = parseSwitch(message);
  if (master === '') return message;
  const [before, after] = [
    { host: from, port: fromPort },
    { host: to, port: toPort },
  ].map(names.dataName);
  return [master, before, fromPort, after, toPort].join(' ');
}

/** `master <name> <host> <port> ip <host> port <port> for <id>`. */
function renameAddressSwitch(message: string, names: Names): string {
  const about = parseInstance(message);
  if (about.type === '') return renameWords(message, names);
  const id = about.rest.at(-1) ?? '';
  const rest = about.rest.map((word, index) => (index === 1 ? names.sentinelName(id) : word));
  const words = [about.type, about.name, names.dataName(about), about.port];
  return [...words, ...rest.slice(0, -1), names.sentinelName(id)].join(' ');
}

/** Ids, and `host:port` of data nodes, wherever they stand. */
function renameWords(message: string, names: Names): string {
  return message
    .split(' ')
    .map((word) => {
      const known = names.sentinelName(word);
      if (known !== word) return known;
      const address = parseAddress(word);
      if (address === null) return word;
      const name = names.dataName(address);
      return name === address.host || name === addressKey(address) ? word : `${name}:${address.port}`;
    })
    .join(' ');
}
