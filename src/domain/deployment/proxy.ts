/** An HAProxy frontend that leads to Redis servers of the deployment. */
import type { HaproxyConfig } from '../../../models/haproxy/config.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';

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

/** Whether the health check looks for the master, so that the frontend is meant for writes. */
export function followsMaster({ config }: ProxyFrontend): boolean {
  return config.backends[0]!.check.some(
    (step) =>
      step.do === 'expect' &&
      (step.isNegated ? /role:slave|^slave$/ : /role:master|^master$/).test(step.text),
  );
}
