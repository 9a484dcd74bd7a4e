/** IPv4 address arithmetic and validation of network subnets. */
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import { child, itemsOf, type YamlMapping, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { textOf } from './yamlNodes.ts';

export function ipToNumber(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

export function numberToIp(number: number): string {
  return [24, 16, 8, 0].map((bits) => Math.floor(number / 2 ** bits) % 256).join('.');
}

export function subnetSizeOf(subnet: string): number {
  return 2 ** (32 - Number(subnet.split('/')[1] ?? 32));
}

/** The network address, as a number, of the subnet with `size` addresses that contains `address`. */
function networkAddressOf(address: string, size: number): number {
  return Math.floor(ipToNumber(address) / size) * size;
}

export function isInSubnet(address: string, subnet: string): boolean {
  const size = subnetSizeOf(subnet);
  return networkAddressOf(address, size) === networkAddressOf(subnet.split('/')[0]!, size);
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
  const match = /^(\d+(?:\.\d+){3})\/(\d+)$/.exec(subnet);
  if (match === null || Number(match[2]) > 32 || child(network, 'external') !== undefined) return;
  const corrected = `${numberToIp(networkAddressOf(match[1]!, subnetSizeOf(subnet)))}/${match[2]}`;
  if (corrected === subnet) return;
  const dockerMessage = `invalid subnet ${subnet}: it should be ${corrected}`;
  addError(problems, node!.at, `Docker refuses to create the network ${name}: '${dockerMessage}'`, {
    code: 'refused-by-docker',
    found: subnet,
    expected: 'a subnet without host bits, which Docker Engine 25 and later requires',
    hint: `use subnet: ${corrected}`,
  });
}
