/** IPv4 address arithmetic and validation of network subnets. */
import ipaddr from 'ipaddr.js';
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { child, itemsOf, type YamlMapping, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { textOf } from './yamlNodes.ts';

const { IPv4 } = ipaddr;

export function ipToNumber(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

export function numberToIp(number: number): string {
  return [24, 16, 8, 0].map((bits) => Math.floor(number / 2 ** bits) % 256).join('.');
}

export function subnetSizeOf(subnet: string): number {
  return 2 ** (32 - Number(subnet.split('/')[1] ?? 32));
}

export function isInSubnet(address: string, subnet: string): boolean {
  if (!IPv4.isValid(address) || !IPv4.isValidCIDR(subnet)) return false;
  return IPv4.parse(address).match(IPv4.parseCIDR(subnet));
}

/** The first IPv4 entry under `ipam` of a network. */
export function ipamOf(network: YamlNode | undefined): YamlNode | undefined {
  return itemsOf(child(child(network, 'ipam'), 'config')).find((item) =>
    /^\d+\./.test(textOf(child(item, 'subnet'))),
  );
}

/**
 * Reports a subnet with host bits set, such as `192.168.32.0/16`, which Docker Engine 25 and later reject.
 */
export function checkSubnet(name: string, model: YamlMapping, problems: Problems): void {
  const network = child(child(model, 'networks'), name);
  const node = child(ipamOf(network), 'subnet');
  const subnet = textOf(node);
  if (!IPv4.isValidCIDRFourPartDecimal(subnet) || child(network, 'external') !== undefined) return;
  const corrected = `${IPv4.networkAddressFromCIDR(subnet)}/${subnet.split('/')[1]}`;
  if (corrected === subnet) return;
  const dockerMessage = `invalid subnet ${subnet}: it should be ${corrected}`;
  addError(problems, node!.at, `Docker refuses to create the network ${name}: '${dockerMessage}'`, {
    code: 'refused-by-docker',
    shown: subnet,
    expected: 'a subnet without host bits, which Docker Engine 25 and later requires',
    hint: `use subnet: ${corrected}`,
  });
}
