/** The HAProxy processes of a cluster. */
import type { Reply } from '../../../models/commands.ts';
import { createHaproxyBehaviour } from '../../../models/haproxy/index.ts';
import { DEFAULT_MACHINE } from '../../../models/machine.ts';
import type { ProxyFrontend } from '../../domain/deployment/platforms/proxy.ts';
import { encodeReply } from '../../domain/resp/encode.ts';
import type { Program } from '../../engine/worldPlan.ts';

const behaviour = createHaproxyBehaviour((reply) => encodeReply(reply as Reply, 2));

export function proxyPrograms(
  proxies: readonly ProxyFrontend[],
  machineOf: ReadonlyMap<string, number>,
): Program[] {
  const { bootUs, killTeardownUs } = DEFAULT_MACHINE;
  return proxies.flatMap(({ instances, config }) =>
    instances.map(({ name }) => ({
      name,
      machine: machineOf.get(name)!,
      port: config.port,
      behaviour,
      spec: config,
      bootUs,
      killTeardownUs,
    })),
  );
}
