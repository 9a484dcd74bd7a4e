/** Replaces addresses and Sentinel ids in event messages with node names. */

import type { LoggedEvent } from '../../../domain/runResult/cutEvents.ts';
import { parseInstance, parseSwitch } from '../../../domain/runResult/eventPayloads.ts';
import { addressKey, type LogAddress, parseAddress } from './address.ts';
import type { LogNodeNames } from './nodeNames.ts';

/** Rewrites a logged message into the form used in a run result. */
export function renameMessage({ event, message }: LoggedEvent, names: LogNodeNames): string {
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

function dataNameOf(text: string, names: LogNodeNames): string {
  const address = parseAddress(text);
  return address === null ? text : names.dataName(address);
}

function renamePayload(message: string, names: LogNodeNames): string | null {
  const instance = parseInstance(message);
  const { type, name, port, master, masterHost, masterPort, rest } = instance;
  if (type === '') return null;
  const node = type === 'sentinel' ? sentinelNode(name, instance, names) : names.dataName(instance);
  const words = [type, instanceName(type, name, node, instance), node, port];
  if (type !== 'master' && master !== '')
    words.push('@', master, names.dataName({ host: masterHost, port: masterPort }), masterPort);
  return [...words, ...rest.map((word) => names.sentinelName(word))].join(' ');
}

/**
 * An instance's name field, which is the master name for a master, the address for a replica, and the id for
 * a Sentinel.
 */
function instanceName(type: string, name: string, node: string, address: LogAddress): string {
  if (type === 'master') return name;
  if (type === 'sentinel') return node;
  return node === addressKey(address) ? node : `${node}:${address.port}`;
}

/**
 * A Sentinel's node name, or its address if the id is unknown: up to Redis 2.8, Sentinels were named by
 * address.
 */
function sentinelNode(name: string, address: LogAddress, names: LogNodeNames): string {
  const nodeName = names.sentinelName(name);
  return nodeName === name ? addressKey(address) : nodeName;
}

function renameSwitch(message: string, names: LogNodeNames): string {
  const { master, from, fromPort, to, toPort } = parseSwitch(message);
  if (master === '') return message;
  const [before, after] = [
    { host: from, port: fromPort },
    { host: to, port: toPort },
  ].map(names.dataName);
  return [master, before, fromPort, after, toPort].join(' ');
}

/**
 * Puts node names into a `+sentinel-address-switch` message, which has the form
 * `master <name> <host> <port> ip <host> port <port> for <id>`.
 */
function renameAddressSwitch(message: string, names: LogNodeNames): string {
  const instance = parseInstance(message);
  if (instance.type === '') return renameWords(message, names);
  const id = instance.rest.at(-1) ?? '';
  const rest = instance.rest.map((word, index) => (index === 1 ? names.sentinelName(id) : word));
  const words = [instance.type, instance.name, names.dataName(instance), instance.port];
  return [...words, ...rest.slice(0, -1), names.sentinelName(id)].join(' ');
}

/** Replaces Sentinel ids and the `host:port` of data nodes anywhere in a message. */
function renameWords(message: string, names: LogNodeNames): string {
  return message
    .split(' ')
    .map((word) => {
      const nodeName = names.sentinelName(word);
      if (nodeName !== word) return nodeName;
      const address = parseAddress(word);
      if (address === null) return word;
      const name = names.dataName(address);
      return name === address.host || name === addressKey(address) ? word : `${name}:${address.port}`;
    })
    .join(' ');
}
