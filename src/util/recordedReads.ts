/** Records what a piece of work reads from outside the process, so that the same reads can be repeated later. */

/** Plain data, so that a worker thread can send it. */
export interface RecordedRead {
  readonly name: string;
  readonly args: readonly unknown[];
  readonly result: unknown;
}

const readers = new Map<string, (...args: readonly unknown[]) => unknown>();
const recordings = new Map<Map<string, RecordedRead>, (read: RecordedRead) => boolean>();

/** Of equal reads the first counts, because a file may change during the work. */
export function addRead(read: RecordedRead): void {
  if (recordings.size === 0) return;
  const key = JSON.stringify([read.name, read.args]);
  for (const [recording, accepts] of recordings)
    if (!recording.has(key) && accepts(read)) recording.set(key, read);
}

/** Wrap each function that a loader uses to read files, the clock or the environment. `name` must be unique. */
export function recorded<Args extends readonly unknown[], Result>(
  name: string,
  read: (...args: Args) => Result,
): (...args: Args) => Result {
  const reader = (...args: readonly unknown[]): Result => {
    const result = read(...(args as Args));
    addRead({ name, args, result });
    return result;
  };
  readers.set(name, reader);
  return reader;
}

/** The result that the read has now. */
export const repeatRead = ({ name, args }: Omit<RecordedRead, 'result'>): unknown =>
  readers.get(name)!(...args);

let unrepeatableCount = 0;

/** For work that a time limit has stopped. This read never has the same result twice, so that work is always done again. */
export const markAsUnrepeatable = /* @__PURE__ */ recorded('unrepeatable', () => ++unrepeatableCount);

/** Returns the function that ends the recording and gives its reads, in their order. Recordings can be nested. */
export function startRecording(accepts = (_: RecordedRead): boolean => true): () => RecordedRead[] {
  const recording = new Map<string, RecordedRead>();
  recordings.set(recording, accepts);
  return () => {
    recordings.delete(recording);
    return [...recording.values()];
  };
}
