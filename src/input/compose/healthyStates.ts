/** Finds the roles in which a node's health check passes, by running it beside the server in each of them. */

import { tlsOf } from '../../../models/tls.ts';
import type { Container } from '../../platforms/containers/container.ts';
import { runningServerOf } from '../../platforms/containers/firstStart/runningServer.ts';
import { healthCheckOf } from '../../platforms/containers/images/healthCheck.ts';
import type { NodeOrigin } from './containerNodes.ts';
import { referencedTexts } from './mayStartServer.ts';
import { readHealthCheck } from './parser/healthCheck.ts';
import { outcomeOfRun, runBeside } from './trialCommands.ts';

/** `synced` is a master, or a replica whose link to its master is up. */
type HealthyState = 'running' | 'master' | 'replica' | 'synced' | 'unknown';

/** Every reply but that to PING may depend on the role. */
const ONLY_PING =
  /-cli(?: +(?:-[hpaus]|--(?:user|pass|cert|key|cacert)) +\S+| +-\S+)* +["']?ping\b(?! +\w)/gi;
const ASKS_SERVER = /-cli\b|\b(?:info|role)\b/i;
/** Addresses of TEST-NET-2. */
const PEERS = ['198.51.100.1', '198.51.100.2'];

export const isServerOrigin = ({ server, container }: NodeOrigin): boolean =>
  runningServerOf(server, container, 0)?.kind === 'redis';

/** The server without its start script. With an address, a copy of it on another machine. */
function serverOf({ container, server }: NodeOrigin, master: string[], address?: string): Container {
  const { folder, input, isRoot, files } = server;
  const words = [...server.words, '--replicaof', ...master, ...(address ? ['--bind', '0.0.0.0'] : [])];
  const peer = address && { name: address, machine: address, addresses: [address] };
  return {
    ...container,
    address: address ?? container.address,
    placement: { ...container.placement, needs: [], ...peer },
    files,
    build: [],
    call: { ...container.call, words, folder, input, isRoot },
  };
}

function findHealthyState(origin: NodeOrigin): HealthyState {
  const { container, server, image, instance } = origin;
  const words = healthCheckOf(image.healthCheck ?? {}, readHealthCheck(instance.service.yaml))?.words ?? [];
  const text = [...referencedTexts(container, container.call, [words.join(' ')])].join('\n');
  if (!ASKS_SERVER.test(text.replace(/^\s*#.*/gm, '').replace(ONLY_PING, ''))) return 'running';
  const running = runningServerOf(server, container, 0);
  if (running?.kind !== 'redis') {
    const expectsMaster = /get-master-addr-by-name[^;&\n]*(?:grep[^|;&\n]*(?:\d\.\d|[a-z]-?\d)|\)"? *==? )/i;
    return expectsMaster.test(text) ? 'unknown' : 'running';
  }
  const port = String(running.config.port || tlsOf(running.config)?.port);
  const passesBeside = (...servers: Container[]): boolean | null => {
    const run = runBeside({ ...container, files: server.files, build: [] }, words, servers);
    const outcome = outcomeOfRun(run, '');
    return outcome === 'unknown' ? null : outcome === 'met';
  };
  const asMaster = passesBeside(
    serverOf(origin, ['no', 'one']),
    ...PEERS.map((peer) => serverOf(origin, [container.address, port], peer)),
  );
  const replica = serverOf(origin, [PEERS[0]!, port]);
  const withoutMaster = passesBeside(replica);
  const asReplica = withoutMaster || passesBeside(replica, serverOf(origin, ['no', 'one'], PEERS[0]));
  if (asMaster === null || asReplica === null) return 'unknown';
  if (!asMaster) return asReplica ? 'replica' : 'unknown';
  if (!asReplica) return 'master';
  return withoutMaster ? 'running' : 'synced';
}

const states = new WeakMap<object, HealthyState>();

export function healthyStateOf(origin: NodeOrigin): HealthyState {
  if (!states.has(origin.server)) states.set(origin.server, findHealthyState(origin));
  return states.get(origin.server)!;
}
