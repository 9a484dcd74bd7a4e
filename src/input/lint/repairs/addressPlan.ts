/** Chooses fixed addresses for the containers of a group, and the settings that use them. */

import type { NodeSetting } from '../../../domain/deployment/nodeSettings.ts';
import { settingsOfNode } from '../../../domain/deployment/nodeSettings.ts';
import { ipToNumber, isInSubnet, numberToIp, subnetSizeOf } from '../../compose/parser/subnets.ts';
import { allServicesOf } from '../lintContext.ts';
import type { AddressPlan, RepairScope } from './repair.ts';
import { missingSettings } from './repair.ts';

/** Docker assigns dynamic addresses from the start of a subnet, so these come from its end. */
function lastAddressesOf(subnet: string): string[] {
  const size = Math.min(256, subnetSizeOf(subnet));
  const end = ipToNumber(subnet.split('/')[0]!) + size;
  return Array.from({ length: size / 2 }, (_, index) => numberToIp(end - 2 - index));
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
  const [network, { subnet, gateway } = { subnet: null, gateway: null }] =
    networks.find(
      ([key, { isExternal, isOverlay, isPhysical }]) =>
        !(isExternal || isOverlay || isPhysical) && nodes.every(({ addresses }) => addresses.has(key)),
    ) ?? [];
  if (network === undefined || nodes[0]?.name !== scope.name || nodes[0].service.count !== 1) return null;
  const prefix = ['172.28.0', '172.29.0', '10.28.0'].find((each) =>
    networks.every(([, other]) => other.subnet === null || !isInSubnet(`${each}.1`, other.subnet)),
  );
  if (prefix === undefined) return null;
  const taken = [
    gateway,
    ...allServicesOf(scope.context).flatMap((each) => each.networks.map(({ address }) => address)),
  ];
  const free =
    subnet === null
      ? nodes.map((_, index) => `${prefix}.${11 + index}`)
      : lastAddressesOf(subnet).filter((each) => !taken.includes(each));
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
