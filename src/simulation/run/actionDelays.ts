/** Computes when timeline entries take effect. */
import { bitsOf, type Range, within } from '../../../models/random.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';

/**
 * The time that redis-cli needs to start, connect and authenticate. In recordings of real Redis, commands
 * arrive about 0.3 to 3 ms after they are issued.
 */
const COMMAND_DELAY_US: Range = { min: 300, max: 2_700 };

/**
 * Returns each entry's delay after its `at` time, in microseconds. A command gets a random delay, counted
 * from the previous command if that is still pending. Other entries are delayed only so that they do not
 * overtake a command.
 */
export function actionDelaysOf(
  timeline: readonly TimelineEntry[],
  seed: number,
): ReadonlyMap<TimelineEntry, number> {
  const delays = new Map<TimelineEntry, number>();
  let lastCommandUs = Number.NEGATIVE_INFINITY;
  for (const entry of [...timeline].sort((a, b) => a.atUs - b.atUs)) {
    const { atUs, verb } = entry;
    let effectUs = Math.max(atUs, lastCommandUs);
    if (verb.do === 'command' || verb.do === 'redis-cli') {
      effectUs += within(bitsOf(seed, `command/${atUs}/${verb.target}`), COMMAND_DELAY_US);
      lastCommandUs = effectUs;
    }
    delays.set(entry, effectUs - atUs);
  }
  return delays;
}
