/** Sizes and rates such as `1.5gb` and `5mb/s`, in the units of redis.conf. */
import { parseMemory } from '../../../models/redis/directiveValues.ts';

const MAX_BYTES = 1e12;
/** Offsets stay exact for days at this rate. */
const MAX_BYTES_PER_SECOND = 16 * 2 ** 30;
export const EXPECTED_SPEED = 'bytes per second from 1kb/s to 16gb/s, such as 50mb/s';

export function parseSize(text: string): number | null {
  const [, count, unit] = /^(\d+(?:\.\d+)?) ?([a-z]*)$/i.exec(text) ?? [];
  const unitBytes = parseMemory(`1${unit}`, 0, MAX_BYTES);
  if (count === undefined || 'error' in unitBytes) return null;
  const bytes = Math.round(Number(count) * unitBytes.value);
  return bytes <= MAX_BYTES ? bytes : null;
}

/** A rate needs a unit, because `5000/s` could mean commands. */
export function parseRate(text: string): number | null {
  if (text === '0') return 0;
  const bytes = /[a-z]\/s$/i.test(text) ? parseSize(text.slice(0, -2)) : null;
  return bytes !== null && bytes <= MAX_BYTES_PER_SECOND ? bytes : null;
}

/** A rate at which work ends. */
export function parseSpeed(text: string): number | null {
  const rate = parseRate(text);
  return rate !== null && rate >= 1000 ? rate : null;
}

/** Exact, so that {@link parseRate} gives the same number. */
export function rateText(bytesPerSecond: number): string {
  if (bytesPerSecond === 0) return '0';
  const unit = ['gb', 'mb', 'm', 'kb'].find((each) => bytesPerSecond % parseSize(`1${each}`)! === 0) ?? 'b';
  return `${bytesPerSecond / parseSize(`1${unit}`)!}${unit}/s`;
}
