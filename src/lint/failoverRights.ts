/** The ACL rules that a Sentinel lacks for a step of a failover, and the advice that depends on them. */

import { refuseByLimits } from '../../models/acl/access.ts';
import { DEFAULT_USER } from '../../models/acl/user.ts';
import { fixClauseOf } from '../domain/causes/cause.ts';
import { denialAdvice } from '../domain/causes/denialAdvice.ts';
import type { Deployment, RedisNode, SentinelNode } from '../domain/deployment/deployment.ts';
import { serverHas } from '../domain/deployment/versions/versions.ts';
import { loginAsSentinel } from './logins.ts';
import { COORDINATED_COMMANDS, promotionCommandsOf } from './requiredCommands.ts';

export interface MissingRights {
  readonly user: string;
  /** Such as `+failover +client|pause`. */
  readonly rules: string;
}

/** Null if the Sentinel has every right on these servers. A server that rejects its login is skipped. */
export function missingFailoverRights(
  sentinel: SentinelNode,
  masterName: string,
  servers: readonly RedisNode[],
  isCoordinated: boolean,
): MissingRights | null {
  const master = sentinel.config.masters.find(({ name }) => name === masterName);
  if (master === undefined) return null;
  const promotion = promotionCommandsOf(sentinel);
  const commands = isCoordinated
    ? [...promotion.filter(({ request }) => request.kind !== 'REPLICAOF'), ...COORDINATED_COMMANDS]
    : promotion;
  const sessions = servers.flatMap((server) => {
    const limits = loginAsSentinel({ master }, server)?.limits ?? null;
    return limits === null ? [] : [limits];
  });
  const denied = commands.filter(({ request }) =>
    sessions.some((limits) => refuseByLimits(limits, request) !== null),
  );
  if (denied.length === 0) return null;
  return {
    user: master.authUser || DEFAULT_USER,
    rules: [...new Set(denied.map(({ rule }) => rule))].join(' '),
  };
}

export const addRightsText = ({ user, rules }: MissingRights) =>
  fixClauseOf({ fix: denialAdvice({ requester: 'sentinel', user, rules: rules.split(' ') }) });

/** True if the versions and the ACL rights allow SENTINEL FAILOVER … COORDINATED. */
export function canCoordinateFailover(deployment: Deployment, masterName: string): boolean {
  const sentinels = deployment.sentinels.filter(({ config }) =>
    config.masters.some(({ name }) => name === masterName),
  );
  const [first] = sentinels;
  return (
    first !== undefined &&
    sentinels.every(({ server }) => serverHas(server, 'coordinatedFailover')) &&
    deployment.redis.every(({ server }) => serverHas(server, 'failoverCommand')) &&
    missingFailoverRights(first, masterName, deployment.redis, true) === null
  );
}
