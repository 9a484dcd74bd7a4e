/** Keeps the result of a load for as long as all that it has read stays the same. */
import { createHash } from 'node:crypto';
import { homedir } from 'node:os';
import { type RecordedRead, repeatRead, startRecording } from './recordedReads.ts';
import { stringifyWithMaps } from './text/jsonWithMaps.ts';

/** A command loads its target several times, and `--baseline` has two, each with its variants. */
const MAX_ENTRIES = 16;

interface CacheEntry<Result> {
  readonly key: string;
  readonly reads: readonly (Omit<RecordedRead, 'result'> & { readonly fingerprint: string })[];
  readonly result: Result;
}

/** Contents are compared, because an edit can keep the size and the time of a file. */
export function fingerprintOf(result: unknown): string {
  const { bytes } = Object(result) as { readonly bytes?: Uint8Array };
  if (bytes === undefined) return JSON.stringify([result]);
  return createHash('sha256').update(bytes).digest('base64');
}

const isUpToDate = ({ reads }: CacheEntry<unknown>): boolean =>
  reads.every((read) => fingerprintOf(repeatRead(read)) === read.fingerprint);

function entryOf<Result>(key: string, load: () => Result): CacheEntry<Result> {
  const endRecording = startRecording();
  let result: Result;
  let reads: RecordedRead[];
  try {
    result = load();
  } finally {
    reads = endRecording();
  }
  return {
    key,
    reads: reads.map(({ name, args, result }) => ({ name, args, fingerprint: fingerprintOf(result) })),
    result,
  };
}

/** `inputs` is all that `load` depends on besides its recorded reads. An error is not kept. */
export type ReadCache<Result> = (inputs: unknown, load: () => Result) => Result;

export function createReadCache<Result>(): ReadCache<Result> {
  /** The most recently used first. */
  let entries: readonly CacheEntry<Result>[] = [];
  return (inputs, load) => {
    // These decide which file a path names, and which helm renders a chart.
    const key = stringifyWithMaps([inputs, process.cwd(), homedir(), process.env.PATH]);
    const entry = entries.find((each) => each.key === key && isUpToDate(each)) ?? entryOf(key, load);
    entries = [entry, ...entries.filter((each) => each !== entry)].slice(0, MAX_ENTRIES);
    return entry.result;
  };
}
