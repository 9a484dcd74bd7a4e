/** The settings that SENTINEL SET changed before or during an outage. A server does not log CONFIG SET. */

import { type Step, step } from '../../../../explain/explanation.ts';
import { groupBy } from '../../../../util/sorted.ts';
import { formatList } from '../../../../util/text/format.ts';
import { eventsOf, type NodeLog } from '../causes/nodeLogs.ts';
import { SETTINGS, type SentinelEvent } from '../history/history.ts';

/** Scripts and operators configure a Sentinel within this time after SENTINEL MONITOR. */
const SETUP_MS = 5000;

/** The last change of each setting up to `toT`. Operators repeat a value, which is no change. */
function lastChangesOf(log: NodeLog, master: string, fromT: number, toT: number): SentinelEvent[] {
  const own = eventsOf(log, '+set').filter((each) => each.master === master && each.line.t <= toT);
  return [...groupBy(own, ({ rest }) => rest[0]).values()].flatMap((sets) => {
    const changes = sets.filter(({ rest }, index) => rest[1] !== sets[index - 1]?.rest[1]);
    return changes.filter((_, index) => (changes[index + 1]?.line.t ?? Infinity) > fromT);
  });
}

/** The values in force at `fromT`, and the changes from then to `toT`. */
export function settingSteps(logs: readonly NodeLog[], master: string, fromT: number, toT: number): Step[] {
  const changes = logs.flatMap((log) =>
    lastChangesOf(log, master, fromT, toT).map(({ line, rest: [name = '', value] }) => ({
      line,
      // Other values may be secret.
      text: SETTINGS.some((each) => each === name.toLowerCase()) ? `${name} to ${value}` : name,
      isSetup: eventsOf(log, '+monitor').some((each) => Math.abs(line.t - each.line.t) < SETUP_MS),
    })),
  );
  return [...groupBy(changes, ({ text }) => text)].map(([text, same]) =>
    step(
      Math.min(...same.map(({ line }) => line.t)),
      null,
      `a client sets ${text} on ${formatList([...new Set(same.map(({ line }) => line.node))])}`,
      { because: 'SENTINEL SET', importance: same.every(({ isSetup }) => isSetup) ? 'low' : 'high' },
    ),
  );
}
