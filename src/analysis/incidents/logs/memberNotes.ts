/** What the events about replicas and other Sentinels mean, in logs that show no failure of a master. */
import { parseInstance } from '../../../domain/runResult/eventPayloads.ts';
import type { RunEvent } from '../../../domain/runResult/runDocument.ts';
import { hostOf } from './eventSteps.ts';

const isAbout = (type: 'slave' | 'sentinel') => (each: RunEvent) => parseInstance(each.message).type === type;

/** `stillDown` are the `+sdown` events that no `-sdown` follows. */
export function memberNotes(events: readonly RunEvent[], stillDown: readonly RunEvent[]) {
  const follows: string[] = [];
  const unknown: string[] = [];
  if (stillDown.some(isAbout('slave')))
    follows.push(
      'only a master gets +odown and a failover. A replica stays at +sdown, and that Sentinel does not promote it meanwhile',
    );
  const restart = events.findLast((each) => each.event === '+reboot' && isAbout('slave')(each));
  if (restart !== undefined) {
    follows.push('+reboot reports that a server has a new run ID. Sentinel itself restarts no server');
    unknown.push(
      `what restarted ${hostOf(restart)}. Its log would settle it: SIGTERM comes from a probe, a service manager or configuration management, and no last line points to a kill`,
    );
  }
  return { follows, unknown };
}
