/** The changes of a role that no other finding tells, such as one that no Sentinel took part in. */
import type { RunEvent } from '../../../../domain/runResult/runDocument.ts';
import type { DraftFinding } from '../../../../explain/replies/diagnosis/requests.ts';
import type { NodeLog } from '../causes/nodeLogs.ts';
import { spansOf } from '../history/history.ts';
import { eventStep, eventSteps } from './eventSteps.ts';
import type { LogView } from './logView.ts';

/** A server writes the lines of one change within this time. */
const SAME_CHANGE_MS = 100;

/** A replica that gets another master logs the same line, but keeps its role. */
function changesRole({ t, message }: RunEvent, { history }: NodeLog): boolean {
  if (message === 'master') return true;
  return spansOf(history, 'role', 'master').some(({ toT }) => Math.abs(toT - t) < SAME_CHANGE_MS);
}

export function roleChangeFindings(
  view: LogView,
  logs: readonly NodeLog[],
  others: readonly DraftFinding[],
): DraftFinding[] {
  const told = new Set(others.flatMap(({ steps }) => steps.map(({ at, node }) => `${at} ${node}`)));
  return logs.flatMap((log): DraftFinding[] => {
    const events = view.eventsByNode.get(log.node) ?? [];
    const changes = events.filter(
      (each) =>
        each.event === 'role-changed' && !told.has(`${each.t} ${each.node}`) && changesRole(each, log),
    );
    const last = changes.at(-1);
    if (last === undefined) return [];
    const requests = changes.flatMap((change) => {
      const previous = events
        .slice(0, events.indexOf(change))
        .findLast((each) => /^(?:handover-|role-changed)/.test(each.event));
      return previous?.event === 'handover-requested' ? [previous] : [];
    });
    const steps = eventSteps(
      view,
      [...requests, ...changes].sort((a, b) => a.t - b.t),
    );
    return [
      {
        kind: 'observation',
        subject: log.node,
        title: `In its log, ${log.node} ${eventStep(view, last)!.what}`,
        at: changes[0]!.t,
        until: last.t,
        steps,
        ahead: null,
        toChange: [],
        unknown: [],
      },
    ];
  });
}
