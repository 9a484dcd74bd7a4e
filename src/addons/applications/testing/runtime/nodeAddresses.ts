/** Recognises the hosts and ports of a simulation's nodes, which may also exist on the real network. */

import { type HostPort, isNumeric, LOOPBACK, leadsBack } from '../../../../../models/network/address.ts';
import { isTlsPort, servicePortOf } from '../../../../../models/tls.ts';
import { NO_PORT } from '../../../../engine/worldPlan.ts';
import type { ExternalHost } from '../../external/externalHost.ts';
import type { ExternalSimulation } from '../../external/externalSimulation.ts';

function canonical(host: string): string {
  const name = host.toLowerCase().replace(/^::ffff:|\.$/g, '');
  return leadsBack(name) || name === '::' ? LOOPBACK : name;
}

export const isThisMachine = (host: string): boolean => canonical(host) === LOOPBACK;

export class NodeAddresses {
  /** The hosts on which the test runs code. Loopback and short names depend on the host. */
  readonly clientHosts = new Set<ExternalHost>();
  readonly #external: ExternalSimulation;

  constructor(external: ExternalSimulation) {
    this.#external = external;
  }

  hasEndpoint(host: string, port: number): boolean {
    return this.#portsAt(canonical(host)).includes(port);
  }

  /** True for a port of the Docker host that leads to a node. */
  isPublished(host: string, port: number): boolean {
    const { routes } = this.#external.simulation.cluster.world.plan;
    const isForwarded = (from: ExternalHost) => this.#forwarded(from, { host, port }) !== null;
    return routes?.published.has(`${canonical(host)}:${port}`) || [...this.clientHosts].some(isForwarded);
  }

  /** Where a connection goes. A port that is published on `localhost` leads to its node. */
  targetOf(from: ExternalHost, asked: HostPort): HostPort {
    if (this.#external.nodeAt(from, asked.host, asked.port) !== null) return asked;
    return this.#forwarded(from, asked) ?? asked;
  }

  /** True for a server's additional TLS port. A test may leave TLS off for the ports that Sentinel reports. */
  requiresTls(from: ExternalHost, { host, port }: HostPort): boolean {
    const { redis } = this.#external.simulation.cluster.scenario.deployment;
    return redis.some(
      ({ name, config }) =>
        isTlsPort(config, port) &&
        servicePortOf(config) !== port &&
        name === this.#external.nodeAt(from, host, port),
    );
  }

  #forwarded(from: ExternalHost, asked: HostPort): HostPort | null {
    const { world, scenario } = this.#external.simulation.cluster;
    const { wiring } = scenario.deployment;
    const isLocal = isThisMachine(asked.host);
    const route = isLocal ? world.plan.routes?.published.get(`${LOOPBACK}:${asked.port}`) : undefined;
    if (route !== undefined) return { host: world.state.machines[route.machine]!.address, port: route.port };
    const { host, port } = (isLocal ? wiring.localhostPorts?.get(asked.port) : undefined) ?? asked;
    // The address, because Docker forwards a port even while the container's name does not resolve.
    const address = host === asked.host ? host : (world.state.names.get(host) ?? host);
    return this.#external.nodeAt(from, host, port) === null ? null : { host: address, port };
  }

  /** Also true for the SRV names of a host, such as `_redis._tcp.host`. */
  hasHostname(hostname: string): boolean {
    const name = canonical(hostname).replace(/^(_[^.]+\.)+/, '');
    return !isNumeric(name) && this.#portsAt(name).length > 0;
  }

  #portsAt(host: string): number[] {
    return [...this.#listeningPorts(host), ...this.#servicePorts(host), ...this.#announcedPorts(host)];
  }

  #listeningPorts(host: string): number[] {
    const { plan, state } = this.#external.simulation.cluster.world;
    const published = [...(plan.routes?.published.keys() ?? [])].map((key) => Number(key.split(':').at(-1)));
    const ports = new Set([...plan.programs.map(({ port }) => port), ...published]);
    const spellings = [host, ...[...state.names.keys()].filter((name) => canonical(name) === host)];
    return [...ports].filter((port) =>
      [...this.clientHosts].some((from) =>
        spellings.some((name) => this.#external.nodeAt(from, name, port) !== null),
      ),
    );
  }

  #servicePorts(host: string): number[] {
    const { plan, podNetwork } = this.#external.simulation.cluster.world;
    const named = [...this.clientHosts].map(
      ({ machine }) => podNetwork?.dns.recordOf(machine, host)?.service,
    );
    return (plan.podNetwork?.services ?? [])
      .filter((service) => service.clusterIp === host || named.includes(service))
      .flatMap(({ clusterIp, machines, ports }) => {
        const listening = plan.programs
          .filter(({ machine, port }) => port > NO_PORT && machines.includes(machine))
          .map(({ port }) => port);
        if (clusterIp === null) return listening;
        return ports.filter(({ targetPort }) => listening.includes(targetPort)).map(({ port }) => port);
      });
  }

  /** Sentinels pass these on to clients, even if they lead nowhere in the simulation. */
  #announcedPorts(host: string): number[] {
    const { redis, sentinels } = this.#external.simulation.cluster.scenario.deployment;
    const announced = [
      ...redis.map(({ config }) => ({
        host: config.replicaAnnounceIp,
        port: config.replicaAnnouncePort || servicePortOf(config),
      })),
      ...sentinels.flatMap(({ config }) => [
        { host: config.announceIp, port: config.announcePort || servicePortOf(config) },
        ...config.masters,
      ]),
    ];
    return announced.filter((each) => each.host && canonical(each.host) === host).map(({ port }) => port);
  }
}
