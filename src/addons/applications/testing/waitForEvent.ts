/** Passes the events of the cluster to a test's body. */

import type { RunEvent } from '../../../domain/runResult/runDocument.ts';
import { eventMatcherText } from '../../../domain/scenario/eventMatchers.ts';
import { entryValue } from '../../../domain/scenario/timelineSyntax.ts';
import type { SimulationEvent } from '../../../engine/world.ts';
import { checkWait, defaultWaitUs, type EventFilter, matchesWait } from '../../../library/waiting.ts';
import { whyNoEvent } from '../../../library/whyNoEvent.ts';
import { toRunEvents } from '../../../simulation/run/eventRecorder.ts';
import { nodeNamingOf } from '../../../simulation/run/lazyRunResult.ts';
import type { ClusterEvent } from '../../../simulation/view/clusterEvents.ts';
import { durationUs } from '../../../util/parsing/options.ts';
import { formatMs } from '../../../util/text/format.ts';
import type { TestDuration } from './arguments.ts';
import { literal } from './faults/literal.ts';
import { explainCluster } from './faults/runAccount.ts';
import { shownTimeline } from './faults/shownTimeline.ts';
import { SimulationError } from './runtime/simulationError.ts';
import type { ApplicationTestRun } from './runtime/testRun.ts';

export interface WaitOptions {
  /** Only an event of this node. */
  readonly node?: string;
  /** Only an event whose message starts with this, such as the name of a master for `+switch-master`. */
  readonly message?: string;
  /** Default: until the cluster has had time for several failover attempts after the last timeline entry. */
  readonly within?: TestDuration;
}

function defaultDeadlineUs({ simulation, timeLimit }: ApplicationTestRun, calledUs: number): number {
  return Math.max(calledUs, timeLimit.lastActionUs) + defaultWaitUs(simulation.cluster);
}

/** Calls `handler` between the steps of the engine, until the returned function is called. */
export function subscribe(
  { simulation, loop, events, awaitedEvents }: ApplicationTestRun,
  names: readonly string[],
  handler: (event: ClusterEvent, raw: SimulationEvent) => void,
  text = names.join(' or '),
): () => void {
  const wait = { text };
  const listen = (raw: SimulationEvent): void => {
    if (!names.includes(raw.event)) return;
    const event = events.read(raw);
    loop.queue(() => {
      if (awaitedEvents.has(wait)) handler(event, raw);
    });
  };
  awaitedEvents.add(wait);
  simulation.bus.on('announce', listen);
  return () => {
    awaitedEvents.delete(wait);
    simulation.bus.off('announce', listen);
  };
}

/** Resolves with the next matching event. */
export function waitForEvent(
  run: ApplicationTestRun,
  name: string | readonly string[],
  options: WaitOptions & EventFilter,
): Promise<RunEvent & ClusterEvent> {
  const { simulation, loop } = run;
  const { cluster, zeroUs, nowUs: calledUs } = simulation;
  const { node = null, message = null, within } = options;
  const names = checkWait(cluster, name, options);
  const withinUs = within === undefined ? null : durationUs(within, 'waitFor: within');
  const deadlineUs = () => (withinUs === null ? defaultDeadlineUs(run, calledUs) : calledUs + withinUs);
  const text = eventMatcherText({ event: names.join(' or '), node, message });
  const failureText = (): string => {
    const { seed, timeline, nowUs } = simulation;
    const document = simulation.document();
    const calledMs = calledUs / 1000;
    const lines = [
      `waitFor: no ${text} in ${formatMs((nowUs - calledUs) / 1000)} of virtual time after the call at ${formatMs(calledMs)}.`,
      whyNoEvent(
        { names, node, message, calledMs },
        document,
        () => explainCluster(run, document).findings,
      ) ?? 'cluster.result().events lists what happened.',
      ...(run.isPartOfSearch
        ? []
        : [
            `The run so far: ${literal({ seed, timeline: shownTimeline(timeline.entries.map(entryValue), simulation) })}`,
          ]),
    ];
    return lines.join('\n');
  };
  // Created here, so that its stack leads to the caller.
  const error = new SimulationError('');
  return new Promise((resolve, reject) => {
    let isFound = false;
    const examine = (event: ClusterEvent, raw: SimulationEvent): void => {
      if (!matchesWait(event, options)) return;
      isFound = true;
      stop();
      resolve({ ...toRunEvents([raw], nodeNamingOf(cluster), zeroUs).events[0]!, ...event });
    };
    const stop = subscribe(run, names, examine, text);
    const checkDeadline = () => {
      const leftUs = deadlineUs() - simulation.nowUs;
      if (leftUs > 0) return loop.after(leftUs, checkDeadline, () => isFound);
      stop();
      error.message = failureText();
      error.stack = error.stack!.replace(/^.*/, () => `${error.name}: ${error.message}`);
      reject(error);
    };
    checkDeadline();
  });
}
