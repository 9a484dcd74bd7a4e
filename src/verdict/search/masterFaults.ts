import { makesUnreachable } from '../../domain/metrics/outageStart.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';

export type MasterFault = 'none' | 'undetected' | 'detected';

/** Whether a run has a fault of a master, and whether it lasted until a Sentinel reacted. */
export function masterFaultOf(
  { actions, events, failovers }: RunDocument,
  { deployment }: Scenario,
): MasterFault {
  const hasFault = masterGroupsOf(deployment).some(({ master, sentinels }) =>
    actions.some((action) => sentinels.some((sentinel) => makesUnreachable(action, master, sentinel))),
  );
  if (!hasFault) return 'none';
  const isMarkedDown = events.some(
    ({ t, event, message }) => t >= 0 && event === '+sdown' && message.startsWith('master '),
  );
  return isMarkedDown || failovers.length > 0 ? 'detected' : 'undetected';
}
