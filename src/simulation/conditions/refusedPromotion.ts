/** Tells a promotion that cannot succeed from one that is slow or disturbed. */
import { limitsAfterLogin, refuseByLimits } from '../../../models/acl/access.ts';
import type { Request } from '../../../models/commands.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { requestByName } from '../../../models/renaming.ts';
import { mapCommand } from '../../../models/sentinel/outbox.ts';
import { compareCandidates } from '../../../models/sentinel/selection.ts';
import { roleChangeRequests } from '../../../models/sentinel/slaveof.ts';
import type { Instance } from '../../../models/sentinel/state.ts';
import type { RunFailover } from '../../domain/runResult/runDocument.ts';
import { runningRedis } from '../run/nodeRoles.ts';
import { nodeOfInstance, type SentinelFacts } from './sentinelFacts.ts';
import { isMarkedDown, type WriteFacts } from './writeFacts.ts';

/** True if a command that the promotion needs is renamed, or denied to the Sentinel's user. */
function refusesPromotion(
  { commandNames, config }: RedisState,
  { state, record }: SentinelFacts,
  replica: Instance,
): boolean {
  const limits = limitsAfterLogin(config, record.authUser || null, record.authPass);
  const refuses = (request: Request): boolean => {
    const sent = mapCommand(state, record, request);
    const understood = commandNames === null ? sent : requestByName(commandNames, sent);
    if (understood.kind !== request.kind) return true;
    return limits !== null && refuseByLimits(limits, understood) !== null;
  };
  const requests = roleChangeRequests(state, replica, null);
  // Without MULTI, each command runs on its own.
  if (refuses({ kind: 'MULTI' })) return requests.some((each) => each.kind === 'REPLICAOF' && refuses(each));
  return requests.some(refuses) || refuses({ kind: 'EXEC' });
}

/** True if the replica `selected` refuses this Sentinel, and so does the one that it would select now. */
function isRefused({ cluster }: WriteFacts, sentinel: SentinelFacts, selected: string | null): boolean {
  const { name, state, record, replicas } = sentinel;
  const nodeOf = ({ address }: Instance): string | undefined => nodeOfInstance(cluster, name, address);
  const instances = record.replicaIds.map((id) => state.instances[id]!);
  const [next] = instances
    .filter((_, index) => replicas[index]!.obstacle === undefined)
    .sort(compareCandidates);
  return [instances.find((each) => nodeOf(each) === selected), next].every((replica) => {
    if (replica === undefined) return false;
    const server = runningRedis(cluster).find((each) => each.name === nodeOf(replica))?.state;
    return server?.config.replicaof != null && refusesPromotion(server, sentinel, replica);
  });
}

/** The last attempt, if its replica refuses the promotion, and so would the next choice of every possible leader. */
export function refusedAttemptOf(facts: WriteFacts): RunFailover | undefined {
  const { document, masterName, nowMs, candidates } = facts;
  const attempt = document.failovers.findLast(
    ({ master, selectedAt }) => master === masterName && selectedAt !== null && selectedAt <= nowMs,
  );
  if (attempt === undefined || (attempt.promotedAt ?? Infinity) <= nowMs || !isMarkedDown(facts))
    return undefined;
  return candidates.every((each) => isRefused(facts, each, attempt.to)) ? attempt : undefined;
}
