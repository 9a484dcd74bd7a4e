/** Ends work with a message before the heap is full, because V8 then aborts the process. Does nothing without Node's `v8` module. */
import { EnvironmentError } from './environmentError.ts';

const MIB = 1_048_576;
/** The rest is for what is allocated between two checks. A Map of keys doubles its size in one step. */
const USABLE_SHARE = 0.7;
/** Garbage is collected above this share. From 0.8 on, V8 aborts after a few collections that free little. */
const COLLECTION_SHARE = 0.78;
/** V8's `heap_size_limit` includes the young generation, which takes no long-lived data. */
const YOUNG_GENERATION_BYTES = 48 * MIB;

const node = (globalThis as { process?: NodeJS.Process }).process;

let limitBytes: number | undefined;

/** The memory that Node gives to long-lived data. */
function heapLimitBytes(): number {
  if (limitBytes !== undefined) return limitBytes;
  const flags = [node!.env.NODE_OPTIONS, ...node!.execArgv].join(' ');
  const flagMiB = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=([1-9]\d*)/g)].at(-1)?.[1];
  const total = node!.getBuiltinModule('node:v8').getHeapStatistics().heap_size_limit;
  limitBytes =
    flagMiB === undefined
      ? Math.max(total - YOUNG_GENERATION_BYTES, total / 2)
      : Math.min(total, Number(flagMiB) * MIB);
  return limitBytes;
}

/** The way out for work that needs about `bytes` of memory. */
export function largerHeapAdvice(bytes: number): string {
  const sizeMiB = 1024 * Math.ceil(bytes / USABLE_SHARE / (1024 * MIB));
  return `NODE_OPTIONS=--max-old-space-size=${sizeMiB}`;
}

export const fitsInHeap = (bytes: number) =>
  node?.getBuiltinModule === undefined || bytes < heapLimitBytes() * USABLE_SHARE;

function usedBytes(): number {
  const spaces = node!.getBuiltinModule('node:v8').getHeapSpaceStatistics();
  return spaces.reduce(
    (sum, space) => sum + (space.space_name === 'new_space' ? 0 : space.space_used_size),
    0,
  );
}

function collectGarbage(): void {
  node!.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc');
  node!.getBuiltinModule('node:vm').runInNewContext('gc')();
}

/** @throws EnvironmentError if the data in use nearly fills the heap. */
export function assertHeapHasRoom(
  advice = 'Use a shorter duration, a longer write interval or fewer runs',
): void {
  if (node?.getBuiltinModule === undefined) return;
  const limit = heapLimitBytes();
  if (usedBytes() < limit * COLLECTION_SHARE) return;
  collectGarbage();
  if (fitsInHeap(usedBytes())) return;
  throw new EnvironmentError(
    `error: out of memory: the simulation has nearly filled Node's heap of ${Math.round(limit / MIB)} MB\n` +
      `Fix: ${advice}, or set ${largerHeapAdvice(2 * limit)}.`,
  );
}
