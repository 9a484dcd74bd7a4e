/**
 * Explanation steps for the old master after a failover. It remains a second master until a Sentinel demotes
 * it.
 */

import { replicaPromotedAt } from '../domain/metrics/failoverPhases.ts';
import { isRepair } from '../domain/runResult/actions/classifyActions.ts';
import { parseInstance } from '../domain/runResult/eventPayloads.ts';
import type { RunEvent, RunFailover } from '../domain/runResult/runDocument.ts';
import { formatExactMs, formatMs, formatTime } from '../util/text/format.ts';
import { actionStep, actionsOn } from './downDetectionSteps.ts';
import { type RunEvidence, viewAt } from './evidence.ts';
import { type Step, step } from './explanation.ts';

/**
 * Returns the steps about the old master between the promotion and `until`, the next failover or the end of
 * the run.
 */
export function oldMasterSteps(evidence: RunEvidence, failover: RunFailover, until: number): Step[] {
  const { from, promotedAt } = failover;
  // In a coordinated failover the old master is a replica before the promotion.
  if (promotedAt === null || failover.coordinated) return [];
  const findSentinelEvent = (event: string) =>
    (evidence.context.byEvent.get(event) ?? []).find(
      ({ t, message }) => t >= promotedAt && t <= until && parseInstance(message).host === from,
    );
  const findOwnEvent = (event: string, message: RegExp) =>
    (evidence.context.byEvent.get(event) ?? []).find(
      (each) => each.node === from && each.t >= promotedAt && each.t <= until && message.test(each.message),
    );
  const demoted = findOwnEvent('role-changed', /^replica/);
  const returned = actionsOn(evidence, from, promotedAt, demoted?.t ?? until)
    .filter(isRepair)
    .at(-1);
  const demotionEvent = findSentinelEvent('+convert-to-slave') ?? findSentinelEvent('+slave-reconf-sent');
  const steps: Step[] = [];
  const ready = returned === undefined ? findOwnEvent('ready', /^/) : undefined;
  if (returned !== undefined) steps.push({ ...actionStep(returned, from), importance: 'medium' });
  if (ready !== undefined)
    steps.push(step(ready.t, from, 'has restarted and accepts connections', { importance: 'medium' }));
  if (demotionEvent !== undefined && demotionEvent.event === '+convert-to-slave')
    steps.push(demotionStep(evidence, demotionEvent));
  if (demoted !== undefined && isReplicaBefore(evidence, demoted)) {
    steps.push(step(demoted.t, from, `becomes a ${demoted.message.replace(' ', ' of ')}`));
    steps.push(...syncSteps(evidence, from, demoted.t, until));
  } else if (demoted !== undefined) {
    const backAt = [returned?.t, ready?.t].find((t) => t !== undefined && t <= demoted.t);
    const since = backAt ?? replicaPromotedAt(failover, evidence.document.events) ?? promotedAt;
    steps.push(
      step(
        demoted.t,
        from,
        `becomes a replica ${formatMs(demoted.t - since)} after ${backAt === undefined ? 'the promotion' : 'its return'}`,
        {
          because: demotionEvent === undefined ? 'it was configured as a replica' : '',
          importance: 'medium',
          numbers: { secondMasterMs: demoted.t - since },
        },
      ),
      ...syncSteps(evidence, from, demoted.t, until),
    );
  }
  return steps;
}

/** Whether the server only changes its master, as after `FAILOVER` or `REPLICAOF`. */
function isReplicaBefore({ document }: RunEvidence, change: RunEvent): boolean {
  const last = document.events.findLast(
    ({ t, node, event }) => node === change.node && t < change.t && ['role-changed', 'ready'].includes(event),
  );
  return last?.event === 'role-changed' && last.message !== 'master';
}

function demotionStep(evidence: RunEvidence, demotionEvent: RunEvent): Step {
  const { host, master } = parseInstance(demotionEvent.message);
  const view = viewAt(evidence, demotionEvent.node, master, '+convert-to-slave', demotionEvent.t);
  const replica = view?.replicas.find(({ name }) => name === host);
  if (replica === undefined) {
    return step(demotionEvent.t, demotionEvent.node, `demotes ${host} to a replica`, {
      because: `${host} has reported itself as master for more than 8 s. Sentinel normally polls INFO every 10 s`,
      rule: 'S-ROLE-5',
    });
  }
  const { roleReportedAt, infoPeriodMs, demotion } = replica;
  const { waitMs, since, reason } = demotion;
  const down = reason === 'down' ? ` after that and after the last SDOWN (${formatTime(since)})` : '';
  return step(demotionEvent.t, demotionEvent.node, `demotes ${host} to a replica`, {
    because: `${host} reported itself as master at ${formatTime(roleReportedAt)}. Sentinel waits ${formatExactMs(waitMs)}${down}, then for the next INFO reply (${formatMs(demotionEvent.t - roleReportedAt)} in total)`,
    rule: reason === 'down' ? 'S-ROLE-9' : 'S-ROLE-5',
    numbers: { roleReportedAtMs: roleReportedAt, waitMs, infoPeriodMs },
  });
}

function failedSyncStep(node: string, failed: readonly RunEvent[]): Step {
  const [first] = failed;
  const times = failed.length;
  const until = times === 1 ? '' : ` (${times} failures until ${formatTime(failed.at(-1)!.t)})`;
  return step(first!.t, node, `cannot save or load the RDB file of the full resync, and retries${until}`, {
    because: first!.message,
    rule: 'R-FULL-8',
    importance: 'high',
    numbers: { times },
  });
}

function syncSteps(evidence: RunEvidence, node: string, from: number, until: number): Step[] {
  const steps: Step[] = [];
  const events = evidence.document.events.filter(({ t }) => t >= from && t <= until);
  const failed = events.filter(
    ({ node: eventNode, event }) => eventNode === node && event === 'full-resync-failed',
  );
  for (const { t, node: eventNode, event, message } of events) {
    if (event === 'partial-resync-refused' && eventNode !== node) {
      // Each failed full resync is retried with the same refusal, so report only the first one.
      if (failed.length > 0 && t > failed[0]!.t) continue;
      const text = message === '' ? '' : message.replace(/ \(.*\)$/, '');
      steps.push(
        step(t, eventNode, `rejects a partial resync, so ${node} needs a full resync`, {
          because: text,
          rule: 'R-PSYNC-1',
          event,
        }),
      );
    } else if (eventNode !== node) continue;
    else if (event === 'full-resync-failed') {
      if (t === failed[0]!.t) steps.push(failedSyncStep(node, failed));
    } else if (event === 'partial-resync') {
      steps.push(step(t, node, 'is in sync after a partial resync', { rule: 'R-PSYNC-1' }));
      break;
    } else if (event === 'full-resync-done') {
      const numbers = { afterMs: t - from };
      steps.push(
        step(t, node, `is in sync ${formatMs(t - from)} after it became a replica`, {
          because: 'a full resync replaced all its data',
          rule: 'R-FULL-3',
          numbers,
        }),
      );
      break;
    }
  }
  return steps;
}
