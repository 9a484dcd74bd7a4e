/** Properties of TILT mode: when it begins and how long it lasts (S-TILT-1..3). */
import type { SentinelState } from '../../../models/sentinel/index.ts';
import type { Scenario } from '../../../src/domain/scenario/scenario.ts';
import { defineProperty, type PropertyScope } from '../../definition/defineProperty.ts';
import type { InterferenceTracker, ProcessChange } from '../../definition/interferenceTracker.ts';
import type { Precondition } from '../../definition/precondition.ts';
import { MIN_TICK_MS, TICK_TEXT, TICK_US } from '../../records/tickTolerance.ts';
import {
  eventWallUs,
  incarnationIdOf,
  isIncarnationRunning,
  sentinelStateOf,
} from '../../world/clusterQueries.ts';

const fastLookups: Precondition<[Scenario]> = {
  name: 'fast-lookups',
  text: 'No DNS fault makes lookups slow. They block a Sentinel like a pause, and so do hundreds of failed ones.',
  holds: ({ timeline }) => !timeline.some(({ verb }) => verb.do === 'names' && verb.afterUs),
};

const singleFault: Precondition<[InterferenceTracker, process: number, sinceUs: number]> = {
  name: 'single-fault',
  text: 'No other pause, restart or clock jump hits the Sentinel meanwhile, because two of them can cancel out.',
  holds: (interference, process, sinceUs) => interference.isFreeSince(process, sinceUs),
};

export const tiltLasts = defineProperty({
  name: 'tilt-lasts',
  statement:
    'TILT mode ends tilt-period after its last trigger, never earlier, and promptly if the Sentinel is undisturbed.',
  preconditions: [singleFault, fastLookups],
  formula: `tilt-period (30 s) ≤ time since the last +tilt ≤ tilt-period + ${TICK_TEXT}, on the Sentinel’s clock`,
  exercisedWhen: 'TILT mode ended or reached the limit',
  rules: ['S-TILT-1', 'S-TILT-2', 'S-TILT-3'],
  check(scope) {
    const { cluster, interference, lookAt } = scope;
    /** Wall-clock time of the last `+tilt`, by Sentinel incarnation. */
    const lastTiltUs = new Map<number, number>();
    scope.on(['+tilt', '-tilt', '-monitor'], (_, raw) => {
      const { event, process, atUs, node } = raw;
      const incarnationId = incarnationIdOf(cluster, raw);
      const wallUs = eventWallUs(cluster, raw);
      const periodUs = 1000 * (sentinelStateOf(cluster, raw)?.periods.tiltPeriodMs ?? 0);
      const sinceUs = lastTiltUs.get(incarnationId);
      if (event === '-tilt' && sinceUs !== undefined)
        scope.assertAtLeast((wallUs - sinceUs) / 1000, periodUs / 1000, `${node} left TILT mode too soon`);
      // `-monitor` also cancels the check: a Sentinel without masters never tests whether TILT is over.
      if (event !== '+tilt') {
        lastTiltUs.delete(incarnationId);
        return;
      }
      lastTiltUs.set(incarnationId, wallUs);
      if (sentinelStateOf(cluster, raw)?.masterIds.length === 0) return;
      lookAt(atUs + periodUs + TICK_US + 1, () => {
        const isUndisturbed =
          isIncarnationRunning(cluster, process, incarnationId) &&
          singleFault.holds(interference, process, atUs) &&
          cluster.world.state.processes[process]!.busyUntilUs < atUs + periodUs;
        if (isUndisturbed && fastLookups.holds(cluster.scenario) && lastTiltUs.get(incarnationId) === wallUs)
          scope.fail(`${node} did not leave TILT mode in time`);
      });
    });
  },
});

/**
 * True if the latest change is a clock jump or pause that the next tick must detect (S-TIMER-2, S-TIMER-6).
 * False if another change within one tick may have cancelled it out.
 */
function isAnomaly([latest, previous, oldest]: readonly ProcessChange[], triggerUs: number): boolean {
  if (latest === undefined || previous === undefined || latest.status !== 'running') return false;
  const jumpUs = latest.clockOffsetUs - previous.clockOffsetUs;
  const lastedUs = latest.atUs - previous.atUs;
  if (previous.status === 'running') return lastedUs > TICK_US && (jumpUs < -TICK_US || jumpUs > triggerUs);
  const wasUndisturbed = oldest !== undefined && previous.atUs - oldest.atUs > TICK_US;
  // A platform can replace a paused process, and the new one has missed no tick.
  const wasResumed = previous.status === 'stopped' && previous.incarnation === latest.incarnation;
  return wasResumed && wasUndisturbed && jumpUs === 0 && lastedUs > triggerUs;
}

function checkTiltEntry(scope: PropertyScope): void {
  const { cluster, interference, lookAt } = scope;
  const enteredUs = new Map<number, number>();
  const { redis, sentinels } = cluster.scenario.deployment;
  const failedLookupUs = new Map<number, number>();
  scope.on('resolve-failed', (_, { process, atUs }) => failedLookupUs.set(process, atUs));
  const expectTilt = (process: number, nowUs: number) => {
    const incarnationId = incarnationIdOf(cluster, { process });
    const [cause] = interference.lastTouches(process);
    lookAt(nowUs + TICK_US + 1, () => {
      if (
        !isIncarnationRunning(cluster, process, incarnationId) ||
        !singleFault.holds(interference, process, nowUs + 1) ||
        interference.lastTouches(process)[0] !== cause
      )
        return;
      const { name, busyUntilUs } = cluster.world.state.processes[process]!;
      const hasEntered = (enteredUs.get(process) ?? 0) >= nowUs;
      // Lookups that fail or are slow delay the tick.
      if (hasEntered || busyUntilUs < nowUs + 1000 * MIN_TICK_MS)
        scope.assert(hasEntered, `${name} did not enter TILT mode`);
    });
  };
  scope.on('+tilt', (_, raw) => {
    const { process, atUs, node } = raw;
    const state = sentinelStateOf(cluster, raw);
    if (state === null) return;
    enteredUs.set(process, atUs);
    scope.markExercised();
    const sinceUs = atUs - 1000 * state.periods.tiltTriggerMs - TICK_US;
    if ((failedLookupUs.get(process) ?? -Infinity) >= sinceUs) return;
    // Deferred, because the `+tilt` caused by SIGCONT is emitted before the action is recorded.
    lookAt(atUs + 1, () => {
      if (fastLookups.holds(cluster.scenario) && interference.isFreeSince(process, sinceUs))
        scope.fail(`${node} entered TILT mode without a pause or clock jump`);
    });
  });
  scope.afterAction(() => {
    const { nowUs } = cluster.world;
    for (let process = redis.length; process < redis.length + sentinels.length; process++) {
      const changes = interference.lastTouches(process);
      const state = cluster.world.state.processes[process]!.state as SentinelState | null;
      if (state === null || changes[0]!.atUs !== nowUs) continue;
      // A slow lookup since the last tick can make up for a backward jump.
      const hasJumpedBack = changes[0]!.clockOffsetUs < (changes[1]?.clockOffsetUs ?? -Infinity);
      if (hasJumpedBack && !fastLookups.holds(cluster.scenario)) continue;
      if (isAnomaly(changes, 1000 * state.periods.tiltTriggerMs + TICK_US)) expectTilt(process, nowUs);
    }
  });
}

export const tiltForAReason = defineProperty({
  name: 'tilt-for-a-reason',
  statement:
    'A Sentinel enters TILT mode exactly when its clock jumps back, or a pause or forward jump exceeds tilt-trigger.',
  preconditions: [singleFault, fastLookups],
  formula: `tilt-trigger (2 s) + ${TICK_TEXT}; for a backward jump, more than one ${TICK_TEXT}`,
  exercisedWhen: 'a Sentinel entered TILT mode or should have',
  rules: ['S-TILT-1', 'S-TIMER-2', 'S-TIMER-6'],
  check: checkTiltEntry,
});
