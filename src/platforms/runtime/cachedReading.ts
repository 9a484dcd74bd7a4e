/** Remembers what was computed from files, because the restarts of all runs read nearly the same ones. */
import type { FileView } from '../../domain/deployment/config/confFile.ts';
import { memoizeText } from '../../util/memoize.ts';

interface FileLookup {
  readonly method: 'open' | 'expand';
  readonly path: string;
  /** What it gave, as JSON. */
  readonly found: string;
}

interface CachedReading<Result> {
  readonly result: Result;
  readonly lookups: readonly FileLookup[];
}

function record<Result>(view: FileView, read: (view: FileView) => Result): CachedReading<Result> {
  const lookups: FileLookup[] = [];
  const note = <Found>(method: FileLookup['method'], path: string, found: Found): Found => {
    lookups.push({ method, path, found: JSON.stringify(found) });
    return found;
  };
  const result = read({
    open: (path) => note('open', path, view.open(path)),
    expand: (pattern) => note('expand', pattern, view.expand(pattern)),
  });
  return { result, lookups };
}

/** The returned function reuses the latest result of a key, if all files that went into it are unchanged. */
export function createReadingCache<Result>(): (
  key: string,
  view: FileView,
  read: (view: FileView) => Result,
) => Result {
  const slotOf = memoizeText((): { latest?: CachedReading<Result> } => ({}));
  return (key, view, read) => {
    const slot = slotOf(key);
    const isUnchanged = ({ method, path, found }: FileLookup) => JSON.stringify(view[method](path)) === found;
    if (!slot.latest?.lookups.every(isUnchanged)) slot.latest = record(view, read);
    return slot.latest.result;
  };
}
