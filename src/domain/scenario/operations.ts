/** The routine operations: timeline actions that stop nodes and start them again, as their platform does. */
import { capitalize } from '../../util/text/format.ts';
import type { Deployment } from '../deployment/deployment.ts';

const RESTART_NAMES = ['restart', 'recreate', 'rolling-restart', 'rolling-reboot'] as const;
export const OPERATION_NAMES = [...RESTART_NAMES, 'deploy'] as const;
export type OperationName = (typeof OPERATION_NAMES)[number];

export const isOperation = (name: string): name is OperationName =>
  OPERATION_NAMES.includes(name as OperationName);

/** The target that a scenario writes as `all`. */
export const ALL_NODES = '@all';

/** The code of a failed operation among the known failures, and the id that allows it. */
export const SURVIVES_RESTARTS = 'survives-restarts';

/** The same for the rollout of a change. */
export const SURVIVES_ROLLOUT = 'survives-rollout';

export const isRestartRequirement = (text: string): boolean =>
  /^survives?[\s-]+restarts?$/i.test(text.trim());

export type PlatformName = 'hosts' | 'containers' | 'pods';

export function platformOf({
  kubernetes,
  containers,
  keepsNames,
  redis,
  sentinels,
}: Deployment): PlatformName {
  if (kubernetes !== undefined) return 'pods';
  // A saved topology of hosts states their grace periods under `containers`.
  const areHosts = keepsNames && [...redis, ...sentinels].every(({ lifecycle }) => lifecycle === undefined);
  return containers && !areHosts ? 'containers' : 'hosts';
}

/** What `test` tries: each kind of restart on all nodes, and `recreate` on one kind of node. */
export const ROUTINE_NAMES = [...RESTART_NAMES, 'recreate-sentinels', 'recreate-servers'] as const;
export type RoutineName = (typeof ROUTINE_NAMES)[number] | OperationName;

const COMPOSE_RECREATION = 'docker compose down and up';

/** The article is empty if the name takes none. */
function operationWordsOf(name: RoutineName, platform: PlatformName): [article: string, noun: string] {
  if (name === 'rolling-restart') return ['a', 'rolling restart'];
  if (name === 'rolling-reboot') return ['a', 'reboot of each host in turn'];
  if (name === 'deploy') return ['the', 'rollout of the change'];
  if (!isOperation(name))
    return ['the', `re-creation of the ${name === 'recreate-servers' ? 'servers' : 'Sentinels'}`];
  if (platform === 'hosts') return ['a', 'restart of all nodes'];
  if (platform === 'pods')
    return name === 'restart' ? ['', 'scaling to zero and back'] : ['the', 'deletion of all pods'];
  return name === 'restart' ? ['a', 'restart of all containers'] : ['', COMPOSE_RECREATION];
}

export const operationText = (name: RoutineName, platform: PlatformName): string =>
  operationWordsOf(name, platform).join(' ').trimStart();

export function operationTitle(name: RoutineName, platform: PlatformName): string {
  const [, noun] = operationWordsOf(name, platform);
  return noun === COMPOSE_RECREATION ? noun : capitalize(noun);
}
