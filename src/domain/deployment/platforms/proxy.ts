/** An HAProxy frontend that leads to Redis servers of the deployment. */
import type { HaproxyConfig } from '../../../../models/haproxy/config.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';

export interface ProxyFrontend {
  /** The name that a client's `connect` takes. */
  readonly name: string;
  /** Where applications connect: the container, or the Service in front of the pods. */
  readonly endpoint: { readonly host: string; readonly port: number };
  /** One process in each container or pod. */
  readonly instances: readonly { readonly name: string; readonly machine: string }[];
  readonly config: HaproxyConfig;
  /** One of the servers behind it, which identifies their group. */
  readonly server: string;
  readonly at: Position;
}

interface WithProxies {
  readonly proxies?: readonly ProxyFrontend[];
}

export function proxyNamed({ proxies }: WithProxies, name: string | null): ProxyFrontend | undefined {
  return proxies?.find((proxy) => proxy.name === name);
}

export function proxyInstancesOf({ proxies = [] }: WithProxies): ProxyFrontend['instances'] {
  return proxies.flatMap(({ instances }) => instances);
}

/** The server that a client's `connect` names, or one behind the proxy that it names. */
export function serverBehind(deployment: WithProxies, connect: string | null): string | null {
  return proxyNamed(deployment, connect)?.server ?? connect;
}

const MASTER_ROLE = /role:master|^master$/;
const REPLICA_ROLE = /role:slave|^slave$/;
const READ_NAME = /read|replica|slave|(^|[^a-z])ro($|[^a-z])/i;

function checksForRole({ config }: ProxyFrontend, role: RegExp, otherRole: RegExp): boolean {
  return config.backends[0]!.check.some(
    (step) => step.do === 'expect' && (step.isNegated ? otherRole : role).test(step.text),
  );
}

export const checksForMaster = (proxy: ProxyFrontend): boolean =>
  checksForRole(proxy, MASTER_ROLE, REPLICA_ROLE);

/**
 * The frontends whose health check looks for the master. If there are none, those that choose among several servers
 * and are not evidently for reads: their health check is what is wrong.
 */
export function frontendsForWrites({ proxies = [] }: WithProxies): ProxyFrontend[] {
  const following = proxies.filter(checksForMaster);
  if (following.length > 0) return following;
  return proxies.filter((proxy) => {
    const { name, servers } = proxy.config.backends[0]!;
    return (
      servers.length > 1 &&
      !checksForRole(proxy, REPLICA_ROLE, MASTER_ROLE) &&
      !READ_NAME.test(`${proxy.name} ${name}`)
    );
  });
}
