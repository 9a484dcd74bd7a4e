import { listensOn } from '../../../models/tls.ts';
import { nodesOnSameMachine } from '../../domain/deployment/addressResolution.ts';
import {
  findRedisDraft,
  type RedisDraft,
  type SentinelDraft,
} from '../../domain/deployment/deploymentDraft.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { child } from '../../util/parsing/yamlTree.ts';
import { formatList } from '../../util/text/format.ts';
import { findClientEndpoints } from '../composeServices.ts';
import { attachFault } from '../hits.ts';
import { directivePosition, type LintContext, nameOf } from '../lintContext.ts';
import type { Hit, SimulatedHit, SimulatedRule } from '../rule.ts';
import { faultForMissingNodes } from '../startupFailures.ts';
import { allLinksOf } from '../writeObstacles.ts';

/**
 * Ports typically used for Redis and Sentinel. Other ports may belong to another program in the container.
 */
const TYPICAL_PORTS = /^[12]?63\d\d$|^70\d\d$/;

function findUnusedPublishedPorts({ compose, draft }: LintContext): readonly Hit[] {
  const nodes = [...draft.redis, ...draft.sentinels];
  const services = new Map(
    nodes.flatMap((each) => {
      const origin = compose?.origins.get(nameOf(each));
      const hasOwnNetwork = origin !== undefined && origin.instance.sharesWith === null;
      return hasOwnNetwork ? [[origin.instance.service, each] as const] : [];
    }),
  );
  return [...services].flatMap(([service, first]) => {
    const colocated = nodes.filter((each) =>
      nodesOnSameMachine(nameOf(first), draft.wiring).includes(nameOf(each)),
    );
    if (colocated.some((each) => draft.unread?.includes(nameOf(each)))) return [];
    const unusedPort = service.ports.find(
      ({ target }) =>
        TYPICAL_PORTS.test(String(target)) && !colocated.some(({ node }) => listensOn(node.config, target)),
    );
    if (unusedPort === undefined) return [];
    const ports = formatList(colocated.map(({ node }) => String(node.config.port)));
    const message = `${service.name} publishes container port ${unusedPort.target}, but listens on ${ports}.`;
    return [{ at: child(service.yaml, 'ports')?.at ?? service.at, message }];
  });
}

interface AnnouncedConnection {
  readonly caller: string;
  readonly node: RedisDraft | SentinelDraft | undefined;
  readonly host: string;
  readonly port: number | null;
  readonly at: Position;
}

/** Lists the connections that applications, Sentinels and replicas are configured to make. */
function listConnections(context: LintContext): readonly AnnouncedConnection[] {
  const { draft, monitorSets } = context;
  const nodes = [...draft.redis, ...draft.sentinels];
  const nodeNamed = (name: string | undefined) => nodes.find((each) => nameOf(each) === name);
  return [
    ...monitorSets.flatMap(({ monitors }) =>
      monitors.map(({ sentinel, master: { host, port }, at }) => {
        const caller = nameOf(sentinel);
        return { caller, host, port, at, node: findRedisDraft(draft, { host, port }, caller) };
      }),
    ),
    ...draft.redis.flatMap((replica) => {
      const { replicaof } = replica.node.config;
      const caller = nameOf(replica);
      return replicaof === null
        ? []
        : [
            {
              caller,
              ...replicaof,
              at: directivePosition(replica, 'replicaof'),
              node: findRedisDraft(draft, replicaof, caller),
            },
          ];
    }),
    ...findClientEndpoints(context).map(({ service, nodes: [name, ...others], host, port, at }) => ({
      ...{ caller: service.name, host, port, at },
      node: others.length === 0 ? nodeNamed(name) : undefined,
    })),
  ];
}

/**
 * Finds a published host port that is used inside the Docker network, where containers must use the port that
 * the server listens on.
 */
function findHostPortUsedInternally(context: LintContext): readonly SimulatedHit[] {
  const all = listConnections(context).filter(({ node, host, port }) => {
    const container = node === undefined ? undefined : context.compose?.origins.get(nameOf(node))?.instance;
    const isHostPort = container?.service.ports.some(
      ({ published, target }) => published === port && target !== port,
    );
    return (
      port !== null && container?.names.includes(host) && isHostPort && !listensOn(node!.node.config, port)
    );
  });
  const [wrong] = all;
  if (wrong === undefined) return [];
  const { caller, host, port, at, node } = wrong;
  const message = `${caller} connects to ${host} on port ${port}, which is the published host port.`;
  const detail = `Inside the Docker network, ${host} listens on ${node!.node.config.port}.`;
  const isNode = [...context.draft.redis, ...context.draft.sentinels].some((each) => nameOf(each) === caller);
  if (!isNode) return [{ at, message, detail, outcome: 'writes-stop', fault: null }];
  const breaks = allLinksOf(all.map((each) => each.caller));
  return [
    {
      at,
      message,
      detail,
      consequence: { breaks },
      entails: ['master-not-found', 'replica-unusable', 'no-replica'],
      fault: faultForMissingNodes(context, [caller]),
    },
  ];
}

export const publishedPortMismatch: SimulatedRule = {
  id: 'published-port-mismatch',
  severity: 'warning',
  when: 'No node listens on a published port, or a container connects to a host port.',
  costs: 'Connections are refused.',
  fix: 'Publish the port that the node listens on, and use that port between containers.',
  source: 'Compose specification, `ports`',
  find: (context) => [
    ...attachFault(findUnusedPublishedPorts(context), null),
    ...findHostPortUsedInternally(context),
  ],
};
