/** Explanation steps for the handover in a coordinated failover, and for ACL rights that an attempt lacks. */
import type { RunFailover } from '../domain/runResult/runDocument.ts';
import { type MissingRights, missingFailoverRights } from '../lint/failoverRights.ts';
import type { EventContext } from './eventContext.ts';
import { eventsIn, type RunEvidence } from './evidence.ts';
import { type Step, step } from './explanation.ts';

const HANDOVER_EVENTS = new Set(['+failover-state-wait-promotion', 'role-changed', 'handover-aborted']);

/** Returns the steps from the leader's FAILOVER command to the exchange of roles, or to its abort. */
export function handoverSteps(evidence: RunEvidence, failover: RunFailover, until: number): Step[] {
  const { leader, from, to, selectedAt } = failover;
  // The master's own timeout ends at about the same time as the leader's.
  const end = failover.promotedAt === null ? until + 1000 : until + 1;
  return eventsIn(evidence, HANDOVER_EVENTS, selectedAt!, end).flatMap(({ t, node, event, message }) => {
    if (
      node === leader &&
      event === '+failover-state-wait-promotion' &&
      message.includes(` @ ${failover.master} `)
    )
      return step(t, leader, `tells ${from} to pause writes and hand over to ${to} (FAILOVER)`, {
        rule: 'S-COORD-3',
        importance: 'high',
      });
    if (node === from && event === 'handover-aborted')
      return step(t, from, 'aborts the handover and stays master', {
        because: message,
        rule: 'R-FO-2',
        importance: 'high',
      });
    if (node === from && message === `replica ${to}`)
      return step(t, from, `becomes a replica of ${to}`, {
        because: `${to} has acknowledged all its writes`,
        rule: 'R-FO-1',
        importance: 'high',
      });
    if (node === to && event === 'role-changed' && message === 'master')
      return step(t, to, 'is promoted to master', {
        because: `${from} asked it to take over`,
        rule: 'R-FO-1',
      });
    return [];
  });
}

/**
 * The ACL rules without which a server discarded the leader's transaction. Null if the attempt did not time
 * out, if the user has all rights, or if the deployment is unknown.
 */
export function deniedRightsOf({ deployment }: EventContext, failover: RunFailover): MissingRights | null {
  const { leader, master, from, to, outcome, coordinated = false } = failover;
  const sentinel = deployment?.sentinels.find(({ name }) => name === leader);
  if (outcome !== 'replica-timeout' || deployment === undefined || sentinel === undefined) return null;
  const receiver = deployment.redis.filter(({ name }) => name === (coordinated ? from : to));
  const missing = missingFailoverRights(sentinel, master, receiver, coordinated);
  const lacks = (rule: string): boolean => missing?.rules.split(' ').includes(rule) ?? false;
  // Without MULTI, each command runs on its own.
  if (lacks('+multi')) return lacks(coordinated ? '+failover' : '+slaveof') ? missing : null;
  // The rights for cleaning up after a handover do not prevent it.
  return !coordinated || ['+exec', '+failover', '+client|pause'].some(lacks) ? missing : null;
}
