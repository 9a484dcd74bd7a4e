/** Tells a promotion that cannot succeed from one that is slow or disturbed. */
import { defaultLimits, logIn, refuseByLimits } from '../../../models/acl/access.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { requestByName } from '../../../models/renaming.ts';
import { mapCommand } from '../../../models/sentinel/outbox.ts';
import { compareCandidates } from '../../../models/sentinel/selection.ts';
import { roleChangeRequests } from '../../../models/sentinel/slaveof.ts';
import type { RunFailover } from '../../domain/runResult/runDocument.ts';
import { runningRedis } from '../run/nodeRoles.ts';
import { nodeOfInstance, type SentinelFacts } from './sentinelFacts.ts';
import { isMarkedDown, type WriteFacts } from './writeFacts.ts';

/** True if a command of the promotion is renamed, or denied to the Sentinel's user. */
function refusesPromotion({ commandNames, config }: RedisState, { state, record }: SentinelFacts): boolean {
  const login = logIn(config, { kind: 'AUTH', user: record.authUser || null, password: record.authPass });
  const limits = 'limits' in login ? login.limits : defaultLimits(config);
  return [...roleChangeRequests(null), { kind: 'EXEC' } as const].some((request) => {
    const sent = mapCommand(state, record, request);
    const understood = commandNames === null ? sent : requestByName(commandNames, sent);
    if (understood.kind !== request.kind) return true;
    return limits !== null && refuseByLimits(limits, understood) !== null;
  });
}

/** The replica that the Sentinel would select now. */
function nextChoiceOf(
  { cluster }: WriteFacts,
  { name, state, record, replicas }: SentinelFacts,
): string | undefined {
  const [best] = record.replicaIds
    .filter((_, index) => replicas[index]!.obstacle === undefined)
    .map((id) => state.instances[id]!)
    .sort(compareCandidates);
  return best && nodeOfInstance(cluster, name, best.address);
}

/** The last attempt, if its replica refuses the promotion, and so would the next choice of every possible leader. */
export function refusedAttemptOf(facts: WriteFacts): RunFailover | undefined {
  const { cluster, document, masterName, nowMs, candidates } = facts;
  const attempt = document.failovers.findLast(
    ({ master, selectedAt }) => master === masterName && selectedAt !== null && selectedAt <= nowMs,
  );
  if (attempt === undefined || attempt.promotedAt !== null || !isMarkedDown(facts)) return undefined;
  const isRefused = (sentinel: SentinelFacts): boolean =>
    [attempt.to, nextChoiceOf(facts, sentinel)].every((replica) => {
      const server = runningRedis(cluster).find(({ name }) => name === replica)?.state;
      return server?.config.replicaof != null && refusesPromotion(server, sentinel);
    });
  return candidates.every(isRefused) ? attempt : undefined;
}
