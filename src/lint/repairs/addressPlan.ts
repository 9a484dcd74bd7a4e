/** Chooses fixed addresses for the containers of a group, and the settings that use them. */

import type { NodeSetting } from '../../domain/deployment/config/nodeSettings.ts';
import { settingsOfNode } from '../../domain/deployment/config/nodeSettings.ts';
import { ipToNumber, isInSubnet, numberToIp, subnetSizeOf } from '../../input/compose/parser/subnets.ts';
import { readForEditing } from '../../util/parsing/readFiles.ts';
import { allServicesOf, type LintContext } from '../lintContext.ts';
import type { AddressPlan, RepairScope } from './repair.ts';
import { missingSettings, nodeDraftsOf } from './repair.ts';

/** Docker assigns dynamic addresses from the start of a subnet, so these come from its end. */
export function freeAddressesOf(context: LintContext, network: string): string[] {
  const { subnet = null, gateway } = context.compose?.project.networks.get(network) ?? {};
  if (subnet === null) return [];
  const taken = allServicesOf(context).flatMap((each) => each.networks.map(({ address }) => address));
  const size = Math.min(256, subnetSizeOf(subnet));
  const end = ipToNumber(subnet.split('/')[0]!) + size;
  return Array.from({ length: size / 2 }, (_, index) => numberToIp(end - 2 - index)).filter(
    (each) => each !== gateway && !taken.includes(each),
  );
}

/** Private ranges, the best first. Docker's default pools and the usual Kubernetes networks lie outside these. */
const SUBNET_POOLS = ['10.192.0.0/11', '172.16.0.0/16'];

/**
 * The first three parts of a /24 that contains no address of the project's files. Docker refuses a subnet that
 * another project on the host has, so the project's name decides where the search begins.
 */
function newSubnetPrefix(context: LintContext): string | undefined {
  const { name, files, networks } = context.compose!.project;
  const text = [
    ...files.map((file) => readForEditing(file)?.text),
    ...[...networks.values()].map(({ subnet }) => subnet),
    ...nodeDraftsOf(context).flatMap(({ node }) => [...settingsOfNode(node).values()]),
  ].join('\n');
  const used = text.match(/\b(?:10|172)(?:\.\d{1,3}){3}(?:\/\d\d?\b)?/g) ?? [];
  const overlaps = (prefix: string) => (each: string) =>
    each.startsWith(`${prefix}.`) || (each.includes('/') && isInSubnet(`${prefix}.1`, each));
  const hash = [...name].reduce((sum, letter) => (31 * sum + letter.codePointAt(0)!) % 1_000_003, 0);
  for (const pool of SUBNET_POOLS) {
    const [first, count] = [ipToNumber(pool.split('/')[0]!), subnetSizeOf(pool) / 256];
    for (let step = 0; step < count; step++) {
      const prefix = numberToIp(first + 256 * ((hash + step) % count)).replace(/\.0$/, '');
      if (!used.some(overlaps(prefix))) return prefix;
    }
  }
  return undefined;
}

function settingsWith(
  { context, servers, sentinels, monitors, group }: RepairScope,
  addressOf: (host: string) => string | undefined,
): NodeSetting[] {
  return [...servers, ...sentinels].flatMap(({ node }) =>
    [...settingsOfNode(node)].flatMap(([name, value]): NodeSetting[] => {
      const [host = '', ...rest] = value.split(' ');
      const isAstray = monitors.some(
        (each) =>
          each.sentinel.node === node &&
          name === `sentinel monitor ${each.master.name}` &&
          !group!.monitors.includes(each),
      );
      const { name: master, config } = group!.master.node;
      if (isAstray)
        return [{ node: node.name, name, value: `${addressOf(master)} ${config.port} ${rest[1]}` }];
      const address = addressOf(context.draft.aliases.get(host) ?? host);
      if (name.startsWith('sentinel known-'))
        return address === host ? [] : [{ node: node.name, name, value: null }];
      const namesNode = /^(?:replicaof$|sentinel monitor )|announce-ip$/.test(name);
      return namesNode && address !== undefined
        ? [{ node: node.name, name, value: [address, ...rest].join(' ') }]
        : [];
    }),
  );
}

/** Null unless the nodes share a bridge network of the project. A scaled service cannot have fixed addresses. */
export function planAddresses(scope: RepairScope): AddressPlan | null {
  const {
    context: { compose },
    servers,
    sentinels,
  } = scope;
  const nodes = [...servers, ...sentinels].flatMap(({ node: { name } }) => {
    const instance = compose?.origins.get(name)?.instance;
    return instance === undefined || instance.sharesWith !== null ? [] : { ...instance, name };
  });
  const networks = [...(compose?.project.networks ?? [])];
  const [network, { subnet } = { subnet: null }] =
    networks.find(
      ([key, { isExternal, isOverlay, isPhysical }]) =>
        !(isExternal || isOverlay || isPhysical) && nodes.every(({ addresses }) => addresses.has(key)),
    ) ?? [];
  if (network === undefined || nodes[0]?.name !== scope.name || nodes[0].service.count !== 1) return null;
  const prefix = subnet === null ? newSubnetPrefix(scope.context) : '';
  if (prefix === undefined) return null;
  const free =
    subnet === null
      ? nodes.map((_, index) => `${prefix}.${11 + index}`)
      : freeAddressesOf(scope.context, network);
  const dynamic = nodes.filter(
    ({ addresses, service }) => service.count === 1 && !addresses.get(network)!.isFixed,
  );
  if (free.length < dynamic.length) return null;
  const addresses = new Map(
    dynamic.map(({ name, service }) => [name, free[dynamic.findIndex((each) => each.service === service)]!]),
  );
  const addressOf = (host: string) => {
    const node = nodes.find((each) =>
      [each.name, ...each.names, each.addresses.get(network)!.address].includes(host),
    );
    return node?.service.count === 1
      ? (addresses.get(node.name) ?? node.addresses.get(network)!.address)
      : undefined;
  };
  const ipam = subnet === null ? { subnet: `${prefix}.0/24`, ip_range: `${prefix}.128/25` } : null;
  return {
    network,
    ipam,
    addresses,
    settings: missingSettings(scope.context, settingsWith(scope, addressOf)),
  };
}
