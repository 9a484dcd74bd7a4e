/** Waits in virtual time for an event of the cluster. */
import type { RunEvent } from '../domain/runResult/runDocument.ts';
import { eventMatcherText } from '../domain/scenario/eventMatchers.ts';
import type { SimulationEvent } from '../engine/world.ts';
import { checkWait, defaultWaitUs } from '../library/waiting.ts';
import { toRunEvents } from '../simulation/run/eventRecorder.ts';
import { nodeNamingOf } from '../simulation/run/lazyRunResult.ts';
import { durationUs } from '../util/parsing/options.ts';
import { formatMs } from '../util/text/format.ts';
import type { Duration } from './arguments.ts';
import { SimulationError } from './runtime/simulationError.ts';
import type { TestRun } from './runtime/testRun.ts';

export interface WaitOptions {
  /** Only an event of this node. */
  readonly node?: string;
  /** Only an event whose message starts with this, such as the name of a master for `+switch-master`. */
  readonly message?: string;
  /** Default: until the cluster has had time for several failover attempts after the last timeline entry. */
  readonly within?: Duration;
}

function defaultDeadlineUs({ simulation, timeLimit }: TestRun, calledUs: number): number {
  return Math.max(calledUs, timeLimit.lastActionUs) + defaultWaitUs(simulation.cluster);
}

/** Resolves with the next matching event. */
export function waitForEvent(
  run: TestRun,
  name: string | readonly string[],
  options: WaitOptions,
): Promise<RunEvent> {
  const { simulation, loop } = run;
  const { cluster, zeroUs, nowUs: calledUs } = simulation;
  const { node = null, message = null, within } = options;
  const names = checkWait(cluster, name, options);
  const withinUs = within === undefined ? null : durationUs(within, 'waitFor: within');
  const deadlineUs = () => (withinUs === null ? defaultDeadlineUs(run, calledUs) : calledUs + withinUs);
  const wait = { text: eventMatcherText({ event: names.join(' or '), node, message }) };
  const matching = (event: SimulationEvent): RunEvent | null => {
    if (!names.includes(event.event) || event.node !== (node ?? event.node) || event.atUs < zeroUs)
      return null;
    const [named] = toRunEvents([event], nodeNamingOf(cluster), zeroUs).events;
    return named!.message.startsWith(message ?? '') ? named! : null;
  };
  // Created here, so that its stack leads to the caller.
  const error = new SimulationError('');
  return new Promise((resolve, reject) => {
    const stop = () => {
      run.awaitedEvents.delete(wait);
      simulation.bus.off('announce', listen);
    };
    const listen = (event: SimulationEvent) => {
      const found = matching(event);
      if (found === null) return;
      stop();
      loop.queue(() => resolve(found));
    };
    const checkDeadline = () => {
      const leftUs = deadlineUs() - simulation.nowUs;
      if (leftUs > 0) return loop.after(leftUs, checkDeadline, () => !run.awaitedEvents.has(wait));
      stop();
      const earlier = simulation.recorder.announcements.findLast(matching);
      error.message = [
        `waitFor: no ${wait.text} in ${formatMs((simulation.nowUs - calledUs) / 1000)} of virtual time after the call at ${formatMs(calledUs / 1000)}.`,
        earlier === undefined
          ? 'Fix: inject a fault that causes it; cluster.result().events lists what happened.'
          : `It last happened at ${formatMs((earlier.atUs - zeroUs) / 1000)}, before the call.\nFix: call waitFor earlier, and await its promise later.`,
      ].join('\n');
      error.stack = error.stack!.replace(/^.*/, () => `${error.name}: ${error.message}`);
      reject(error);
    };
    run.awaitedEvents.add(wait);
    simulation.bus.on('announce', listen);
    checkDeadline();
  });
}
