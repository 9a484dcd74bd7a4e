/** Keeps what was read from a target while its files stay the same, whatever settings are then changed. */
import { SERVER } from '../domain/deployment/changes/serverChange.ts';
import { type LoadOptions, onlyLoadOptions } from '../domain/deployment/loadOptions.ts';
import { createReadCache } from '../util/readCache.ts';

type Loader<Result> = (path: string, options: LoadOptions) => Result;

/** `load` gets no fault, and no change but that of the server's version, which decides how files are read. */
export function cachedLoad<Result>(load: Loader<Result>): Loader<Result> {
  const cache = createReadCache<Result>();
  return (path, { change = [], fault: _, ...others }) => {
    const options = { ...onlyLoadOptions(others), change: change.filter(({ name }) => name === SERVER) };
    return cache([path, options], () => load(path, options));
  };
}
