/** Parses Sentinel's descriptions of masters, replicas and Sentinels for the client library models. */
import type { Reply } from '../../commands.ts';
import type { HostPort } from '../../network/address.ts';
import { wordBehind } from '../../replyMap.ts';

export interface InstanceInfo {
  readonly name: string;
  readonly endpoint: HostPort;
  readonly flags: readonly string[];
  readonly otherSentinels: number;
}

/** Parses one instance from a list of field names and values. Null for an error or an empty reply. */
export function parseInstance(reply: Reply): InstanceInfo | null {
  const name = wordBehind(reply, 'name');
  if (name === '') return null;
  return {
    name,
    endpoint: { host: wordBehind(reply, 'ip'), port: Number(wordBehind(reply, 'port')) },
    flags: wordBehind(reply, 'flags').split(','),
    otherSentinels: Number(wordBehind(reply, 'num-other-sentinels')),
  };
}

/** Parses a list of instances. */
export function parseInstances(reply: Reply): InstanceInfo[] {
  if (reply.kind !== 'array') return [];
  return (reply.items ?? []).map(parseInstance).filter((instance) => instance !== null);
}

export function hasFlag({ flags }: InstanceInfo, unwanted: readonly string[]): boolean {
  return unwanted.some((flag) => flags.includes(flag));
}

/** Returns the addresses of the listed instances that have none of the `unwanted` flags. */
export function endpointsOf(reply: Reply, unwanted: readonly string[]): HostPort[] {
  return parseInstances(reply)
    .filter((instance) => !hasFlag(instance, unwanted))
    .map(({ endpoint }) => endpoint);
}
