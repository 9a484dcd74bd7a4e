/** Tells a promotion that cannot succeed from one that is slow or disturbed. */
import { defaultLimits, logIn, refuseByLimits } from '../../../models/acl/access.ts';
import type { RedisState } from '../../../models/redis/state.ts';
import { requestByName } from '../../../models/renaming.ts';
import { mapCommand } from '../../../models/sentinel/outbox.ts';
import { roleChangeRequests } from '../../../models/sentinel/slaveof.ts';
import { runningRedis } from '../run/nodeRoles.ts';
import type { SentinelFacts } from './sentinelFacts.ts';
import type { WriteFacts } from './writeFacts.ts';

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

/** The replica that the last attempt has selected in vain, if it would refuse every possible leader. */
export function refusingReplicaOf({
  cluster,
  document,
  masterName,
  nowMs,
  candidates,
}: WriteFacts): string | undefined {
  const attempt = document.failovers.findLast(
    ({ master, selectedAt }) => master === masterName && selectedAt !== null && selectedAt <= nowMs,
  );
  if (attempt === undefined || attempt.promotedAt !== null) return undefined;
  const selected = runningRedis(cluster).find(({ name }) => name === attempt.to);
  if (selected === undefined || selected.state.config.replicaof === null) return undefined;
  return candidates.every((each) => refusesPromotion(selected.state, each)) ? selected.name : undefined;
}
