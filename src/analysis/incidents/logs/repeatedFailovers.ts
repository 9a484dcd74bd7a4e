/** The overview of a master that failed over again and again. */
import { parseSwitch } from '../../../domain/runResult/eventPayloads.ts';
import { groupBy } from '../../../util/sorted.ts';
import { formatMs } from '../../../util/text/format.ts';
import type { Finding } from '../../explain/explanation.ts';
import type { LogIncident } from './episodes.ts';
import { eventStep, timesText } from './eventSteps.ts';
import type { LogView } from './logView.ts';

const MIN_FAILOVERS = 3;
const MAX_STEPS = 6;

/** Counts in one Sentinel's log, because two logs may show one failover at different times. */
export function repeatedFailoverFindings(view: LogView, incidents: readonly LogIncident[]): Finding[] {
  return [...groupBy(incidents, ({ master }) => master)].flatMap(([master, own]) => {
    const switches = own.flatMap(({ episodes }) => {
      const switched = episodes.filter(
        ({ end, node }) => end === 'switched' && !view.extents.get(node)!.isMixed,
      );
      return [...groupBy(switched, ({ node }) => node).values()].map(([episode]) => episode!.events.at(-1)!);
    });
    const [most = []] = [...groupBy(switches, ({ node }) => node).values()].sort(
      (a, b) => b.length - a.length,
    );
    if (most.length < MIN_FAILOVERS) return [];
    most.sort((a, b) => a.t - b.t);
    const [first, last] = [most[0]!, most.at(-1)!];
    const within = view.isTimed ? ` in ${formatMs(last.t - first.t)}` : '';
    return {
      kind: 'repeated-failovers',
      subject: master,
      title: `${first.node} switched the master of ${master} ${timesText(view, first.node, most.length)}${within}, last to ${parseSwitch(last.message).to}`,
      at: first.t,
      until: last.t,
      steps: most.slice(-MAX_STEPS).map((each) => eventStep(view, each)!),
      ahead: null,
      toChange: [],
      follows: [],
      unknown: [
        'whether the failovers have one cause. The logs of the masters, and SLOWLOG GET and LATENCY DOCTOR on them, would show restarts and stalls longer than down-after-milliseconds',
      ],
    } satisfies Finding;
  });
}
